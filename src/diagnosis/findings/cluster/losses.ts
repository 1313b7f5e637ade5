/** Names the loss of a node by how its connections failed, and by what its own log shows for that time. */

import { distinct } from '../../../common/collections.ts';
import { lengthOf, overlap, type Period } from '../../../common/interval.ts';
import { listAndCount } from '../../../common/shorten.ts';
import { rowsWithin } from '../../../common/time-order.ts';
import type { LinkProblem } from '../../facts/cluster/complaints.ts';
import { isReporterCutOff } from '../../facts/cluster/differences.ts';
import { MIN_FLAPS, NAMES_SHOWN } from '../../facts/cluster/link-statements.ts';
import { type Loss, reportersOf } from '../../facts/cluster/losses.ts';
import type { Split } from '../../facts/cluster/splits.ts';
import type { Observed } from '../../observed.ts';
import { lastsToEnd, type Run } from '../../run/run.ts';
import { CONFIDENCE, type Finding } from '../finding.ts';

type LossNaming = Pick<Finding, 'pattern' | 'confidence'> & Partial<Finding>;

/** Both ends of a cut link notice it within this time. */
const NOTICE_MS = 5_000;

export function nameLosses({ cluster, run }: Observed): Finding[] {
  const { losses, splits, downtimes } = cluster;
  const wide = splits.filter((split) => cluster.statementOf(split));
  const named = new Set([
    ...wide.flatMap((split) => split.losses),
    ...downtimes.flatMap((downtime) => {
      const { type, loss } = downtime;
      const hasWithdrawn = type === 'end' && downtime.lifetime.end?.how === 'stop' && loss?.answers.length;
      return (type !== 'silence' && !hasWithdrawn && loss) || [];
    }),
  ]);
  const silent = new Set(downtimes.flatMap(({ type, loss }) => (type === 'silence' && loss) || []));
  const failures = losses.filter((loss) => cluster.statementOf(loss)?.failure);
  return [
    ...wide.map((split) => ofSplit(run, split, cluster.statementOf(split)?.failure?.sentence ?? '')),
    ...failures.flatMap((loss) => {
      const name = !named.has(loss) && nameOf(run, loss, failures, silent.has(loss));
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
          firstComplaints({ reports: answers }),
          firstComplaints(loss),
        ),
        evidenceCount: answers.reduce((count, answer) => count + answer.rows.length, rows.length),
        ...name,
      } satisfies Finding;
    }),
  ];
}

/** The first complaint of each reporter. */
export function firstComplaints({ reports }: Pick<Loss, 'reports'>): number[] {
  return reports.flatMap(({ rows }) => rows[0] ?? []);
}

/** It ends with the last complaint, or when the last reporter says that it has the peer back. */
function periodOf({ period, reports }: Loss): Period {
  return {
    ...period,
    endMs: reports.reduce((ms, { returnMs = ms }) => Math.max(ms, returnMs), period.endMs),
  };
}

function isLasting(run: Run, { returnMs, rows, activity }: Loss): boolean {
  const isGone = activity?.did === 'nothing' && activity.endMs === undefined;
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

/** @param brokeHabit whether the peer logged regularly until it was lost */
function nameOf(run: Run, loss: Loss, losses: readonly Loss[], brokeHabit: boolean): LossNaming | undefined {
  const { answers, activity, times } = loss;
  // Such a line states its own fault.
  if (has(loss, 'tls') || (has(loss, 'dns') && !has(loss, 'refused', 'no route'))) return undefined;
  const isCutOff = isReporterCutOff(run, loss, losses);
  if (times >= MIN_FLAPS)
    return {
      pattern: 'membership-flapping',
      confidence: answers.length > 0 || reportersOf(loss).length > 1 ? CONFIDENCE.agreed : CONFIDENCE.stated,
      ...(isCutOff && { culprits: reportersOf(loss) }),
    };
  if (answers.length === 0 && !has(loss, 'refused')) {
    const cutOff = { pattern: 'network-partition', culprits: reportersOf(loss) };
    if (isCutOff && has(loss, 'no route', 'connect timeout'))
      return { ...cutOff, confidence: CONFIDENCE.stated };
    if (losses.some((other) => isLostItself(loss, other))) return undefined;
    if (isCutOff && activity?.did !== 'nothing') return { ...cutOff, confidence: CONFIDENCE.lead };
  }
  if (activity?.did === 'nothing') return ofSilentPeer(run, loss, activity, brokeHabit);
  if (answers.length > 0) return ofMutualLoss(run, loss, losses);
  return activity?.did === 'log' ? ofRunningPeer(run, loss) : ofUnseenPeer(loss);
}

/** What a node says of its peers while several have lost it, and it runs, is about its own link. */
function isLostItself(loss: Loss, other: Loss): boolean {
  return (
    reportersOf(loss).includes(other.peer) &&
    other.activity?.did === 'log' &&
    reportersOf(other).length > 1 &&
    overlap(loss.period, other.period, NOTICE_MS)
  );
}

/** Whether a replica of a lost node neither lost a peer at that time nor was lost. */
function hasUninvolvedReplica(
  { nodes, loaded }: Run,
  { peer, period }: Loss,
  losses: readonly Loss[],
): boolean {
  const { map } = loaded.inputs;
  const involved = losses.flatMap((loss) =>
    overlap(loss.period, period) ? [loss.peer, ...reportersOf(loss)] : [],
  );
  return nodes.some(
    ({ name }) => name && !involved.includes(name) && map.serviceOf(name) === map.serviceOf(peer),
  );
}

function has({ problems }: Loss, ...wanted: LinkProblem[]): boolean {
  return problems.some((problem) => wanted.includes(problem));
}

/** The host of a dead process refuses connections, that of a paused one accepts them, and one that is cut off does neither. */
function ofSilentPeer(
  run: Run,
  loss: Loss,
  silence: { startMs: number; endMs: number | undefined },
  brokeHabit: boolean,
): LossNaming {
  const { startMs, endMs } = silence;
  const { lead, stated, agreed } = CONFIDENCE;
  const { peer, period } = loss;
  if (endMs === undefined) {
    const title = `${peer} logged nothing after ${run.clock.at(startMs)}, and was lost at ${run.clock.at(period.startMs)}`;
    if (has(loss, 'refused')) return { pattern: 'node-crash', confidence: agreed, title };
    if (loss.returnMs !== undefined)
      return { pattern: 'process-pause', confidence: lead, alternative: 'network-partition' };
    return has(loss, 'no route', 'connect timeout')
      ? { pattern: 'network-partition', confidence: stated, alternative: 'node-crash' }
      : { pattern: 'node-crash', confidence: stated, alternative: 'process-pause', title };
  }
  if (has(loss, 'refused'))
    return { pattern: 'node-crash', confidence: stated, alternative: 'process-pause' };
  if (has(loss, 'no route', 'connect timeout'))
    return { pattern: 'network-partition', confidence: stated, alternative: 'process-pause' };
  // To one caller alone, a server that is blocked by something else looks the same.
  const isWitnessed = reportersOf(loss).length > 1;
  // The silence of a quiet node says nothing, unless its open connections went unanswered.
  if (!brokeHabit && !has(loss, 'read timeout'))
    return {
      pattern: 'process-pause',
      confidence: isWitnessed ? stated : lead,
      alternative: 'network-partition',
    };
  const confidence = isWitnessed ? agreed : stated;
  const title = `${peer} paused: it was lost at ${run.clock.at(period.startMs)}, and logged nothing ${run.clock.during({ startMs, endMs })}`;
  return { pattern: 'process-pause', confidence, title };
}

function ofMutualLoss(run: Run, loss: Loss, losses: readonly Loss[]): LossNaming {
  const { peer, period, activity } = loss;
  const reporters = reportersOf(loss);
  // A process that wakes up finds its connections closed, and only then complains.
  if (!has(loss, 'no route', 'connect timeout') && wasStill(run, loss))
    return { pattern: 'process-pause', confidence: CONFIDENCE.stated, alternative: 'network-partition' };
  // Connections also close at both ends when a member is removed or replaced.
  if (lengthOf(periodOf(loss)) < NOTICE_MS && activity?.did !== 'restart')
    return { pattern: 'network-partition', confidence: CONFIDENCE.lead };
  if (reporters.length > 1) {
    const when = isLasting(run, loss)
      ? `from ${run.clock.at(period.startMs)} on`
      : run.clock.during(periodOf(loss));
    const title = `${peer} was cut off from ${listAndCount(reporters, NAMES_SHOWN)} ${when}${activity?.did === 'log' ? ', and kept logging' : ''}`;
    return { pattern: 'network-partition', confidence: CONFIDENCE.agreed, title };
  }
  if (isReporterCutOff(run, loss, losses))
    return { pattern: 'network-partition', confidence: CONFIDENCE.stated, culprits: reporters };
  const culprits = [peer, ...reporters];
  // Where followers only talk to their leader, the loss of one link is all that an isolated follower shows.
  return hasUninvolvedReplica(run, loss, losses)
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
function ofRunningPeer(run: Run, loss: Loss): LossNaming | undefined {
  if (has(loss, 'refused') || !has(loss, 'no route', 'connect timeout', 'unreachable')) return undefined;
  const { map } = run.loaded.inputs;
  const [reporter = '', ...others] = reportersOf(loss);
  const [full, partial] = ['network-partition', 'asymmetric-partition'];
  if (others.length > 0) return { pattern: full, confidence: CONFIDENCE.stated, alternative: partial };
  // Had a replica been cut off, all the others would have lost it.
  if (map.serviceOf(reporter) === map.serviceOf(loss.peer))
    return { pattern: partial, confidence: CONFIDENCE.stated, alternative: full };
  return { pattern: full, confidence: has(loss, 'no route') ? CONFIDENCE.stated : CONFIDENCE.lead };
}

/** Nothing is known of it but the complaints of others. */
function ofUnseenPeer(loss: Loss): LossNaming | undefined {
  const confidence = CONFIDENCE.lead;
  if (has(loss, 'refused')) return { pattern: 'node-crash', confidence };
  if (has(loss, 'no route', 'connect timeout'))
    return { pattern: 'network-partition', confidence, alternative: 'node-crash' };
  return has(loss, 'unreachable')
    ? { pattern: 'node-crash', confidence, alternative: 'network-partition' }
    : undefined;
}
