import { append, groupBy, maxBy, tally } from '../../../common/collections.ts';
import { median } from '../../../common/statistics/quantile.ts';
import { type Attempt, type Mention, MIN_USUAL_MS, type WorkerPool } from '../../facts/tasks.ts';
import type { Vocabulary } from '../../scan/statements/vocabulary.ts';
import {
  type Entry,
  isNumeric,
  isWriterPlace,
  namedActor,
  type Records,
  type Slot,
  slotsOf,
} from './records.ts';

type Verb = NonNullable<WorkerPool['stated']>['verb'];
/** What a record does to the claims on its task. */
type Action = Verb | 'finish' | 'fail' | 'release' | 'expire' | 'reject' | 'retry' | 'mention';

const VERBS: readonly Verb[] = ['claim', 'take', 'start'];
const MAX_POOLS = 8;
/** A value that repeats more often than this in the claims is a kind of task, not a task. */
const MAX_CLAIMS_PER_ID = 6;
const MIN_SINGLE_SHARE = 0.6;
const MIN_FINISHED_SHARE = 0.7;
/** If the records do not call them tasks, this many must show the life of one. */
const MIN_UNNAMED_TASKS = 10;
const RANDOM_ID = /^(?=.{0,40}\d)[\da-f-]{12,40}$/i;

/** The records with which workers take tasks, all in one wording. */
interface Claims {
  readonly verb: Verb;
  readonly entries: readonly Entry[];
  /** The name of the task's id. */
  readonly idName: string;
  /** The records call it a task, a job or the like. */
  readonly isTask: boolean;
  /** The name of the worker, unless each worker has its own log. */
  readonly workerName: string | undefined;
  /** The names that tell apart tasks with the same id, such as a queue or a shard. */
  readonly partNames: readonly string[];
}

/** Follows tasks from claim to result by the wording of the records. Each wording of a claim gives one pool. */
export function statedPools(records: Records): WorkerPool[] {
  const { vocabulary } = records;
  const mayClaim = (entry: Entry): boolean =>
    isVerb(actionOf(entry)) &&
    (actionOf(entry) === 'claim' ||
      [...entry.words, ...entry.values.keys()].some((name) => vocabulary.means(name, 'task', 'worker')) ||
      actionOf(entry) === 'take');
  const taking = records.select(mayClaim).entries.filter((entry) => entry.timeMs > 0 && mayClaim(entry));
  return [...groupBy(taking, (entry) => `${actionOf(entry)} ${wordingOf(entry, vocabulary)}`).values()]
    .flatMap((entries) => describeClaims(entries, vocabulary) ?? [])
    .sort((a, b) => VERBS.indexOf(a.verb) - VERBS.indexOf(b.verb) || b.entries.length - a.entries.length)
    .slice(0, MAX_POOLS)
    .flatMap((claims) => followTasks(claims, records) ?? []);
}

/** Tells kinds of records apart. Templates do not: they may differ by a worker's name, or join two verbs. */
function wordingOf({ words }: Entry, vocabulary: Vocabulary): string {
  return words
    .filter((word) => vocabulary.isEventWord(word) || vocabulary.means(word, 'task', 'part'))
    .join(' ');
}

function isVerb(action: Action): action is Verb {
  return action === 'claim' || action === 'take' || action === 'start';
}

function actionOf({ events, level }: Entry): Action {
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

function describeClaims(entries: readonly Entry[], vocabulary: Vocabulary): Claims | undefined {
  const verb = entries[0] && actionOf(entries[0]);
  if (verb === undefined || !isVerb(verb) || entries.length < 2) return undefined;
  const slots = slotsOf(entries);
  const named = namedActor(entries, slots, vocabulary);
  const scores = slots
    .filter(({ name }) => name !== named)
    .map((slot) => ({ slot, score: idScore(slot, entries.length, verb, vocabulary) }));
  const best = maxBy(scores, ({ score }) => score);
  if (best === undefined || best.score === 0) return undefined;
  const others = slots.filter((slot) => slot !== best.slot && slot.distinct.size > 1);
  // An id that is new with every claim, such as that of a run, names the attempt.
  const isPart = ({ name, distinct }: Slot): boolean =>
    vocabulary.means(name, 'id')
      ? vocabulary.means(name, 'part') && distinct.size < entries.length
      : vocabulary.means(name, 'part', 'task');
  // If most ids are claimed several times, whatever else differs between the claims probably names the work.
  const isMostlyShared = best.slot.distinct.size < entries.length * MIN_SINGLE_SHARE;
  const mayBePart = ({ name }: Slot): boolean =>
    name !== workerName &&
    !isWriterPlace(name) &&
    !vocabulary.means(name, 'worker', 'unrelated', 'lease', 'attempt');
  const isOneLog = entries.every(({ stream }) => stream === entries[0]?.stream);
  const placed = others.filter(({ name, distinct }) => isWriterPlace(name) && distinct.size < entries.length);
  const workerName = named ?? (isOneLog ? maxBy(placed, ({ distinct }) => distinct.size)?.name : undefined);
  const isTask = [best.slot.name, ...(entries[0]?.words ?? [])].some((word) =>
    vocabulary.means(word, 'task'),
  );
  return {
    verb,
    entries,
    idName: best.slot.name,
    isTask,
    workerName,
    partNames: others
      .filter((slot) => isPart(slot) || (isMostlyShared && mayBePart(slot)))
      .map(({ name }) => name),
  };
}

/** How well a slot fits as the id of the task; 0 if it does not. */
function idScore(slot: Slot, claims: number, verb: Verb, vocabulary: Vocabulary): number {
  const { name, distinct } = slot;
  if (distinct.size * MAX_CLAIMS_PER_ID < claims || name.startsWith('@')) return 0;
  if (vocabulary.means(name, 'unrelated', 'worker', 'attempt', 'version', 'position')) return 0;
  const values = [...distinct];
  // In `claimed t7 of job j2`, the task is what follows the verb.
  const isTask =
    vocabulary.means(name, 'task') || (!slot.isNumeric && vocabulary.eventsIn([name]).has('claim'));
  const looksLikeId = slot.isNumeric
    ? values.every((value) => /^\d+$/.test(value)) &&
      (isTask || name === 'id' || (verb === 'claim' && vocabulary.means(name, 'id', 'object')))
    : values.every((value) => /[\d./]/.test(value)) || (isTask && distinct.size > 1);
  // Anything can be started or received, and locks on shards and keys are taken again and again.
  if (!looksLikeId || (!isTask && (verb === 'start' || distinct.size * 2 < claims))) return 0;
  const isRandom = values.every((value) => RANDOM_ID.test(value));
  // Each claim may have its own lease or token, so any other id is preferred.
  if (vocabulary.means(name, 'lease')) return 0.1;
  return distinct.size / claims + Number(isTask) + (isRandom && isTask ? 0.2 : 0);
}

/** A record about a task. */
interface Step extends Mention {
  readonly entry: Entry;
  /** Undefined if the record names none of the pool's workers. */
  readonly worker: string | undefined;
  readonly action: Action;
  readonly isClaim: boolean;
}

function followTasks(claims: Claims, records: Records): WorkerPool | undefined {
  const { vocabulary } = records;
  const { verb, idName, workerName, partNames } = claims;
  const workerOf = ({ stream, values }: Entry): string => values.get(workerName ?? '\0') ?? stream;
  const own = new Set(claims.entries);
  const workers = new Set(claims.entries.map(workerOf));
  const ids = new Set(claims.entries.flatMap(({ values }) => values.get(idName) ?? []));
  const idIn = ({ values }: Entry): string | undefined => {
    if (ids.has(values.get(idName) ?? '')) return values.get(idName);
    for (const [name, value] of values)
      if (ids.has(value) && (!isNumeric(value) || vocabulary.means(name, 'task') || name === 'id'))
        return value;
    return undefined;
  };
  const actorIn = ({ stream, values }: Entry): string | undefined => {
    if (workerName === undefined)
      return workers.has(stream) ? stream : [...values.values()].find((one) => workers.has(one));
    if (workers.has(values.get(workerName) ?? '')) return values.get(workerName);
    return [...values.values()].find((value) => workers.has(value) && !isNumeric(value));
  };
  // A template whose first records are about older tasks is recognized by the name of the id.
  const { entries, untilMs } = records.select(
    (probe) => idIn(probe) !== undefined || probe.values.has(idName),
  );
  const histories = new Map<string, Step[]>();
  for (const entry of entries) {
    const id = entry.timeMs <= untilMs ? idIn(entry) : undefined;
    if (id === undefined) continue;
    const { stream, timeMs, record } = entry;
    const [isClaim, action] = [own.has(entry), actionOf(entry)];
    const slot = action === 'mention' ? String(entry.templateId) : wordingOf(entry, vocabulary);
    const worker = isClaim ? workerOf(entry) : actorIn(entry);
    append(histories, id, {
      stream,
      slot,
      timeMs,
      record,
      entry,
      worker,
      action,
      isClaim,
      isProblem: action === 'fail',
    });
  }
  const tasks = [...histories].flatMap(([id, steps]) => splitParts(id, steps, partNames));
  const lifecycle = learnLifecycle(tasks.map(({ steps }) => steps));
  const attempts = tasks
    .flatMap(({ id, steps }) => attemptsOf(id, steps, lifecycle, vocabulary))
    .sort((a, b) => a.taken.timeMs - b.taken.timeMs);
  const done = attempts.filter(({ outcome }) => outcome === 'done');
  const usualMs = done.length > 0 ? median(done.map(({ taken, last }) => last.timeMs - taken.timeMs)) : 0;
  const byHolder = new Set<Mention>(
    tasks.flatMap(({ steps }) => steps.filter(({ worker }) => worker !== undefined)),
  );
  const ownResults = done.filter(
    ({ taken, last }) => byHolder.has(last) || last.stream === taken.stream,
  ).length;
  const hasOwnResults = ownResults >= tasks.length * MIN_FINISHED_SHARE;
  // Connections are accepted, votes granted and goods reserved, too. Tasks pass through workers and take time.
  const isWork = claims.isTask
    ? workers.size > 1 || hasOwnResults
    : workers.size > 1 && hasOwnResults && ownResults >= MIN_UNNAMED_TASKS && usualMs >= MIN_USUAL_MS;
  if (!isWork || (verb === 'start' && done.length < tasks.length * MIN_FINISHED_SHARE)) return undefined;
  return {
    workers: [...workers],
    attempts,
    usualMs,
    stated: { verb, untilMs: records.hasUnknownTemplates ? undefined : untilMs },
  };
}

/** An id with more parts than this is not a task. */
const MAX_PARTS = 64;

/** Separates the parts of a task. A record that names no part belongs to all. */
function splitParts(id: string, steps: Step[], names: readonly string[]): { id: string; steps: Step[] }[] {
  const partOf = ({ entry }: Step): (string | undefined)[] => names.map((name) => entry.values.get(name));
  const parts = new Map(
    steps.filter(({ isClaim }) => isClaim).map((step) => [partOf(step).join('/'), partOf(step)]),
  );
  if (parts.size < 2) return [{ id, steps }];
  if (parts.size > MAX_PARTS) return [];
  return [...parts].map(([label, part]) => ({
    id: `${id}/${label}`,
    steps: steps.filter((step) => partOf(step).every((value, i) => value === undefined || value === part[i])),
  }));
}

/** What the order of the records shows about the wordings, by `slot`. */
interface Lifecycle {
  /** They normally end a task. */
  readonly ends: ReadonlySet<string>;
  /** They normally have a successor, even if they say `completed`. */
  readonly middle: ReadonlySet<string>;
}

const MIN_ENDS = 5;

function learnLifecycle(histories: readonly (readonly Step[])[]): Lifecycle {
  const regular = histories.filter((steps) => steps.filter(({ isClaim }) => isClaim).length === 1);
  const all = tally(regular.flatMap((steps) => steps.map(({ slot }) => slot)));
  const inTasks = tally(regular.flatMap((steps) => [...new Set(steps.map(({ slot }) => slot))]));
  const last = tally(
    regular.flatMap((steps) => steps.slice(-1).flatMap((step) => (step.isClaim ? [] : step.slot))),
  );
  const hasResults =
    regular.filter((steps) => steps.some(({ action }) => action === 'finish')).length * 2 > regular.length;
  const [ends, middle] = [new Set<string>(), new Set<string>()];
  for (const [slot, count] of all) {
    const [asLast, tasks] = [last.get(slot) ?? 0, inTasks.get(slot) ?? 0];
    if (!hasResults && asLast >= MIN_ENDS && asLast >= 0.8 * count) ends.add(slot);
    else if (count >= 1.5 * tasks) middle.add(slot);
  }
  for (const steps of regular) {
    const end = steps.findLastIndex(({ action, slot }) => action === 'finish' || ends.has(slot));
    for (const { slot, action } of steps.slice(0, Math.max(0, end)))
      if (action !== 'finish') middle.add(slot);
  }
  return { ends, middle };
}

/** Further claims of one task are not followed. */
const MAX_ATTEMPTS = 64;
const OUTCOMES: Partial<Record<Action, Attempt['outcome']>> = {
  fail: 'failed',
  release: 'other',
  expire: 'expired',
};

/** Replays the records of one task. A claim that is then rejected or lost is no attempt. */
function attemptsOf(
  id: string,
  steps: readonly Step[],
  { ends, middle }: Lifecycle,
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
    const isStep = step.action === 'finish' && (middle.has(slot) || isPartial(entry));
    const isEnd = ends.has(slot) && (step.action === 'mention' || step.action === 'release');
    const action = isStep ? 'mention' : isEnd ? 'finish' : step.action;
    const own = held.filter((attempt) => attempt.worker === worker);
    const expired = attempts.filter(({ outcome }) => outcome === 'expired');
    if (action !== 'mention' && action !== 'expire') close(expired, step, 'other');
    if (step.isClaim && worker !== undefined) {
      if (own.length > 0 || attempts.length >= MAX_ATTEMPTS) continue;
      const number = attemptNumber(entry, vocabulary);
      const isIntended = isShared || isRetried || (tries >= 0 && number > tries);
      const attempt: Attempt = { worker, id, taken: step, last: step, outcome: 'open', isIntended };
      attempts.push(attempt);
      held.push(attempt);
      [isRetried, tries] = [false, number];
    } else if (action === 'reject') {
      const lost = worker === undefined && held.length > 1 ? held.slice(-1) : own;
      close(lost, step, 'other');
      attempts = attempts.filter((attempt) => !lost.includes(attempt));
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
        OUTCOMES[action],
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

/** Whether a record says `40% complete`. */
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
