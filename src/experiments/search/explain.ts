/** Tells what happened around a fault: the delayed message, those that overtook it, and what followed. */

import { distinct, firstOfEach, maxBy } from '#common/collections';
import { type Fault, hitsProcess } from '#common/fault';
import { counted } from '#common/plural';
import type { FaultRecord } from '#formats/files/recording-manifest';
import type { SequenceStep } from '#reports/sequence-chart';
import { changesState, type Event, eventsOf, relatedTo, replyOf, requestOf } from './events.ts';
import type { Trial } from './lab.ts';

/** How many events are shown. Unrelated reads only fill up a short list. */
const SHOWN = { during: 6, reads: 3, after: 3 };
/** A delay that lasted less than this share of its time was ended by the end of the command. */
const CUT_SHORT_SHARE = 0.9;

export interface Explanation {
  /** Whether a message on another connection passed a delayed one. */
  readonly overtaken: boolean;
  /** Times count from the first. */
  readonly steps: readonly SequenceStep[];
}

/** A fault that fired, with what it let pass. */
interface Effect {
  readonly fault: Fault;
  readonly record: FaultRecord;
  /** The message or line at which it fired. */
  readonly subject: Event | undefined;
  readonly startMs: number;
  readonly endMs: number;
  /** What other processes and connections did in that time. */
  readonly during: readonly Event[];
  related(events: readonly Event[]): Event[];
}

/** A step that has its time of day. A reply that is quoted in it came at `answeredMs`. */
type Step = SequenceStep & { readonly answeredMs?: number | undefined };

export function explain(trial: Trial): Explanation {
  const events = eventsOf(trial);
  const effects = effectsOf(trial, events);
  const subjects = effects.map(({ subject }) => subject);
  const around = distinct(effects.flatMap((effect) => eventsAround(effect, events)));
  const steps = [
    ...around.filter((event) => !subjects.includes(event)).map((event) => stepOf(event, subjects[0])),
    ...effects.flatMap(marksOf),
  ];
  return { overtaken: effects.some((effect) => overtakersOf(effect).length > 0), steps: fromZero(steps) };
}

/** The same stretch of a run without faults. Empty if that run lacks the place of the first fault. */
export function counterpart(failing: Trial, passing: Trial): SequenceStep[] {
  const [failingEvents, events] = [eventsOf(failing), eventsOf(passing)];
  const [first] = effectsOf(failing, failingEvents).sort((a, b) => a.startMs - b.startMs);
  if (first?.subject === undefined) return [];
  const isMatch = ({ text }: Event): boolean => text.includes(first.fault.on);
  const matches = events.filter(isMatch);
  const subject = matches[failingEvents.filter(isMatch).indexOf(first.subject)] ?? matches.at(-1);
  if (subject === undefined) return [];
  const related = relatedTo(subject, events);
  const later = events.slice(events.indexOf(subject) + 1);
  const shown = [...leadingTo(subject, events, related), ...choose(later, related, SHOWN.during)];
  return fromZero([...shown.map((event) => stepOf(event, subject)), { ...stepOf(subject), role: 'place' }]);
}

/** For each fault that fired, how many messages about the same keys overtook it, of which one side wrote. */
export function conflictsOf(trial: Trial): Map<Fault, number> {
  return new Map(
    effectsOf(trial, eventsOf(trial)).map((effect) => {
      const { fault, subject, related } = effect;
      const conflicts = related(overtakersOf(effect)).filter(
        (event) => changesState(event) || (subject && changesState(subject)),
      );
      return [fault, conflicts.length];
    }),
  );
}

function effectsOf({ fired }: Trial, events: readonly Event[]): Effect[] {
  return Array.from(fired, ([fault, record]) => {
    const { action, hit = [], at = '' } = record;
    const [startMs = 0, endedMs = 0] = [record.fired_at, record.ended_at].map((time) =>
      Date.parse(time ?? ''),
    );
    const touched = ({ passage, reply }: Event): Event['passage'] => (fault.reply ? reply : passage);
    const isSubject = (event: Event): boolean => {
      const passage = touched(event);
      const place = passage?.route ?? event.from;
      const isAffected = hitsProcess(action) || passage?.fate !== undefined;
      return at.startsWith(`${place}: `) && event.text.includes(fault.on) && isAffected;
    };
    const subject = maxBy(
      events.filter(isSubject),
      (event) => -Math.abs((touched(event)?.arrivedMs ?? event.timeMs) - startMs),
    );
    const isDelayed = ({ from, passage }: Event): boolean =>
      hitsProcess(action)
        ? hit.includes(from) || hit.includes(passage?.direction.to ?? from)
        : passage !== undefined && passage.direction.connection === subject?.passage?.direction.connection;
    const sinceMs = (subject && touched(subject)?.arrivedMs) ?? subject?.timeMs ?? startMs;
    const endMs = (action === 'hold' && subject ? touched(subject)?.leftMs : undefined) ?? endedMs;
    const during = events.filter(
      (event) =>
        event.timeMs > sinceMs && (event.passage?.leftMs ?? event.timeMs) <= endMs && !isDelayed(event),
    );
    const related = relatedTo(subject, events);
    return { fault, record, subject, startMs: Math.max(startMs, sinceMs), endMs, during, related };
  });
}

function overtakersOf({ fault, during }: Effect): Event[] {
  return fault.ms === undefined ? [] : during.filter(({ passage }) => passage !== undefined);
}

function eventsAround({ subject, during, endMs, related }: Effect, events: readonly Event[]): Event[] {
  const later = events.filter((event) => event.timeMs > endMs && event !== subject);
  const nextWrite = later.filter((event) => event.from === subject?.from && changesState(event)).slice(0, 1);
  return [
    ...(subject ? leadingTo(subject, events, related) : []),
    ...choose(during, related, SHOWN.during),
    ...distinct(nextWrite, firstOfEach(related(later), wordsOf)).slice(0, SHOWN.after),
  ];
}

/** The last event of its own process that is about the same keys, or else its last write, and the last such event of another. */
function leadingTo(subject: Event, events: readonly Event[], related: Effect['related']): Event[] {
  const earlier = events.slice(0, events.indexOf(subject));
  return [true, false].flatMap((isOwn) => {
    const ofSide = earlier.filter(({ from }) => (from === subject.from) === isOwn);
    const last = maxBy(related(ofSide), ({ timeMs }) => timeMs);
    return last ?? (isOwn ? ofSide.findLast(changesState) : undefined) ?? [];
  });
}

/** The related ones first, then writes, then other messages. A poll is shown once. */
function choose(events: readonly Event[], related: Effect['related'], most: number): Event[] {
  const different = firstOfEach(events, wordsOf);
  const telling = distinct(related(different), different.filter(changesState)).slice(0, most);
  const others = different.filter(({ passage }) => passage);
  return distinct(telling, others).slice(0, Math.max(telling.length, SHOWN.reads));
}

function wordsOf({ from, text, reply }: Event): string {
  return `${from} ${text} ${reply?.text}`;
}

/** @param subject whose key stays visible if the words are shortened */
function stepOf(event: Event, subject?: Event): Step {
  const { timeMs, from, passage, reply } = event;
  const text = passage ? requestOf(event, subject) + replyOf(event) : `printed "${requestOf(event)}"`;
  const { to, connection } = passage?.direction ?? {};
  return { timeMs, from, to, connection, text, answeredMs: reply?.leftMs };
}

/** The steps of the fault itself: where it began, and how it ended. */
function marksOf(effect: Effect): Step[] {
  const { fault, record, subject, startMs, endMs } = effect;
  const { action, reply, ms } = fault;
  const [victim = ''] = record.hit ?? [];
  const count = overtakersOf(effect).length;
  const passed = count > 0 ? `; ${counted(count, 'message')} overtook it` : '';
  const isCutShort = ms !== undefined && endMs - startMs < CUT_SHORT_SHARE * ms;
  const ending = (text: string): SequenceStep => ({
    timeMs: endMs,
    from: victim,
    text: (isCutShort ? `the command ends during the ${action}` : text) + passed,
    role: 'end',
  });
  const at = subject ? stepOf(subject) : { from: victim, text: record.at ?? '' };
  if (hitsProcess(action)) {
    const [begun, over] = {
      pause: ['is paused', 'continues'],
      isolate: ['is isolated', 'is connected again'],
      kill: ['is killed', 'is ready again'],
    }[action];
    const hit: SequenceStep = { timeMs: startMs, from: victim, text: `${victim} ${begun}`, role: 'fault' };
    return [{ ...at, timeMs: subject?.timeMs ?? startMs, role: 'place' }, hit, ending(`${victim} ${over}`)];
  }
  const words = subject ? requestOf(subject) + (reply ? replyOf(subject) : '') : at.text;
  const fate = `${reply ? 'its reply is ' : ''}${action === 'cut' ? 'cut' : 'held'}`;
  const begun: Step = {
    ...at,
    answeredMs: undefined,
    timeMs: startMs,
    text: `${words}  [${fate}]`,
    role: 'fault',
  };
  if (action === 'cut') return [begun];
  const arrival = reply || !subject ? '' : replyOf(subject);
  const receiver = record.hit?.[1] ?? victim;
  return [begun, { ...ending(`the held ${reply ? 'reply' : 'message'} arrives${arrival}`), from: receiver }];
}

/** Sorts the steps, and counts their times from the first. A reply that came after the next step gets its own time. */
function fromZero(steps: Step[]): SequenceStep[] {
  const [first] = steps.sort((a, b) => a.timeMs - b.timeMs);
  const since = (timeMs: number): number => Math.round(timeMs - (first?.timeMs ?? 0));
  return steps.map(({ answeredMs = 0, timeMs, text, ...step }, i) => {
    const isLate = since(answeredMs) > since(steps[i + 1]?.timeMs ?? Infinity);
    return { ...step, timeMs: since(timeMs), text: isLate ? `${text} (at +${since(answeredMs)} ms)` : text };
  });
}
