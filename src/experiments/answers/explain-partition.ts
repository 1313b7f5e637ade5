/** Tells what happened during a partition: what the command wrote and read, and what the replicas logged of their roles. */

import { firstOfEach } from '#common/collections';
import { counted } from '#common/plural';
import { quoteLine } from '#common/safety/quote-line';
import { keepStart } from '#common/shorten';
import { describeLeaders, describePartition } from '#formats/files/injected-partitions';
import { type Event, repliesIn } from '../events/event.ts';
import { withoutDigits } from '../events/meaning.ts';
import { type Effect, isCutShort } from '../faults/effect.ts';
import { testOf } from '../faults/matcher.ts';
import type { Run } from '../run.ts';
import { type Replies, type Step, stepOf, wordsOf } from './steps.ts';

/** Of the requests during it, the first and the last are shown. */
const SHOWN = { before: 1, first: 4, last: 6, after: 4, roles: 8 };
const LINE_CHARS = 120;
const REPLY_CHARS = { start: 20, end: 60 };

/** `cut etcd2 off from etcd1 and etcd3 for 750 ms, at scenario's PUT /jobs/2` */
export function describeCut(effect: Effect): string {
  const { firing, subject } = effect;
  const { fault, hit, apart } = firing;
  const cut = `${describePartition({ ...fault, hit, apart })} for ${isCutShort(effect) ? 'up to ' : ''}${fault.ms} ms`;
  return [`${cut}, at ${subject.from}'s ${wordsOf(subject)}`, ...describeLeaders(firing)].join('; ');
}

/** @param held the effect of the hold that delays the same write, if there is one */
export function stepsOfPartition({ events }: Run, effect: Effect, held: Effect | undefined): Step[] {
  const { firing, subject, endMs } = effect;
  const { fault, hit, apart } = firing;
  const replies = repliesIn(events);
  const requests = requestsLike(subject, events);
  const later = requests.filter(({ number }) => number > subject.number);
  const [from = ''] = hit;
  const roles = firstOfEach(
    events.filter(({ ofRoles, number }) => ofRoles !== undefined && number > subject.number),
    (line) => `${line.from} ${withoutDigits(line.ofRoles ?? '')}`,
  );
  return [
    ...stepsOf(requests.filter(({ number }) => number < subject.number).slice(-SHOWN.before), replies),
    {
      timeMs: subject.timeMs,
      from,
      text: describePartition({ ...fault, hit, apart }),
      role: 'fault',
      sides: { hit, apart: apart ?? [] },
    },
    ...stepsOf([subject], replies).map(
      (step): Step => ({
        ...step,
        text: step.text + (held ? `  [held ${held.firing.fault.ms} ms]` : ''),
        role: 'place',
      }),
    ),
    ...abridged(
      later.filter(({ timeMs }) => timeMs <= endMs),
      replies,
      SHOWN.first,
      SHOWN.last,
    ),
    ...roles.slice(0, SHOWN.roles).map((line) => ({
      timeMs: line.timeMs,
      from: line.from,
      text: `logged "${quoteLine(line.ofRoles ?? '', LINE_CHARS)}"`,
    })),
    {
      timeMs: endMs,
      from,
      text: isCutShort(effect) ? 'the command ends during the partition' : 'the partition heals',
      role: 'end',
    },
    ...abridged(
      later.filter(({ timeMs }) => timeMs > endMs),
      replies,
      0,
      SHOWN.after,
    ),
  ];
}

/** The same requests in a run without faults. */
export function stepsWithoutPartition({ events }: Run, { firing: { fault } }: Effect): Step[] {
  const subject = events.filter(({ isUnasked }) => isUnasked).filter(testOf(fault))[(fault.nth ?? 1) - 1];
  if (subject === undefined) return [];
  const [replies, requests] = [repliesIn(events), requestsLike(subject, events)];
  return [
    ...stepsOf(requests.filter(({ number }) => number < subject.number).slice(-SHOWN.before), replies),
    ...stepsOf([subject], replies).map((step): Step => ({ ...step, role: 'place' })),
    ...abridged(
      requests.filter(({ number }) => number > subject.number),
      replies,
      SHOWN.first,
      SHOWN.last,
    ),
  ];
}

/** What the sender of an event has written and read, and what was pushed to it. */
function requestsLike({ from: client }: Event, events: readonly Event[]): Event[] {
  return events.filter(
    ({ isUnasked, from, to, meaning }) =>
      isUnasked && (from === client || to === client) && meaning.access !== 'none',
  );
}

function stepsOf(requests: readonly Event[], replies: Replies): Step[] {
  return requests.map((request) => {
    const step = stepOf(request, replies, undefined, valueIn);
    return request.awaitsReply && !replies.has(request)
      ? { ...step, text: `${step.text}  [no answer]` }
      : step;
  });
}

/** The value that was read often follows a long header, so a long reply keeps its end. */
function valueIn(reply: Event | undefined): string {
  if (reply === undefined) return '';
  const text = reply.meaning.brief ?? reply.text;
  const isLong = text.length > REPLY_CHARS.start + REPLY_CHARS.end;
  return ` = ${quoteLine(isLong ? `${keepStart(text, REPLY_CHARS.start)}${text.slice(-REPLY_CHARS.end).toWellFormed()}` : text)}`;
}

function abridged(requests: readonly Event[], replies: Replies, first: number, last: number): Step[] {
  const skipped = requests.slice(first, -last);
  const [next] = skipped;
  if (next === undefined || skipped.length < 2) return stepsOf(requests, replies);
  return [
    ...stepsOf(requests.slice(0, first), replies),
    {
      timeMs: next.timeMs,
      from: next.isFromServer ? (next.to ?? '') : next.from,
      text: `(${counted(skipped.length, 'message')} not shown)`,
    },
    ...stepsOf(requests.slice(-last), replies),
  ];
}
