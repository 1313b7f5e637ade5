import type { Signal } from '../../../../catalog/patterns/names.ts';
import { distinct, groupBy } from '../../../../common/collections.ts';
import { factsOf } from '../../../read/fact.ts';
import { MIN_OUTAGE_MS, SETTLE_MS, TIMEOUT_MS } from '../../../read/time-scales.ts';
import { placeOf, placesOf } from '../../../records/nodes/evidence.ts';
import { type Observation, recordOf } from '../../../records/observations/observation.ts';
import { isInfo } from '../../../records/observations/observed.ts';
import { UNREACHABLE } from '../../../records/observations/signal-groups.ts';
import { durationOf, lineCount, type Spell, spellsOf } from '../../../records/observations/spells.ts';
import type { Attempt, WorkerPool } from '../../../work/claims/pool.ts';
import type { ClusterTimeline, FactOf } from '../../timeline/timeline.ts';
import { asNonspecific, type Candidate, citeAll, ramp, WEIGHT } from '../detector.ts';
import { fromFact } from '../fact-candidate.ts';
import { commonFeatures, type StatedFault, statedCandidate, statedFaults } from '../stated-fault.ts';
import {
  attemptsByTask,
  citeAttempts,
  completedBetween,
  listTasks,
  nodesMentioning,
  workersOf,
} from './attempts.ts';
import { fatalTasks } from './fatal-task.ts';

/** Work that fails because of its content, whoever tries it. */
export function poisonCandidates(timeline: ClusterTimeline): Candidate[] {
  const errors = inputErrors(timeline);
  const byNode = groupBy(errors, ({ observer }) => observer);
  const byCluster = groupBy(errors, ({ observer }) => observer.cluster);
  return [
    ...statedFaults(timeline, TOO_LARGE),
    ...timeline.pools.flatMap((pool) => [...failingTasks(timeline, pool), ...fatalTasks(timeline, pool)]),
    ...factsOf(timeline, 'repeated-error').flatMap((fact) =>
      retriedInput(timeline, fact, byNode.get(fact.node) ?? []),
    ),
    ...[...byCluster.values()].flatMap((own) => spellsOf(own).flatMap((spell) => badInput(timeline, spell))),
  ];
}

/** Sizes from this on are ignored: they are text from a port scanner or a health check, read as a length. */
const IMPLAUSIBLE_BYTES = 2 ** 28;

const TOO_LARGE: StatedFault = {
  pattern: 'poison-message',
  message: 'too-large',
  signals: ['too-large'],
  culprit: 'subject',
  minLines: 3,
  accepts: ({ attrs }) => (attrs.n ?? 0) < IMPLAUSIBLE_BYTES,
};
const BAD_INPUT: StatedFault = {
  pattern: 'poison-message',
  message: 'bad-input',
  signals: ['unreadable-data', 'program-error'],
  culprit: 'observer',
  minLines: 8,
  features: ({ spell }, timeline) => ({
    workedBefore: workedBefore(spell, timeline),
    frequent: durationOf(spell) / lineCount(spell) <= MIN_OUTAGE_MS,
  }),
};

/** Errors that come from the environment, not from the work. */
const EXTERNAL_ERRORS: readonly Signal[] = [
  ...UNREACHABLE,
  'dns-failure',
  'upstream-failed',
  'auth-failure',
  'tls-failure',
  'permission-denied',
  'connections-exhausted',
  'pool-exhausted',
  'no-space',
  'out-of-memory',
  'quorum-lost',
  'startup-failed',
  'overload',
  'lock-wait',
  'conflict',
  'deadlock',
];
/** The fewest failed attempts that blame a task. Queues with a retry limit give up sooner. */
const MIN_FAILURES = 6;
/** `othersSucceed` needs this many completed tasks for each failing one. */
const MIN_SUCCESSES_PER_TASK = 3;

/** Parse errors and program errors, one for each record, unless the record also names an external error. */
function inputErrors({ observations }: ClusterTimeline): Observation[] {
  const errors = observations.find(BAD_INPUT.signals, { steady: true }).filter((line) => !isInfo(line));
  if (errors.length === 0) return [];
  const external = new Set(observations.find(EXTERNAL_ERRORS, { steady: true }).map(recordOf));
  return [...groupBy(errors, recordOf)].flatMap(([record, [first]]) =>
    first && !external.has(record) ? [first] : [],
  );
}

/** The candidate for tasks that fail on several workers again and again. */
function failingTasks(timeline: ClusterTimeline, pool: WorkerPool): Candidate[] {
  const external = placesOf(timeline.observations.find(EXTERNAL_ERRORS, { steady: true }));
  const isOwnFailure = ({ outcome, last: { record } }: Attempt): boolean =>
    outcome === 'failed' && !external.has(placeOf({ file: record.file, ...record.event }));
  const failing = attemptsByTask(pool)
    .map((attempts) => attempts.filter(isOwnFailure))
    .filter(
      (failed) => failed.length >= MIN_FAILURES && failed.some(({ worker }) => worker !== failed[0]?.worker),
    );
  const attempts = failing.flat().sort((a, b) => a.taken.timeMs - b.taken.timeMs);
  const [startMs, endMs] = [attempts[0]?.taken.timeMs, attempts.at(-1)?.last.timeMs];
  if (startMs === undefined || endMs === undefined) return [];
  const succeeded = completedBetween(pool, startMs, endMs);
  const workers = workersOf(timeline, attempts);
  return [
    {
      pattern: 'poison-message',
      message: {
        id: 'failing-task',
        data: { tasks: listTasks(attempts), workers, failures: attempts.length, succeeded },
      },
      culprits: [],
      affected: nodesMentioning(timeline, attempts),
      interval: { startMs, endMs },
      evidence: citeAttempts(timeline, attempts),
      features: {
        repeats: ramp(attempts.length, MIN_FAILURES, 5 * MIN_FAILURES),
        othersSucceed: succeeded >= MIN_SUCCESSES_PER_TASK * failing.length,
      },
    },
  ];
}

/** The candidate for a node that keeps logging the identical input error, and so retries the same data. */
function retriedInput(
  timeline: ClusterTimeline,
  fact: FactOf<'repeated-error'>,
  errors: readonly Observation[],
): Candidate[] {
  const { node, times, startMs, endMs } = fact;
  const [first, ...rest] = errors.filter(({ timeMs }) => timeMs >= startMs && timeMs <= endMs);
  if (first === undefined || lineCount([first, ...rest]) < times / 2) return [];
  const spell: Spell = [first, ...rest];
  const base = fromFact(fact);
  const starts = (timeline.incarnations.get(node) ?? []).filter(
    (run) => run.startMs >= startMs && run.startMs <= endMs,
  );
  return [
    {
      ...base,
      pattern: 'poison-message',
      message: { id: 'retried', data: { times } },
      evidence: citeAll(spell, WEIGHT.cause),
      features: {
        repeats: ramp(times, MIN_FAILURES, 5 * MIN_FAILURES),
        parseError: spell.some(({ signal }) => signal === 'unreadable-data'),
        duringMaintenance: commonFeatures(timeline, spell).duringMaintenance,
        // What a process cannot read before it is ready is its own configuration or data.
        failsToStart: starts.length > 0 && starts.every(({ readyMs }) => readyMs === undefined),
      },
    },
  ];
}

/** The candidate for a service that keeps throwing on its input. It is nonspecific, as the messages may differ. */
function badInput(timeline: ClusterTimeline, spell: Spell): Candidate[] {
  if (lineCount(spell) < (BAD_INPUT.minLines ?? 0) || durationOf(spell) < TIMEOUT_MS) return [];
  const stated = statedCandidate(timeline, BAD_INPUT, { spell, culprit: spell[0].observer });
  return [{ ...asNonspecific(stated), culprits: distinct(spell.map((line) => line.observer)) }];
}

/** Whether the writer of the first error had run for a while without it. */
function workedBefore([{ observer, signal, timeMs }]: Spell, timeline: ClusterTimeline): boolean {
  const logStartMs = timeline.activity.get(observer)?.firstMs ?? timeline.startMs;
  return (
    timeMs - logStartMs >= SETTLE_MS &&
    !timeline.observations.has([signal], { observer, toMs: timeMs - 1, steady: true })
  );
}
