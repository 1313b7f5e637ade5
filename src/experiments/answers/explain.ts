/**
 * Builds the sequence that explains a failure: the delayed event, the events that overtook it, and what followed. The
 * subject is the event that a fault hit, and its rivals are the events that may have raced with it.
 */

import { distinct } from '#common/collections';
import { counted } from '#common/plural';
import { quoteLine } from '#common/safety/quote-line';
import type { SequenceStep } from '#reports/sequence-chart';
import { conflict, neighborsIn, sharesKey } from '../events/conflicts.ts';
import { type Event, isEndOf, isInSeries, isSameDirection, isUnasked } from '../events/event.ts';
import { KINDS, TIMING_KINDS } from '../events/kinds.ts';
import { ACTIONS, durationOf, hitsProcess, isDelay } from '../faults/actions.ts';
import { type Effect, effectsOf, isCutShort } from '../faults/effect.ts';
import { testOf } from '../faults/matcher.ts';
import type { Run } from '../run.ts';
import type { Found } from '../strategies/findings.ts';
import { actorNamesIn, describeSplits, type Splits, splitsAmong } from './actor-names.ts';
import { describeCut, stepsOfPartition, stepsWithoutPartition } from './explain-partition.ts';
import { around, eventsAbout } from './racing-events.ts';
import {
  abridge,
  endsOf,
  fromZero,
  REPLY_CHARS,
  replyOf,
  type Scene,
  type Step,
  sceneOf,
  siteOf,
  stepOf,
  wordsOf,
} from './steps.ts';

/** The sequence shows the events on the keys of the subject, and of the first six events that raced with it. */
const MAX_TOPICS = 6;
const MAX_RACING = 16;

export interface Explanation {
  /** Whether a message that shares a key with a delayed one passed it, or was needed for the failure. */
  readonly overtaken: boolean;
  /** The faults as a sentence: `hold ada's writeFile a (agent.mjs:14) until ben's exists a (agent.mjs:12)`. */
  readonly order: string | undefined;
  /** For a failure that needs only a delay: `It fails if ada's writeFile a (agent.mjs:14) is 46 ms late`. */
  readonly late?: string | undefined;
  /** The sequence. Its times count from its first step. */
  readonly steps: readonly SequenceStep[];
  /** What the names of actors stand for. */
  readonly notes: readonly string[];
}

export function explain({
  example: run,
  controls,
  marginMs,
  isLate,
}: Pick<Found, 'example' | 'controls' | 'marginMs' | 'isLate'>): Explanation {
  const [effects, plain] = [effectsOf(run), sceneOf(run.events, controls[0]?.events)];
  const [first, held] = effects;
  if (first?.firing.apart) {
    const order = describeCut(first) + (held ? `; hold that message for ${held.firing.fault.ms} ms` : '');
    return { overtaken: false, order, steps: fromZero(stepsOfPartition(run, first, held)), notes: [] };
  }
  const [subjects, splits] = [effects.map(({ subject }) => subject), splitsOf(effects)];
  const parts = effects.map((effect) => eventsAround(effect, run.events, plain, splits));
  const shown = distinct(parts.flatMap(([events]) => events)).filter((event) => !subjects.includes(event));
  const scene = { ...plain, nameOf: actorNamesIn([...subjects, ...shown], splits) };
  return {
    overtaken: effects.some((effect) => causesOf(effect).length > 0),
    order: effects.map((effect) => orderOf(effect, scene)).join('; ') || undefined,
    late:
      isLate && marginMs !== undefined && effects.length > 0
        ? latenessOf(effects, marginMs, scene)
        : undefined,
    steps: fromZero([
      ...shown.map((event) => {
        const step = stepOf(event, scene, subjects[0]);
        const waits = effects.some((effect) => waitsBehind(effect, event));
        return waits ? { ...step, text: `${step.text}  [waits behind the held one]` } : step;
      }),
      ...parts.flatMap(([, gaps]) => gaps),
      ...effects.flatMap((effect) => marksOf(effect, scene, effects.length > 1)),
    ]),
    notes: describeSplits([...subjects, ...shown], splits),
  };
}

/** The same stretch of a run without faults. Empty if that run lacks the place of the first fault. */
export function counterpart(failing: Run, passing: Run): SequenceStep[] {
  const [{ events }, effects] = [passing, effectsOf(failing)];
  const [first] = effects.sort((a, b) => a.event.number - b.event.number);
  if (first === undefined) return [];
  if (first.firing.apart) return fromZero(stepsWithoutPartition(passing, first));
  const { on, at } = first.firing.fault;
  const isNamed = testOf({ on, at });
  const isMatch = (event: Event): boolean => !event.request && isNamed(event);
  const matches = events.filter(isMatch);
  const subject = matches[failing.events.filter(isMatch).indexOf(first.subject)] ?? matches.at(-1);
  if (subject === undefined) return [];
  const [plain, splits, forms] = [
    sceneOf(events),
    splitsOf(effects),
    causesOf(first).map(({ meaning }) => meaning.form),
  ];
  const ofClients = events.filter((event) => isUnasked(event) && !event.isBetweenReplicas);
  const rivals = ofClients.filter(
    ({ number, meaning }) => number > subject.number && forms.includes(meaning.form),
  );
  const about = eventsAbout([subject, ...rivals.slice(0, MAX_TOPICS)], ofClients, plain, splits);
  const [shown, gaps] = around(subject, subject.timeMs, about);
  const scene = { ...plain, nameOf: actorNamesIn([subject, ...shown], splits) };
  const steps = shown.map((event) => stepOf(event, scene, subject));
  return fromZero([...steps, ...gaps, { ...stepOf(subject, scene), role: 'place' }]);
}

function splitsOf(effects: readonly Effect[]): Splits {
  return splitsAmong(
    effects.flatMap((effect) => [
      effect.subject,
      ...[...causesOf(effect), ...passersOf(effect)].filter(
        ({ actor }) => actor.process === effect.subject.actor.process,
      ),
    ]),
  );
}

/** `after setInterval 80 ms (heart.mjs:8)` */
function stallOf(event: Event, scene: Scene): string {
  return `after ${wordsOf(event).replace(/^after /, '')}${siteOf(event, scene)}`;
}

/** The sentence `It fails if … is 46 ms late`. The longest delay gets the margin, and the others are scaled with it. */
function latenessOf(effects: readonly Effect[], marginMs: number, scene: Scene): string {
  const longestMs = Math.max(...effects.map(({ firing }) => firing.fault.ms ?? 0));
  const clauses = effects.map(({ firing: { fault, hit }, subject }) => {
    const ms = `${Math.max(1, Math.round((marginMs * (fault.ms ?? 0)) / longestMs))} ms`;
    const [{ from }, step] = [endsOf(subject, scene), wordsOf(subject) + siteOf(subject, scene)];
    if (hitsProcess(fault.action))
      return `${hit.join()} is ${ACTIONS[fault.action].words.done} for ${ms} at ${from}'s ${step}`;
    if (subject.kind.timing === 'stall') return `${from} is ${ms} late ${stallOf(subject, scene)}`;
    return `${fault.reply ? 'the reply to ' : ''}${from}'s ${step} is ${ms} late`;
  });
  return `It fails if ${clauses.join(', and ')}`;
}

/** The events of a run that conflict with those of another actor, or else its last ones. */
export function racingSteps({ events }: Run): SequenceStep[] {
  const messages = events.filter((event) => isUnasked(event) && event.meaning.access !== 'none');
  const neighborsOf = neighborsIn(messages);
  const racing = messages.filter((event) =>
    neighborsOf(event).some((other) => !isInSeries(event, other) && conflict(event, other)),
  );
  const [shown, gaps] = abridge(racing.length > 0 ? racing : events.filter(isUnasked), 0, MAX_RACING);
  const scene = { ...sceneOf(events), nameOf: actorNamesIn(shown, splitsAmong(racing)) };
  return fromZero([...gaps, ...shown.map((event) => stepOf(event, scene))]);
}

function orderOf({ firing: { fault, hit }, subject, awaited, overtakers }: Effect, scene: Scene): string {
  const named = (event: Event): string =>
    event.kind.timing === 'stall'
      ? `${endsOf(event, scene).from} ${stallOf(event, scene)}`
      : `${endsOf(event, scene).from}'s ${wordsOf(event)}${siteOf(event, scene)}`;
  const what = (fault.reply ? 'the reply to ' : '') + named(subject);
  const time = isDelay(fault.action) ? ` for ${durationOf(fault)} ms` : '';
  if (hitsProcess(fault.action)) return `${fault.action} ${hit.join()}${time} at ${what}`;
  if (!isDelay(fault.action)) {
    const outage = fault.ms === undefined ? '' : `, and keep new connections waiting for ${fault.ms} ms`;
    return `${fault.action} ${fault.after ? 'the connection after ' : ''}${what}${outage}`;
  }
  if (awaited) return `${fault.action} ${what} until ${named(awaited)}`;
  const other = overtakers.find((event) => conflict(subject, event));
  return `${fault.action} ${what}${time}${other ? `, in which ${named(other)} passes it` : ''}`;
}

/**
 * The events that passed a held step such as a timer. Such a step has no keys, so any event during the hold may matter.
 */
function passersOf({ subject, during }: Effect): Event[] {
  const matters = (event: Event): boolean =>
    isUnasked(event) &&
    event.site !== undefined &&
    event.kind !== TIMING_KINDS.clock &&
    // The packages of one `go test` run side by side, and have nothing to do with each other.
    !(event.kind.actors && subject.kind.actors && event.from !== subject.from);
  return subject.kind.timing ? during.filter(matters) : [];
}

/**
 * The events that overtook the subject. If the hold waited for an event, also that event and the rivals on its keys.
 */
function causesOf({ overtakers, rivals, awaited }: Effect): Event[] {
  const needed = awaited ? [...rivals.filter((rival) => sharesKey(awaited, rival)), awaited] : [];
  return distinct(overtakers, needed);
}

/**
 * The events to show for one fault, and the markers for those left out. Shown are the events on the fault's keys, the
 * printed lines that mention those keys, and the nearest write of the subject's process before and after the fault.
 */
function eventsAround(
  effect: Effect,
  events: readonly Event[],
  scene: Scene,
  splits: Splits,
): [Event[], Step[]] {
  const { firing, subject, during, endMs, awaited } = effect;
  const topics = [subject, ...causesOf(effect).slice(0, MAX_TOPICS), ...(awaited ? [awaited] : [])];
  const about = eventsAbout(topics, events, scene, splits);
  const writes = events.filter((event) => isUnasked(event) && event.meaning.access === 'write');
  const own = writes.filter(({ from }) => from === subject.from);
  const hasLeadUp = about.some(({ from, number }) => from === subject.from && number < subject.number);
  const others = [
    ...during.filter((event) => !event.kind.canBeHeld && sharesKey(subject, event)),
    ...passersOf(effect),
    // What is lost in a cut or a kill shows in what the others write.
    ...(isDelay(firing.fault.action) ? [] : during.filter(({ meaning }) => meaning.access === 'write')),
    ...own.filter(({ number }) => number < subject.number && !hasLeadUp).slice(-1),
    ...own.filter(({ timeMs, number }) => timeMs > endMs && number > subject.number).slice(0, 1),
  ];
  const [shown, gaps] = around(
    subject,
    endMs,
    withoutPromptEnds(distinct(about, others).sort((a, b) => a.number - b.number)),
  );
  return [distinct(shown, awaited ? [awaited] : []), gaps];
}

/** Drops the end of a step that took under 1 ms, since an end is of interest only if the step has blocked. */
function withoutPromptEnds(events: readonly Event[]): Event[] {
  const latest = new Map<number, Event>();
  return events.filter((event) => {
    const before = latest.get(event.actor.number);
    latest.set(event.actor.number, event);
    return !(before && isEndOf(before, event) && event.timeMs - before.timeMs < 1);
  });
}

/** Whether an event came during a hold, on the same connection and in the same direction, and so could not pass. */
function waitsBehind({ firing: { fault }, event, during }: Effect, other: Event): boolean {
  const isHold = isDelay(fault.action) && !hitsProcess(fault.action);
  return isHold && isSameDirection(event, other) && during.includes(other);
}

/** `; 2 messages overtook it`. Messages behind the held one on its connection cannot overtake, and are worded apart. */
function describeCauses(effect: Effect): string {
  const groups = Map.groupBy(withoutPromptEnds(causesOf(effect)), (cause) =>
    isSameDirection(effect.event, cause) ? 'had been sent behind it' : 'overtook it',
  );
  return Array.from(groups, ([words, causes]) => {
    const noun = causes.every(({ kind }) => kind === KINDS.message) ? 'message' : 'event';
    return `; ${counted(causes.length, noun)} ${words}`;
  }).join('');
}

/** The steps of the fault itself: where it began, and how it ended. */
function marksOf(effect: Effect, scene: Scene, isOneOfSeveral: boolean): Step[] {
  const { firing, subject, endMs } = effect;
  const { fault, hit, startMs } = firing;
  const { action, reply } = fault;
  const { done, over } = ACTIONS[action].words;
  const ending = (from: string, text: string): Step => ({
    timeMs: endMs,
    from,
    text: (isCutShort(effect) ? `the command ends during the ${action}` : text) + describeCauses(effect),
    role: 'end',
  });
  const [[victim = ''], at] = [hit, stepOf(subject, scene)];
  if (hitsProcess(action))
    return [
      { ...at, role: 'place' },
      { timeMs: startMs, from: victim, text: `${victim} is ${done}`, role: 'fault' },
      ending(victim, `${victim} ${over}`),
    ];
  const { from: sender, to: receiver = sender } = endsOf(effect.event, scene);
  const answer = replyOf(scene.replies.get(subject));
  const mark = fault.after ? `then its connection is ${done}` : reply ? `its reply is ${done}` : done;
  const text = `${wordsOf(subject)}${reply ? answer : ''}${siteOf(subject, scene)}  [${mark}]`;
  const begun: Step = { ...at, answeredMs: undefined, timeMs: startMs, text, role: 'fault' };
  const client = effect.event.isFromServer ? receiver : sender;
  if (over === undefined) return fault.ms ? [begun, ending(client, `${client} can connect again`)] : [begun];
  const which = isOneOfSeveral ? ` ${reply ? 'to ' : ''}${quoteLine(subject.meaning.head, REPLY_CHARS)}` : '';
  return [
    begun,
    ending(
      receiver,
      reply
        ? `the ${done} reply${which} ${over}`
        : subject.kind.timing === 'stall'
          ? `${sender} goes on`
          : subject.kind !== KINDS.message
            ? `${sender}'s ${subject.operation ?? subject.meaning.head} goes on${answer}`
            : `the ${done} message${which} ${over}${answer}`,
    ),
  ];
}
