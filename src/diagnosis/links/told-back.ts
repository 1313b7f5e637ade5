import type { Observation } from '../case.ts';
import type { Edge } from './reachability.ts';

/** Who misses it more often needs no such proof. */
const TWICE = 2;
/** A connection that was merely closed is made again sooner. */
const LONG_MS = 20_000;
const TOLD_BACK = ['peer-reachable', 'replication-resumed'];

/**
 * Whether one that looks at others now and then missed one twice, or once and for long, and tells that it reaches it again.
 */
export function isToldBack(edges: readonly Edge[], recovered: readonly Observation[]): boolean {
  const last = edges.at(-1);
  if (last === undefined || edges.length > TWICE) return false;
  const [back] = recovered.filter(
    ({ signal, observer, subjects, timeMs }) =>
      TOLD_BACK.includes(signal) &&
      timeMs > last.timeMs &&
      edges.some((edge) => edge.observer === observer && subjects.includes(edge.subject)),
  );
  if (back === undefined) return false;
  return back.timeMs - last.timeMs >= LONG_MS || (edges.length === TWICE && back.signal === 'peer-reachable');
}
