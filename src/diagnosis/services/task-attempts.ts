import { excerptOf } from '../../facts/excerpt.ts';
import type { Mention } from '../../facts/tasks/mentions.ts';
import type { Attempt, WorkerPool } from '../../facts/tasks/worker-pools.ts';
import type { Node } from '../../nodes/node-directory.ts';
import { groupBy } from '../../statistics/group-by.ts';
import type { Case } from '../case.ts';
import type { Proof } from '../hypothesis.ts';

// What the rules about tasks share: who made which attempts, and the lines that show it.

/** The attempts at each task of a pool, in order of time. */
export function attemptsByTask({ attempts }: WorkerPool): Attempt[][] {
  return [...groupBy(attempts, ({ id }) => id).values()];
}

/** The nodes that made some attempts. */
export function workersOf({ nodes }: Case, attempts: readonly Attempt[]): Node[] {
  return nodes.filter(({ name }) => attempts.some(({ worker }) => worker === name));
}

/** The attempts of a pool that ended well between two times. */
export function doneBetween({ attempts }: WorkerPool, fromMs: number, toMs: number): Attempt[] {
  return attempts.filter(
    ({ outcome, last }) => outcome === 'done' && last.timeMs > fromMs && last.timeMs < toMs,
  );
}

const LAST_WORD: Record<Attempt['outcome'], string> = {
  done: 'completes',
  failed: 'fails',
  open: 'last mention of',
  other: 'last mention of',
};

/** The first and the last record of each of the first attempts. */
export function proofsOfAttempts(input: Case, attempts: readonly Attempt[]): Proof[] {
  return attempts.slice(0, 4).flatMap((attempt) =>
    workersOf(input, [attempt]).flatMap((node) =>
      [...new Set<Mention>([attempt.taken, attempt.last])].map(({ record }, i) => ({
        ...excerptOf(record.file, record.event),
        note: `${i === 0 ? 'takes' : LAST_WORD[attempt.outcome]} the task`,
        node,
        weight: 4,
      })),
    ),
  );
}

/** `job-1, job-2, job-3 and 4 more`. */
export function listTasks(attempts: readonly Attempt[]): string {
  const ids = [...new Set(attempts.map(({ id }) => id))];
  return ids.slice(0, 3).join(', ') + (ids.length > 3 ? ` and ${ids.length - 3} more` : '');
}

/** The nodes whose logs name any of the tasks: their workers, who hands them out, who waits for them. */
export function whoNames({ nodes, tasks }: Case, attempts: readonly Attempt[]): Node[] {
  return nodes.filter(({ name }) => attempts.some(({ id }) => tasks?.mentions.get(name)?.has(id)));
}
