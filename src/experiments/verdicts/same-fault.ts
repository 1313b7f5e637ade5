/**
 * Decides whether a fault that fired after a fix repeats a fault of the earlier, failed runs. It must hit the same
 * message between the same ends (sender and receiver), and last at least as long. In this file, `old` is from the
 * earlier runs and `now` is from a later run. `docs/verification.md` gives the rules, under "The same fault".
 */

import { isDeepStrictEqual } from 'node:util';
import { distinct } from '#common/collections';
import { splitLine, untilOf } from '#common/fault';
import type { FaultRecord, MessageRecord } from '#formats/files/recording-manifest';
import { shareKey } from '../events/keys.ts';
import { RECORDED_CHARS } from '../events/records.ts';
import { ACTIONS, durationOf, hitsProcess, isDelay } from '../faults/actions.ts';
import { LOGGED } from '../faults/leaders.ts';
import { isSameFile } from '../faults/matcher.ts';
import { hasRole } from '../faults/targets.ts';
import { hasHeadOf, isNewcomer } from './same-message.ts';
import { successorTest } from './successor.ts';
import type { FaultedRun } from './trial.ts';

/** One fault of the earlier runs. */
export interface EarlierFault {
  readonly fault: FaultRecord;
  /** The fault's record from each run in which it fired. The senders and receivers may differ. */
  readonly firings: readonly FaultRecord[];
  /** The runs in which the fault fired, and their messages. */
  readonly runs: readonly FaultedRun[];
  readonly messages: readonly MessageRecord[];
  readonly roles: ReadonlyMap<string, string>;
  /** Whether a message matches the fault's `on`. */
  matches(message: MessageRecord): boolean;
}

/** How a fault differs from an earlier fault, from the largest difference to the smallest. See `missed-fault.ts`. */
export const DIFFERENCES = [
  'aim',
  'ends',
  'unlisted',
  'still sent',
  'other message',
  'other line',
  'before the read',
  'other until',
  'shorter',
  'bypassed',
  'other leader',
] as const;
export type Difference = (typeof DIFFERENCES)[number];

type Ends = Pick<MessageRecord, 'from' | 'to'>;

/**
 * A duration may be 2 ms short, since a manifest has whole milliseconds and a timer may be early: 498 counts as 500.
 */
const ROUNDING_MS = 2;
/**
 * These settings may change, since what counts is how long a fault lasted and whom it hit. All others must be equal.
 */
const COMPARED_BY_EFFECT = ['ms', 'until', 'target', 'others'];
const ADDRESS = /^(?:[\d.]{7,15}|[\da-f[]{0,5}:[\da-f:.\]]{1,45}):\d{1,5}$/i;

/** Returns undefined if `now` repeats the earlier fault. @param run the run in which `now` fired */
export function differenceOf(old: EarlierFault, now: FaultRecord, run: FaultedRun): Difference | undefined {
  if (!isAimedAlike(old.fault, now)) return 'aim';
  // Another replica may lead in each run, and get the writes.
  const isOfRole =
    hasRole(now) && isDeepStrictEqual([now.target, now.others], [old.fault.target, old.fault.others]);
  const firings = old.firings.filter((firing) => {
    const sender =
      now.message && firing.message && now.on === old.fault.on && isTwin(old, firing.message, now.message)
        ? firing.message.from
        : now.message?.from;
    const hit = now.hit?.map((name) => (name === now.message?.from ? sender : name));
    return (
      nameOf(firing.message?.from) === nameOf(sender) &&
      (nameOf(firing.message?.to) === nameOf(now.message?.to) || isOfRole) &&
      (!hitsProcess(now.action) ||
        isOfRole ||
        isDeepStrictEqual([firing.hit, firing.apart], [hit, now.apart]))
    );
  });
  if (firings.length === 0) return now.on === old.fault.on ? 'ends' : 'aim';
  if (now.on !== old.fault.on) {
    if (now.message === undefined) return 'aim';
    const change = changeOf(old, now.message, run);
    if (typeof change === 'string') return change;
    if (!change(now.message)) return 'other message';
  } else if (now.message && !isSameMessage(old, firings, now.message, run)) return 'other message';
  if (now.on === old.fault.on && now.message && !isSameLine(old, now.message, run)) return 'other line';
  if (lineAfterRead(old, now, run)) return 'before the read';
  if (!firings.some((firing) => lastsAsLong(firing, now))) return 'shorter';
  if (now.bypassed && firings.some(({ bypassed }) => !bypassed)) return 'bypassed';
  // If the leader is found in another way than before, the fault may have hit a follower in its place.
  const clues = new Set([LOGGED, ...firings.flatMap(({ leaders = [] }) => leaders.map(({ why }) => why))]);
  if (now.leaders?.some(({ why }) => !clues.has(why))) return 'other leader';
  return isEndedAlike(old, now) ? undefined : 'other until';
}

/** Whether the fault hit the old message, or its replacement after a fix. An `on` may match several messages. */
function isSameMessage(
  old: EarlierFault,
  firings: readonly FaultRecord[],
  now: MessageRecord,
  run: FaultedRun,
): boolean {
  const hit = firings.flatMap(({ message }) => message ?? []);
  const after = run.messages?.listed.filter((message) => hasSameEnds(message, now)) ?? [];
  if (hasHeadOf(hit, now))
    return old.messages.length === 0 || !isNewcomer(hit, now, { before: old.messages, after });
  const earlier = old.messages.filter((message) => hasSameEnds(message, now));
  const isGone = run.messages?.isComplete === true && !after.some((message) => hasHeadOf(hit, message));
  return isGone && hit.some((message) => successorTest(message, after, earlier)(now));
}

/** Whether a message comes from the file of a fault's source line. True if either has no source line. */
function isInFileOf({ line }: FaultRecord, { site }: MessageRecord): boolean {
  const [wanted, found] = [splitLine(line ?? ''), splitLine(site ?? '')];
  return wanted === undefined || found === undefined || isSameFile(wanted.file, found.file);
}

/**
 * Whether a fault with a source line hit the same operation as before, which a fix may have moved or removed. Lines are
 * compared by rank. If a file had the operation on three lines and the fault hit the second, the fault must not now hit
 * the first line, or one of only two lines.
 */
function isSameLine(old: EarlierFault, now: MessageRecord, run: FaultedRun): boolean {
  const before = old.fault.message;
  if (old.fault.line === undefined || before?.site === undefined) return true;
  const rankOf = (hit: MessageRecord, messages: readonly MessageRecord[]): [number, number] => {
    const { file = '', line = 0 } = splitLine(hit.site ?? '') ?? {};
    const places = messages.flatMap(
      (message) => (old.matches(message) && splitLine(message.site ?? '')) || [],
    );
    const lines = distinct(places.flatMap((place) => (place.file === file ? place.line : [])));
    return [lines.filter((other) => other < line).length, lines.filter((other) => other > line).length];
  };
  const [above, below] = rankOf(before, old.messages);
  const [aboveNow, belowNow] = rankOf(now, run.messages?.listed ?? []);
  // Lines that were added or removed above may have moved another such operation to the same line number.
  // A hold at that other operation may also keep the right operation from running at all.
  if (before.site === now.site)
    return above === aboveNow || (above < aboveNow && above + below !== aboveNow + belowNow);
  if (!isInFileOf(old.fault, now))
    return !old.messages.some((message) => old.matches(message) && message.site === now.site);
  return aboveNow >= above && belowNow >= below;
}

/**
 * If the fault now hits a new write that comes before its sender reads the data, returns the line of the intended
 * write, which follows the read. That happens when a fix first makes sure that a file or row exists.
 */
export function lineAfterRead(old: EarlierFault, now: FaultRecord, run: FaultedRun): string | undefined {
  const { message: hit, lead_up: leadUp } = now;
  if (hit === undefined || leadUp || !old.firings.every((firing) => firing.lead_up)) return undefined;
  const own = run.messages?.listed.filter(({ from }) => from === hit.from) ?? [];
  const read = own.findIndex(({ access, keys }) => access === 'read' && shareKey(keys, hit.keys));
  const isLike = (message: MessageRecord): boolean => old.matches(message) && message.site !== hit.site;
  return read < 0 ? undefined : own.slice(read).find(isLike)?.site;
}

/** Whether a hold ended as before: at the same `until` message from the same role, or only after its whole time. */
function isEndedAlike({ fault, firings, roles }: EarlierFault, now: FaultRecord): boolean {
  const [awaited, message] = [firings.flatMap(({ until_message }) => until_message ?? []), now.until_message];
  if (message === undefined || now.whole || lengthOf(now) + ROUNDING_MS >= (durationOf(fault) ?? Infinity))
    return true;
  return (
    awaited.some(
      (old) => roleOf(roles, old) === roleOf(roles, message) && nameOf(old.to) === nameOf(message.to),
    ) && hasHeadOf(awaited, message)
  );
}

/**
 * Whether two senders are copies of one program that both sent the message in the earlier runs. Chance then decides
 * which copy comes first, and either counts as the same sender.
 */
function isTwin({ roles, messages, matches }: EarlierFault, old: Ends, now: Ends): boolean {
  const hasSent = messages.some((message) => hasSameEnds(message, now) && matches(message));
  return roleOf(roles, old) === roleOf(roles, now) && hasSent;
}

/** A sender's role: a service's command, or another process's name without its number, as `agent` for `agent-2`. */
export function roleOf(roles: EarlierFault['roles'], { from }: Pick<Ends, 'from'>): string | undefined {
  return roles.get(from) ?? nameOf(from)?.replace(/-\d{1,9}$/, '');
}

/** A test for the messages that have replaced the old one between two processes of a run, or why there are none. */
export function changeOf(
  old: EarlierFault,
  ends: Ends,
  { messages }: FaultedRun,
): 'unlisted' | 'still sent' | ((message: MessageRecord) => boolean) {
  const isBetween = (message: MessageRecord | undefined): boolean => hasSameEnds(message, ends);
  const sent = messages?.listed.filter(isBetween) ?? [];
  if (sent.some((message) => old.matches(message) && isInFileOf(old.fault, message))) return 'still sent';
  const predecessors = old.firings.flatMap(({ message }) => (message && isBetween(message) ? message : []));
  const mayMatchBeyond =
    predecessors.some((message) => !old.matches(message)) &&
    sent.some(({ text }) => text.length >= RECORDED_CHARS);
  if (!messages?.isComplete || mayMatchBeyond) return 'unlisted';
  const earlier = old.messages.filter(isBetween);
  const different = new Map(predecessors.map((message) => [message.text, message]));
  const tests = Array.from(different.values(), (message) => successorTest(message, sent, earlier));
  return (message) => isBetween(message) && tests.some((test) => test(message));
}

/**
 * Whether two faults have equivalent settings. `from`, `to` and `target` are compared only if `nth` is above 1, because
 * narrowing a fault changes which match is the second, but not which is the first between two processes.
 */
function isAimedAlike(old: FaultRecord, now: FaultRecord): boolean {
  const aimOf = (record: FaultRecord): unknown[] => {
    const { action, nth = 1, reply = false, from, to, target } = record;
    const own = Object.keys(ACTIONS[action].settings).filter((key) => !COMPARED_BY_EFFECT.includes(key));
    const values = own.map((key) => Reflect.get(record, key) ?? false);
    // An outage must have the same length. A client may give up during a longer outage, which makes the test no harder.
    const outageMs = isDelay(action) ? undefined : record.ms;
    return [action, reply, outageMs, ...values, ...(nth === 1 ? [] : [nth, from, to, target])];
  };
  return isDeepStrictEqual(aimOf(old), aimOf(now));
}

export function hasSameEnds(a: Ends | undefined, b: Ends | undefined): boolean {
  return nameOf(a?.from) === nameOf(b?.from) && nameOf(a?.to) === nameOf(b?.to);
}

/** Strips the port from a client that is known only by its address, since the port differs in each run. */
export function nameOf(end: string | undefined): string | undefined {
  return end !== undefined && ADDRESS.test(end) ? end.slice(0, end.lastIndexOf(':')) : end;
}

/**
 * Whether a delay lasted at least as long as before. If the settings cannot be compared, the actual durations decide.
 */
function lastsAsLong(old: FaultRecord, now: FaultRecord): boolean {
  if (!isDelay(old.action)) return true;
  const [oldMs, nowMs] = [durationOf(old), durationOf(now)];
  // The test itself releases both faults.
  if (oldMs === undefined && nowMs === undefined) return true;
  const mayEndEarlier =
    now.until !== undefined &&
    !now.whole &&
    !isDeepStrictEqual({ nth: 1, ...untilOf(old) }, { nth: 1, ...untilOf(now) });
  const lastedMs = nowMs === undefined || mayEndEarlier ? lengthOf(now) + ROUNDING_MS : nowMs;
  return lastedMs >= (oldMs ?? lengthOf(old));
}

/** How long a fault actually lasted, in milliseconds. NaN if that is unknown. */
function lengthOf({ fired_at: start = '', ended_at: end = '' }: FaultRecord): number {
  return Date.parse(end) - Date.parse(start);
}
