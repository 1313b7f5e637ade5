/** Tells what happened around a fault: the delayed message, those that overtook it, and what followed. */

import { distinct, firstOfEach } from '#common/collections';
import { counted } from '#common/plural';
import { quoteLine } from '#common/safety/quote-line';
import type { SequenceStep } from '#reports/sequence-chart';
import { conflict, sharesKey } from '../events/conflicts.ts';
import { type Event, isSameDirection, repliesIn } from '../events/event.ts';
import { durationOf, hitsProcess, isDelay, KINDS } from '../faults/actions.ts';
import { type Effect, effectsOf, isCutShort } from '../faults/effect.ts';
import { testOf } from '../faults/matcher.ts';
import type { Run } from '../run.ts';
import { describeCut, stepsOfPartition, stepsWithoutPartition } from './explain-partition.ts';
import { fromZero, type Replies, replyOf, type Step, siteOf, stepOf, TEXT_CHARS, wordsOf } from './steps.ts';

/** How many events are shown. */
const SHOWN = { during: 6, after: 3 };

export interface Explanation {
  /** Whether a message that shares a key with a delayed one passed it, or was needed for the failure. */
  readonly overtaken: boolean;
  /** For each fault: `hold ada's writeFile a (agent.mjs:14) until ben's exists a (agent.mjs:12)`. Empty unless an event passed each. */
  readonly orders: readonly string[];
  /** Times count from the first. */
  readonly steps: readonly SequenceStep[];
}

export function explain(run: Run): Explanation {
  const [effects, replies] = [effectsOf(run), repliesIn(run.events)];
  const [first, held] = effects;
  if (first?.firing.apart) {
    const hold = held ? `; hold that message for ${held.firing.fault.ms} ms` : '';
    return {
      overtaken: false,
      orders: [describeCut(first) + hold],
      steps: fromZero(stepsOfPartition(run, first, held)),
    };
  }
  const subjects = effects.map(({ subject }) => subject);
  const around = distinct(effects.flatMap((effect) => eventsAround(effect, run.events, replies)));
  const orders = effects.flatMap(orderOf);
  const steps = [
    ...around
      .filter((event) => !subjects.includes(event))
      .map((event) => stepOf(event, replies, subjects[0])),
    ...effects.flatMap((effect) => marksOf(effect, replies, effects.length > 1)),
  ];
  return {
    overtaken: effects.some((effect) => causesOf(effect).length > 0),
    orders: orders.length === effects.length ? orders : [],
    steps: fromZero(steps),
  };
}

/** The same stretch of a run without faults. Empty if that run lacks the place of the first fault. */
export function counterpart(failing: Run, passing: Run): SequenceStep[] {
  const { events } = passing;
  const [first] = effectsOf(failing).sort((a, b) => a.event.number - b.event.number);
  if (first === undefined) return [];
  if (first.firing.apart) return fromZero(stepsWithoutPartition(passing, first));
  const { on, at } = first.firing.fault;
  const isNamed = testOf({ on, at });
  const isMatch = (event: Event): boolean => !event.request && isNamed(event);
  const matches = events.filter(isMatch);
  const subject = matches[failing.events.filter(isMatch).indexOf(first.subject)] ?? matches.at(-1);
  if (subject === undefined) return [];
  const replies = repliesIn(events);
  const kinds = new Set(causesOf(first).map(({ meaning }) => meaning.kind));
  const later = events.filter(
    (event) =>
      event.number > subject.number &&
      event.isUnasked &&
      !event.isBetweenReplicas &&
      (sharesKey(subject, event) || kinds.has(event.meaning.kind)),
  );
  const shown = [
    ...leadingTo(subject, events, [subject]),
    ...withoutRepeats(later, replies).slice(0, SHOWN.during),
  ];
  return fromZero([
    ...shown.map((event) => stepOf(event, replies, subject)),
    { ...stepOf(subject, replies), role: 'place' },
  ]);
}

function orderOf({ firing: { fault }, subject, awaited, overtakers }: Effect): string[] {
  const other = awaited ?? overtakers.find((event) => conflict(subject, event));
  if (other === undefined || hitsProcess(fault.action)) return [];
  const named = (event: Event): string => {
    const lines = [event.site, event.via].flatMap((line) =>
      line ? quoteLine(line, TEXT_CHARS.request) : [],
    );
    return `${event.from}'s ${wordsOf(event)}${lines.length > 0 ? ` (${lines.join(' via ')})` : ''}`;
  };
  const held = `${fault.action} ${fault.reply ? 'the reply to ' : ''}${named(subject)}`;
  const passing =
    named(other) +
    (other.from === subject.from && other.thread !== subject.thread ? ' in another thread' : '');
  return [
    awaited
      ? `${held} until ${passing}`
      : `${held} for ${durationOf(fault)} ms, in which ${passing} passes it`,
  ];
}

/** The overtakers. If the failure needed an event, also that and the rivals about its keys. */
function causesOf({ overtakers, rivals, awaited }: Effect): Event[] {
  const needed = awaited ? [...rivals.filter((rival) => sharesKey(awaited, rival)), awaited] : [];
  return distinct(overtakers, needed);
}

function eventsAround(effect: Effect, events: readonly Event[], replies: Replies): Event[] {
  const { firing, subject, during, endMs, awaited } = effect;
  const causes = causesOf(effect);
  const topics = [subject, ...causes.slice(0, SHOWN.during)];
  const isRelated = (event: Event): boolean => topics.some((topic) => sharesKey(topic, event));
  const isWrite = ({ meaning }: Event): boolean => meaning.access === 'write';
  // What is lost in a cut or a kill shows in what the others write.
  const meanwhile = isDelay(firing.fault.action)
    ? distinct(
        causes.filter(isWrite),
        causes,
        during.filter((event) => event.isLine && sharesKey(subject, event)),
      )
    : distinct(during.filter(isRelated), during.filter(isWrite));
  const later = events.filter((event) => event.timeMs > endMs && event !== subject && !event.request);
  const nextWrite = later.filter((event) => event.from === subject.from && isWrite(event)).slice(0, 1);
  return [
    ...leadingTo(subject, events, topics),
    ...distinct(awaited ? [awaited] : [], withoutRepeats(meanwhile, replies)).slice(0, SHOWN.during),
    ...distinct(nextWrite, withoutRepeats(later.filter(isRelated), replies)).slice(0, SHOWN.after),
  ];
}

/** The last message of its own process that is about the same keys, or else its last write, and the last such one of another. */
function leadingTo(subject: Event, events: readonly Event[], topics: readonly Event[]): Event[] {
  const earlier = events.filter(({ number, isUnasked }) => number < subject.number && isUnasked);
  return [true, false].flatMap((isSameProcess) => {
    const ofSide = earlier.filter(({ from }) => (from === subject.from) === isSameProcess);
    const last = ofSide.findLast((event) => topics.some((topic) => sharesKey(topic, event)));
    return (
      last ?? (isSameProcess ? ofSide.findLast(({ meaning }) => meaning.access === 'write') : undefined) ?? []
    );
  });
}

/** A poll is shown once for each answer. */
function withoutRepeats(events: readonly Event[], replies: Replies): Event[] {
  return firstOfEach(events, (event) => `${event.from} ${event.text} ${replies.get(event)?.text}`);
}

/** `; 2 messages overtook it`. Those that wait behind a held one on its connection cannot. */
function describeCauses(effect: Effect): string {
  const causes = causesOf(effect);
  const queued = causes.filter((cause) => isSameDirection(effect.event, cause)).length;
  return [
    causes.length > queued ? `; ${counted(causes.length - queued, 'message')} overtook it` : '',
    queued > 0 ? `; ${counted(queued, 'message')} had been sent behind it` : '',
  ].join('');
}

/** The steps of the fault itself: where it began, and how it ended. */
function marksOf(effect: Effect, replies: Replies, isOneOfSeveral: boolean): Step[] {
  const { firing, subject, endMs } = effect;
  const { fault, hit, startMs } = firing;
  const { action, reply } = fault;
  const { done, over } = KINDS[action].words;
  const ending = (from: string, text: string): Step => ({
    timeMs: endMs,
    from,
    text: (isCutShort(effect) ? `the command ends during the ${action}` : text) + describeCauses(effect),
    role: 'end',
  });
  const [victim = '', receiver = victim] = hit;
  const at = stepOf(subject, replies);
  if (hitsProcess(action))
    return [
      { ...at, role: 'place' },
      { timeMs: startMs, from: victim, text: `${victim} is ${done}`, role: 'fault' },
      ending(victim, `${victim} ${over}`),
    ];
  const answer = replyOf(replies.get(subject));
  const text = reply
    ? `${wordsOf(subject)}${answer}${siteOf(subject)}  [its reply is ${done}]`
    : `${wordsOf(subject)}${siteOf(subject)}  [${done}]`;
  const begun: Step = { ...at, answeredMs: undefined, timeMs: startMs, text, role: 'fault' };
  if (over === undefined) return [begun];
  const which = isOneOfSeveral
    ? ` ${reply ? 'to ' : ''}${quoteLine(subject.meaning.head, TEXT_CHARS.reply)}`
    : '';
  return [
    begun,
    ending(
      receiver,
      reply
        ? `the ${done} reply${which} ${over}`
        : subject.isLocal
          ? `${victim}'s ${subject.operation} goes on${answer}`
          : `the ${done} message${which} ${over}${answer}`,
    ),
  ];
}
