import { distinct, groupBy } from '../../../common/collections.ts';
import { median } from '../../../common/statistics/quantile.ts';
import { quote } from '../../evidence/coordination/records.ts';
import { type FactOf, factsOf, placeOf, placesOf } from '../../evidence/evidence.ts';
import { contains, MIN_OUTAGE_MS, QUIET_GAP_MS, SAME_MOMENT_MS, TIMEOUT_MS } from '../../evidence/time.ts';
import type { Attempt, WorkerPool } from '../../facts/tasks.ts';
import { isInMaintenance } from '../../timeline/maintenance.ts';
import type { Spell } from '../../timeline/spells.ts';
import type { ClusterTimeline } from '../../timeline/timeline.ts';
import type { Node } from '../../topology/node.ts';
import { asNonspecific, type Candidate, citeLine, idList, ramp, WEIGHT } from '../detector.ts';
import { fromFact, nodesNamed, pairsOf } from '../fact-candidate.ts';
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
  const pools = poolsOf(timeline);
  return [
    ...oncePerTask(pools, (pool) => overlapsIn(timeline, pool)).flatMap(([pool, overlaps]) =>
      overlappingClaims(timeline, pool, overlaps),
    ),
    ...oncePerTask(pools, (pool) => abandonedAttempts(timeline, pool)).flatMap(([pool, abandoned]) =>
      orphans(timeline, pool, abandoned),
    ),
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
    features: ({ spell }, timeline) => ({
      takenOver: isExpiry(timeline, spell) && wasTakenOver(timeline, spell),
    }),
  },
  {
    pattern: 'orphaned-task',
    message: 'lease-expired',
    signals: ['task-lease-expired'],
    culprit: 'subject',
    minLines: 3,
    features: ({ spell }, timeline) => ({
      takenOver: wasTakenOver(timeline, spell),
    }),
  },
];

/** Whether the lines only say that leases expired, and not that their holders went on working. */
function isExpiry({ observations }: ClusterTimeline, spell: Spell): boolean {
  const expiries = placesOf(observations.find(['task-lease-expired'], { baseline: true }));
  return spell.every((line) => expiries.has(placeOf(line)));
}

/** Whether other workers completed the tasks of most lines, as leases are meant to let them. */
function wasTakenOver(timeline: ClusterTimeline, spell: Spell): boolean {
  const isTakeover = ({ outcome, taken }: Attempt): boolean =>
    outcome === 'done' && taken.timeMs >= spell[0].timeMs;
  return timeline
    .coordination()
    .pools.some(
      (pool) =>
        2 * attemptsByTask(pool).filter(([, ...later]) => later.some(isTakeover)).length >= spell.length,
    );
}

const MIN_OVERLAPS = 3;
/** This many completed tasks show how a pool normally works, and that it has capacity. */
const MIN_COMPLETED = 10;
/** Clocks differ, and a worker logs the end of a task after releasing it. */
const RELEASE_MS = 200;
/** A task is overdue after this many times the usual duration. */
const OVERDUE_FACTOR = 10;
/** If a larger share of the tasks has several workers, that is by design. It depends on how a claim is worded. */
const MAX_SHARED_SHARE = { claim: 1, take: 0.7, start: 0.4 } as const;
/** If a larger share of the tasks stays open, their results are not all logged. */
const MAX_OPEN_SHARE = 0.25;

/** The pools whose records say what happens to a task, and those that only the order of the records shows. */
function poolsOf(timeline: ClusterTimeline): WorkerPool[] {
  const stated = timeline.coordination().pools;
  const followed = new Set(
    stated.flatMap(({ attempts }) => attempts.flatMap(({ id, outcome }) => (outcome === 'done' ? id : []))),
  );
  const inferred = timeline.tasks.pools.filter(
    ({ attempts }) => attempts.filter(({ id }) => followed.has(id)).length * 2 < attempts.length,
  );
  return [...stated, ...inferred];
}

/** What is found in each pool. A dispatcher and its workers log the same tasks, so later pools may add nothing. */
function oncePerTask<T extends { readonly id: string }>(
  pools: readonly WorkerPool[],
  find: (pool: WorkerPool) => T[],
): [WorkerPool, T[]][] {
  const reported = new Set<string>();
  return pools.flatMap((pool): [WorkerPool, T[]][] => {
    const found = find(pool);
    if (found.filter(({ id }) => !reported.has(id)).length * 2 <= found.length) return [];
    for (const { id } of found) reported.add(id);
    return [[pool, found]];
  });
}

/** Two attempts that held one task at the same time. */
interface Overlap {
  readonly id: string;
  readonly first: Attempt;
  readonly second: Attempt;
}

/** The first overlap of each task, unless the first worker was down. */
function overlapsIn(timeline: ClusterTimeline, pool: WorkerPool): Overlap[] {
  const overlaps = attemptsByTask(pool).flatMap((attempts) => {
    const pairs = attempts.flatMap((first, i) => {
      const second = attempts[i + 1];
      return second && first.worker !== second.worker ? { id: first.id, first, second } : [];
    });
    return (
      pairs.find(
        (pair) => isOverlap(pair, pool) && !wasDown(timeline, pair.first.worker, pair.second.taken.timeMs),
      ) ?? []
    );
  });
  const isProven = pool.stated !== undefined && pool.stated.verb !== 'start' && overlaps.some(isDoneTwice);
  const needed = isProven ? 1 : pool.stated?.verb === 'claim' ? 2 : MIN_OVERLAPS;
  const isEstablished = isProven || pool.attempts.length - overlaps.length >= MIN_COMPLETED;
  return isEstablished && overlaps.length >= needed ? overlaps : [];
}

function isOverlap({ first, second }: Overlap, { stated, usualMs }: WorkerPool): boolean {
  const takenMs = second.taken.timeMs;
  if (stated === undefined) return first.last.timeMs > takenMs + RELEASE_MS;
  if (second.isIntended) return false;
  if (first.outcome === 'expired') return false;
  const afterMs = takenMs - first.taken.timeMs;
  const heldMs = first.last.timeMs - takenMs;
  if (first.outcome === 'done') return heldMs > Math.min(RELEASE_MS, afterMs) || afterMs === 0;
  // The first worker logged no result. It may have died, but nobody would notice that so soon.
  const isSoon = afterMs <= Math.min(usualMs / 2 || Infinity, SAME_MOMENT_MS);
  const hasEnded = first.outcome !== 'open' && first.last !== first.taken;
  return isSoon && (!hasEnded || heldMs > RELEASE_MS);
}

function isDoneTwice({ first, second }: Overlap): boolean {
  return first.outcome === 'done' && second.outcome === 'done';
}

/** A second worker took tasks while the first was still working on them. */
function overlappingClaims(
  timeline: ClusterTimeline,
  pool: WorkerPool,
  overlaps: readonly Overlap[],
): Candidate[] {
  const attempts = overlaps.flatMap(({ first, second }) => [first, second]);
  const startMs = attempts[0]?.taken.timeMs;
  if (startMs === undefined) return [];
  const endMs = attempts.reduce((latest, { last }) => Math.max(latest, last.timeMs), startMs);
  const afterMs = median(overlaps.map(({ first, second }) => second.taken.timeMs - first.taken.timeMs));
  const isLate = pool.usualMs > 0 && afterMs > pool.usualMs;
  const tasks = attemptsByTask(pool);
  const sharedShare =
    tasks.filter((own) => own.some(({ worker }) => worker !== own[0]?.worker)).length / tasks.length;
  const verb = pool.stated?.verb ?? 'start';
  // Some systems give every task to several workers, or run every slow task twice.
  const exclusive =
    (sharedShare <= MAX_SHARED_SHARE[verb] && (!isLate || verb === 'claim')) ||
    completedBetween(pool, -Infinity, startMs) >= MIN_COMPLETED;
  if (!exclusive && sharedShare > MAX_SHARED_SHARE.take) return [];
  const twice = overlaps.filter(isDoneTwice).length;
  const contrasts = overlaps
    .slice(0, 2)
    .map(({ first, second }) => [quote(first.taken), quote(second.taken)] as const);
  return [
    {
      pattern: 'task-double-claim',
      message: {
        id: 'overlapping-claims',
        data: {
          count: overlaps.length,
          total: tasks.length,
          tasks: listTasks(attempts),
          workers: idList(attempts.map(({ worker }) => worker)),
          twice: twice > 0 && twice,
          after: afterMs,
          usual: isLate && pool.usualMs,
        },
      },
      culprits: workersOf(timeline, isLate ? overlaps.map(({ first }) => first) : attempts),
      affected: distinct(workersOf(timeline, attempts), nodesMentioning(timeline, attempts)),
      interval: { startMs, endMs },
      evidence: citeAttempts(timeline, attempts),
      pairs: pairsOf({ contrasts }, 'double-claim'),
      features: {
        many: ramp(overlaps.length, MIN_OVERLAPS, 10 * MIN_OVERLAPS),
        exclusive,
        bothFinished: exclusive && twice > 0,
        single: overlaps.length === 1,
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
      ...fromFact(fact, 'same-id'),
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

/** An unfinished attempt, when its task was resumed or the logs end, and when its worker exited with it. */
type Abandoned = Attempt & { readonly resumedMs: number; readonly exitMs: number | undefined };

/** Tasks that nobody finished or took over while newer ones were completed. */
function orphans(timeline: ClusterTimeline, pool: WorkerPool, held: readonly Abandoned[]): Candidate[] {
  const [first] = held;
  if (first === undefined) return [];
  const startMs = first.exitMs ?? first.last.timeMs;
  const untilMs = held.reduce((latest, { resumedMs }) => Math.max(latest, resumedMs), startMs);
  const completed = pool.attempts.filter(({ outcome }) => outcome === 'done').length;
  const needed = pool.stated ? Math.min(MIN_COMPLETED / 2, Math.max(2, completed / 4)) : MIN_COMPLETED;
  return [
    {
      pattern: 'orphaned-task',
      message: {
        id: 'abandoned',
        data: {
          count: held.length,
          total: attemptsByTask(pool).length,
          tasks: listTasks(held),
          workers: idList(held.map(({ worker }) => worker)),
          exit: first.exitMs,
          idle: untilMs - startMs,
          usual: pool.usualMs,
        },
      },
      culprits: workersOf(timeline, held),
      affected: nodesMentioning(timeline, held),
      interval: { startMs, endMs: untilMs < timeline.endMs ? untilMs : undefined },
      evidence: citeAttempts(timeline, held),
      features: {
        othersCompleted: completedBetween(pool, startMs, untilMs) >= needed,
        many: ramp(held.length, 1, MIN_COMPLETED),
      },
      showsHarm: pool.stated !== undefined,
      caveats: {
        // Work also stays unfinished when something that it needs is unavailable.
        nonspecific: first.exitMs === undefined,
        // Work that was only started or accepted may have ended in words that are not known.
        mayBePlanned: first.exitMs === undefined && pool.stated?.verb !== 'claim',
      },
    },
  ];
}

function abandonedAttempts(timeline: ClusterTimeline, pool: WorkerPool): Abandoned[] {
  const { stated, usualMs } = pool;
  const endMs = Math.min(timeline.endMs, stated ? (stated.untilMs ?? -Infinity) : Infinity);
  if (stated === undefined && hasUnreadPeer(timeline, pool)) return [];
  const longestMs = pool.attempts.reduce(
    (longest, { outcome, taken, last }) =>
      outcome === 'done' ? Math.max(longest, last.timeMs - taken.timeMs) : longest,
    0,
  );
  const overdueMs = Math.max(
    stated ? TIMEOUT_MS : QUIET_GAP_MS,
    OVERDUE_FACTOR * usualMs,
    stated ? 2 * longestMs : 0,
  );
  const tasks = attemptsByTask(pool);
  const abandoned = tasks.flatMap((attempts) =>
    attempts.flatMap((attempt, i) => {
      if (attempt.outcome !== 'open' && attempt.outcome !== 'expired') return [];
      const retry = attempts[i + 1];
      const resumedMs = Math.min(
        retry?.taken.timeMs ?? endMs,
        stated ? Infinity : nextStepElsewhere(timeline, pool, attempt),
      );
      if (resumedMs - attempt.last.timeMs < overdueMs) return [];
      const exitMs = exitWith(timeline, attempt, usualMs);
      // Without wording, only an exit shows that the last record was not the end of the work.
      const isOrphan = stated
        ? attempts.length === i + 1 && !attempts.some(({ outcome }) => outcome === 'done')
        : exitMs !== undefined;
      return isOrphan ? [{ ...attempt, resumedMs, exitMs }] : [];
    }),
  );
  const finishers = new Set(
    pool.attempts.flatMap(({ outcome, worker }) => (outcome === 'done' ? worker : [])),
  );
  const byWorker = groupBy(abandoned, ({ worker }) => worker);
  // The results of a worker that seems to finish nothing are in a log that is missing.
  const own = abandoned.filter(({ worker }) => finishers.has(worker) || byWorker.get(worker)?.length === 1);
  return finishers.size > 0 && own.length <= Math.max(1, tasks.length * MAX_OPEN_SHARE) ? own : [];
}

/** Whether the log of a peer, which may have taken over tasks, was too long to follow. */
function hasUnreadPeer(timeline: ClusterTimeline, pool: WorkerPool): boolean {
  const clusters = new Set(workersOf(timeline, pool.attempts).map(({ cluster }) => cluster));
  return timeline.nodes.some(
    ({ name, cluster }) => clusters.has(cluster) && !timeline.tasks.mentions.has(name),
  );
}

/** When the worker's process ended, if that was during an attempt. */
function exitWith(timeline: ClusterTimeline, { worker, last }: Attempt, usualMs: number): number | undefined {
  return nodesNamed(timeline, [worker])
    .flatMap((node) => timeline.incarnations.get(node) ?? [])
    .find(
      ({ ending, endMs }) =>
        ending !== 'running' &&
        contains({ startMs: endMs - OVERDUE_FACTOR * usualMs, endMs: endMs + SAME_MOMENT_MS }, last.timeMs),
    )?.endMs;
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
