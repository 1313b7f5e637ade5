import type { Signal } from '../../../../catalog/patterns/names.ts';
import { soleItem } from '../../../../common/collections.ts';
import { contains } from '../../../../common/interval.ts';
import { arePeers, type Node } from '../../../../system/node.ts';
import { isInMaintenance } from '../../../lifecycle/maintenance.ts';
import {
  AFTERMATH_MS,
  LONG_TIMEOUT_MS,
  MIN_OUTAGE_MS,
  SAME_MOMENT_MS,
  SETTLE_MS,
  SUSTAINED_MS,
} from '../../../read/time-scales.ts';
import type { Observation } from '../../../records/observations/observation.ts';
import { LEADERLESS, UNREACHABLE } from '../../../records/observations/signal-groups.ts';
import {
  type LeaderTerm,
  STEPPED_DOWN,
  shardOf,
  termsByCluster,
  wasRequested,
} from '../../timeline/leadership.ts';
import type { ClusterTimeline } from '../../timeline/timeline.ts';
import { type Candidate, cite, citeAll, type Detector, ramp, WEIGHT } from '../detector.ts';
import { type StatedFault, statedFaults } from '../stated-fault.ts';

/** Two nodes lead at the same time. */
export const splitBrain: Detector = {
  id: 'split-brain',
  patterns: ['split-brain'],
  detect: (timeline) => [
    ...termsByCluster(timeline.leadership).flatMap((terms) =>
      terms.flatMap((term, i) => overlappingTerms(timeline, terms[i - 1], term)),
    ),
    ...statedFaults(timeline, TWO_ACTIVE),
  ],
};

const TWO_ACTIVE: StatedFault = {
  pattern: 'split-brain',
  message: 'reported',
  signals: ['rival-leaders'],
  culprit: 'subject',
  // A cluster manager probes a node that returns, and finds the leftovers of its services.
  accepts: ({ timeMs }, { downtime }) =>
    !downtime.some(
      ({ endMs }) => endMs !== undefined && contains({ startMs: endMs, endMs }, timeMs, SETTLE_MS),
    ),
};

const RESIGNED: readonly Signal[] = [...STEPPED_DOWN, ...LEADERLESS, 'process-stopping'];
const CONFLICTING_WRITES: readonly Signal[] = ['writes-discarded', 'replication-diverged'];

/** The candidate for a term that begins while the previous leader runs and has not given up its role. */
function overlappingTerms(
  timeline: ClusterTimeline,
  before: LeaderTerm | undefined,
  term: LeaderTerm,
): Candidate[] {
  const { observations, maintenance, activity } = timeline;
  const { leader, startMs } = term;
  const previous = before?.leader ?? originalPrimary(timeline, term);
  if (previous === undefined || previous === leader || (before && !canBothCommit(before, term))) return [];
  if (isInMaintenance(maintenance, leader, startMs) || !isRunning(timeline, previous, startMs)) return [];
  const sinceMs = before ? before.startMs + SAME_MOMENT_MS : startMs - SETTLE_MS;
  const resignation = resignationOf(timeline, previous, sinceMs, term);
  const retreat = observations.find(STEPPED_DOWN, { observer: leader, fromMs: startMs + SAME_MOMENT_MS })[0];
  const endLine = retreat && retreat.timeMs < (resignation?.timeMs ?? Infinity) ? retreat : resignation;
  const untilMs = endLine?.timeMs ?? timeline.endMs;
  if (untilMs - startMs < MIN_OUTAGE_MS) return [];
  const conflicts = observations
    .find(CONFLICTING_WRITES, { fromMs: startMs, toMs: untilMs + AFTERMATH_MS })
    .filter(({ observer }) => observer === previous || observer === leader);
  const justBefore = { fromMs: startMs - LONG_TIMEOUT_MS, toMs: startMs };
  const lost = observations.find(UNREACHABLE, { ...justBefore, subject: previous });
  return [
    {
      pattern: 'split-brain',
      message: { id: 'two-leaders', data: { previous, leader } },
      // After a failover the fault is that the previous leader was not fenced; otherwise it is the promotion.
      culprits: [lost.length > 0 ? previous : leader],
      affected: [previous, leader],
      interval: { startMs, endMs: endLine?.timeMs },
      evidence: [
        ...citeAll(term.lines, WEIGHT.key),
        ...(before?.lines.slice(0, 1) ?? []).map((line) => cite(line, WEIGHT.key, 'previous-leader')),
        ...(endLine ? [cite(endLine, WEIGHT.key)] : []),
        ...citeAll(conflicts, WEIGHT.key),
        ...citeAll(lost, WEIGHT.context),
      ],
      features: {
        sustained: ramp(untilMs - startMs, SUSTAINED_MS, LONG_TIMEOUT_MS),
        conflictingWrites: conflicts.length > 0,
        previousActive:
          (activity.get(previous)?.count(startMs + SAME_MOMENT_MS, (startMs + untilMs) / 2) ?? 0) > 0,
        ownClaim: term.lines.some(({ signal }) => signal === 'role-primary'),
        elected: observations.has(['election-started'], { ...justBefore, observer: leader }),
        failover: lost.length > 0,
        requested: wasRequested(timeline, term),
      },
    },
  ];
}

/**
 * Whether the leaders of two terms can both commit: they share a shard, and a term has no number. A higher term number
 * fences the previous leader (Raft, Ongaro and Ousterhout 2014).
 */
function canBothCommit(before: LeaderTerm, term: LeaderTerm): boolean {
  const shards = new Set(before.lines.map(shardOf));
  return (
    (before.term === undefined || term.term === undefined) &&
    term.lines.some((line) => shards.has(shardOf(line)))
  );
}

/** The only peer of a promoted replica that followed nobody. A configured primary never logs its role. */
function originalPrimary(
  { nodes, observations }: ClusterTimeline,
  { leader, startMs, term }: LeaderTerm,
): Node | undefined {
  const wasReplica = (observer: Node): boolean =>
    observations.has(['role-replica'], { observer, toMs: startMs });
  if (term !== undefined || !wasReplica(leader)) return undefined;
  return soleItem(nodes.filter((node) => arePeers(node, leader) && !wasReplica(node)));
}

function isRunning({ downtime, maintenance }: ClusterTimeline, node: Node, timeMs: number): boolean {
  return (
    !isInMaintenance(maintenance, node, timeMs, ['restart', 'shutdown']) &&
    !downtime.some((one) => one.node === node && contains(one, timeMs, MIN_OUTAGE_MS))
  );
}

/** The line in which a leader gives up its role or acknowledges its successor. */
function resignationOf(
  { observations }: ClusterTimeline,
  leader: Node,
  fromMs: number,
  next: LeaderTerm,
): Observation | undefined {
  return observations
    .find([...RESIGNED, 'leader-elected'], { observer: leader, fromMs })
    .find((line) => line.signal !== 'leader-elected' || next.lines.includes(line));
}
