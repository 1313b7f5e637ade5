import type { Attempt, WorkerPool } from '../../facts/tasks/worker-pools.ts';
import { counted } from '../../logs/plural.ts';
import { type Case, observationsOf, placeOf, placesOf } from '../case.ts';
import { type ClusterModel, type Hypothesis, listNames } from '../hypothesis.ts';
import { NAMED_ERRORS } from '../services/endless-tries.ts';
import {
  attemptsByTask,
  doneBetween,
  listTasks,
  proofsOfAttempts,
  whoNames,
  workersOf,
} from '../services/task-attempts.ts';
import { during, opening } from '../wording.ts';

/** Queues that give up do so after fewer tries. */
const TRIES = 6;
/** So many others go through meanwhile for each that fails: where all fail, no task is to blame. */
const OTHERS = 3;
/** What a task fails at through no fault of its own. */
const NOT_ITS_OWN = [...NAMED_ERRORS, 'overload', 'lock-wait', 'conflict', 'deadlock'];

/** A task that fails at whichever worker takes it, again and again, while others go through. */
export function poisonTask({ input }: ClusterModel): Hypothesis[] {
  return (input.tasks?.pools ?? []).flatMap((pool) => {
    const tasks = failingTasks(input, pool);
    const tries = tasks.flat().sort((a, b) => a.taken.timeMs - b.taken.timeMs);
    const startMs = tries[0]?.taken.timeMs;
    const endMs = tries.at(-1)?.last.timeMs;
    if (startMs === undefined || endMs === undefined) return [];
    const others = doneBetween(pool, startMs, endMs).length;
    if (others < OTHERS * tasks.length) return [];
    const workers = workersOf(input, tries);
    return {
      pattern: 'poison-message',
      culprits: [],
      nodes: whoNames(input, tries),
      startMs,
      endMs,
      title: `no worker can complete ${listTasks(tries)}`,
      summary: `${opening(during(startMs, endMs))}, ${listNames(workers)} failed ${counted(tries.length, 'time')}, while ${counted(others, 'other task')} succeeded. The task itself is at fault, and nothing removed it from the queue.`,
      proofs: proofsOfAttempts(input, tries),
      support: tries.length,
      strength: Math.min(0.9, 0.6 + 0.01 * tries.length),
      structural: true,
    };
  });
}

/** Of each task that failed often and at several workers, these attempts. */
function failingTasks(input: Case, pool: WorkerPool): Attempt[][] {
  const excused = placesOf(observationsOf(input, NOT_ITS_OWN));
  const isOwnFault = ({ outcome, last: { record } }: Attempt): boolean =>
    outcome === 'failed' && !excused.has(placeOf({ file: record.file, line: record.event.line }));
  return attemptsByTask(pool)
    .map((attempts) => attempts.filter(isOwnFault))
    .filter((failed) => failed.length >= TRIES && workersOf(input, failed).length > 1);
}
