import { tally } from '../../../common/collections.ts';
import type { Vocabulary } from '../../records/statements/vocabulary.ts';
import type { Entry } from '../entries.ts';
import type { Action, Attempt, Mention, Verb } from './pool.ts';

/** A record about a task, with what it says. */
export interface Step extends Mention {
  readonly entry: Entry;
  /** Undefined if the record names none of the pool's workers. */
  readonly worker: string | undefined;
  readonly isClaim: boolean;
}

const VERBS: readonly Verb[] = ['claim', 'take', 'start'];

function isVerb(action: Action): boolean {
  return action === 'claim' || action === 'take' || action === 'start';
}

/** What a record does to the claims on its task. */
export function actionOf({ events, level }: Entry): Action {
  const verb = VERBS.find((one) => events.has(one));
  const isOver = events.has('fail') || level === 'error' || level === 'fatal';
  if (verb !== undefined && events.has('retry') && !isOver && !events.has('finish')) return 'retry';
  if (events.has('release')) return events.has('finish') && !isOver ? 'finish' : 'release';
  if (events.has('retry') && !events.has('finish'))
    return isOver || events.has('expire') ? 'release' : 'retry';
  if (events.has('expire')) return 'expire';
  if (events.has('reject')) return events.has('finish') && !isOver ? 'finish' : 'reject';
  if (isOver) return verb === 'claim' || verb === 'take' ? 'reject' : 'fail';
  if (events.has('negate')) return 'mention';
  if (events.has('finish')) return 'finish';
  return verb ?? 'mention';
}

/** Whether a message opens with a participle, as `Rendering page-7` does, and so says that some work begins. */
export function announcesWork({ words, events }: Entry): boolean {
  return words[0]?.endsWith('ing') === true && !events.has('negate') && !events.has('read');
}

/** What the order of the records shows about the wordings, by `slot`. */
interface Lifecycle {
  /** The slots that normally end a task. */
  readonly ends: ReadonlySet<string>;
  /** The slots that normally have a successor, even if they say `completed`. */
  readonly middle: ReadonlySet<string>;
  /** The slots that most tasks have, and have once. */
  readonly once: ReadonlySet<string>;
}

const MIN_ENDS = 5;
/** The records of a once-only step may outnumber its tasks by this factor. */
const ONCE_FACTOR = 1.1;

/** Learns the usual course of a task from those that were claimed once. */
export function learnLifecycle(histories: readonly (readonly Step[])[]): Lifecycle {
  const regular = histories.filter((steps) => steps.filter(({ isClaim }) => isClaim).length === 1);
  const all = tally(regular.flatMap((steps) => steps.map(({ slot }) => slot)));
  const inTasks = tally(regular.flatMap((steps) => [...new Set(steps.map(({ slot }) => slot))]));
  const last = tally(
    regular.flatMap((steps) => steps.slice(-1).flatMap((step) => (step.isClaim ? [] : step.slot))),
  );
  const hasResults =
    regular.filter((steps) => steps.some(({ action }) => action === 'finish')).length * 2 > regular.length;
  const [ends, middle, once] = [new Set<string>(), new Set<string>(), new Set<string>()];
  for (const [slot, count] of all) {
    const [asLast, tasks] = [last.get(slot) ?? 0, inTasks.get(slot) ?? 0];
    if (count <= ONCE_FACTOR * tasks && tasks * 2 > regular.length) once.add(slot);
    if (!hasResults && asLast >= MIN_ENDS && asLast >= 0.8 * count) ends.add(slot);
    else if (count >= 1.5 * tasks) middle.add(slot);
  }
  for (const steps of regular) {
    const end = steps.findLastIndex(({ action, slot }) => action === 'finish' || ends.has(slot));
    for (const { slot, action } of steps.slice(0, Math.max(0, end)))
      if (action !== 'finish') middle.add(slot);
  }
  return { ends, middle, once };
}

/** The most attempts that are followed for one task. */
const MAX_ATTEMPTS = 64;
const OUTCOMES: Partial<Record<Action, Attempt['outcome']>> = {
  fail: 'failed',
  release: 'other',
  expire: 'expired',
};

/** Replays the records of one task. A claim that is rejected or lost before it has an effect is no attempt. */
export function attemptsOf(
  id: string,
  steps: readonly Step[],
  { ends, middle, once }: Lifecycle,
  vocabulary: Vocabulary,
): Attempt[] {
  let attempts: Attempt[] = [];
  let held: Attempt[] = [];
  let isRetried = false;
  let tries = -1;
  const results = new Set<string>();
  const isShared = steps.some(({ entry }) => entry.events.has('share'));
  const close = (closed: readonly Attempt[], last: Step, outcome: Attempt['outcome']): void => {
    for (const attempt of closed) Object.assign(attempt, { last, outcome });
    held = held.filter((attempt) => !closed.includes(attempt));
  };
  for (const step of steps) {
    const { worker, slot, entry } = step;
    // Where the words do not even show the results, they do not make a routine step the end of an attempt either.
    const isRoutine = ends.size > 0 && once.has(slot) && middle.has(slot) && !isVerb(step.action);
    const isStep = isRoutine || (step.action === 'finish' && (middle.has(slot) || isPartial(entry)));
    const isEnd = ends.has(slot) && (step.action === 'mention' || step.action === 'release');
    const action = isStep ? 'mention' : isEnd ? 'finish' : step.action;
    const own = held.filter((attempt) => attempt.worker === worker);
    const expired = attempts.filter(({ outcome }) => outcome === 'expired');
    if (action !== 'mention' && action !== 'expire') close(expired, step, 'other');
    const isNew = step.isClaim && worker !== undefined && own.length === 0 && attempts.length < MAX_ATTEMPTS;
    if (isNew) {
      const number = attemptNumber(entry, vocabulary);
      const isIntended = isShared || isRetried || action === 'retry' || (tries >= 0 && number > tries);
      const attempt: Attempt = {
        worker,
        id,
        weight: entry.weight,
        taken: step,
        last: step,
        outcome: 'open',
        isIntended,
        steps: [],
        effects: [],
        history: steps,
      };
      attempts.push(attempt);
      held.push(attempt);
      [isRetried, tries] = [false, number];
    }
    const current = attempts.findLast((attempt) => attempt.worker === worker);
    current?.steps.push(step);
    if (!isShared && once.has(slot) && reportsEffect(action, entry)) current?.effects.push(step);
    if (step.isClaim) {
      if (isNew && step.action === 'finish') close(held.slice(-1), step, 'done');
    } else if (action === 'reject') {
      const lost = worker === undefined && held.length > 1 ? held.slice(-1) : own;
      close(lost, step, 'other');
      attempts = attempts.filter((attempt) => !lost.includes(attempt) || attempt.effects.length > 0);
      if (worker === undefined && lost.length === 0) for (const attempt of held) attempt.outcome = 'other';
    } else if (action === 'finish') {
      // A dispatcher may repeat the result that a worker logged.
      const isEcho = results.size > 0 && !results.has(slot);
      close(own.length > 0 || isEcho ? own : worker === undefined ? held.slice(-1) : [], step, 'done');
      for (const attempt of held) attempt.outcome = 'other';
      if (!isEcho) results.add(slot);
    } else if (action === 'retry') {
      close(
        held.filter((attempt) => attempt.worker !== worker),
        step,
        'other',
      );
      isRetried = true;
    } else if (OUTCOMES[action] !== undefined) {
      close(
        own.length > 0 ? own : worker === undefined || action !== 'fail' ? held : [],
        step,
        action === 'release' && entry.events.has('fail') ? 'failed' : OUTCOMES[action],
      );
    } else if (isVerb(action) || isStep || middle.has(slot)) {
      // Reports about a task by others, such as `still waiting`, do not show that anyone works on it.
      if (worker === undefined && entry.events.has('negate')) continue;
      for (const attempt of worker === undefined ? held.slice(-1) : own) attempt.last = step;
    } else if (!entry.events.has('negate') && entry.level !== 'warn')
      for (const attempt of worker === undefined ? held : own) attempt.outcome = 'other';
  }
  return attempts;
}

/** Whether a record reports something done, and not something begun or looked up. */
function reportsEffect(action: Action, entry: Entry): boolean {
  if (action === 'finish') return true;
  const isLookup = entry.events.has('read') && !entry.events.has('emit');
  return (
    action === 'mention' &&
    !isPartial(entry) &&
    !isLookup &&
    !entry.events.has('negate') &&
    !entry.words.includes('progress')
  );
}

/** Whether a record has a percentage below 100, as in `40% complete`. */
function isPartial({ values }: Entry): boolean {
  return [...values.values()].some((value) => value.endsWith('%') && Number.parseFloat(value) < 100);
}

/** The number of the attempt that a claim states, or 0. */
function attemptNumber({ values }: Entry, vocabulary: Vocabulary): number {
  for (const [name, value] of values)
    if (vocabulary.means(name, 'attempt') && !vocabulary.means(name, 'other'))
      return Number.parseInt(value, 10) || 0;
  return 0;
}
