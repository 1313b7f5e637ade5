import type { Node } from '../../nodes/node-directory.ts';
import { outsetOf } from '../background/old-complaints.ts';
import { type Case, factsOf, isTailedAfter, type Observation, observationsOf } from '../case.ts';
import { CLOCKS_APART_MS } from '../clocks/clocks-apart.ts';
import type { Life } from '../lives/lives.ts';
import { CLOSED, WAITED } from '../signal-groups.ts';
import type { Span } from '../span.ts';
import type { Absence } from './absences.ts';
import { foundCallersGone } from './callers-gone.ts';
import { lostClaims } from './claims-lost.ts';
import { deposedAtWaking } from './deposed-at-waking.ts';
import { leftItsWork } from './left-work.ts';
import { LEAST_PAUSE_MS, missedSpans, PAUSE_WORDS, silentSpans, wordedSpans } from './long-silences.ts';
import { lostAtWaking } from './lost-at-waking.ts';
import { lostByAll } from './lost-by-all.ts';
import { lostOthersBefore } from './lost-others-before.ts';
import { missedIn } from './missed-in.ts';
import { muteSpans } from './mute-nodes.ts';
import { standstillsOf } from './quiet-servers.ts';
import { wasClosedIn } from './refused-silences.ts';
import { restedWithFellow } from './rested-with-fellow.ts';
import {
  AT_ONCE_MS,
  isMissedOnlyAtEnd,
  isUnharmed,
  lostMessages,
  routesLost,
  sentMeanwhile,
  wasMissedBefore,
} from './silent-nodes.ts';
import { toldMs } from './told-duration.ts';
import { wasCutOff } from './was-cut-off.ts';
import { workedOffMuch } from './worked-off-much.ts';

const WAKING = [
  'connection-timeout',
  'pause-noted',
  'gc-pause',
  'heartbeat-late',
  'time-jump',
  'leader-lost',
  'leader-stepped-down',
  'role-replica',
  'higher-term-seen',
  'connection-reset',
  'peer-unreachable',
  'slow-disk',
  'slow-operation',
  'stale-leader',
  'claim-lost',
];
const BROKEN = new Set(['connection-reset', 'higher-term-seen', 'leader-stepped-down']);
const TROUBLE_OF_ITS_OWN = [
  'connections-exhausted',
  'no-space',
  'out-of-memory',
  'memory-pressure',
  'disk-error',
  'panic',
];
/** Cut off, both ends complain after like times; one that complains so much later stood still. */
const LATE_COMPLAINT_MS = 8_000;

/**
 * Pauses: a process that says nothing while others miss it, and then goes on as if nothing had been, waking to broken
 * connections or with words about lost time. A node that complains of others before it wakes was cut off, not paused.
 */
export function pausesOf(input: Case, lives: ReadonlyMap<Node, readonly Life[]>): Absence[] {
  const absences: Absence[] = [];
  for (const node of input.nodes) {
    const mute = [muteSpans, standstillsOf, lostByAll, lostAtWaking, lostClaims, deposedAtWaking].flatMap(
      (of) => of(input, node),
    );
    const others = [silentSpans, missedSpans, wordedSpans].flatMap((of) => of(input, node));
    for (const span of [...mute, ...others].sort((a, b) => a.fromMs - b.fromMs)) {
      if (
        absences.some(
          (other) => other.node === node && span.fromMs < (other.toMs ?? 0) && span.toMs > other.fromMs,
        )
      )
        continue;
      const pause = pauseIn(input, lives, node, span, mute.includes(span));
      if (pause) absences.push(pause);
    }
  }
  return absences;
}

function pauseIn(
  input: Case,
  lives: ReadonlyMap<Node, readonly Life[]>,
  node: Node,
  span: Span,
  isMute: boolean,
): Absence | undefined {
  const { fromMs, toMs } = span;
  if (hasOtherReason(input, lives.get(node) ?? [], node, span)) return undefined;
  const silence = factsOf(input, 'silence').find(
    (fact) => fact.node === node && Math.abs(fact.endMs - toMs) < 1_000,
  );
  // What others did in its place was not lost.
  const leftWork = leftItsWork(input, node, span, silence);
  if (!leftWork && lostMessages(input, node, span)) return undefined;
  if (wasMissedBefore(input, node, fromMs) || sentMeanwhile(input, node, span)) return undefined;
  const waking = wakingWords(input, node, span).filter((seen) => !isOfLeaver(lives, seen));
  // A heartbeat that was late by milliseconds is no word about a silence of seconds.
  const hasWords = waking.some(
    (seen) =>
      PAUSE_WORDS.includes(seen.signal) &&
      !(seen.signal === 'heartbeat-late' && lostOthersBefore(input, node, span)) &&
      (toldMs(seen) ?? LEAST_PAUSE_MS) >= LEAST_PAUSE_MS,
  );
  if (!hasWords && isTailedAfter(input, node, fromMs)) return undefined;
  const missed = missedIn(input, node, span);
  if (missed.some(({ signal }) => signal === 'connection-refused')) return undefined;
  if (!hasWords && wasClosedIn(input, node, span)) return undefined;
  // The machine of a process that stands still answers for its address.
  if (!hasWords && routesLost(input, node, span).length > 0) return undefined;
  const isOfOwnStart = (seen: Observation): boolean => isOfStart(lives.get(node) ?? [], seen);
  // A process that starts is busy with itself for a moment, and some tell of that.
  if (missed.every(isOfOwnStart) && waking.length > 0 && waking.every(isOfOwnStart)) return undefined;
  // And it doubts others before it has heard from them.
  const settled = missed.filter((seen) => !isNotUpYet(lives.get(seen.observer) ?? [], seen));
  if (!hasWords && missed.length > 0 && settled.every(isOfOwnStart)) return undefined;
  if (!hasWords && !isMute && isBeforeItsLog(input, node, span, missed)) return undefined;
  if (!hasWords && wasCutOff(input, node, span, settled)) return undefined;
  if (!hasWords && !isMute && restedWithFellow(input, node, span, missed)) return undefined;
  const convincing =
    isMute ||
    hasWords ||
    wokeLate(waking, settled, toMs) ||
    isUnharmed(input, node, span, missed, silence) ||
    leftWork ||
    foundCallersGone(input, node, toMs, missed) ||
    (silence !== undefined &&
      silence.surprise >= 2 &&
      missed.some((seen) => seen.timeMs > fromMs + LEAST_PAUSE_MS) &&
      !isMissedOnlyAtEnd(span, missed) &&
      workedOffMuch(input, node, toMs, silence.expected / silence.gapMs));
  if (!convincing) return undefined;
  return { node, kind: 'pause', fromMs, toMs, life: undefined, silence, waking };
}

const TROUBLED_MS = 30_000;

/** What a node says as its silence ends. Requests that timed out before the silence too speak of a bad link, not of waking. */
function wakingWords(input: Case, observer: Node, { fromMs, toMs }: Span): Observation[] {
  const before = observationsOf(input, ['request-timeout'], {
    observer,
    fromMs: fromMs - TROUBLED_MS,
    toMs: fromMs,
  });
  const signals = before.length > 0 ? WAKING : [...WAKING, 'request-timeout'];
  return observationsOf(input, signals, { observer, fromMs: toMs - 300, toMs: toMs + 1_500 });
}

const LEAVING_MS = 5_000;

/** Whether a complaint is of nodes that end in an orderly way just then: it has nothing to do with who complains. */
function isOfLeaver(lives: ReadonlyMap<Node, readonly Life[]>, { subjects, timeMs }: Observation): boolean {
  const leaves = ({ ending, endBy, endMs }: Life): boolean =>
    ending === 'orderly' && Math.abs((endBy?.timeMs ?? endMs) - timeMs) <= LEAVING_MS;
  return subjects.length > 0 && subjects.every((node) => lives.get(node)?.some(leaves));
}

/** Whether a silence is a restart, or the node tells of trouble of its own about its beginning. */
function hasOtherReason(input: Case, lives: readonly Life[], node: Node, { fromMs, toMs }: Span): boolean {
  const firstMs = input.activity.get(node)?.firstMs ?? 0;
  // A log that begins after the pause it tells of does not begin with a start.
  const isRestart = ({ startBy, startMs }: Life, i: number): boolean =>
    startBy !== undefined &&
    startMs > fromMs + 50 &&
    (startMs < toMs + 3_000 ||
      (i === 1 && toMs <= firstMs + AT_ONCE_MS && (lives[0]?.endMs ?? 0) < firstMs)) &&
    !wokeBeforeStop(input, lives[i - 1], toMs);
  const range = { observer: node, fromMs: fromMs - 5_000, toMs: toMs + 50 };
  const failsToStart = observationsOf(input, ['startup-failed'], {
    observer: node,
    fromMs: toMs,
    toMs: toMs + 3_000,
  });
  return (
    lives.some(isRestart) ||
    failsToStart.length > 0 ||
    observationsOf(input, TROUBLE_OF_ITS_OWN, range).length > 0
  );
}

/** Whether a process found its time-outs run out or its lead gone, and was stopped only then: its supervisor answers to the pause. */
function wokeBeforeStop(input: Case, life: Life | undefined, wokeMs: number): boolean {
  if (life?.ending !== 'orderly' || life.endBy === undefined) return false;
  const awake = { observer: life.node, fromMs: wokeMs, toMs: life.endBy.timeMs - 1 };
  return (
    observationsOf(input, ['connection-timeout', 'leader-stepped-down', ...PAUSE_WORDS], awake).length > 0
  );
}

/** Whether a silence is only the time before a log begins: the node was missed while the cluster formed, and not since. */
function isBeforeItsLog(input: Case, node: Node, { toMs }: Span, missed: readonly Observation[]): boolean {
  const last = missed.at(-1);
  const opensLog = toMs <= (input.activity.get(node)?.firstMs ?? 0) + AT_ONCE_MS;
  return opensLog && last !== undefined && last.timeMs <= outsetOf(input);
}

const JUST_STARTED_MS = 5_000;

/** Whether a complaint of a node comes so soon after its start that it is of the time before. */
function isOfStart(lives: readonly Life[], { timeMs }: Observation): boolean {
  return lives.some(
    ({ startBy, startMs }) =>
      startBy !== undefined && timeMs >= startMs && timeMs <= startMs + JUST_STARTED_MS,
  );
}

/** Whether the one that complains has just started, or is in a start that fails. */
function isNotUpYet(lives: readonly Life[], seen: Observation): boolean {
  const life = lives.findLast(({ startMs }) => startMs <= seen.timeMs);
  return isOfStart(lives, seen) || life?.ending === 'failed-start';
}

const WAKES_LATE_MS = 1_500;

/** Whether a node finds its connections broken, or complains, long after others missed it. */
function wokeLate(waking: readonly Observation[], missed: readonly Observation[], toMs: number): boolean {
  const lateMs = missed[0] === undefined ? 0 : toMs - missed[0].timeMs;
  // Both ends tell alike of a link that breaks, and by their clocks one of them does so later.
  const isAlike = [...CLOSED, ...WAITED].some((told) =>
    [waking, missed].every((words) => words.some(({ signal }) => signal === told)),
  );
  if (lateMs >= (isAlike ? CLOCKS_APART_MS : WAKES_LATE_MS) && waking.some((seen) => BROKEN.has(seen.signal)))
    return true;
  return lateMs >= LATE_COMPLAINT_MS && waking.some((seen) => seen.tone === 'bad');
}
