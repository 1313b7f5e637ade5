import { type FactOf, factsOf } from '../../evidence/evidence.ts';
import { contains, MIN_OUTAGE_MS, QUIET_GAP_MS, SAME_MOMENT_MS, TIMEOUT_MS } from '../../evidence/time.ts';
import type { Attempt, WorkerPool } from '../../facts/tasks.ts';
import { distinct, groupBy } from '../../statistics/collections.ts';
import { median } from '../../statistics/quantile.ts';
import { isInMaintenance } from '../../timeline/maintenance.ts';
import type { ClusterTimeline } from '../../timeline/timeline.ts';
import type { Node } from '../../topology/node.ts';
import { asNonspecific, type Candidate, citeLine, ramp, WEIGHT } from '../detector.ts';
import { fromFact, nodesNamed } from '../fact-candidate.ts';
import { type StatedFault, statedFaults } from '../stated-fault.ts';
import {
  attemptsByTask,
  citeAttempts,
  completedBetween,
  listTasks,
  nodesMentioning,
  workersOf,
} from './attempts.ts';

/** Tasks with two owners or with none. */
export function ownershipCandidates(timeline: ClusterTimeline): Candidate[] {
  return [
    ...timeline.tasks.pools.flatMap((pool) => [
      ...overlappingClaims(timeline, pool),
      ...orphans(timeline, pool),
    ]),
    ...factsOf(timeline, 'shared-id').flatMap((fact) => sharedIds(timeline, fact)),
    // Leases also expire whenever a worker or its store is unavailable.
    ...LEASES.flatMap((fault) => statedFaults(timeline, fault)).map(asNonspecific),
  ];
}

const LEASES: readonly StatedFault[] = [
  {
    pattern: 'task-double-claim',
    message: 'claim-lost',
    signals: ['claim-lost'],
    culprit: 'observer',
    minLines: 3,
  },
  {
    pattern: 'orphaned-task',
    message: 'lease-expired',
    signals: ['task-lease-expired'],
    culprit: 'subject',
    minLines: 3,
  },
];

const MIN_OVERLAPS = 3;
/** This many completed tasks show how a pool normally works, and that it has capacity. */
const MIN_COMPLETED = 10;
/** Clocks differ, and a worker logs the end of a task after releasing it. */
const RELEASE_MS = 200;
/** A task is overdue after this many times the usual duration. */
const OVERDUE_FACTOR = 10;

/** A second worker took tasks while the first was still working on them. */
function overlappingClaims(timeline: ClusterTimeline, pool: WorkerPool): Candidate[] {
  const overlaps = attemptsByTask(pool).flatMap(([first, second]) =>
    first && second && first.worker !== second.worker && first.last.timeMs > second.taken.timeMs + RELEASE_MS
      ? [{ first, second }]
      : [],
  );
  const unexplained = overlaps.filter(
    ({ first, second }) => !wasDown(timeline, first.worker, second.taken.timeMs),
  );
  const attempts = unexplained.flatMap(({ first, second }) => [first, second]);
  const startMs = attempts[0]?.taken.timeMs;
  if (startMs === undefined || unexplained.length < MIN_OVERLAPS) return [];
  const endMs = attempts.reduce((latest, { last }) => Math.max(latest, last.timeMs), startMs);
  const afterMs = median(unexplained.map(({ first, second }) => second.taken.timeMs - first.taken.timeMs));
  return [
    {
      pattern: 'task-double-claim',
      message: {
        id: 'overlapping-claims',
        data: { tasks: listTasks(attempts), after: afterMs, usual: afterMs > pool.usualMs && pool.usualMs },
      },
      culprits: workersOf(
        timeline,
        unexplained.map(({ first }) => first),
      ),
      affected: nodesMentioning(timeline, attempts),
      interval: { startMs, endMs },
      evidence: citeAttempts(timeline, attempts),
      features: {
        many: ramp(unexplained.length, MIN_OVERLAPS, 10 * MIN_OVERLAPS),
        // Some systems run every slow task twice on purpose.
        exclusiveBefore: completedBetween(pool, -Infinity, startMs) >= MIN_COMPLETED,
      },
    },
  ];
}

function wasDown({ downtime }: ClusterTimeline, worker: string, timeMs: number): boolean {
  return downtime.some((down) => down.node.name === worker && contains(down, timeMs));
}

/** Two workers log the same IDs, which until then each appeared on one of them. */
function sharedIds(timeline: ClusterTimeline, fact: FactOf<'shared-id'>): Candidate[] {
  const { node, ids, field, apartMs, startMs, endMs, excerpts } = fact;
  const workers = distinct([node], nodesNamed(timeline, [fact.other]));
  // A much later repeat is a retry, and a short burst is a copy of data.
  if (apartMs > TIMEOUT_MS || endMs - startMs < MIN_OUTAGE_MS) return [];
  const isJoining = (peer: Node): boolean =>
    peer.cluster === node.cluster &&
    (isInMaintenance(timeline.maintenance, peer, startMs, ['startup', 'restart']) ||
      Math.abs((timeline.activity.get(peer)?.firstMs ?? Infinity) - startMs) <= MIN_OUTAGE_MS);
  return [
    {
      ...fromFact(fact, ['first with this ID', 'same ID as']),
      pattern: 'task-double-claim',
      message: { id: 'shared-ids', data: { ids, field, apart: apartMs } },
      culprits: workers,
      evidence: excerpts.flatMap((line, i) => citeLine(line, workers[i % 2] ?? node, WEIGHT.key)),
      support: 2 * ids,
      features: {
        many: ramp(ids, MIN_OVERLAPS, 10 * MIN_OVERLAPS),
        replicas:
          timeline.leadership.terms.some(({ leader }) => leader.cluster === node.cluster) ||
          workers.some((observer) => timeline.observations.has(['role-replica'], { observer })),
        memberJoining: timeline.nodes.some(isJoining),
      },
      // Another worker also repeats the work of one that is slow or unavailable.
      caveats: { nonspecific: true },
    },
  ];
}

/** An unfinished attempt, and when its task was resumed or the logs end. */
type Abandoned = Attempt & { readonly resumedMs: number };

/** Tasks that a worker held when its process ended, and that nobody took over while newer ones were completed. */
function orphans(timeline: ClusterTimeline, pool: WorkerPool): Candidate[] {
  const workers = workersOf(timeline, pool.attempts);
  const clusters = new Set(workers.map(({ cluster }) => cluster));
  // A peer whose log was too long to follow may have taken them over.
  if (timeline.nodes.some(({ name, cluster }) => clusters.has(cluster) && !timeline.tasks.mentions.has(name)))
    return [];
  const byWorker = groupBy(abandonedAttempts(timeline, pool), ({ worker }) => worker);
  const exits = workers
    .flatMap((node) => timeline.incarnations.get(node) ?? [])
    .filter(({ ending }) => ending !== 'running');
  return exits.flatMap(({ node, endMs: exitMs }) => {
    const lastTasks = { startMs: exitMs - OVERDUE_FACTOR * pool.usualMs, endMs: exitMs + SAME_MOMENT_MS };
    const held = (byWorker.get(node.name) ?? []).filter(({ last }) => contains(lastTasks, last.timeMs));
    if (held.length === 0) return [];
    const untilMs = held.reduce((latest, { resumedMs }) => Math.max(latest, resumedMs), exitMs);
    return {
      pattern: 'orphaned-task',
      message: {
        id: 'abandoned',
        data: { tasks: listTasks(held), idle: untilMs - exitMs, usual: pool.usualMs },
      },
      culprits: [node],
      affected: nodesMentioning(timeline, held),
      interval: { startMs: exitMs, endMs: untilMs < timeline.endMs ? untilMs : undefined },
      evidence: citeAttempts(timeline, held),
      features: { othersCompleted: completedBetween(pool, exitMs, untilMs) >= MIN_COMPLETED },
    };
  });
}

function abandonedAttempts(timeline: ClusterTimeline, pool: WorkerPool): Abandoned[] {
  const overdueMs = Math.max(QUIET_GAP_MS, OVERDUE_FACTOR * pool.usualMs);
  return attemptsByTask(pool).flatMap((attempts) =>
    attempts.flatMap((attempt, i) => {
      if (attempt.outcome !== 'open') return [];
      const retriedMs = attempts[i + 1]?.taken.timeMs ?? timeline.endMs;
      const resumedMs = Math.min(retriedMs, nextStepElsewhere(timeline, pool, attempt));
      return resumedMs - attempt.last.timeMs >= overdueMs ? [{ ...attempt, resumedMs }] : [];
    }),
  );
}

/** When a node outside the pool logs a later step of a task. A line that it repeats is a status report, not a step. */
function nextStepElsewhere({ tasks }: ClusterTimeline, pool: WorkerPool, { id, last }: Attempt): number {
  let firstMs = Infinity;
  for (const [name, mentions] of tasks.mentions) {
    const later = (mentions.get(id) ?? []).filter(({ timeMs }) => timeMs > last.timeMs + SAME_MOMENT_MS);
    if (later.length === 0 || pool.workers.includes(name)) continue;
    for (const [step, ...repeats] of groupBy(later, ({ slot }) => slot).values())
      if (step && repeats.length === 0) firstMs = Math.min(firstMs, step.timeMs);
  }
  return firstMs;
}
