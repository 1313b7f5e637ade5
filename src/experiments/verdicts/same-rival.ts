/**
 * Checks that the rival ran again after a fix. The rival is the other side of a race: the process whose message ended
 * the hold, or overtook it, in the failed runs. A test also passes if the rival crashes or does nothing, and then
 * proves nothing about the fix. Copies of one program have the same role, and can stand in for each other.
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

/**
 * An operation that was sent more than 4 times is taken for a poll, whose count depends on time. After 3 sends, a later
 * run needs 3, and after 50 sends it needs only 4.
 */
const MAX_COUNT = 4;
const QUOTE_CHARS = 60;

export interface LackOfRival {
  /** Clauses that say what is missing, and what to do. */
  readonly reason: string;
  /** False if the rival may have run where a recording cannot show it, as when it waits for a promise. */
  readonly isCertain: boolean;
}

/** The messages (`rivals`) with which one role raced against the delayed process, and a later run to check. */
interface Race {
  readonly old: EarlierFault;
  readonly rivals: readonly MessageRecord[];
  readonly now: FaultRecord;
  readonly messages: readonly MessageRecord[];
  /** The keys of the rivals and of the delayed message, without their ids, which differ from run to run. */
  readonly keys: readonly string[];
  /** The kinds of the messages of the earlier runs. */
  readonly earlier: ReadonlySet<string>;
  isOfRole(message: MessageRecord): boolean;
}

/** Says what a later run lacks of the rival, if anything. @param now the run's fault that repeats the earlier fault */
export function lackOfRival(old: EarlierFault, now: FaultRecord, run: FaultedRun): LackOfRival | undefined {
  const roleFor = (message: Pick<MessageRecord, 'from'>): string | undefined => roleOf(old.roles, message);
  // A role that passed the delay in only some of the failed runs was not needed for the failure.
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

/**
 * Checks a rival that is a step without keys, such as a goroutine's lock. The step that the hold waited for must still
 * be taken in the same file, or another step must pass the hold.
 */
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

/** The message that a hold waited for is the rival. If the hold had no `until`, any conflicting message may be. */
function rivalsOf({ until_message: awaited, rivals = [] }: FaultRecord): MessageRecord[] {
  return (awaited ? [awaited] : rivals).filter((rival) => !isLineRecord(rival) && rival.keys.length > 0);
}

function delayedBy({ action, hit, message }: FaultRecord): string {
  return (hitsProcess(action) ? hit?.[0] : message?.from) ?? '';
}

/** Objects if all the rival's uses of the data were failed reads. A write that a constraint refuses still counts. */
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
 * Objects if the fix takes one lock or transaction for the read and another for the write. The rival then waits for
 * this hold, but can still come between the read and the write.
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

/**
 * Whether the rival passed the delay again, or a request stayed open until the delay ended: either the rival's own
 * request, or a request to the delayed process.
 */
function hasMet({ now, keys, isOfRole }: Race): boolean {
  const passed = [...(now.rivals ?? []), ...(now.until_message ? [now.until_message] : [])];
  return (
    passed.some((message) => isOfRole(message) && hasKey(message, keys)) ||
    (now.waiting ?? []).some((request) => isOfRole(request) || request.to === delayedBy(now))
  );
}

/**
 * Whether a rival in another process used the data of the race, or something that the fix gave both sides, such as a
 * lock.
 */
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
 * Whether a rival inside the delayed process ran, which the sender's name cannot show. The rival's operation must come
 * as often as before. Failing that, a new or the delayed operation must come twice, once for each side, or a new
 * operation on the same data must replace the rival's.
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
