import { distinct, groupBy } from '../../../../common/collections.ts';
import type { Node } from '../../../../system/node.ts';
import { excerptOf } from '../../../read/excerpt.ts';
import { type Attempt, countAttempts, type WorkerPool } from '../../../work/claims/pool.ts';
import type { ClusterTimeline } from '../../timeline/timeline.ts';
import { citeLine, type EvidenceLine, idList, type Phrase, WEIGHT } from '../detector.ts';
import { nodesNamed } from '../fact-candidate.ts';
import type { Note } from '../note.ts';

// Queries on a pool of workers. An attempt is one time that a worker held a task.

const MAX_QUOTED_ATTEMPTS = 4;
const LAST_LINE_NOTES: Readonly<Record<Attempt['outcome'], Note>> = {
  done: 'task-done',
  failed: 'task-failed',
  expired: 'claim-expired',
  open: 'task-last-seen',
  other: 'task-last-seen',
};

/** The attempts at each task of a pool, in time order. */
export function attemptsByTask({ attempts }: WorkerPool): Attempt[][] {
  return [...groupBy(attempts, ({ id }) => id).values()];
}

export function countTasks(pool: WorkerPool): number {
  return countAttempts(attemptsByTask(pool).flatMap(([first]) => first ?? []));
}

/** The number of tasks that a pool completed between two times. */
export function completedBetween({ attempts }: WorkerPool, fromMs: number, toMs: number): number {
  return countAttempts(
    attempts.filter(({ outcome, last }) => outcome === 'done' && last.timeMs > fromMs && last.timeMs < toMs),
  );
}

/** The nodes that made some attempts. For a worker that is not a node, the node that logged its claim. */
export function workersOf(timeline: ClusterTimeline, attempts: readonly Attempt[]): Node[] {
  const names = new Set(timeline.nodes.map(({ name }) => name));
  return nodesNamed(
    timeline,
    attempts.map(({ worker, taken }) => (names.has(worker) ? worker : taken.stream)),
  );
}

/** The nodes whose logs mention any of the tasks: workers, dispatchers and callers. */
export function nodesMentioning(timeline: ClusterTimeline, attempts: readonly Attempt[]): Node[] {
  return nodesNamed(
    timeline,
    attempts.flatMap(({ history }) => history.map(({ stream }) => stream)),
  );
}

/** The first and the last line of each attempt. */
export function citeAttempts(timeline: ClusterTimeline, attempts: readonly Attempt[]): EvidenceLine[] {
  const nodes = new Map(timeline.nodes.map((node) => [node.name, node]));
  return attempts.flatMap(({ taken, last, outcome }, i) => {
    const weight = i < MAX_QUOTED_ATTEMPTS ? WEIGHT.key : WEIGHT.context;
    return distinct([taken, last]).flatMap(({ stream, record }, step) => {
      const node = nodes.get(stream);
      const note = step === 0 ? 'task-taken' : LAST_LINE_NOTES[outcome];
      return node ? citeLine(excerptOf(record.file, record.event), node, weight, note) : [];
    });
  });
}

/** The tasks of some attempts as message data. */
export function listTasks(attempts: readonly Attempt[]): Phrase {
  return idList(attempts.map(({ id }) => id));
}
