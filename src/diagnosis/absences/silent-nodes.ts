import type { SilenceFact } from '../../facts/fact.ts';
import type { Node } from '../../nodes/node-directory.ts';
import {
  type Case,
  factsOf,
  isAfter,
  type Observation,
  observationsAbout,
  observationsBy,
  observationsOf,
} from '../case.ts';
import { quotesServerError } from '../server-error.ts';
import { WAITED_OR_UNROUTED } from '../signal-groups.ts';
import type { Span } from '../span.ts';
import { toldMs } from './told-duration.ts';

// What tells a process that stood still from one that nobody could reach: both are silent and missed.

/** Times of two nodes are compared with so much room. */
export const BORDER_MS = 2_000;
/** So near are things that happen at one moment: two that give each other up then have both waited all the time. */
export const AT_ONCE_MS = 500;
/** What a node says when it finds itself alone; what it says of single connections may have other reasons. */
const ALONE = ['quorum-lost', 'leader-lost', 'leader-stepped-down', 'partition-detected', 'no-route'];

/** Whether the last that a node said, while others began to miss it, is that it has lost the cluster: then it was cut off. */
export function saidItLostAll(input: Case, node: Node, fromMs: number, missedMs: number): boolean {
  const lately = { observer: node, fromMs: fromMs - BORDER_MS, toMs: missedMs + BORDER_MS };
  const alone = observationsOf(input, ALONE, lately).at(-1);
  if (alone === undefined) return false;
  const since = { observer: node, fromMs: alone.timeMs, toMs: missedMs - BORDER_MS };
  return !observationsOf(input, ['leader-elected', 'quorum-regained'], since).some((seen) =>
    isAfter(seen, alone),
  );
}

/** What says, in a node's silence or as it ends, that no route leads to it or from it. */
export function routesLost(input: Case, node: Node, { fromMs, toMs }: Span): Observation[] {
  return observationsOf(input, ['no-route'], { fromMs, toMs: toMs + 1_000 }).filter(
    ({ observer, subjects }) => observer === node || subjects.includes(node),
  );
}

const UNANSWERED = 3;
/** One that is cut off may write a line while its callers go on trying. */
const GOES_ON_MS = 15_000;

/**
 * Whether those who first miss a node get no connection to it at all. The machine of a process that stands still takes
 * new connections for it, as many as its queue holds (listen(2)).
 */
export function isUnconnected(
  input: Case,
  node: Node,
  { fromMs, toMs }: Span,
  [first]: readonly Observation[],
): boolean {
  const calls = observationsOf(input, ['connect-unanswered'], { fromMs, toMs: toMs + GOES_ON_MS }).filter(
    ({ observer, subjects }) => observer !== node && subjects.includes(node),
  );
  const [call] = calls;
  const isNoChance = calls.length >= UNANSWERED || calls.some(({ observer }) => observer !== call?.observer);
  return first !== undefined && call !== undefined && isNoChance && call.timeMs <= first.timeMs;
}

export const HEALED_MS = 3_000;
/** What fails of a request whose caller has given it up says nothing of the node's own links. */
const OF_REQUESTS = new Set(['request-failed', 'upstream-failed']);
/** Missed by two, silent against its habit, and back without a complaint: cut off, it would have missed the others too. */
export function isUnharmed(
  input: Case,
  node: Node,
  { fromMs, toMs }: Span,
  missed: readonly Observation[],
  silence: SilenceFact | undefined,
): boolean {
  if (silence === undefined || silence.surprise < 1) return false;
  if (new Set(missed.map(({ observer }) => observer)).size < 2) return false;
  if (isMissedOnlyAtEnd({ fromMs, toMs }, missed)) return false;
  return !observationsBy(input, node).some(
    ({ tone, signal, subjects, timeMs }) =>
      tone === 'bad' &&
      (subjects.length > 0 || !OF_REQUESTS.has(signal)) &&
      timeMs >= fromMs - BORDER_MS &&
      timeMs <= toMs + HEALED_MS,
  );
}

/** Whether one is missed only as it speaks again after long: it had nothing to say, and answers to what has just happened. */
export function isMissedOnlyAtEnd({ fromMs, toMs }: Span, missed: readonly Observation[]): boolean {
  return missed.every(({ timeMs }) => timeMs > toMs - BORDER_MS && timeMs > fromMs + MISSED_FOR_MS);
}

const MISSED_FOR_MS = 15_000;
const MISSED_TIMES = 3;

/** Whether others had been missing a node for some time while it still wrote: that it then wrote nothing is no reason. */
export function wasMissedBefore(input: Case, node: Node, fromMs: number): boolean {
  const before = observationsAbout(input, node).filter(
    ({ observer, signal, timeMs }) =>
      observer !== node &&
      (signal === 'connection-timeout' || signal === 'request-timeout') &&
      timeMs > fromMs - MISSED_FOR_MS &&
      timeMs < fromMs - BORDER_MS,
  );
  const [first] = before;
  if (first === undefined || before.length < MISSED_TIMES) return false;
  return (input.activity.get(node)?.count(first.timeMs, fromMs) ?? 0) > 1;
}

const LOST = 5;

/** Whether what was sent to a node meanwhile never came to it: a paused process finds it in its queues and works it off. */
export function lostMessages(input: Case, node: Node, { fromMs, toMs }: Span): boolean {
  // What found no free connection was never sent.
  const unsent = observationsOf(input, ['pool-exhausted'], { fromMs, toMs });
  if (unsent.some(({ subjects }) => subjects.includes(node))) return false;
  return factsOf(input, 'missing-answer').some(
    (fact) =>
      fact.node === node &&
      fact.missing >= LOST &&
      fact.startMs >= fromMs - BORDER_MS &&
      fact.startMs < toMs &&
      fact.endMs <= toMs + BORDER_MS,
  );
}

const RETURNED_MS = 2_000;
const NEARLY_ALL = 0.8;

/**
 * Whether others find, once a node is back, that something from it is nearly as old as its silence and take its clock
 * for wrong: it was sent meanwhile, by a process that ran, and waited for the network.
 */
export function sentMeanwhile(input: Case, node: Node, { fromMs, toMs }: Span): boolean {
  return observationsAbout(input, node).some(
    (seen) =>
      seen.observer !== node &&
      seen.signal === 'clock-difference' &&
      Math.abs(seen.timeMs - toMs) <= RETURNED_MS &&
      (toldMs(seen) ?? 0) >= (seen.timeMs - fromMs) * NEARLY_ALL,
  );
}

/** What was asked of a node while it stood still is given up at the latest so long after it woke. */
const GIVEN_UP_MS = 5_000;
const STILL_MISSED_MS = 10_000;
const STILL_MISSED = 3;

/** Whether others go on missing a node that has long spoken again and is no slower than they wait: it runs, but is cut off. */
export function isStillMissed(input: Case, node: Node, toMs: number): boolean {
  const fromMs = toMs + GIVEN_UP_MS;
  const later = observationsAbout(input, node).filter(
    (seen) =>
      seen.observer !== node &&
      WAITED_OR_UNROUTED.includes(seen.signal) &&
      seen.timeMs >= fromMs &&
      seen.timeMs <= fromMs + STILL_MISSED_MS &&
      !quotesServerError(seen),
  );
  return (
    later.length >= STILL_MISSED &&
    (input.activity.get(node)?.count(fromMs, fromMs + STILL_MISSED_MS) ?? 0) > 0
  );
}

/** Whether a node that speaks again says long after that it has not found the others, or a leader: one that woke would have. */
export function isStillAlone(input: Case, node: Node, toMs: number): boolean {
  const span = { fromMs: toMs + GIVEN_UP_MS, toMs: toMs + GIVEN_UP_MS + STILL_MISSED_MS };
  const [alone] = observationsOf(input, ['quorum-lost', 'leader-lost'], { ...span, observer: node });
  if (alone === undefined) return false;
  const since = { observer: node, fromMs: toMs - AT_ONCE_MS, toMs: alone.timeMs };
  const reachedFellow = observationsOf(input, ['connection-established'], since).some(({ subjects }) =>
    subjects.some(({ cluster: family }) => family === node.cluster),
  );
  return !reachedFellow && observationsOf(input, ['leader-elected', 'quorum-regained'], since).length === 0;
}

/** Whether a node that speaks again has tried several times in vain: it was awake all the while. */
export function triedMeanwhile(input: Case, node: Node, toMs: number): boolean {
  const span = { observer: node, fromMs: toMs - AT_ONCE_MS, toMs: toMs + AT_ONCE_MS };
  return observationsOf(input, ['retries-exhausted'], span).length > 0;
}

const WAITED_TIMES = 5;
const WAITED_FOR_MS = 10_000;

/**
 * Whether others ask a silent node in vain, for long and time and again, and say nothing of its connections. The
 * machine of a process that died closes and refuses them at once.
 */
export function isOnlyWaitedFor(input: Case, node: Node, fromMs: number): boolean {
  const told = observationsAbout(input, node).filter(
    ({ observer, signal, timeMs }) => observer !== node && timeMs >= fromMs && MISSES.has(signal),
  );
  const lastedMs = (told.at(-1)?.timeMs ?? 0) - (told[0]?.timeMs ?? 0);
  return (
    told.length >= WAITED_TIMES &&
    lastedMs >= WAITED_FOR_MS &&
    told.every(({ signal }) => signal === 'request-timeout')
  );
}

const MISSES = new Set([...WAITED_OR_UNROUTED, 'connection-refused', 'connection-reset', 'peer-unreachable']);

/** Whether a node gives up waiting in the same words just before and just after a silence: it ran, and waited that long. */
export function waitedThrough(input: Case, node: Node, { fromMs, toMs }: Span): boolean {
  const waitsAt = (timeMs: number): Observation[] =>
    observationsOf(input, WAITED_OR_UNROUTED, {
      observer: node,
      fromMs: timeMs - AT_ONCE_MS,
      toMs: timeMs + AT_ONCE_MS,
    });
  return waitsAt(toMs).some((after) =>
    waitsAt(fromMs).some(({ templateId }) => templateId === after.templateId),
  );
}
