import { append, groupBy, maxBy } from '../../../common/collections.ts';
import { median } from '../../../common/statistics/quantile.ts';
import { LIMITS } from '../../read/limits.ts';
import { isNumeric } from '../../records/statements/statement.ts';
import type { Vocabulary } from '../../records/statements/vocabulary.ts';
import {
  type Entry,
  isNumberedName,
  isWriterPlace,
  namedActor,
  type Records,
  type Search,
  type Slot,
  slotsOf,
} from '../entries.ts';
import type { Mentions } from '../ids/id-records.ts';
import { chooseTasks, mentionsOfTasks } from './choose-tasks.ts';
import type { Attempt, Mention, Verb, WorkerPool } from './pool.ts';
import { actionOf, announcesWork, attemptsOf, learnLifecycle, type Step } from './replay.ts';

/** The order of the pools by verb, the firmest claim first. */
const ORDER: readonly Verb[] = ['claim', 'take', 'start', 'finish'];
const MAX_POOLS = 8;
/** A value that repeats more often than this in the claims is a kind of task, not a task. */
const MAX_CLAIMS_PER_ID = 6;
const MIN_SINGLE_SHARE = 0.6;
const MIN_FINISHED_SHARE = 0.7;
/** If the records do not call them tasks, this many must show the life of one. */
const MIN_UNNAMED_TASKS = 10;
/** Work that the records do not call a task must usually take this long. Anything faster is a request. */
const MIN_USUAL_MS = 50;
const RANDOM_ID = /^(?=.{0,40}\d)[\da-f-]{12,40}$/i;

/** The records with which workers take tasks, all in one wording. */
interface Claims {
  readonly verb: Verb;
  /** All of them, or the first of many. */
  readonly entries: readonly [Entry, ...Entry[]];
  /** The name of the task's id. */
  readonly idName: string;
  /** The records call it a task, a job or the like, and say in known words that it begins. */
  readonly isTask: boolean;
  /** The name of the worker, unless each worker has its own log. */
  readonly workerName: string | undefined;
  /** The names that tell apart tasks with the same id, such as a queue or a shard. */
  readonly partNames: readonly string[];
}

/** Follows tasks from claim to result by the wording of the records. Each wording of a claim gives one pool. */
export function workerPools(records: Records): WorkerPool[] {
  const { vocabulary } = records;
  const mayClaim = (entry: Entry): boolean => verbOf(entry, vocabulary) !== undefined;
  const taking = records.opening(mayClaim).filter((entry) => entry.timeMs > 0 && mayClaim(entry));
  const followed = new Set<string>();
  return [...groupBy(taking, (entry) => kindOf(entry, vocabulary)).values()]
    .flatMap((entries) => describeClaims(entries, vocabulary) ?? [])
    .sort((a, b) => ORDER.indexOf(a.verb) - ORDER.indexOf(b.verb) || b.entries.length - a.entries.length)
    .slice(0, MAX_POOLS)
    .flatMap((claims) => {
      const ids = claims.entries.map(({ values }) => values.get(claims.idName) ?? '');
      if (claims.verb === 'finish' && ids.some((id) => followed.has(id))) return [];
      const pool = followTasks(claims, records);
      if (pool !== undefined) for (const id of ids) followed.add(id);
      return pool ?? [];
    });
}

/** How a record would claim a task. Undefined if it cannot be a claim. */
function verbOf(entry: Entry, vocabulary: Vocabulary): Verb | undefined {
  const { words, values } = entry;
  const action = actionOf(entry);
  if (action === 'claim' || action === 'take') return action;
  const names = [...words, ...values.keys()];
  if (action === 'finish') return names.some((name) => vocabulary.means(name, 'task')) ? action : undefined;
  if (action !== 'start' && !(action === 'mention' && announcesWork(entry))) return undefined;
  const namesWork =
    names.some((name) => vocabulary.means(name, 'task', 'worker')) ||
    [...values.values()].some(isNumberedName);
  return namesWork ? 'start' : undefined;
}

function kindOf(entry: Entry, vocabulary: Vocabulary): string {
  return `${actionOf(entry)} ${slotOf(entry, vocabulary)}`;
}

function slotOf(entry: Entry, vocabulary: Vocabulary): string {
  const action = actionOf(entry);
  if (action === 'mention') return String(entry.templateId);
  const wording = wordingOf(entry, vocabulary);
  // In `started research` and `started review`, only the next word tells the stages apart.
  const isBare = action === 'start' && wording === entry.words[0];
  return isBare ? entry.words.slice(0, 2).join(' ') : wording;
}

/**
 * The event, task and part words of a record, which identify its kind. A template does not: it may differ by a worker's
 * name, or join two verbs.
 */
function wordingOf({ words }: Entry, vocabulary: Vocabulary): string {
  return words
    .filter((word) => vocabulary.isEventWord(word) || vocabulary.means(word, 'task', 'part'))
    .join(' ');
}

function describeClaims(entries: readonly Entry[], vocabulary: Vocabulary): Claims | undefined {
  const [first, ...later] = entries;
  const verb = first && verbOf(first, vocabulary);
  if (first === undefined || verb === undefined || entries.length < 2) return undefined;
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
  const isMostlyShared = verb !== 'finish' && best.slot.distinct.size < entries.length * MIN_SINGLE_SHARE;
  const mayBePart = ({ name }: Slot): boolean =>
    name !== workerName &&
    !isWriterPlace(name) &&
    !vocabulary.means(name, 'worker', 'unrelated', 'lease', 'attempt');
  const isOneLog = entries.every(({ stream }) => stream === entries[0]?.stream);
  const placed = others.filter(({ name, distinct }) => isWriterPlace(name) && distinct.size < entries.length);
  const workerName = named ?? (isOneLog ? maxBy(placed, ({ distinct }) => distinct.size)?.name : undefined);
  const isTask =
    actionOf(first) === verb &&
    [best.slot.name, ...first.words].some((word) => vocabulary.means(word, 'task'));
  return {
    verb,
    entries: [first, ...later],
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
  const isClaimed = verb === 'claim' || verb === 'take' || (verb === 'start' && values.every(isNumberedName));
  if (!looksLikeId || (!isTask && (!isClaimed || distinct.size * 2 < claims))) return 0;
  const isRandom = values.every((value) => RANDOM_ID.test(value));
  // Each claim may have its own lease or token, so any other id is preferred.
  if (vocabulary.means(name, 'lease')) return 0.1;
  return distinct.size / claims + Number(isTask) + (isRandom && isTask ? 0.2 : 0);
}

function followTasks(claims: Claims, records: Records): WorkerPool | undefined {
  const { vocabulary } = records;
  const { verb, idName, workerName, partNames } = claims;
  const workerOf = ({ stream, values }: Entry): string => values.get(workerName ?? '\0') ?? stream;
  const isInferred = verb === 'start' && !claims.isTask;
  const [first] = claims.entries;
  const workers = new Set(claims.entries.map(workerOf));
  if (!claims.isTask && workers.size < 2) return undefined;
  const ids = new Set(claims.entries.flatMap(({ values }) => values.get(idName) ?? []));
  const idIn = ({ values }: Entry): string | undefined => {
    if (ids.has(values.get(idName) ?? '')) return values.get(idName);
    for (const [name, value] of values)
      if (ids.has(value) && (!isNumeric(value) || vocabulary.means(name, 'task') || name === 'id'))
        return value;
    return undefined;
  };
  let mentions: Mentions | undefined;
  const search: Search = (templates) => {
    const found = mentionsOfTasks(
      claims.entries,
      idName,
      templates.flatMap(({ sources }) => sources),
    );
    const choice = found && chooseTasks(found);
    mentions = choice && found;
    return choice;
  };
  // A template whose first records are about older tasks is recognized by the name of the id.
  const { entries, untilMs } = records.select(
    (probe) => idIn(probe) !== undefined || probe.values.has(idName),
    search,
    LIMITS.usual,
  );
  const kind = kindOf(first, vocabulary);
  const own = new Set(
    entries.filter(
      (entry) =>
        entry.timeMs > 0 && verbOf(entry, vocabulary) !== undefined && kindOf(entry, vocabulary) === kind,
    ),
  );
  for (const entry of own) workers.add(workerOf(entry));
  for (const id of [...own].flatMap(({ values }) => values.get(idName) ?? [])) ids.add(id);
  const actorIn = ({ stream, values }: Entry): string | undefined => {
    if (workerName === undefined)
      return workers.has(stream) ? stream : [...values.values()].find((one) => workers.has(one));
    if (workers.has(values.get(workerName) ?? '')) return values.get(workerName);
    return [...values.values()].find((value) => workers.has(value) && !isNumeric(value));
  };
  const histories = new Map<string, Step[]>();
  for (const entry of entries) {
    const id = entry.timeMs <= untilMs ? idIn(entry) : undefined;
    if (id === undefined) continue;
    const { stream, timeMs, record } = entry;
    const action = actionOf(entry);
    const worker = own.has(entry) ? workerOf(entry) : actorIn(entry);
    // What other programs do with an id that is not called a task may be other work.
    if (isInferred && worker === undefined) continue;
    const isClaim =
      own.has(entry) || (action === 'retry' && entry.events.has('start') && worker !== undefined);
    const slot = slotOf(entry, vocabulary);
    append(histories, id, { stream, slot, timeMs, record, entry, worker, action, isClaim });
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
    : hasOwnResults && ownResults >= MIN_UNNAMED_TASKS && usualMs >= MIN_USUAL_MS;
  if (!isWork || (verb === 'start' && done.length < tasks.length * MIN_FINISHED_SHARE)) return undefined;
  return {
    workers: [...workers],
    attempts,
    usualMs,
    verb,
    isInferred,
    untilMs: records.hasUnknownTemplates ? undefined : untilMs,
    timesIn: (stream) =>
      (mentions ? mentionTimes(mentions, stream) : stepTimes(attempts, stream)).sort((a, b) => a - b),
  };
}

function mentionTimes({ rows, fields }: Mentions, stream: string): number[] {
  return fields.flatMap(({ source }, i) =>
    source.stream === stream ? source.stats.table.clockOf(rows[i] ?? 0) : [],
  );
}

function stepTimes(attempts: readonly Attempt[], stream: string): number[] {
  return attempts.flatMap(({ steps }) =>
    steps.flatMap((step) => (step.stream === stream ? step.timeMs : [])),
  );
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
