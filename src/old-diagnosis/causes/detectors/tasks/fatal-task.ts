import type { Signal } from '../../../../catalog/patterns/names.ts';
import { distinct, groupBy, memoize } from '../../../../common/collections.ts';
import { contains } from '../../../../common/interval.ts';
import type { Node } from '../../../../system/node.ts';
import type { Incarnation } from '../../../lifecycle/incarnations.ts';
import { AFTERMATH_MS, SAME_MOMENT_MS, TIMEOUT_MS } from '../../../read/time-scales.ts';
import { placeOf, placesOf } from '../../../records/nodes/evidence.ts';
import type { Observation } from '../../../records/observations/observation.ts';
import type { Attempt, Mention, WorkerPool } from '../../../work/claims/pool.ts';
import { quote } from '../../../work/entries.ts';
import type { ClusterTimeline } from '../../timeline/timeline.ts';
import { type Candidate, citeAll, citeLine, ramp, WEIGHT } from '../detector.ts';
import { completedBetween, listTasks, nodesMentioning } from './attempts.ts';

type Run = Pick<Incarnation, 'node' | 'startMs' | 'endMs' | 'ending' | 'endLine'> & {
  readonly next: { readonly startMs: number } | undefined;
};

/** A process that died while it worked on a task. */
interface Death {
  readonly run: Run;
  readonly attempt: Attempt;
  /** Its last record of the task. */
  readonly step: Mention;
}

/** The fewest crashes that blame a task. One may be chance, and queues often give up after the second. */
const MIN_DEATHS = 2;
const MANY_DEATHS = 4;
const MAX_QUOTED = 3;

/** Tasks that nobody completes, and during which one process after another dies. */
export function fatalTasks(timeline: ClusterTimeline, pool: WorkerPool): Candidate[] {
  const completed = new Set(pool.attempts.flatMap(({ id, outcome }) => (outcome === 'done' ? id : [])));
  const unfinished = pool.attempts.filter(({ id }) => !completed.has(id));
  // If most tasks have no result, the logs do not show how a task ends.
  if (distinct(unfinished.map(({ id }) => id)).length >= completed.size) return [];
  const byTask = groupBy(deathsDuring(timeline, unfinished), ({ attempt }) => attempt.id);
  // A process that works on several tasks takes all of them down. The one that was present most often is to blame.
  const explained = new Set<Run>();
  const deaths = [...byTask.values()]
    .sort((a, b) => b.length - a.length || (b[0]?.step.timeMs ?? 0) - (a[0]?.step.timeMs ?? 0))
    .flatMap((all) => {
      const own = all.filter(({ run }) => !explained.has(run));
      if (own.length < MIN_DEATHS) return [];
      for (const { run } of own) explained.add(run);
      return own;
    })
    .sort((a, b) => a.step.timeMs - b.step.timeMs);
  const [first, last] = [deaths[0], deaths.at(-1)];
  if (first === undefined || last === undefined) return [];
  const attempts = deaths.map(({ attempt }) => attempt);
  const workers = distinct(deaths.map(({ run }) => run.node));
  const startMs = first.step.timeMs;
  const endMs = Math.max(last.run.endMs, last.run.next?.startMs ?? 0);
  return [
    {
      pattern: 'poison-message',
      message: { id: 'fatal-task', data: { tasks: listTasks(attempts), workers, crashes: deaths.length } },
      culprits: workers,
      affected: nodesMentioning(timeline, attempts),
      interval: { startMs, endMs },
      evidence: deaths.flatMap(({ run, step }, i) => {
        const { stream: _, ...line } = quote(step);
        return [
          ...citeLine(line, run.node, i < MAX_QUOTED ? WEIGHT.cause : WEIGHT.context, 'task-last-seen'),
          ...citeAll(run.endLine ? [run.endLine] : [], i === 0 ? WEIGHT.key : WEIGHT.context),
        ];
      }),
      features: {
        repeats: ramp(deaths.length, MIN_DEATHS, MANY_DEATHS),
        severalWorkers: workers.length > 1,
        othersSucceed: completedBetween(pool, startMs, Infinity) > 0,
      },
      showsHarm: true,
    },
  ];
}

/** The processes that ended without a shutdown during some attempts, once for each task. */
function deathsDuring(timeline: ClusterTimeline, attempts: readonly Attempt[]): Death[] {
  const nodes = new Map(timeline.nodes.map((node) => [node.name, node]));
  const places = placesOf(attempts.flatMap(({ steps }) => steps.map(quote)));
  const runsOfNode = memoize((node: Node) => runsOf(timeline, node, places));
  return attempts.flatMap((attempt) => {
    const node = nodes.get(attempt.worker) ?? nodes.get(attempt.taken.stream);
    return (node ? runsOfNode(node) : []).flatMap((run): Death | [] => {
      const step = attempt.steps.findLast(({ timeMs }) => contains(run, timeMs));
      return step && diesAfter(timeline, run, step) ? { run, attempt, step } : [];
    });
  });
}

/**
 * The incarnations of a node, split wherever the first line of its log recurs. That alone proves no restart, but it
 * does if it mostly happens right after a record of an unfinished task.
 * @param places those of such records
 */
function runsOf(
  { incarnations, observations }: ClusterTimeline,
  node: Node,
  places: ReadonlySet<string>,
): Run[] {
  const find = (signal: Signal, fromMs = -Infinity, toMs = Infinity): readonly Observation[] =>
    observations.find([signal], { observer: node, fromMs, toMs, steady: true });
  const [opening] = find('first-lines');
  const again = find('first-lines-again').filter(({ templateId }) => templateId === opening?.templateId);
  const afterTasks = again.filter(
    (line) => line.previous && places.has(placeOf(line.previous)) && !places.has(placeOf(line)),
  );
  const restarts = afterTasks.length * 2 >= again.length ? again : [];
  return (incarnations.get(node) ?? []).flatMap((whole) => {
    const runs: Run[] = [];
    let { startMs } = whole;
    for (const { timeMs, previous } of restarts) {
      if (timeMs <= startMs || timeMs > whole.endMs) continue;
      const endMs = previous?.timeMs ?? timeMs;
      const ending = find('process-stopping', startMs, timeMs).length > 0 ? 'graceful' : 'abrupt';
      runs.push({ node, startMs, endMs, ending, endLine: undefined, next: { startMs: timeMs } });
      startMs = timeMs;
    }
    return [...runs, { ...whole, startMs }];
  });
}

function diesAfter(timeline: ClusterTimeline, { ending, endMs }: Run, step: Mention): boolean {
  const afterMs = endMs - step.timeMs;
  if (ending === 'graceful' || ['release', 'expire', 'reject'].includes(step.action)) return false;
  // A failure that the process reports is handled, unless the process says that it dies of it.
  if (step.action === 'fail') return ending === 'fatal' && afterMs <= SAME_MOMENT_MS;
  // A process that is killed and not restarted just stops logging.
  if (ending === 'running') return afterMs <= SAME_MOMENT_MS && timeline.endMs - endMs >= TIMEOUT_MS;
  return afterMs <= AFTERMATH_MS;
}
