/** Names the loss of a node by how its connections failed, and by what its own log shows for that time. */

import { distinct } from '../../../common/collections.ts';
import type { Period } from '../../../common/interval.ts';
import { listAndCount } from '../../../common/shorten.ts';
import type { Problem } from '../../facts/cluster/complaints.ts';
import { isReporterCutOff } from '../../facts/cluster/differences.ts';
import { MIN_FLAPS, NAMES_SHOWN } from '../../facts/cluster/link-statements.ts';
import { type Loss, reportersOf } from '../../facts/cluster/losses.ts';
import { bystandersOf, type Split } from '../../facts/cluster/splits.ts';
import type { Observed } from '../../observed.ts';
import { lastsToEnd, type Run } from '../../run/run.ts';
import { rowsWithin } from '../../run/time-order.ts';
import { CONFIDENCE, type Finding } from '../finding.ts';

type Name = Pick<Finding, 'pattern' | 'confidence'> & Partial<Finding>;

/** Both ends of a cut link notice it within this time. */
const NOTICE_MS = 5_000;

export function nameLosses({ cluster, setting: { run } }: Observed): Finding[] {
  const { losses, splits, downtimes } = cluster;
  const wide = splits.filter((split) => cluster.statementOf(split));
  const named = new Set([
    ...wide.flatMap((split) => split.losses),
    ...downtimes.flatMap((downtime) => {
      const { type, loss } = downtime;
      const hasWithdrawn = type === 'end' && downtime.life.end?.how === 'stop' && loss?.answers.length;
      return (type !== 'silence' && !hasWithdrawn && loss) || [];
    }),
  ]);
  const failures = losses.filter((loss) => cluster.statementOf(loss)?.failure);
  return [
    ...wide.map((split) => ofSplit(run, split, cluster.statementOf(split)?.failure?.sentence ?? '')),
    ...failures.flatMap((loss) => {
      const name = !named.has(loss) && nameOf(run, loss, failures);
      const statement = cluster.statementOf(loss);
      if (!name || !statement?.failure) return [];
      const { peer, answers, rows } = loss;
      return {
        title: statement.failure.sentence,
        summary: `${statement.text}.`,
        severity: name.confidence === CONFIDENCE.lead && !lastsToEnd(run, rows) ? 'medium' : 'high',
        culprits: [peer],
        nodes: [peer, ...reportersOf(loss)],
        period: periodOf(loss),
        isLasting: isLasting(run, loss),
        evidence: distinct(
          firstComplaints(loss).slice(0, 1),
          firstComplaints({ spells: answers }),
          firstComplaints(loss),
        ),
        evidenceCount: answers.reduce((count, answer) => count + answer.rows.length, rows.length),
        ...name,
      } satisfies Finding;
    }),
  ];
}

/** The first complaint of each reporter. */
export function firstComplaints({ spells }: Pick<Loss, 'spells'>): number[] {
  return spells.flatMap(({ rows }) => rows[0] ?? []);
}

function periodOf({ period, returnMs = period.endMs }: Loss): Period {
  return { startMs: period.startMs, endMs: Math.max(period.endMs, returnMs) };
}

function isLasting(run: Run, { returnMs, rows, meanwhile }: Loss): boolean {
  const isGone = meanwhile?.did === 'nothing' && meanwhile.endMs === undefined;
  return returnMs === undefined && (isGone || lastsToEnd(run, rows));
}

/** The fault is on the smaller sides. */
function ofSplit(run: Run, { sides, losses, period }: Split, sentence: string): Finding {
  return {
    pattern: 'network-partition',
    title: sentence,
    summary: `${sentence}. No node lost another of its own side.`,
    severity: 'critical',
    confidence: CONFIDENCE.agreed,
    culprits: sides.slice(1).flat(),
    nodes: sides.flat(),
    period,
    isLasting: losses.some((loss) => isLasting(run, loss)),
    evidence: losses.flatMap((loss) => firstComplaints(loss).slice(0, 1)),
    evidenceCount: losses.reduce((count, { rows }) => count + rows.length, 0),
  };
}

function nameOf(run: Run, loss: Loss, losses: readonly Loss[]): Name | undefined {
  const { answers, meanwhile, times } = loss;
  // Such a line states its own fault.
  if (has(loss, 'tls') || (has(loss, 'dns') && !has(loss, 'refused', 'no route'))) return undefined;
  const isCutOff = isReporterCutOff(run, loss, losses);
  if (times >= MIN_FLAPS)
    return {
      pattern: 'membership-flapping',
      confidence: answers.length > 0 || reportersOf(loss).length > 1 ? CONFIDENCE.agreed : CONFIDENCE.stated,
      ...(isCutOff && { culprits: reportersOf(loss) }),
    };
  if (isCutOff && answers.length === 0 && !has(loss, 'refused')) {
    const confidence = has(loss, 'no route', 'connect timeout') ? CONFIDENCE.stated : CONFIDENCE.lead;
    return { pattern: 'network-partition', confidence, culprits: reportersOf(loss) };
  }
  if (meanwhile?.did === 'nothing') return ofSilentPeer(run, loss, meanwhile);
  if (answers.length > 0) return ofMutualLoss(run, loss, losses);
  return meanwhile?.did === 'log' ? ofRunningPeer(run, loss) : ofUnseenPeer(loss);
}

function has({ problems }: Loss, ...wanted: Problem[]): boolean {
  return problems.some((problem) => wanted.includes(problem));
}

/** The host of a dead process refuses connections, that of a paused one accepts them, and one that is cut off does neither. */
function ofSilentPeer(run: Run, loss: Loss, silence: { startMs: number; endMs: number | undefined }): Name {
  const { startMs, endMs } = silence;
  const { stated, agreed } = CONFIDENCE;
  const { peer, period } = loss;
  if (endMs === undefined) {
    const title = `${peer} logged nothing after ${run.clock.at(startMs)}, and was lost at ${run.clock.at(period.startMs)}`;
    if (has(loss, 'refused')) return { pattern: 'node-crash', confidence: agreed, title };
    if (loss.returnMs !== undefined)
      return { pattern: 'process-pause', confidence: CONFIDENCE.lead, alternative: 'network-partition' };
    return has(loss, 'no route', 'connect timeout')
      ? { pattern: 'network-partition', confidence: stated, alternative: 'node-crash' }
      : { pattern: 'node-crash', confidence: stated, alternative: 'process-pause', title };
  }
  if (has(loss, 'refused'))
    return { pattern: 'node-crash', confidence: stated, alternative: 'process-pause' };
  if (has(loss, 'no route', 'connect timeout'))
    return { pattern: 'network-partition', confidence: stated, alternative: 'process-pause' };
  // To one caller alone, a server that is blocked by something else looks the same.
  const confidence = reportersOf(loss).length > 1 ? agreed : stated;
  const title = `${peer} stood still: it was lost at ${run.clock.at(period.startMs)}, and logged nothing ${run.clock.during({ startMs, endMs })}`;
  return { pattern: 'process-pause', confidence, title };
}

function ofMutualLoss(run: Run, loss: Loss, losses: readonly Loss[]): Name {
  const { peer, period, meanwhile } = loss;
  const reporters = reportersOf(loss);
  // A process that wakes up finds its connections closed, and only then complains.
  if (!has(loss, 'no route', 'connect timeout') && wasStill(run, loss))
    return { pattern: 'process-pause', confidence: CONFIDENCE.stated, alternative: 'network-partition' };
  if (reporters.length > 1) {
    const when = isLasting(run, loss)
      ? `from ${run.clock.at(period.startMs)} on`
      : run.clock.during(periodOf(loss));
    const title = `${peer} was cut off from ${listAndCount(reporters, NAMES_SHOWN)} ${when}${meanwhile?.did === 'log' ? ', and kept logging' : ''}`;
    return { pattern: 'network-partition', confidence: CONFIDENCE.agreed, title };
  }
  if (isReporterCutOff(run, loss, losses))
    return { pattern: 'network-partition', confidence: CONFIDENCE.stated, culprits: reporters };
  const culprits = [peer, ...reporters];
  // Where followers only talk to their leader, the loss of one link is all that an isolated follower shows.
  return bystandersOf(run, loss, losses).length > 0
    ? {
        pattern: 'asymmetric-partition',
        confidence: CONFIDENCE.stated,
        alternative: 'network-partition',
        culprits,
      }
    : { pattern: 'network-partition', confidence: CONFIDENCE.stated, culprits };
}

/** Whether a node logged nothing around the time at which it was lost. */
function wasStill({ table, nodes }: Run, { peer, period: { startMs } }: Loss): boolean {
  const rows = nodes.find(({ name }) => name === peer)?.rows;
  const around = { startMs: startMs - NOTICE_MS, endMs: startMs + NOTICE_MS };
  return rows !== undefined && rowsWithin(table, rows, around).length === 0;
}

/** It kept logging, and missed nobody. Refusals and late answers then come from the process, and not from the network. */
function ofRunningPeer(run: Run, loss: Loss): Name | undefined {
  if (has(loss, 'refused') || !has(loss, 'no route', 'connect timeout', 'unreachable')) return undefined;
  const { map } = run.loaded.inputs;
  const reporters = reportersOf(loss);
  // A replica would have missed its peers, had it been cut off in both directions.
  if (reporters.every((name) => map.serviceOf(name) === map.serviceOf(loss.peer)))
    return {
      pattern: 'asymmetric-partition',
      confidence: CONFIDENCE.stated,
      alternative: 'network-partition',
    };
  const isClear = reporters.length > 1 || has(loss, 'no route');
  return { pattern: 'network-partition', confidence: isClear ? CONFIDENCE.stated : CONFIDENCE.lead };
}

/** Nothing is known of it but the complaints of others. */
function ofUnseenPeer(loss: Loss): Name | undefined {
  const confidence = CONFIDENCE.lead;
  if (has(loss, 'refused')) return { pattern: 'node-crash', confidence };
  if (has(loss, 'no route', 'connect timeout'))
    return { pattern: 'network-partition', confidence, alternative: 'node-crash' };
  return has(loss, 'unreachable')
    ? { pattern: 'node-crash', confidence, alternative: 'network-partition' }
    : undefined;
}
