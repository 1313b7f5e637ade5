/** Words the part of a verdict that says why the later runs did not repeat an earlier fault, and which fault to use. */

import { distinct, maxBy } from '#common/collections';
import { describeSelector, formatFault } from '#common/fault';
import { shellQuote } from '#common/safety/command-line';
import { quoteLine } from '#common/safety/quote-line';
import { describeLeaders } from '#formats/files/injected-partitions';
import { type FaultRecord, settingsOf } from '#formats/files/recording-manifest';
import { isLineRecord } from '../events/records.ts';
import { durationOf, type Fault, hitsProcess } from '../faults/actions.ts';
import { narrowed, redirected } from './better-aim.ts';
import {
  DIFFERENCES,
  differenceOf,
  type EarlierFault,
  hasSameEnds,
  lineAfterRead,
  nameOf,
} from './same-fault.ts';
import type { FaultedRun } from './trial.ts';

const AIM_CHARS = 60;
const SAME_FAULT = 'record with the same --fault';
const NO_SUCCESSOR = 'no fault was found that repeats it, so check that the test still does that work';

export function describeAim(record: FaultRecord): string {
  const { action, ms, after } = record;
  return `${action}${ms === undefined ? '' : ` of ${ms} ms`}${after ? ' after delivery' : ''} ${describeWhere(record)}`;
}

function describeWhere(record: FaultRecord): string {
  return describeSelector(settingsOf(record), (text) => quoteLine(text, AIM_CHARS));
}

/** @param runs the later runs that do not repeat the earlier fault */
export async function describeMiss(old: EarlierFault, runs: readonly FaultedRun[]): Promise<string> {
  const fired = runs.flatMap((run) =>
    run.faults.flatMap((now) => (now.fired ? { now, difference: differenceOf(old, now, run) ?? 'aim' } : [])),
  );
  const { now = old.fault, difference = 'aim' } =
    maxBy(fired, (firing) => DIFFERENCES.indexOf(firing.difference)) ?? {};
  const changed = await redirected(old, runs);
  const advice = adviceOf(changed) ?? SAME_FAULT;
  const missed = `the earlier ${describeAim(old.fault)} did not fire again`;
  const other = `${missed}, and the one ${describeWhere(now)}`;
  switch (difference) {
    case 'ends': {
      const before = distinct(old.firings.map(describeHit)).join(' or ');
      const aimed =
        adviceOf(changed ?? narrowedFrom(old, now)) ?? 'make the test send its messages as before';
      return `the ${describeAim(now)} hit ${describeHit(now)}, before ${before}; ${aimed}`;
    }
    case 'unlisted':
      return `${other} proves nothing, since the old message may still be sent: ${lackOfMessages(runs)}`;
    case 'still sent':
      return `${other} does not replace it, since the old message is still sent; ${SAME_FAULT}`;
    case 'other message':
      if (now.on === old.fault.on)
        return `the ${describeAim(now)} hit ${quote(now.message?.text ?? '')}, before ${quote(old.fault.message?.text ?? '')}; make the test send its messages as before, or record both versions with an "on" that matches only the right one`;
      return `${other} hit ${quote(now.message?.text ?? '')}, which has not taken the old message's place; ${adviceOf(changed) ?? NO_SUCCESSOR}`;
    case 'other line':
      if (now.message?.site === old.fault.message?.site)
        return `the ${describeAim(now)} hit another such operation of that file, which seems to have moved to this line; give the first one's new line as "at"`;
      return `the ${describeAim(now)} hit the operation at ${quoteLine(now.message?.site ?? '', AIM_CHARS)}, which seems to be another than the one at ${quoteLine(old.fault.message?.site ?? '', AIM_CHARS)} before; ${adviceOf(changed) ?? 'give its new line as "at"'}`;
    case 'before the read': {
      const at = runs.map((run) => lineAfterRead(old, now, run)).find(Boolean);
      return `the ${describeAim(now)} hit a write before its sender had read the data, and not the one after that; ${adviceOf({ ...settingsOf(now), at })}`;
    }
    case 'other until': {
      const { until: _until, ...timed } = settingsOf(old.fault);
      const whole = adviceOf({ ...timed, ms: durationOf(old.fault) });
      return `the ${describeAim(now)} was ended by ${quote(now.until_message?.text ?? '')} from ${now.until_message?.from}, and not by the message that it waited for before; ${whole}`;
    }
    case 'bypassed':
      return `links went around the taps, so the ${describeAim(now)} did not cut what it cut before; let the services announce their taps, as record advised`;
    case 'other leader':
      return `the ${describeAim(now)} may have missed the leader: ${describeLeaders(now).join('; ')}. Before, ${describeLeaders(old.fault).join('; ')}. Let the leader log that it leads`;
    case 'shorter':
      return `${missed} for as long; ${advice}`;
    case 'aim': {
      if (changed) return `${missed}, since its message has changed; ${advice}`;
      const isTried = (run: FaultedRun): boolean =>
        run.faults.some(
          ({ fired, action, on }) => !fired && action === old.fault.action && on === old.fault.on,
        );
      if (runs.length === 0 || !runs.every(isTried)) return `${missed}; ${SAME_FAULT}`;
      return runs.every(({ messages }) => messages?.isComplete)
        ? `${missed}; ${NO_SUCCESSOR}`
        : `${missed}, and what replaced its message is unknown: ${lackOfMessages(runs)}`;
    }
  }
}

function lackOfMessages(runs: readonly FaultedRun[]): string {
  return runs.some(({ messages }) => messages)
    ? 'the recording does not list all its messages in full; record a shorter test'
    : 'the recording does not list its messages; record it again';
}

/** Narrows the earlier fault. Returns undefined if the narrowed fault would still hit the wrong sender or receiver. */
function narrowedFrom(old: EarlierFault, { message: now }: FaultRecord): Fault | undefined {
  const message = old.firings[0]?.message;
  const fault = message && narrowed(old, message);
  if (!fault || !now || hasSameEnds(message, now)) return fault;
  return (fault.from ?? now.from) === now.from && (fault.to ?? now.to) === now.to ? undefined : fault;
}

function adviceOf(fault: Fault | undefined): string | undefined {
  return fault && `record with --fault ${shellQuote(formatFault(fault))} in its place`;
}

/** `worker -> db`, or `db (at worker -> db)` for a fault that acts on a process. */
function describeHit({ action, message, hit = [] }: FaultRecord): string {
  const route = [message?.from, message?.to].flatMap((end) => nameOf(end) ?? []).join(' -> ');
  const place = message && isLineRecord(message) ? `a line of ${route}` : route;
  return quoteLine(hitsProcess(action) ? `${hit.join(', ')} (at ${place})` : route);
}

function quote(text: string): string {
  return `"${quoteLine(text, AIM_CHARS)}"`;
}
