import { excerptOf } from '../../facts/excerpt.ts';
import type { Attempt, WorkerPool } from '../../facts/tasks.ts';
import { distinct, groupBy } from '../../statistics/collections.ts';
import type { ClusterTimeline } from '../../timeline/timeline.ts';
import type { Node } from '../../topology/node.ts';
import { citeLine, type EvidenceLine, WEIGHT } from '../detector.ts';
import { nodesNamed } from '../fact-candidate.ts';

// Queries on the task ledger. An attempt is one time that a worker held a task.

const MAX_QUOTED_ATTEMPTS = 4;
const MAX_LISTED_TASKS = 3;
const LAST_LINE_NOTES: Readonly<Record<Attempt['outcome'], string>> = {
  done: 'completes the task',
  failed: 'fails the task',
  open: 'last mention of the task',
  other: 'last mention of the task',
};

/** The attempts at each task of a pool, in time order. */
export function attemptsByTask({ attempts }: WorkerPool): Attempt[][] {
  return [...groupBy(attempts, ({ id }) => id).values()];
}

/** The number of tasks that a pool completed between two times. */
export function completedBetween({ attempts }: WorkerPool, fromMs: number, toMs: number): number {
  return attempts.filter(
    ({ outcome, last }) => outcome === 'done' && last.timeMs > fromMs && last.timeMs < toMs,
  ).length;
}

/** The nodes that made some attempts. */
export function workersOf(timeline: ClusterTimeline, attempts: readonly Attempt[]): Node[] {
  return nodesNamed(
    timeline,
    attempts.map(({ worker }) => worker),
  );
}

/** The nodes whose logs mention any of the tasks: workers, dispatchers and callers. */
export function nodesMentioning({ nodes, tasks }: ClusterTimeline, attempts: readonly Attempt[]): Node[] {
  const ids = distinct(attempts.map(({ id }) => id));
  return nodes.filter(({ name }) => ids.some((id) => tasks.mentions.get(name)?.has(id)));
}

/** The first and the last line of each attempt. */
export function citeAttempts(timeline: ClusterTimeline, attempts: readonly Attempt[]): EvidenceLine[] {
  const workers = new Map(workersOf(timeline, attempts).map((node) => [node.name, node]));
  return attempts.flatMap(({ worker, taken, last, outcome }, i) => {
    const node = workers.get(worker);
    if (node === undefined) return [];
    const weight = i < MAX_QUOTED_ATTEMPTS ? WEIGHT.key : WEIGHT.context;
    return distinct([taken, last]).flatMap(({ record }, step) =>
      citeLine(
        excerptOf(record.file, record.event),
        node,
        weight,
        step === 0 ? 'takes the task' : LAST_LINE_NOTES[outcome],
      ),
    );
  });
}

/** `job-1, job-2, job-3 and 4 more`. */
export function listTasks(attempts: readonly Attempt[]): string {
  const ids = distinct(attempts.map(({ id }) => id));
  const more = ids.length - MAX_LISTED_TASKS;
  return ids.slice(0, MAX_LISTED_TASKS).join(', ') + (more > 0 ? ` and ${more} more` : '');
}
