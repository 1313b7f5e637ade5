import { quotesStatus } from '../server-error.ts';
import type { Edge } from './reachability.ts';

/** A callee writes its error and answers with it in one moment. */
const AT_ONCE_MS = 100;

/** What callers quote of the status that a callee answered with, where that one has just written the same of the same node. */
export function passedOn(edges: readonly Edge[]): Edge[] {
  const quoting = new Set(edges.filter(({ seen }) => quotesStatus(seen)));
  if (quoting.size === 0) return [];
  const own = edges.filter((edge) => !quoting.has(edge));
  return [...quoting].filter(({ observer, subject, timeMs, seen }) =>
    own.some(
      (source) =>
        Math.abs(source.timeMs - timeMs) <= AT_ONCE_MS &&
        source.subject === subject &&
        source.seen.signal === seen.signal &&
        source.observer.cluster !== observer.cluster,
    ),
  );
}
