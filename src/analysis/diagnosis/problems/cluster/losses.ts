/**
 * The rule for lost nodes: decides for `judge.ts` whether a node that others could not reach had crashed, was
 * paused or was partitioned. It goes by how the connections failed (refused, timed out, no route), and by
 * what the lost node's own log shows for that time.
 *
 * Terms, from `facts/cluster`:
 * - loss: the complaints of some nodes (the reporters) that they cannot reach one node (the peer)
 * - answers: the peer's own complaints about the reporters at that time
 * - split: losses that divide the cluster into sides
 */

import { distinct } from '#common/collections';
import { lengthOf, overlap, type Period } from '#common/interval';
import { rowsWithin } from '#common/time-order';
import type { LinkProblem } from '../../facts/cluster/complaints.ts';
import { type Loss, MIN_FLAPS, reportersOf } from '../../facts/cluster/losses.ts';
import type { FactOf, Observed } from '../../observed.ts';
import { factsOf } from '../../observed.ts';
import { COMPLAINT } from '../../run/error-score.ts';
import { lastsToEnd, type Run } from '../../run/run.ts';
import { CONFIDENCE, type Problem, problemOf } from '../problem.ts';

type LossNaming = Pick<Problem, 'pattern' | 'confidence'> & Partial<Problem>;

/** Both ends of a cut link notice the cut within this time. */
const NOTICE_MS = 5_000;

/** The harm of a split, of a loss with several reporters, and of a loss with one reporter. */
const HARM = { split: 0.8, bySeveral: 0.7, byOne: 0.45 };
/**
 * A loss with one reporter and no answers does harm only with at least 3 complaints, and if it lasts 10 s.
 */
const MIN_SINGLE_REPORTER = { rows: 3, ms: 10_000 };
/**
 * A loss that begins in the first 10% of the run and lasts for 80% of the run may be how the system always
 * runs, and does no harm. In 100 s of logs, that holds for complaints from second 5 to second 90.
 */
const THROUGHOUT = { start: 0.1, length: 0.8 };

/**
 * One problem for each split and each harmful loss. A loss gets no pattern if a split or the peer's end
 * explains it.
 */
export function lossProblems(observed: Observed): Problem[] {
  const {
    run,
    cluster: { downtimes },
  } = observed;
  const splits = factsOf(observed, 'split');
  const explained = new Set([
    ...splits.flatMap(({ split }) => split.losses),
    ...downtimes.flatMap((downtime) => {
      const { type, loss } = downtime;
      const hasWithdrawn = type === 'end' && downtime.lifetime.end?.how === 'stop' && loss?.answers.length;
      return (type !== 'silence' && !hasWithdrawn && loss) || [];
    }),
  ]);
  const silent = new Set(downtimes.flatMap(({ type, loss }) => (type === 'silence' && loss) || []));
  const failures = factsOf(observed, 'loss').filter(({ loss }) => harmOfLoss(run, loss) > 0);
  const losses = failures.map(({ loss }) => loss);
  return [
    ...splits.map((fact) => ofSplit(run, fact)),
    ...failures.map((fact) => {
      const { loss } = fact;
      const { peer, answers, rows } = loss;
      const name = explained.has(loss) ? undefined : nameOf(run, loss, losses, silent.has(loss));
      return problemOf(fact, {
        harm: harmOfLoss(run, loss),
        severity: name?.confidence === CONFIDENCE.lead && !lastsToEnd(run, rows) ? 'medium' : 'high',
        culprits: [peer],
        period: periodOf(loss),
        isLasting: isLasting(run, loss),
        evidence: distinct(
          firstComplaints(loss).slice(0, 1),
          firstComplaints({ reports: answers }),
          firstComplaints(loss),
        ),
        evidenceCount: answers.reduce((count, answer) => count + answer.rows.length, rows.length),
        ...name,
      });
    }),
  ];
}

function harmOfLoss(run: Run, loss: Loss): number {
  const { rows, period, answers, returnMs = period.endMs } = loss;
  if (run.period === undefined) return 0;
  const hasOnset = period.startMs - run.period.startMs > THROUGHOUT.start * lengthOf(run.period);
  if (!hasOnset && lengthOf(period) >= THROUGHOUT.length * lengthOf(run.period)) return 0;
  if (reportersOf(loss).length > 1) return HARM.bySeveral;
  const isLong =
    rows.length >= MIN_SINGLE_REPORTER.rows && returnMs - period.startMs >= MIN_SINGLE_REPORTER.ms;
  const isComplaint = rows.some((row) => run.kindOf(row).errorScore > COMPLAINT);
  return answers.length > 0 || (isLong && isComplaint) ? HARM.byOne : 0;
}

/** The first complaint of each reporter. */
export function firstComplaints({ reports }: Pick<Loss, 'reports'>): number[] {
  return reports.flatMap(({ rows }) => rows[0] ?? []);
}

/**
 * The period of a loss ends with the last complaint, or when the last reporter says that the peer is back.
 */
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

/** A split is a partition, and its culprits are the nodes outside the largest side. */
function ofSplit(run: Run, fact: FactOf<'split'>): Problem {
  const { sides, losses } = fact.split;
  return problemOf(fact, {
    pattern: 'network-partition',
    harm: HARM.split,
    confidence: CONFIDENCE.agreed,
    culprits: sides.slice(1).flat(),
    isLasting: losses.some((loss) => isLasting(run, loss)),
    evidence: losses.flatMap((loss) => firstComplaints(loss).slice(0, 1)),
    evidenceCount: losses.reduce((count, { rows }) => count + rows.length, 0),
  });
}

/**
 * Chooses the pattern and the confidence of a loss. Undefined if no pattern fits, or another problem covers
 * the loss.
 * @param stoppedRegularLogging whether the peer logged regularly until it was lost, and then fell silent
 */
function nameOf(
  run: Run,
  loss: Loss,
  losses: readonly Loss[],
  stoppedRegularLogging: boolean,
): LossNaming | undefined {
  const { answers, activity, times } = loss;
  // A line about TLS or DNS states its own problem, which `rules/stated.ts` reports.
  if (
    hasLinkProblem(loss, 'tls') ||
    (hasLinkProblem(loss, 'dns') && !hasLinkProblem(loss, 'refused', 'no route'))
  )
    return undefined;
  const isCutOff = isReporterCutOff(run, loss, losses);
  if (times >= MIN_FLAPS)
    return {
      pattern: 'membership-flapping',
      confidence: answers.length > 0 || reportersOf(loss).length > 1 ? CONFIDENCE.agreed : CONFIDENCE.stated,
      ...(isCutOff && { culprits: reportersOf(loss) }),
    };
  if (answers.length === 0 && !hasLinkProblem(loss, 'refused')) {
    const cutOff = { pattern: 'network-partition', culprits: reportersOf(loss) };
    if (isCutOff && hasLinkProblem(loss, 'no route', 'connect timeout'))
      return { ...cutOff, confidence: CONFIDENCE.stated };
    if (losses.some((other) => isReporterLostByOthers(loss, other))) return undefined;
    if (isCutOff && activity?.did !== 'nothing') return { ...cutOff, confidence: CONFIDENCE.lead };
  }
  if (activity?.did === 'nothing')
    return ofSilentPeer(loss, activity.endMs === undefined, stoppedRegularLogging);
  if (answers.length > 0) return ofMutualLoss(run, loss, losses);
  return activity?.did === 'log' ? ofRunningPeer(run, loss) : ofUnseenPeer(loss);
}

/**
 * Whether the only reporter of a loss is itself the node that is cut off. That is so if, at the same time,
 * the reporter loses another peer that nobody else loses, or the reporter is lost too: by several nodes, or
 * by one node while the reporter's replicas do not miss the peer.
 */
function isReporterCutOff(run: Run, loss: Loss, losses: readonly Loss[]): boolean {
  const [reporter, ...others] = reportersOf(loss);
  const { map } = run.loaded.inputs;
  const hasReplicas = map.instancesOf(map.serviceOf(reporter ?? '')).length > 1;
  const isAlso = (other: Loss): boolean =>
    other.peer === reporter
      ? reportersOf(other).length > 1 || hasReplicas
      : reportersOf(other).every((name) => name === reporter);
  return (
    others.length === 0 &&
    losses.some((other) => other !== loss && overlap(other.period, loss.period) && isAlso(other))
  );
}

/**
 * Whether a reporter of `loss` is the peer of `other`, lost by several nodes while it keeps running. The
 * reporter's complaints are then about its own link.
 */
function isReporterLostByOthers(loss: Loss, other: Loss): boolean {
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

function hasLinkProblem({ problems }: Loss, ...wanted: LinkProblem[]): boolean {
  return problems.some((problem) => wanted.includes(problem));
}

/**
 * Names the loss of a peer that logged nothing. The host of a dead process refuses connections, the host of a
 * paused process accepts them, and a host that is cut off does neither.
 * @param isFinal whether the peer never logged again
 */
function ofSilentPeer(loss: Loss, isFinal: boolean, stoppedRegularLogging: boolean): LossNaming {
  const { lead, stated, agreed } = CONFIDENCE;
  if (isFinal) {
    if (hasLinkProblem(loss, 'refused')) return { pattern: 'node-crash', confidence: agreed };
    if (loss.returnMs !== undefined)
      return { pattern: 'process-pause', confidence: lead, alternative: 'network-partition' };
    return hasLinkProblem(loss, 'no route', 'connect timeout')
      ? { pattern: 'network-partition', confidence: stated, alternative: 'node-crash' }
      : { pattern: 'node-crash', confidence: stated, alternative: 'process-pause' };
  }
  if (hasLinkProblem(loss, 'refused'))
    return { pattern: 'node-crash', confidence: stated, alternative: 'process-pause' };
  if (hasLinkProblem(loss, 'no route', 'connect timeout'))
    return { pattern: 'network-partition', confidence: stated, alternative: 'process-pause' };
  // A node that is cut off is silent too if it only logs incoming work, so a pause needs a further sign.
  const isWitnessed =
    reportersOf(loss).length > 1 || stoppedRegularLogging || hasLinkProblem(loss, 'read timeout');
  return {
    pattern: 'process-pause',
    confidence: isWitnessed ? stated : lead,
    alternative: 'network-partition',
  };
}

/** Names a loss in which the peer also complained about its reporters. */
function ofMutualLoss(run: Run, loss: Loss, losses: readonly Loss[]): LossNaming {
  const { peer, activity } = loss;
  const reporters = reportersOf(loss);
  // A process that wakes up finds its connections closed, and only then complains.
  if (!hasLinkProblem(loss, 'no route', 'connect timeout') && wasSilentAtLoss(run, loss))
    return { pattern: 'process-pause', confidence: CONFIDENCE.stated, alternative: 'network-partition' };
  // Connections also close at both ends when a member is removed or replaced.
  if (lengthOf(periodOf(loss)) < NOTICE_MS && activity?.did !== 'restart')
    return { pattern: 'network-partition', confidence: CONFIDENCE.lead };
  if (reporters.length > 1) return { pattern: 'network-partition', confidence: CONFIDENCE.agreed };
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
function wasSilentAtLoss({ table, nodes }: Run, { peer, period: { startMs } }: Loss): boolean {
  const rows = nodes.find(({ name }) => name === peer)?.rows;
  const around = { startMs: startMs - NOTICE_MS, endMs: startMs + NOTICE_MS };
  return rows !== undefined && rowsWithin(table, rows, around).length === 0;
}

/**
 * Names the loss of a peer that kept logging and lost nobody. Refusals and late answers then come from the
 * process, and not from the network, so they get no pattern.
 */
function ofRunningPeer(run: Run, loss: Loss): LossNaming | undefined {
  if (hasLinkProblem(loss, 'refused') || !hasLinkProblem(loss, 'no route', 'connect timeout', 'unreachable'))
    return undefined;
  const { map } = run.loaded.inputs;
  const [reporter = '', ...others] = reportersOf(loss);
  const [full, partial] = ['network-partition', 'asymmetric-partition'];
  if (others.length > 0) return { pattern: full, confidence: CONFIDENCE.stated, alternative: partial };
  // If the peer were cut off altogether, all its replicas would have lost it, and not just one replica.
  if (map.serviceOf(reporter) === map.serviceOf(loss.peer))
    return { pattern: partial, confidence: CONFIDENCE.stated, alternative: full };
  return {
    pattern: full,
    confidence: hasLinkProblem(loss, 'no route') ? CONFIDENCE.stated : CONFIDENCE.lead,
  };
}

/** Names the loss of a peer that is known only from the complaints of others. */
function ofUnseenPeer(loss: Loss): LossNaming | undefined {
  const confidence = CONFIDENCE.lead;
  if (hasLinkProblem(loss, 'refused')) return { pattern: 'node-crash', confidence };
  if (hasLinkProblem(loss, 'no route', 'connect timeout'))
    return { pattern: 'network-partition', confidence, alternative: 'node-crash' };
  return hasLinkProblem(loss, 'unreachable')
    ? { pattern: 'node-crash', confidence, alternative: 'network-partition' }
    : undefined;
}
