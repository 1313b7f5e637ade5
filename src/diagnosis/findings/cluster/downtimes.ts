/** Names the times in which a node was down or silent: a crash, a loop of crashes, or a hang. */

import { distinct } from '../../../common/collections.ts';
import type { Downtime } from '../../facts/cluster/downtimes.ts';
import { reportersOf } from '../../facts/cluster/losses.ts';
import type { Observed } from '../../observed.ts';
import type { Run } from '../../run/run.ts';
import { CONFIDENCE, type Finding } from '../finding.ts';
import { firstComplaints } from './losses.ts';

type DowntimeNaming = Pick<Finding, 'pattern' | 'severity' | 'confidence' | 'isLasting'> & Partial<Finding>;

const QUICK_RESTART_MS = 3_000;

export function nameDowntimes({ cluster, run }: Observed): Finding[] {
  return cluster.downtimes.flatMap((downtime) => {
    const { failure, text = '', nodes = [] } = cluster.statementOf(downtime) ?? {};
    // Nodes that fall silent together wait for something else.
    const name = failure && nodes.length <= 1 && nameOf(run, downtime);
    if (!name) return [];
    const { row, period, loss } = downtime;
    return {
      title: text,
      summary: `${failure.sentence}.`,
      culprits: nodes,
      nodes: distinct(nodes, loss ? reportersOf(loss) : []),
      period,
      evidence: [row, ...(loss ? firstComplaints(loss) : [])],
      evidenceCount: 1 + (loss?.rows.length ?? 0),
      ...name,
    };
  });
}

/** The node's own log is one source, and the peers that missed it are another. */
function nameOf(run: Run, downtime: Downtime): DowntimeNaming | undefined {
  const { type, loss, period } = downtime;
  const confidence = loss ? CONFIDENCE.agreed : CONFIDENCE.stated;
  if (type === 'silence') {
    // A silence that peers noticed is named with their loss.
    if (loss) return undefined;
    const { isFinal: isLasting } = downtime.silence;
    const [pattern, alternative] = isLasting ? ['node-crash', 'process-pause'] : ['process-pause'];
    return { pattern, alternative, severity: 'medium', confidence: CONFIDENCE.lead, isLasting };
  }
  if (type !== 'end') {
    const last = type === 'loop' ? downtime.lifetimes.at(-1)?.next : undefined;
    const isLasting = last?.end?.how === 'exit' || (run.isWhole && isNearEnd(run, downtime));
    // Exits without starts may be those of a part of the process.
    return {
      pattern: 'crash-loop',
      severity: 'high',
      confidence: last ? confidence : CONFIDENCE.stated,
      isLasting,
    };
  }
  const { end, next } = downtime.lifetime;
  const isLasting = next === undefined;
  const crash = {
    pattern: 'node-crash',
    severity: loss || isLasting ? 'high' : 'medium',
    isLasting,
  } as const;
  // Whoever stopped it had a reason. A node that had lost its peers too may have stopped for that.
  if (end?.how === 'stop')
    return loss?.answers.length
      ? undefined
      : { ...crash, severity: isLasting ? 'high' : 'medium', confidence: CONFIDENCE.lead };
  if (end !== undefined || loss === undefined) return { ...crash, confidence };
  // Not every program logs its shutdown, and a restart on purpose is over at once.
  if (period.endMs - loss.period.startMs < QUICK_RESTART_MS)
    return { ...crash, severity: 'medium', confidence: CONFIDENCE.stated };
  const [lost, again] = [loss.period.startMs, period.endMs].map((ms) => run.clock.at(ms));
  const title = `${downtime.node.name ?? 'The process'} crashed: it was lost at ${lost} and started again at ${again}, without logging a shutdown`;
  return { ...crash, confidence, title };
}

/** Whether less time is left after a loop than two of its rounds took. */
function isNearEnd({ period: input }: Run, downtime: Extract<Downtime, { type: 'loop' | 'exits' }>): boolean {
  const { startMs, endMs } = downtime.period;
  const rounds = downtime.type === 'loop' ? downtime.lifetimes.length : downtime.count;
  return (input?.endMs ?? Infinity) - endMs < (2 * (endMs - startMs)) / rounds;
}
