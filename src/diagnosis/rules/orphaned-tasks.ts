import type { Mentions } from '../../facts/tasks/mentions.ts';
import type { Attempt, WorkerPool } from '../../facts/tasks/worker-pools.ts';
import type { Case } from '../case.ts';
import type { ClusterModel, Hypothesis } from '../hypothesis.ts';
import {
  attemptsByTask,
  doneBetween,
  listTasks,
  proofsOfAttempts,
  whoNames,
  workersOf,
} from '../services/task-attempts.ts';
import { clock, duration } from '../wording.ts';

/** A task lies so long, and so many times as long as one takes, before it counts as left. */
const LEFT_MS = 25_000;
const TIMES_USUAL = 10;
/** So many others were done meanwhile: there were hands for it. */
const OTHERS = 10;
/** What others say of a task just after its worker is of the same step. */
const SAME_STEP_MS = 1_000;

/** Tasks that a worker had in hand when its process ended, and that nobody took over for long while newer ones were done. */
export function orphanedTasks({ input, lives }: ClusterModel): Hypothesis[] {
  return (input.tasks?.pools ?? []).flatMap((pool) => {
    const families = workersOf(input, pool.attempts).map(({ cluster: family }) => family);
    // A fellow whose log is too long to follow may have taken them.
    if (
      input.nodes.some(
        ({ name, cluster: family }) => families.includes(family) && !input.tasks?.mentions.has(name),
      )
    )
      return [];
    const left = leftTasks(input, pool);
    const ended = workersOf(input, pool.attempts)
      .flatMap((node) => lives.get(node) ?? [])
      .filter(({ ending }) => ending !== 'running');
    return ended.flatMap(({ node, endMs }) => {
      const own = left.filter(
        ({ worker, last }) =>
          worker === node.name &&
          last.timeMs <= endMs + SAME_STEP_MS &&
          endMs - last.timeMs <= TIMES_USUAL * pool.usualMs,
      );
      if (own.length === 0) return [];
      const untilMs = Math.max(...own.map(({ nextMs }) => nextMs));
      if (doneBetween(pool, endMs, untilMs).length < OTHERS) return [];
      const isOver = untilMs < input.endMs;
      return {
        pattern: 'orphaned-task',
        culprits: [node],
        nodes: whoNames(input, own),
        startMs: endMs,
        endMs: isOver ? untilMs : undefined,
        title: `${node.name} left ${listTasks(own)} unfinished`,
        summary: `Its process exited at ${clock(endMs)} in the middle of this work. No log shows it being resumed for ${duration(untilMs - endMs)}${isOver ? '' : ', up to the end of the logs'}, while newer tasks took ${duration(pool.usualMs)} each.`,
        proofs: proofsOfAttempts(input, own),
        support: own.length,
        strength: 0.68,
        structural: true,
      };
    });
  });
}

/** Attempts without an end, each with the time at which its task is next heard of, or the logs end. */
function leftTasks(input: Case, pool: WorkerPool): (Attempt & { nextMs: number })[] {
  const others = [...(input.tasks?.mentions ?? [])].flatMap(([name, said]) =>
    pool.workers.includes(name) ? [] : [said],
  );
  return attemptsByTask(pool).flatMap((attempts) =>
    attempts.flatMap((attempt, i) => {
      if (attempt.outcome !== 'open') return [];
      const fromMs = attempt.last.timeMs;
      const nextMs = Math.min(
        attempts[i + 1]?.taken.timeMs ?? input.endMs,
        ...others.flatMap((said) => stepsAfter(said, attempt)),
      );
      const isLong = nextMs - fromMs >= Math.max(LEFT_MS, TIMES_USUAL * pool.usualMs);
      return isLong ? { ...attempt, nextMs } : [];
    }),
  );
}

/** When another stream tells of a further step of a task: not of what it says again and again, as that it is the oldest. */
function stepsAfter(mentions: Mentions, { id, last }: Attempt): number[] {
  const later = (mentions.get(id) ?? []).filter(({ timeMs }) => timeMs > last.timeMs + SAME_STEP_MS);
  return later.flatMap((one) =>
    later.some((other) => other !== one && other.slot === one.slot) ? [] : one.timeMs,
  );
}
