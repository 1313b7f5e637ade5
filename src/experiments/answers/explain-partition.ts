/** Tells what happened during a partition: what the command wrote and read, and what the replicas logged of their roles. */

import { firstOfEach } from '#common/collections';
import { quoteLine } from '#common/safety/quote-line';
import { keepStart } from '#common/shorten';
import { describeLeaders, describePartition } from '#formats/files/injected-partitions';
import { awaitsReply, type Event, isUnasked } from '../events/event.ts';
import { withoutDigits } from '../events/meaning.ts';
import { type Effect, isCutShort } from '../faults/effect.ts';
import { clauseOfRoles } from '../faults/leaders.ts';
import { testOf } from '../faults/matcher.ts';
import type { Run } from '../run.ts';
import { abridge, type Scene, type Step, sceneOf, stepOf, wordsOf } from './steps.ts';

/**
 * The sequence shows one request before the partition, the first four and last six during it, the last four after it,
 * and eight log lines about roles.
 */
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
  const scene = sceneOf(events);
  const requests = requestsLike(subject, events);
  const later = requests.filter(({ number }) => number > subject.number);
  const [from = ''] = hit;
  const members = new Set([
    ...hit,
    ...(apart ?? []),
    ...events.flatMap((one) => (one.isBetweenReplicas ? one.from : [])),
  ]);
  const told = events
    .filter(({ kind, from, number }) => kind.news === 'words' && members.has(from) && number > subject.number)
    .map((line) => ({ timeMs: line.timeMs, from: line.from, clause: clauseOfRoles(line) ?? '' }));
  const roles = firstOfEach(
    told.filter(({ clause }) => clause),
    ({ from, clause }) => `${from} ${withoutDigits(clause)}`,
  );
  return [
    ...stepsOf(requests.filter(({ number }) => number < subject.number).slice(-SHOWN.before), scene),
    {
      timeMs: subject.timeMs,
      from,
      text: describePartition({ ...fault, hit, apart }),
      role: 'fault',
      sides: { hit, apart: apart ?? [] },
    },
    ...stepsOf([subject], scene).map(
      (step): Step => ({
        ...step,
        text: step.text + (held ? `  [held ${held.firing.fault.ms} ms]` : ''),
        role: 'place',
      }),
    ),
    ...abridged(
      later.filter(({ timeMs }) => timeMs <= endMs),
      scene,
      SHOWN.first,
      SHOWN.last,
    ),
    ...roles
      .slice(0, SHOWN.roles)
      .map(({ clause, ...line }) => ({ ...line, text: `logged "${quoteLine(clause, LINE_CHARS)}"` })),
    {
      timeMs: endMs,
      from,
      text: isCutShort(effect) ? 'the command ends during the partition' : 'the partition heals',
      role: 'end',
    },
    ...abridged(
      later.filter(({ timeMs }) => timeMs > endMs),
      scene,
      0,
      SHOWN.after,
    ),
  ];
}

/** The same requests in a run without faults. */
export function stepsWithoutPartition({ events }: Run, { firing: { fault } }: Effect): Step[] {
  const subject = events.filter(isUnasked).filter(testOf(fault))[(fault.nth ?? 1) - 1];
  if (subject === undefined) return [];
  const [scene, requests] = [sceneOf(events), requestsLike(subject, events)];
  return [
    ...stepsOf(requests.filter(({ number }) => number < subject.number).slice(-SHOWN.before), scene),
    ...stepsOf([subject], scene).map((step): Step => ({ ...step, role: 'place' })),
    ...abridged(
      requests.filter(({ number }) => number > subject.number),
      scene,
      SHOWN.first,
      SHOWN.last,
    ),
  ];
}

/** What the sender of an event has written and read, and what was pushed to it. */
function requestsLike({ from: client }: Event, events: readonly Event[]): Event[] {
  return events.filter(
    (event) => isUnasked(event) && [event.from, event.to].includes(client) && event.meaning.access !== 'none',
  );
}

function stepsOf(requests: readonly Event[], scene: Scene): Step[] {
  return requests.map((request) => {
    const step = stepOf(request, scene, undefined, valueIn);
    return awaitsReply(request) && !scene.replies.has(request)
      ? { ...step, text: `${step.text}  [no answer]` }
      : step;
  });
}

/** The value that was read often follows a long header, so a long reply keeps its end. */
function valueIn(reply: Event | undefined): string {
  if (reply === undefined) return '';
  const text = reply.meaning.brief?.() ?? reply.text;
  const isLong = text.length > REPLY_CHARS.start + REPLY_CHARS.end;
  return ` = ${quoteLine(isLong ? `${keepStart(text, REPLY_CHARS.start)}${text.slice(-REPLY_CHARS.end).toWellFormed()}` : text)}`;
}

function abridged(requests: readonly Event[], scene: Scene, first: number, last: number): Step[] {
  const [kept, gaps] = abridge(requests, first, last);
  return [...stepsOf(kept, scene), ...gaps];
}
