/** Says which faults follow from which, by the catalog's causes, their times and their nodes. */

import { findPattern } from '#catalog/patterns/catalog';
import { loadCatalog } from '#catalog/patterns/load-catalog';
import type { Run } from '../run/run.ts';
import { CONFIDENCE, type Fault } from './fault.ts';

/** A fault may be noticed this long after its first effect. */
export const NOTICE_MS = 15_000;
/** An effect may begin this long after the last sign of its cause. */
export const AFTERMATH_MS = 30_000;

/** The direct causes of each fault. No fault is its own cause, however indirectly. */
export type Causes = ReadonlyMap<Fault, readonly Fault[]>;

/** Of two faults that could cause each other, the earlier is the cause. */
export function findCauses(run: Run, faults: readonly Fault[]): Causes {
  const causes = new Map(faults.map((fault): [Fault, Fault[]] => [fault, []]));
  const linked = faults
    .filter(({ role, pattern }) => role === undefined && pattern !== undefined)
    .sort(byStart);
  for (const cause of linked) {
    const earlier = ancestorsOf(cause, causes);
    for (const effect of linked)
      if (!earlier.has(effect) && explains(run, cause, effect)) causes.get(effect)?.push(cause);
  }
  return causes;
}

/** A fault and all that it follows from. */
export function ancestorsOf(fault: Fault, causes: Causes): Set<Fault> {
  const ancestors = new Set([fault]);
  for (const known of ancestors) for (const cause of causes.get(known) ?? []) ancestors.add(cause);
  return ancestors;
}

/** A fault without a time is a state, and comes first. */
export function byStart(a: Fault, b: Fault): number {
  return (a.period?.startMs ?? 0) - (b.period?.startMs ?? 0);
}

/** The faults of a node, a link or a disk that the catalog files outside its category `node`. */
const OTHER_FAULTS = [
  'network-partition',
  'asymmetric-partition',
  'process-pause',
  'memory-exhaustion',
  'disk-full',
  'slow-disk',
];

/** Whether it is a fault of a node, a link, a disk, a clock, a credential or an object. Others have a cause of their own. */
export function isBasicFault({ pattern = '', category }: Fault): boolean {
  // A project names a pattern of its own as a cause.
  if (category !== undefined) return true;
  const isOfNode = findPattern(loadCatalog(), pattern)?.category === 'node' && pattern !== 'program-error';
  return isOfNode || OTHER_FAULTS.includes(pattern);
}

/** Whether nearly any fault can lead to it, as to one without a name. */
export function isSymptom({ pattern }: Pick<Fault, 'pattern'>): boolean {
  if (pattern === undefined) return true;
  return findPattern(loadCatalog(), pattern)?.role === 'symptom' || pattern === 'cascading-failure';
}

/** What happens to one process or its links. Only a fault of the same node explains it. */
const OF_ONE_NODE = [
  'node-crash',
  'crash-loop',
  'process-pause',
  'network-partition',
  'asymmetric-partition',
];

function explains(run: Run, cause: Fault, effect: Fault): boolean {
  // A snapshot or the recorder shows where a fault is. One line does not move it elsewhere.
  if (effect.component && !cause.component && cause.confidence < CONFIDENCE.agreed && isSymptom(effect))
    return false;
  // What is less sure explains what is surer only if it is a basic fault, and more than a lead.
  const isWeak = cause.confidence === CONFIDENCE.lead || !isBasicFault(cause);
  if (isWeak && effect.confidence > cause.confidence && !(isSymptom(effect) && isBasicFault(cause)))
    return false;
  return canCause(cause, effect) && isInTime(cause, effect) && isInReach(run, cause, effect);
}

function canCause(cause: Fault, effect: Fault): boolean {
  const [from, to] = [cause, effect].map(({ pattern = '' }) => findPattern(loadCatalog(), pattern));
  if (to === undefined || to.role === 'independent' || from === to) return false;
  // A project's pattern is an error with a name.
  if (from === undefined)
    return isSymptom(effect) || ['node-crash', 'crash-loop', 'program-error'].includes(to.id);
  if (from.causes.includes(to.id)) return true;
  return isBasicFault(cause) && (isSymptom(effect) || to.id === 'program-error');
}

function isInTime({ period, isLasting }: Fault, { period: effect }: Fault): boolean {
  if (period === undefined || effect === undefined) return true;
  return (
    effect.startMs >= period.startMs - NOTICE_MS &&
    (isLasting || effect.startMs <= period.endMs + AFTERMATH_MS)
  );
}

function isInReach(run: Run, cause: Fault, effect: Fault): boolean {
  const { pattern = '' } = effect;
  if (OF_ONE_NODE.includes(pattern) || findPattern(loadCatalog(), pattern)?.role === 'local')
    return effect.culprits.some((node) => cause.culprits.includes(node));
  const reached = reachOf(run, cause);
  const nodes = [...effect.culprits, ...effect.nodes];
  // Callers seldom name whom they wait for, so the time alone ties a symptom to a fault.
  return nodes.length === 0 || nodes.some(reached) || (isSymptom(effect) && isBasicFault(cause));
}

/** Returns a test for the nodes that a fault affects, their replicas and their callers. */
export function reachOf(
  run: Run,
  { culprits, nodes }: Pick<Fault, 'culprits' | 'nodes'>,
): (node: string) => boolean {
  const { map } = run.loaded.inputs;
  const services = new Set([...culprits, ...nodes].map((node) => map.serviceOf(node)));
  for (const service of services) for (const caller of map.callersOf(service)) services.add(caller);
  return (node) => services.has(map.serviceOf(node));
}
