import { groupBy } from '../../statistics/group-by.ts';
import { placeOf } from '../case.ts';
import type { Edge, Outage } from './reachability.ts';

const AT_ONCE_MS = 1_500;

/**
 * Without the node from which news comes: a record names two, one of which says just then that it has lost the other, and its
 * stream, who misses that other too, has no complaint of the first alone.
 */
export function withoutRelays(outage: Outage): Outage {
  const records = groupBy(outage.edges, ({ seen }) => placeOf(seen));
  const plain = [...records.values()].filter(({ length }) => length === 1).flat();
  const pairs = new Set(plain.map(pairOf));
  const isRelay = (edge: Edge, lost: Edge): boolean =>
    !pairs.has(pairOf(edge)) &&
    pairs.has(pairOf(lost)) &&
    plain.some(
      ({ observer, subject, timeMs }) =>
        observer === edge.subject && subject === lost.subject && Math.abs(timeMs - edge.timeMs) <= AT_ONCE_MS,
    );
  return {
    ...outage,
    edges: outage.edges.filter(
      (edge) => !records.get(placeOf(edge.seen))?.some((other) => isRelay(edge, other)),
    ),
  };
}

function pairOf({ observer, subject }: Edge): string {
  return `${observer.name}\0${subject.name}`;
}
