/**
 * Whether the other side of a race has run again. A test also passes if that side crashes or does nothing, and then says
 * nothing about a fix.
 */

import { distinct, firstOfEach } from '#common/collections';
import { sumBy } from '#common/counting';
import { splitLine } from '#common/fault';
import { quoteLine } from '#common/safety/quote-line';
import type { FaultRecord, MessageRecord } from '#formats/files/recording-manifest';
import { shareKey } from '../events/keys.ts';
import { isLineRecord } from '../events/records.ts';
import { hitsProcess } from '../faults/actions.ts';
import { kindOf } from './heads.ts';
import { type EarlierFault, nameOf, roleOf } from './same-fault.ts';
import type { FaultedRun } from './trial.ts';

/** An operation that was sent more often than this is a poll, whose count depends on time. */
const MAX_COUNT = 4;
const QUOTE_CHARS = 60;

export interface LackOfRival {
  /** Clauses that say what is missing, and what to do. */
  readonly reason: string;
  /** False if the rival may have run where a recording cannot show it, as when it waits for a promise. */
  readonly isCertain: boolean;
}

/** The messages of one role with which it raced against the delayed process, and that role in a later run. */
interface Race {
  readonly old: EarlierFault;
  readonly rivals: readonly MessageRecord[];
  readonly now: FaultRecord;
  readonly messages: readonly MessageRecord[];
  /** Those of the rivals and of the delayed message, without their ids, which differ from run to run. */
  readonly keys: readonly string[];
  /** The kinds of the messages of the earlier runs. */
  readonly earlier: ReadonlySet<string>;
  isOfRole(message: MessageRecord): boolean;
}

/** @param now the fault of the run that repeats the earlier one */
export function lackOfRival(old: EarlierFault, now: FaultRecord, run: FaultedRun): LackOfRival | undefined {
  const roleFor = (message: Pick<MessageRecord, 'from'>): string | undefined => roleOf(old.roles, message);
  // A message that passed the delay in only some of the failed runs was not needed.
  const rivals = old.firings
    .flatMap(rivalsOf)
    .filter((rival) =>
      old.firings.every((firing) => rivalsOf(firing).some((other) => roleFor(other) === roleFor(rival))),
    );
  const roles = new Set([...rivals, { from: delayedBy(old.fault) }].map(roleFor));
  const known = old.runs.flatMap(({ crashes = [] }) => crashes);
  const crash = run.crashes?.find(
    ({ name, ending }) =>
      rivals.length > 0 &&
      roles.has(roleFor({ from: name })) &&
      !known.some(
        (other) => other.ending === ending && roleFor({ from: other.name }) === roleFor({ from: name }),
      ),
  );
  if (crash) {
    const reason = `${quoteLine(crash.name)}, which took part in the race, now ends with ${quoteLine(crash.ending)}; make it run as before`;
    return { reason, isCertain: true };
  }
  if (run.messages === undefined) return undefined;
  const { listed: messages, isComplete } = run.messages;
  const missing = missingStep(old, now, messages);
  if (missing) return { reason: missing, isCertain: false };
  const delayed = [...old.firings, now].flatMap(({ message }) => message ?? []);
  const earlier = new Set(old.messages.map(kindOf));
  for (const first of firstOfEach(rivals, roleFor)) {
    const isOfRole = (message: MessageRecord): boolean => roleFor(message) === roleFor(first);
    const own = rivals.filter(isOfRole);
    const keys = distinct([...own, ...delayed].flatMap(keysOf));
    const race = { old, now, messages, rivals: own, keys, earlier, isOfRole };
    const isInside = old.firings.some((firing) =>
      rivalsOf(firing).some((rival) => isOfRole(rival) && nameOf(rival.from) === nameOf(delayedBy(firing))),
    );
    const doubt = isInside ? undefined : (failedRead(race) ?? retakenLock(race));
    if (doubt) return { reason: doubt, isCertain: false };
    if (hasMet(race) || (isInside ? hasRunInside(race) : hasRunBeside(race))) continue;
    const reason = `the other side of the race, ${quote(first)}, is not seen to reach the same data or to wait for it`;
    if (!isComplete)
      return {
        reason: `${reason}, but the recording does not list all its messages; record a shorter test`,
        isCertain: false,
      };
    return isInside
      ? {
          reason: `${reason}; if it now waits within its process, check that the test still runs both operations`,
          isCertain: false,
        }
      : { reason: `${reason}; make it run as before`, isCertain: true };
  }
  return undefined;
}

/** A step has no keys. So the one that a hold has waited for must still be taken in its file, or another one must pass the hold. */
function missingStep(
  { firings }: EarlierFault,
  now: FaultRecord,
  messages: readonly MessageRecord[],
): string | undefined {
  const step = firings[0]?.until_message;
  if (step?.to !== 'runtime' || step.site === undefined || now.until_message || now.rivals) return undefined;
  const fileOf = ({ site = '' }: MessageRecord): string | undefined => splitLine(site)?.file;
  const isHeld = (message: MessageRecord): boolean =>
    message.site === now.message?.site && message.head === now.message?.head && (message.count ?? 1) === 1;
  return messages.some(
    (message) => message.head === step.head && fileOf(message) === fileOf(step) && !isHeld(message),
  )
    ? undefined
    : `the other side of the race, ${quote(step)} at ${quoteLine(step.site)}, is no longer seen; check that the test still runs it`;
}

/** The message that a hold waited for is the rival. Without one, any that conflicted may be. */
function rivalsOf({ until_message: awaited, rivals = [] }: FaultRecord): MessageRecord[] {
  return (awaited ? [awaited] : rivals).filter((rival) => !isLineRecord(rival) && rival.keys.length > 0);
}

function delayedBy({ action, hit, message }: FaultRecord): string {
  return (hitsProcess(action) ? hit?.[0] : message?.from) ?? '';
}

/** A write that a constraint refuses has reached the data. A read that fails has not. */
function failedRead({ now, messages, keys, isOfRole }: Race): string | undefined {
  const uses = messages.filter(
    (message) =>
      isOfRole(message) && nameOf(message.from) !== nameOf(delayedBy(now)) && hasKey(message, keys),
  );
  const [first] = uses;
  if (!first || !uses.every(({ failed, access }) => failed && access === 'read')) return undefined;
  return `the other side of the race, ${quote(first)}, was answered with an error; make it run as before`;
}

/**
 * With one lock or transaction for the read and another for the write, the rival waits for this hold, and can still come
 * between the two.
 */
function retakenLock({ earlier, now: { lead_up: leadUp } }: Race): string | undefined {
  if (leadUp === undefined) return undefined;
  const taken = new Set(leadUp.before.map(kindOf));
  const added = leadUp.since.filter((message) => !earlier.has(kindOf(message)));
  const end = added.findIndex((message) => !taken.has(kindOf(message)));
  const again = end < 0 ? undefined : added.slice(end).find((message) => taken.has(kindOf(message)));
  return (
    again &&
    `${quote(again)} came before its read, and again between the read and the held write. If that begins a lock or a transaction, the other side can still come between the two; search again with provoke`
  );
}

function quote({ from, text }: MessageRecord): string {
  return `${quoteLine(from)}'s "${quoteLine(text, QUOTE_CHARS)}"`;
}

/** Whether it passed the delay again, or had a request open until its end: its own, or one that the delayed process got. */
function hasMet({ now, keys, isOfRole }: Race): boolean {
  const passed = [...(now.rivals ?? []), ...(now.until_message ? [now.until_message] : [])];
  return (
    passed.some((message) => isOfRole(message) && hasKey(message, keys)) ||
    (now.waiting ?? []).some((request) => isOfRole(request) || request.to === delayedBy(now))
  );
}

/** For a rival in another process: whether it used the data of the race, or something that the fix gave both, such as a lock. */
function hasRunBeside({ now, messages, keys, earlier, isOfRole }: Race): boolean {
  const isDelayed = ({ from }: MessageRecord): boolean => nameOf(from) === nameOf(delayedBy(now));
  const added = messages.filter((message) => !earlier.has(kindOf(message)));
  const ofDelayed = added.filter(isDelayed);
  const isShared = (message: MessageRecord): boolean =>
    ofDelayed.some((other) => other.head === message.head || shareKey(other.keys, message.keys));
  const isRival = (message: MessageRecord): boolean => isOfRole(message) && !isDelayed(message);
  return (
    messages.some((message) => isRival(message) && hasKey(message, keys)) ||
    added.some((message) => isRival(message) && isShared(message))
  );
}

/**
 * For a rival in the delayed process, whose messages have the same sender: whether its operation came as often as before.
 * Otherwise an operation must have come for each of the two sides, or a new one in the place of the rival's.
 */
function hasRunInside({ old, now, rivals, messages, keys, earlier, isOfRole }: Race): boolean {
  const countIn = (some: readonly MessageRecord[], kind: string): number =>
    sumBy(some, (message) => (isOfRole(message) && kindOf(message) === kind ? (message.count ?? 1) : 0));
  const kinds = distinct(rivals.map(kindOf));
  const needed = (kind: string): number =>
    Math.max(1, Math.min(MAX_COUNT, ...old.runs.map((run) => countIn(run.messages?.listed ?? [], kind))));
  if (kinds.some((kind) => countIn(messages, kind) >= needed(kind))) return true;
  const delayed = now.message && kindOf(now.message);
  const isReplaced = kinds.every((kind) => countIn(messages, kind) === 0);
  return messages.some((message) => {
    const kind = kindOf(message);
    if (!isOfRole(message) || (earlier.has(kind) && kind !== delayed)) return false;
    return countIn(messages, kind) > 1 || (isReplaced && kind !== delayed && hasKey(message, keys));
  });
}

function keysOf({ keys }: MessageRecord): string[] {
  return keys.map((head) => kindOf({ head }));
}

function hasKey(message: MessageRecord, keys: readonly string[]): boolean {
  return shareKey(keysOf(message), keys);
}
