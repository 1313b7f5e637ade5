import type { Node } from '../../nodes/node-directory.ts';
import { type Case, type Observation, observationsAbout, observationsOf } from '../case.ts';
import { BACK, UNREACHABLE } from '../signal-groups.ts';
import type { Span } from '../span.ts';

const MOMENT_MS = 1_500;
/** One that woke is connected again so soon. */
const RECONNECTED_MS = 8_000;
const LATER_MS = 20_000;

/**
 * Whether a node misses those who miss it not only at the end of its silence, but long after it too, and they it: it tries
 * seldom, and is cut off. So is one that had missed them already when its silence began.
 */
export function isStillApart(
  input: Case,
  node: Node,
  { fromMs, toMs }: Span,
  missed: readonly Observation[],
): boolean {
  // Members drop their connections with each change of leader.
  if (observationsOf(input, ['leader-elected'], { fromMs, toMs: toMs + LATER_MS }).length > 0) return false;
  const misses = (observer: Node, subject: Node, fromMs: number, toMs: number): boolean =>
    observationsOf(input, UNREACHABLE, { observer, fromMs, toMs }).some(({ subjects }) =>
      subjects.includes(subject),
    );
  return [...new Set(missed.map(({ observer }) => observer))].some((other) => {
    const later = [toMs + RECONNECTED_MS, toMs + LATER_MS] as const;
    const goesOn = misses(node, other, ...later) && misses(other, node, ...later);
    const hadBegun =
      misses(node, other, fromMs - MOMENT_MS, fromMs + MOMENT_MS) &&
      misses(other, node, fromMs - RECONNECTED_MS, fromMs + 2 * MOMENT_MS);
    return misses(node, other, toMs - MOMENT_MS, toMs + MOMENT_MS) && (goesOn || hadBegun);
  });
}

/**
 * Whether several that had not missed a node in its silence give it up for want of heartbeats after it has spoken again: had
 * it woken, they would have heard it.
 */
export function isGivenUpLater(
  input: Case,
  node: Node,
  { toMs }: Span,
  missed: readonly Observation[],
): boolean {
  const late = observationsAbout(input, node).filter(
    ({ signal, observer, timeMs }) =>
      signal === 'connection-timeout' &&
      timeMs >= toMs + MOMENT_MS &&
      timeMs <= toMs + LATER_MS &&
      observer.cluster === node.cluster &&
      !missed.some((seen) => seen.observer === observer),
  );
  return new Set(late.map(({ observer }) => observer)).size > 1;
}

/**
 * Whether a node speaks again only to complain of the one fellow that misses it, and that has it back only long after: one that
 * woke would have been back at once. Its call had waited all the time.
 */
export function isBackOnlyLater(
  input: Case,
  node: Node,
  { toMs }: Span,
  missed: readonly Observation[],
): boolean {
  const [fellow, ...more] = new Set(missed.map(({ observer }) => observer));
  if (fellow === undefined || more.length > 0 || fellow.cluster !== node.cluster) return false;
  const own = observationsOf(input, UNREACHABLE, { observer: node, fromMs: toMs, toMs: toMs + MOMENT_MS });
  if (own.length === 0 || own.some(({ subjects }) => subjects.length !== 1 || subjects[0] !== fellow))
    return false;
  const back = observationsOf(input, BACK, { observer: fellow, fromMs: toMs - MOMENT_MS }).find(
    ({ subjects }) => subjects.includes(node),
  );
  return back !== undefined && back.timeMs > toMs + RECONNECTED_MS;
}
