import type { Node } from '../../nodes/node-directory.ts';
import { passedOn } from './passed-on.ts';
import type { Edge, Outage } from './reachability.ts';

const AT_ONCE_MS = 100;
/** Who waits for another this many times as often as the other way round is its caller. */
const CALLS = 10;

/**
 * Without what callers only pass on: who waits in vain for a node that at that moment gives up waiting for a third has
 * the third's name from it. A stray complaint of one's caller goes as well.
 */
export function withoutHearsay(outage: Outage): Outage {
  const waits = outage.edges.filter(({ seen }) => seen.signal === 'request-timeout');
  const times = new Map<string, number>();
  for (const { observer, subject } of waits) {
    const pair = `${observer.name} ${subject.name}`;
    times.set(pair, (times.get(pair) ?? 0) + 1);
  }
  const doesCall = (caller: Node, callee: Node): boolean =>
    (times.get(`${caller.name} ${callee.name}`) ?? 0) >=
    CALLS * Math.max(1, times.get(`${callee.name} ${caller.name}`) ?? 0);
  const isHearsay = ({ observer, subject, timeMs }: Edge): boolean =>
    doesCall(subject, observer) ||
    waits.some(
      (source) =>
        source.subject === subject &&
        Math.abs(source.timeMs - timeMs) <= AT_ONCE_MS &&
        doesCall(observer, source.observer),
    );
  const hearsay = new Set([
    ...waits.filter((edge) => isHearsay(edge) || isQuoted(edge, waits)),
    ...passedOn(outage.edges),
  ]);
  return hearsay.size === 0
    ? outage
    : { ...outage, edges: outage.edges.filter((edge) => !hearsay.has(edge)) };
}

const QUOTED_WITHIN_MS = 2_000;

/** Whether a node gives word for word what another wrote at that time, and names it: the report of a failed task, `Caused by: ...`. */
function isQuoted({ observer, subject, seen }: Edge, waits: readonly Edge[]): boolean {
  const near = waits.filter(({ timeMs }) => Math.abs(timeMs - seen.timeMs) <= QUOTED_WITHIN_MS);
  return near.some(
    (source) =>
      source.observer !== observer &&
      source.seen.text === seen.text &&
      near.some((named) => named.observer === observer && named.subject === source.observer) &&
      (source.subject === subject || source.observer === subject),
  );
}
