/**
 * Links the problems of a run into a graph of causes and effects. One problem explains another if the pattern
 * catalog allows that cause, the times fit, and the effect is on a node that the cause can reach. `judge.ts`
 * puts the problems without a cause first, and `root-cause.ts` follows the links.
 *
 * A basic problem, such as a crash or a full disk, can be a root cause. A symptom, such as slow requests, can
 * follow from nearly anything. The culprits of a problem are the nodes at fault.
 */

import { findPattern } from '#catalog/patterns/catalog';
import { loadCatalog } from '#catalog/patterns/load-catalog';
import type { Run } from '../run/run.ts';
import { CONFIDENCE, type Problem } from './problem.ts';

/**
 * A cause may be noticed this long after its first effect: a crash seen at 10:00:15 explains errors from
 * 10:00:00.
 */
export const NOTICE_MS = 15_000;
/**
 * An effect may begin this long after the last sign of its cause: until 10:01:30, if the cause ends at
 * 10:01:00.
 */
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

/** A problem, with all its direct and indirect causes. */
export function ancestorsOf(problem: Problem, causes: Causes): Set<Problem> {
  const ancestors = new Set([problem]);
  for (const known of ancestors) for (const cause of causes.get(known) ?? []) ancestors.add(cause);
  return ancestors;
}

/** A problem without a time is a state, and comes first. */
export function byStart(a: Problem, b: Problem): number {
  return (a.period?.startMs ?? 0) - (b.period?.startMs ?? 0);
}

/** The basic problems of a node, a link or a disk that are not in the catalog's category `node`. */
const OTHER_BASIC_PATTERNS = [
  'network-partition',
  'asymmetric-partition',
  'process-pause',
  'memory-exhaustion',
  'disk-full',
  'slow-disk',
];

/**
 * Whether a problem is one of a node, a link, a disk, a clock, a credential or an object. Any other problem
 * has a deeper cause.
 */
export function isBasicProblem({ pattern = '', category }: Problem): boolean {
  // Only a project's own patterns set `category`, and a project defines its patterns as causes.
  if (category !== undefined) return true;
  const isOfNode = findPattern(loadCatalog(), pattern)?.category === 'node' && pattern !== 'program-error';
  return isOfNode || OTHER_BASIC_PATTERNS.includes(pattern);
}

/** Whether nearly any problem can lead to this problem. A problem without a pattern counts as a symptom. */
export function isSymptom({ pattern }: Pick<Problem, 'pattern'>): boolean {
  if (pattern === undefined) return true;
  return findPattern(loadCatalog(), pattern)?.role === 'symptom' || pattern === 'cascading-failure';
}

/** The patterns of one process or its links. Only a problem with the same culprit explains them. */
const SAME_NODE_PATTERNS = [
  'node-crash',
  'crash-loop',
  'process-pause',
  'network-partition',
  'asymmetric-partition',
];

function explains(run: Run, cause: Problem, effect: Problem): boolean {
  // A symptom that a snapshot or the recorder has located is not explained by a cause with only one source.
  if (effect.component && !cause.component && cause.confidence < CONFIDENCE.agreed && isSymptom(effect))
    return false;
  // A less certain problem explains a more certain problem only if the cause is basic, and either the cause
  // is more than a `lead` or the effect is a symptom.
  const isWeak = cause.confidence === CONFIDENCE.lead || !isBasicProblem(cause);
  if (isWeak && effect.confidence > cause.confidence && !(isSymptom(effect) && isBasicProblem(cause)))
    return false;
  return canCause(cause, effect) && isInTime(cause, effect) && isInReach(run, cause, effect);
}

function canCause(cause: Problem, effect: Problem): boolean {
  const [from, to] = [cause, effect].map(({ pattern = '' }) => findPattern(loadCatalog(), pattern));
  if (to === undefined || to.role === 'independent' || from === to) return false;
  // The cause is a project's own pattern, which the catalog lacks. Treat it as an error that has a name.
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
  if (SAME_NODE_PATTERNS.includes(pattern) || findPattern(loadCatalog(), pattern)?.role === 'local')
    return effect.culprits.some((node) => cause.culprits.includes(node));
  const reached = reachOf(run, cause);
  const nodes = [...effect.culprits, ...effect.nodes];
  // Callers seldom log whom they wait for, so the time alone ties a symptom to a basic problem.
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
