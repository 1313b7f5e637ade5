import type { Node } from '../../nodes/node-directory.ts';
import { type Case, type Observation, observationsAbout, observationsOf } from '../case.ts';
import { lostMinority } from '../links/lost-minority.ts';
import { quotesServerError } from '../server-error.ts';
import { LINKED } from '../signal-groups.ts';
import type { Span } from '../span.ts';
import { AT_ONCE_MS, BORDER_MS, HEALED_MS } from './silent-nodes.ts';

// A silent node that a single fellow misses: the trouble may be that of their link, or of the fellow.

const BROKEN = ['connection-timeout', 'connection-reset', 'peer-unreachable', 'request-timeout'];
const WAKING_MS = 300;
const COMPLAINS_MS = 1_500;

/**
 * Whether a node and the only fellow that misses it time each other out, and nobody else, while others are linked with
 * the node and miss nothing: their link broke. A process that stood still is missed by all, and misses all.
 */
export function timedOutEachOther(
  input: Case,
  node: Node,
  { fromMs, toMs }: Span,
  missed: readonly Observation[],
): boolean {
  const fellow = onlyFellow(node, missed);
  if (fellow === undefined) return false;
  const span = { fromMs: toMs - WAKING_MS, toMs: toMs + COMPLAINS_MS };
  const own = observationsOf(input, ['connection-timeout', 'peer-unreachable'], {
    observer: node,
    ...span,
  }).filter(
    ({ signal, timeMs, subjects }) =>
      signal === 'connection-timeout' ||
      (subjects.length > 0 && Math.abs((missed[0]?.timeMs ?? 0) - timeMs) <= AT_ONCE_MS),
  );
  if (own.length === 0 || own.some(({ subjects }) => subjects.some((other) => other !== fellow)))
    return false;
  const between = (signals: readonly string[], other: Node): Observation[] =>
    observationsOf(input, signals).filter(
      ({ observer, subjects }) =>
        (observer === node && subjects.includes(other)) || (observer === other && subjects.includes(node)),
    );
  // Who has the other back in the very moment in which it gives it up had not been waiting.
  const gaveUpMs = own[0]?.timeMs ?? toMs;
  if (between(LINKED, fellow).some(({ timeMs }) => timeMs >= gaveUpMs && timeMs <= gaveUpMs + AT_ONCE_MS))
    return false;
  const linked = input.nodes.filter(
    (other) =>
      other !== node &&
      other !== fellow &&
      other.cluster === node.cluster &&
      between(LINKED, other).some(({ timeMs }) => timeMs <= fromMs),
  );
  const isTroubled = (other: Node): boolean =>
    between(BROKEN, other).some(({ timeMs }) => timeMs >= fromMs && timeMs <= toMs + HEALED_MS);
  return linked.length > 0 && !linked.some(isTroubled);
}

/** The one that misses a node, where nobody else does and both are of one software. */
function onlyFellow(node: Node, missed: readonly Observation[]): Node | undefined {
  const [fellow, ...more] = new Set(missed.map(({ observer }) => observer));
  return more.length === 0 && fellow?.cluster === node.cluster ? fellow : undefined;
}

/** Whether the only fellow that misses a node is itself missed by another just then: then the trouble is that fellow's. */
export function isMissedByOutcast(
  input: Case,
  node: Node,
  { fromMs, toMs }: Span,
  missed: readonly Observation[],
): boolean {
  const fellow = onlyFellow(node, missed);
  if (fellow === undefined) return false;
  if (answersBetween(input, fellow, (fromMs + toMs) / 2, toMs - BORDER_MS)) return false;
  if (lostMinority(input, fellow, { fromMs, toMs: toMs + BORDER_MS }).length > 0) return false;
  return observationsAbout(input, fellow).some(
    ({ observer, signal, timeMs }) =>
      observer !== node &&
      observer !== fellow &&
      BROKEN.includes(signal) &&
      timeMs >= fromMs - BORDER_MS &&
      timeMs <= toMs + BORDER_MS &&
      (wasAwake(input, observer, fromMs, timeMs) ||
        (missedAtOnce(input, fellow, observer, missed) && !missEachOther(input, node, observer, toMs))),
  );
}

/** Whether its callers get answers of a node, if only errors. Services on one framework write alike, and pass for fellows. */
function answersBetween(input: Case, node: Node, fromMs: number, toMs: number): boolean {
  return observationsOf(input, ['upstream-failed'], { fromMs, toMs }).some(
    (seen) => seen.subjects[0] === node && quotesServerError(seen),
  );
}

/** Whether a fellow began to miss another at the very time when it began to miss the first: it lost all, not they it. */
function missedAtOnce(input: Case, fellow: Node, other: Node, [first]: readonly Observation[]): boolean {
  if (first === undefined) return false;
  const span = { observer: fellow, fromMs: first.timeMs - AT_ONCE_MS, toMs: first.timeMs + AT_ONCE_MS };
  return observationsOf(input, [first.signal], span).some(({ subjects }) => subjects.includes(other));
}

/** Whether two miss each other too when one of them speaks again: both stood still, and wake to broken connections. */
function missEachOther(input: Case, one: Node, other: Node, toMs: number): boolean {
  return observationsOf(input, BROKEN, { fromMs: toMs - BORDER_MS, toMs: toMs + BORDER_MS }).some(
    ({ observer, subjects }) =>
      (observer === one && subjects.includes(other)) || (observer === other && subjects.includes(one)),
  );
}

/** Whether a node wrote something for some time before it complains: one that wakes from a pause misses everybody. */
function wasAwake(input: Case, node: Node, fromMs: number, untilMs: number): boolean {
  const before = input.activity.get(node)?.count(fromMs + BORDER_MS, untilMs - BORDER_MS) ?? 0;
  return before > 0 || untilMs - fromMs < 2 * BORDER_MS;
}
