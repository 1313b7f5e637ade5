/**
 * The rule for nodes that were down or silent. It gives each downtime from `facts/cluster/downtimes.ts` a
 * harm and a pattern (a crash, a crash loop or a pause), for `judge.ts`.
 *
 * The types of downtime:
 * - `end`: the process ended
 * - `loop`: the process ended and started again several times
 * - `exits`: the node logs repeated exits, and no starts
 * - `silence`: a node that logged regularly logged nothing
 *
 * The `loss` of a downtime is set if peers complained that they could not reach the node.
 */

import { distinct } from '#common/collections';
import { lengthOf } from '#common/interval';
import type { Downtime } from '../../facts/cluster/downtimes.ts';
import { reportersOf } from '../../facts/cluster/losses.ts';
import { rarityOf } from '../../facts/cluster/silences.ts';
import type { Observed } from '../../observed.ts';
import { factsOf } from '../../observed.ts';
import type { Run } from '../../run/run.ts';
import { CONFIDENCE, type Problem, problemOf } from '../problem.ts';
import { firstComplaints } from './losses.ts';

type DowntimeNaming = Pick<Problem, 'pattern' | 'severity' | 'confidence' | 'isLasting' | 'alternative'>;

/** An end without an exit line is named a crash only if the node stayed down for 3 s after peers lost it. */
const QUICK_RESTART_MS = 3_000;

/**
 * `lost`: peers missed the node. `exit`: it logged an exit. `restart`: it ended or looped without logging an
 * exit.
 */
const HARM = { loop: 0.9, lost: 0.85, exit: 0.7, restart: 0.5, silence: 0.4 };
/**
 * A silence that no peer noticed is a failure only if it lasts 30 s, and 20 times the longest earlier gap
 * between records. A node with gaps of up to 2 s must be silent for 40 s.
 */
const HANG = { ms: 30_000, rarity: 20 };
/**
 * A node that resumes after this many times as long as it had worked was idle: 20 s of work, 100 s of
 * silence.
 */
const IDLE_FACTOR = 5;

export function downtimeProblems(observed: Observed): Problem[] {
  const { run } = observed;
  return factsOf(observed, 'downtime').flatMap((fact) => {
    const { downtime, nodes } = fact;
    const { row, loss } = downtime;
    const harm = harmOfDowntime(run, downtime);
    if (harm === 0) return [];
    return problemOf(fact, {
      harm,
      culprits: nodes,
      nodes: distinct(nodes, loss ? reportersOf(loss) : []),
      evidence: [row, ...(loss ? firstComplaints(loss) : [])],
      evidenceCount: 1 + (loss?.rows.length ?? 0),
      // Nodes that fall silent together wait for something else.
      ...(nodes.length <= 1 && nameOf(run, downtime)),
    });
  });
}

/** An orderly stop is a failure only if somebody missed the node. */
function harmOfDowntime(run: Run, downtime: Downtime): number {
  const { type, loss, period } = downtime;
  if (type === 'exits') return HARM.loop;
  if (type === 'loop')
    return loss || downtime.lifetimes.some(({ end }) => end?.how === 'exit') ? HARM.loop : HARM.restart;
  if (loss !== undefined) return HARM.lost;
  if (type === 'end')
    return downtime.lifetime.end ? { exit: HARM.exit, stop: 0 }[downtime.lifetime.end.how] : HARM.restart;
  const { map } = run.loaded.inputs;
  const service = map.serviceOf(downtime.node.name ?? '');
  const hasReplicas = run.nodes.some(
    (node) => node !== downtime.node && map.serviceOf(node.name ?? '') === service,
  );
  const { isAlone, isFinal, isAbrupt, habitMs } = downtime.silence;
  const isHang = lengthOf(period) >= HANG.ms && rarityOf(downtime.silence) >= HANG.rarity;
  const wasBusy = isFinal ? isAbrupt : lengthOf(period) < IDLE_FACTOR * habitMs;
  return hasReplicas && isAlone && isHang && wasBusy ? HARM.silence : 0;
}

/**
 * Chooses the pattern and the confidence. The node's own log is one source, and peers that missed it are
 * another.
 */
function nameOf(run: Run, downtime: Downtime): DowntimeNaming | undefined {
  const { type, loss, period } = downtime;
  const confidence = loss ? CONFIDENCE.agreed : CONFIDENCE.stated;
  if (type === 'silence') {
    // `losses.ts` names a silence that peers noticed.
    if (loss) return undefined;
    const { isFinal: isLasting } = downtime.silence;
    const [pattern, alternative] = isLasting
      ? ['node-crash', 'process-pause']
      : ['process-pause', 'network-partition'];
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
  // An orderly stop was probably intended, so it is only a `lead`. A node that had also lost its peers may
  // have stopped for that reason, and gets no pattern here.
  if (end?.how === 'stop')
    return loss?.answers.length
      ? undefined
      : { ...crash, severity: isLasting ? 'high' : 'medium', confidence: CONFIDENCE.lead };
  if (end !== undefined) return { ...crash, confidence };
  // A program may stop without a line, or with a line that the catalog lacks. Only a lasting absence is more
  // than a restart.
  const wasMissed = loss !== undefined && period.endMs - loss.period.startMs >= QUICK_RESTART_MS;
  return wasMissed ? { ...crash, confidence } : undefined;
}

/**
 * Whether a crash loop may still go on: less time is left in the logs than two rounds took. For rounds of 10
 * s, the loop must end less than 20 s before the logs do.
 */
function isNearEnd({ period: input }: Run, downtime: Extract<Downtime, { type: 'loop' | 'exits' }>): boolean {
  const { startMs, endMs } = downtime.period;
  const rounds = downtime.type === 'loop' ? downtime.lifetimes.length : downtime.count;
  return (input?.endMs ?? Infinity) - endMs < (2 * (endMs - startMs)) / rounds;
}
