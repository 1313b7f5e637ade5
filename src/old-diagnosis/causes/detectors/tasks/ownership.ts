import { distinct, groupBy } from '../../../../common/collections.ts';
import { contains, overlap } from '../../../../common/interval.ts';
import { median } from '../../../../common/statistics/quantile.ts';
import type { Contrast } from '../../../read/excerpt.ts';
import { SAME_MOMENT_MS, TIMEOUT_MS } from '../../../read/time-scales.ts';
import { placeOf, placesOf } from '../../../records/nodes/evidence.ts';
import type { Spell } from '../../../records/observations/spells.ts';
import { type Attempt, countAttempts, type Mention, type WorkerPool } from '../../../work/claims/pool.ts';
import { quote } from '../../../work/entries.ts';
import type { ClusterTimeline } from '../../timeline/timeline.ts';
import { asNonspecific, type Candidate, citeLine, idList, ramp, WEIGHT } from '../detector.ts';
import { nodesNamed, pairsOf } from '../fact-candidate.ts';
import { type StatedFault, statedFaults } from '../stated-fault.ts';
import {
  attemptsByTask,
  citeAttempts,
  completedBetween,
  countTasks,
  listTasks,
  nodesMentioning,
  workersOf,
} from './attempts.ts';

/** Tasks with two owners or with none. */
export function ownershipCandidates(timeline: ClusterTimeline): Candidate[] {
  const { pools } = timeline;
  return [
    ...oncePerTask(pools, (pool) => overlapsIn(timeline, pool)).flatMap(([pool, overlaps]) =>
      overlappingClaims(timeline, pool, overlaps),
    ),
    ...oncePerTask(pools, (pool) => abandonedAttempts(timeline, pool)).flatMap(([pool, abandoned]) =>
      orphans(timeline, pool, abandoned),
    ),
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
  const expiries = placesOf(observations.find(['task-lease-expired'], { steady: true }));
  return spell.every((line) => expiries.has(placeOf(line)));
}

/** Whether other workers completed the tasks of most lines, as leases are meant to let them. */
function wasTakenOver(timeline: ClusterTimeline, spell: Spell): boolean {
  const isTakeover = ({ outcome, taken }: Attempt): boolean =>
    outcome === 'done' && taken.timeMs >= spell[0].timeMs;
  return timeline.pools.some(
    (pool) =>
      2 * attemptsByTask(pool).filter(([, ...later]) => later.some(isTakeover)).length >= spell.length,
  );
}

const MIN_OVERLAPS = 3;
/** This many completed tasks show how a pool normally works, and that it has capacity. */
const MIN_COMPLETED = 10;
/** The overlap that is tolerated, because clocks differ and a worker logs the end of a task after releasing it. */
const RELEASE_MS = 200;
/** A task is overdue after this many times the usual duration. */
const OVERDUE_FACTOR = 10;
/** The share of tasks with several workers above which sharing is taken to be by design, for each verb of a claim. */
const MAX_SHARED_SHARE = { claim: 1, take: 0.7, start: 0.4, finish: 0.4 } as const;
/** The largest share of open tasks that is reported. A larger one means that results are not all logged. */
const MAX_OPEN_SHARE = 0.25;

/** Runs `find` on each pool, and drops a pool whose tasks are mostly known: dispatchers and workers log the same. */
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
  /** The two records of a step that both did, although a task normally does it once. */
  readonly repeated: readonly [Mention, Mention] | undefined;
}

/** One overlap of each task, unless the first worker had exited. */
function overlapsIn(timeline: ClusterTimeline, pool: WorkerPool): Overlap[] {
  const lostClaims = placesOf(timeline.observations.find(['claim-lost'], { steady: true }));
  const isLostClaim = ({ record }: Mention): boolean =>
    lostClaims.has(placeOf({ file: record.file, ...record.event }));
  const overlaps = attemptsByTask(pool).flatMap((attempts) => {
    const found = attempts.flatMap((first, i): Overlap | [] => {
      const second = attempts[i + 1];
      if (second === undefined) return [];
      const repeated = repeatedEffect(first, second);
      const isHeld =
        (first.worker !== second.worker && isOverlap(first, second, pool)) ||
        (repeated !== undefined && (outlasts(first, second) || first.steps.some(isLostClaim)));
      return isHeld && !wasDown(timeline, first, second) ? { id: first.id, first, second, repeated } : [];
    });
    return found.find(({ repeated }) => repeated) ?? found[0] ?? [];
  });
  const isRepeated = overlaps.some(({ repeated }) => repeated);
  const isFirm = pool.verb === 'claim' || pool.verb === 'take';
  const isEstablished = pool.attempts.length - 2 * overlaps.length >= MIN_COMPLETED;
  if (isRepeated && (isFirm || (isEstablished && pool.verb === 'start' && !pool.isInferred))) return overlaps;
  return isEstablished && overlaps.length >= (pool.verb === 'claim' ? 2 : MIN_OVERLAPS) ? overlaps : [];
}

/** Whether the second attempt began while the claim of the first was in force. */
function isOverlap(first: Attempt, second: Attempt, { verb, usualMs, isInferred }: WorkerPool): boolean {
  if (second.isIntended || first.outcome === 'expired') return false;
  const afterMs = second.taken.timeMs - first.taken.timeMs;
  // A much later result is that of a retry.
  if (verb === 'finish') return afterMs <= TIMEOUT_MS;
  const heldMs = first.last.timeMs - second.taken.timeMs;
  if (first.outcome === 'done') return heldMs > Math.min(RELEASE_MS, afterMs) || afterMs === 0;
  // Work that is not called a task may have been handed over in unknown words.
  if (isInferred) return heldMs > RELEASE_MS;
  // The first worker logged no result. It may have died, but nobody would notice that so soon.
  const isSoon = afterMs <= Math.min(usualMs / 2 || Infinity, SAME_MOMENT_MS);
  const hasEnded = first.outcome !== 'open' && first.last !== first.taken;
  return isSoon && (!hasEnded || heldMs > RELEASE_MS);
}

/** Whether the first worker was still at the task after it was taken again, whether or not its claim had ended. */
function outlasts(first: Attempt, second: Attempt): boolean {
  // The steps of a worker that runs a task twice at once all follow the second claim.
  if (first.worker === second.worker) return first.effects.length === 0;
  return first.steps.some(({ timeMs }) => timeMs > second.taken.timeMs + RELEASE_MS);
}

function repeatedEffect(first: Attempt, second: Attempt): Overlap['repeated'] {
  const effects = [...first.effects, ...second.effects].sort((a, b) => a.timeMs - b.timeMs);
  const repeats = [...groupBy(effects, ({ slot }) => slot).values()].flatMap(([one, again]) =>
    one && again ? [[one, again] as const] : [],
  );
  // The result says the least about what was done, and the step before it the most.
  return repeats.findLast(([one]) => one.action !== 'finish') ?? repeats[0];
}

/** Whether the first worker exited before the task was taken again. */
function wasDown({ downtime }: ClusterTimeline, { worker, taken }: Attempt, second: Attempt): boolean {
  const between = { startMs: taken.timeMs, endMs: second.taken.timeMs };
  return downtime.some((down) => down.node.name === worker && down.kind === 'exit' && overlap(down, between));
}

/** The candidate for tasks that a second worker took while the first was still working on them. */
function overlappingClaims(
  timeline: ClusterTimeline,
  pool: WorkerPool,
  overlaps: readonly Overlap[],
): Candidate[] {
  const attempts = overlaps.flatMap(({ first, second }) => [first, second]);
  const startMs = attempts[0]?.taken.timeMs;
  if (startMs === undefined) return [];
  const endMs = attempts.reduce(
    (latest, { last, steps }) => Math.max(latest, last.timeMs, steps.at(-1)?.timeMs ?? 0),
    startMs,
  );
  const afterMs = median(overlaps.map(({ first, second }) => second.taken.timeMs - first.taken.timeMs));
  const isLate = pool.usualMs > 0 && afterMs > pool.usualMs;
  const tasks = attemptsByTask(pool);
  const sharedShare =
    tasks.filter((own) => own.some(({ worker }) => worker !== own[0]?.worker)).length / tasks.length;
  const { verb } = pool;
  const repeats = overlaps.flatMap(({ repeated }) => (repeated ? [repeated] : []));
  const before = pool.attempts.filter(({ outcome, last }) => outcome === 'done' && last.timeMs < startMs);
  // A worker that had no tasks of its own before may be a new subscriber or replica.
  if (verb === 'finish' && !attempts.every(({ worker }) => before.some((one) => one.worker === worker)))
    return [];
  // Some systems give every task to several workers, or run every slow task twice.
  const exclusive =
    (sharedShare <= MAX_SHARED_SHARE[verb] && (!isLate || verb === 'claim')) ||
    distinct(before.map(({ id }) => id)).length >= MIN_COMPLETED ||
    overlaps.some(
      ({ first, repeated }) => repeated && first.history.some(({ action }) => action === 'expire'),
    );
  if (!exclusive && sharedShare > MAX_SHARED_SHARE.take) return [];
  const twice = countAttempts(overlaps.flatMap(({ first, repeated }) => (repeated ? first : [])));
  const quotePair = ([one, other]: readonly [Mention, Mention]): Contrast => [quote(one), quote(other)];
  const claims = overlaps.slice(0, 2).map(({ first, second }) => quotePair([first.taken, second.taken]));
  const effects = repeats.slice(0, 2).map(quotePair);
  return [
    {
      pattern: 'task-double-claim',
      message: {
        id: 'overlapping-claims',
        data: {
          count: countAttempts(overlaps.map(({ first }) => first)),
          total: countTasks(pool),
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
      evidence: [
        ...citeAttempts(timeline, attempts),
        ...effects
          .flat()
          .flatMap(({ stream, ...line }) =>
            nodesNamed(timeline, [stream]).flatMap((node) => citeLine(line, node, WEIGHT.key)),
          ),
      ],
      pairs: [
        ...pairsOf({ contrasts: claims.slice(0, twice > 0 ? 1 : 2) }, 'double-claim'),
        ...pairsOf({ contrasts: effects }, 'repeated-effect'),
      ],
      features: {
        many: ramp(overlaps.length, MIN_OVERLAPS, 10 * MIN_OVERLAPS),
        exclusive,
        bothFinished: exclusive && twice > 0,
        single: overlaps.length === 1 && twice === 0,
      },
      showsHarm: twice > 0 && verb !== 'finish',
      // Without claims, the logs do not show whether the first worker was slow or unavailable.
      caveats: { nonspecific: verb === 'finish' },
    },
  ];
}

/** An unfinished attempt, and when its worker exited with it. */
type Abandoned = Attempt & { readonly exitMs: number | undefined };

/** Tasks that nobody finished or took over while newer ones were completed. */
function orphans(timeline: ClusterTimeline, pool: WorkerPool, held: readonly Abandoned[]): Candidate[] {
  const [first] = held;
  if (first === undefined) return [];
  const startMs = first.exitMs ?? first.last.timeMs;
  const untilMs = Math.min(timeline.endMs, pool.untilMs ?? startMs);
  const completed = pool.attempts.filter(({ outcome }) => outcome === 'done').length;
  const needed = Math.min(MIN_COMPLETED / 2, Math.max(2, completed / 4));
  return [
    {
      pattern: 'orphaned-task',
      message: {
        id: 'abandoned',
        data: {
          count: countAttempts(held),
          total: countTasks(pool),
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
      showsHarm: !pool.isInferred,
      caveats: {
        // Work also stays unfinished when something that it needs is unavailable.
        nonspecific: first.exitMs === undefined,
        // Work that was only started or accepted may have ended in words that are not known.
        mayBePlanned: first.exitMs === undefined && pool.verb !== 'claim',
      },
    },
  ];
}

function abandonedAttempts(timeline: ClusterTimeline, pool: WorkerPool): Abandoned[] {
  const { isInferred, usualMs, untilMs = -Infinity } = pool;
  const endMs = Math.min(timeline.endMs, untilMs);
  const longestMs = pool.attempts.reduce(
    (longest, { outcome, taken, last }) =>
      outcome === 'done' ? Math.max(longest, last.timeMs - taken.timeMs) : longest,
    0,
  );
  const overdueMs = Math.max(TIMEOUT_MS, OVERDUE_FACTOR * usualMs, 2 * longestMs);
  const tasks = attemptsByTask(pool);
  const abandoned = tasks.flatMap((attempts) => {
    const attempt = attempts.at(-1);
    if (attempt?.outcome !== 'open' && attempt?.outcome !== 'expired') return [];
    if (endMs - attempt.last.timeMs < overdueMs || attempts.some(({ outcome }) => outcome === 'done'))
      return [];
    const exitMs = exitWith(timeline, attempt, usualMs);
    // Without wording, only an exit shows that the last record was not the end of the work.
    return isInferred && exitMs === undefined ? [] : [{ ...attempt, exitMs }];
  });
  const finishers = new Set(
    pool.attempts.flatMap(({ outcome, worker }) => (outcome === 'done' ? worker : [])),
  );
  const byWorker = groupBy(abandoned, ({ worker }) => worker);
  // The results of a worker that seems to finish nothing are in a log that is missing.
  const own = abandoned.filter(({ worker }) => finishers.has(worker) || byWorker.get(worker)?.length === 1);
  return finishers.size > 0 && own.length <= Math.max(1, tasks.length * MAX_OPEN_SHARE) ? own : [];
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
