/** Says which problems follow from which, by the catalog's causes, their times and their nodes. */

import { findPattern } from '#catalog/patterns/catalog';
import { loadCatalog } from '#catalog/patterns/load-catalog';
import type { Run } from '../run/run.ts';
import { CONFIDENCE, type Problem } from './problem.ts';

/** A problem may be noticed this long after its first effect. */
export const NOTICE_MS = 15_000;
/** An effect may begin this long after the last sign of its cause. */
export const AFTERMATH_MS = 30_000;

/** The direct causes of each problem. No problem is its own cause, however indirectly. */
export type Causes = ReadonlyMap<Problem, readonly Problem[]>;

/** Of two problems that could cause each other, the earlier is the cause. */
export function findCauses(run: Run, problems: readonly Problem[]): Causes {
  const causes = new Map(problems.map((problem): [Problem, Problem[]] => [problem, []]));
  const linked = problems
    .filter(({ role, pattern }) => role === undefined && pattern !== undefined)
    .sort(byStart);
  for (const cause of linked) {
    const earlier = ancestorsOf(cause, causes);
    for (const effect of linked)
      if (!earlier.has(effect) && explains(run, cause, effect)) causes.get(effect)?.push(cause);
  }
  return causes;
}

/** A problem and all that it follows from. */
export function ancestorsOf(problem: Problem, causes: Causes): Set<Problem> {
  const ancestors = new Set([problem]);
  for (const known of ancestors) for (const cause of causes.get(known) ?? []) ancestors.add(cause);
  return ancestors;
}

/** A problem without a time is a state, and comes first. */
export function byStart(a: Problem, b: Problem): number {
  return (a.period?.startMs ?? 0) - (b.period?.startMs ?? 0);
}

/** The problems of a node, a link or a disk that the catalog files outside its category `node`. */
const OTHER_PROBLEMS = [
  'network-partition',
  'asymmetric-partition',
  'process-pause',
  'memory-exhaustion',
  'disk-full',
  'slow-disk',
];

/** Whether it is a problem of a node, a link, a disk, a clock, a credential or an object. Others have a cause of their own. */
export function isBasicProblem({ pattern = '', category }: Problem): boolean {
  // A project names a pattern of its own as a cause.
  if (category !== undefined) return true;
  const isOfNode = findPattern(loadCatalog(), pattern)?.category === 'node' && pattern !== 'program-error';
  return isOfNode || OTHER_PROBLEMS.includes(pattern);
}

/** Whether nearly any problem can lead to it, as to one without a name. */
export function isSymptom({ pattern }: Pick<Problem, 'pattern'>): boolean {
  if (pattern === undefined) return true;
  return findPattern(loadCatalog(), pattern)?.role === 'symptom' || pattern === 'cascading-failure';
}

/** What happens to one process or its links. Only a problem of the same node explains it. */
const OF_ONE_NODE = [
  'node-crash',
  'crash-loop',
  'process-pause',
  'network-partition',
  'asymmetric-partition',
];

function explains(run: Run, cause: Problem, effect: Problem): boolean {
  // A snapshot or the recorder shows where a problem is. One line does not move it elsewhere.
  if (effect.component && !cause.component && cause.confidence < CONFIDENCE.agreed && isSymptom(effect))
    return false;
  // What is less sure explains what is surer only if it is a basic problem, and more than a lead.
  const isWeak = cause.confidence === CONFIDENCE.lead || !isBasicProblem(cause);
  if (isWeak && effect.confidence > cause.confidence && !(isSymptom(effect) && isBasicProblem(cause)))
    return false;
  return canCause(cause, effect) && isInTime(cause, effect) && isInReach(run, cause, effect);
}

function canCause(cause: Problem, effect: Problem): boolean {
  const [from, to] = [cause, effect].map(({ pattern = '' }) => findPattern(loadCatalog(), pattern));
  if (to === undefined || to.role === 'independent' || from === to) return false;
  // A project's pattern is an error with a name.
  if (from === undefined)
    return isSymptom(effect) || ['node-crash', 'crash-loop', 'program-error'].includes(to.id);
  if (from.causes.includes(to.id)) return true;
  return isBasicProblem(cause) && (isSymptom(effect) || to.id === 'program-error');
}

function isInTime({ period, isLasting }: Problem, { period: effect }: Problem): boolean {
  if (period === undefined || effect === undefined) return true;
  return (
    effect.startMs >= period.startMs - NOTICE_MS &&
    (isLasting || effect.startMs <= period.endMs + AFTERMATH_MS)
  );
}

function isInReach(run: Run, cause: Problem, effect: Problem): boolean {
  const { pattern = '' } = effect;
  if (OF_ONE_NODE.includes(pattern) || findPattern(loadCatalog(), pattern)?.role === 'local')
    return effect.culprits.some((node) => cause.culprits.includes(node));
  const reached = reachOf(run, cause);
  const nodes = [...effect.culprits, ...effect.nodes];
  // Callers seldom name whom they wait for, so the time alone ties a symptom to a problem.
  return nodes.length === 0 || nodes.some(reached) || (isSymptom(effect) && isBasicProblem(cause));
}

/** Returns a test for the nodes that a problem affects, their replicas and their callers. */
export function reachOf(
  run: Run,
  { culprits, nodes }: Pick<Problem, 'culprits' | 'nodes'>,
): (node: string) => boolean {
  const { map } = run.loaded.inputs;
  const services = new Set([...culprits, ...nodes].map((node) => map.serviceOf(node)));
  for (const service of services) for (const caller of map.callersOf(service)) services.add(caller);
  return (node) => services.has(map.serviceOf(node));
}
