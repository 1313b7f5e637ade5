import { append, groupBy, maxBy } from '../../../common/collections.ts';
import type { StreamExcerpt } from '../../read/excerpt.ts';
import { SAME_MOMENT_MS } from '../../read/time-scales.ts';
import { amountIn } from '../../records/statements/statement.ts';
import type { EventWord, Vocabulary } from '../../records/statements/vocabulary.ts';
import { compareEntries, type Entry, isNumberedName, quote, type Records, slotsOf } from '../entries.ts';
import { oddSteps } from './odd-steps.ts';

/** The times that a value which should only rise went down, in one kind of record. */
export interface Regression {
  readonly measure: 'progress' | 'version';
  readonly templateId: number;
  /** The records say that the value is progress, or that it is the version now stored. */
  readonly isStated: boolean;
  /** In time order. */
  readonly falls: readonly Fall[];
  /** The number of updates that raised the value. Undefined if not all were parsed. */
  readonly rises: number | undefined;
}

/** Two consecutive records of one object in one log. */
export interface Fall {
  /** Empty if the records name no object. */
  readonly object: string;
  readonly from: number;
  readonly to: number;
  readonly lines: readonly [StreamExcerpt, StreamExcerpt];
}

/** A record with a progress value or a version. */
interface Reading {
  readonly entry: Entry;
  readonly measure: Regression['measure'];
  readonly name: string;
  readonly value: number;
  /** The 10 of `3/10`. */
  readonly total: string;
  /** The record says that the value is progress, or that it is the version now stored. */
  readonly isStated: boolean;
}

/** Two consecutive readings of a series, with its first one and the one that follows. */
interface Update {
  readonly first: Reading;
  readonly before: Reading;
  readonly after: Reading;
  readonly next: Reading | undefined;
}

/** What stands before the number in `progress of job 7: 40` and `progress set to 40`. */
const LINKS = new Set(['', 'to', 'at', 'now', 'is', 'value', 'new', 'current']);
const MIN_RISES = 2;
/** The rises needed for each fall. A value that goes down more often is a gauge. */
const MIN_RISES_PER_FALL = 2;
/** A name separates two series if the value fails to rise at this share of the records where that name changes. */
const SEPARATING_SHARE = 0.25;
const MIN_UNSTATED_RISES = 8;
const MIN_RISING_SHARE = 0.75;
const MAX_KEY_NAMES = 3;
const LOGGING_RACE_MS = 1;
/** The events after which the work on an object begins again. */
const RESETS: readonly EventWord[] = ['reset', 'retry', 'fail', 'release', 'expire'];

/** Finds progress values and versions that go down without a reset. */
export function regressions(records: Records): Regression[] {
  const { vocabulary } = records;
  const nameIn = (probe: Entry): string | undefined => readingOf(probe, vocabulary)?.name;
  const { entries, isWhole } = records.select(
    (probe) => nameIn(probe) !== undefined,
    oddSteps(nameIn, ['fall', 'restart'], vocabulary),
  );
  const readings = entries.flatMap((entry) => readingOf(entry, vocabulary) ?? []);
  return [...groupBy(readings, ({ entry, name }) => `${entry.templateId} ${name}`).values()].flatMap(
    (own) => {
      const found = regressionIn(own, records);
      return found ? { ...found, ...(!isWhole && { rises: undefined }) } : [];
    },
  );
}

function readingOf(entry: Entry, vocabulary: Vocabulary): Reading | undefined {
  const { values, events, words } = entry;
  if (events.has('reject')) return undefined;
  const isGauge = (): boolean => words.some((word) => vocabulary.means(word, 'gauge'));

  let other: Reading | undefined;
  for (const [name, text] of values) {
    const amount = amountIn(text);
    if (amount === undefined || vocabulary.means(name, 'other', 'gauge', 'unrelated', 'attempt', 'id'))
      continue;
    const { value, total, isPercent } = amount;
    const reading = { entry, name, value, total };
    const isShare = isPercent || vocabulary.means(name, 'percent');
    const saysProgress = words.includes('progress');
    const isProgress =
      vocabulary.wordsOf(name).includes('progress') ||
      (vocabulary.means(name, 'progress') &&
        (isShare || total !== '' || saysProgress || hasTotal(entry, vocabulary))) ||
      (isShare && saysProgress && !isGauge()) ||
      (total !== '' && isCount(name, entry, vocabulary) && !isGauge()) ||
      (saysProgress && LINKS.has(name));
    if (isProgress) return { ...reading, measure: 'progress', isStated: true };
    if (isShare && !isGauge()) other ??= { ...reading, measure: 'progress', isStated: false };
    if (!events.has('read') && vocabulary.means(name, 'version') && Number.isInteger(reading.value))
      other ??= { ...reading, measure: 'version', isStated: events.has('write') };
  }
  return other;
}

function hasTotal({ values }: Entry, vocabulary: Vocabulary): boolean {
  return [...values.keys()].some((name) => vocabulary.wordsOf(name).includes('total'));
}

/** Whether `3/10` counts finished work. Parts that run in parallel, as in `chunk 3/10 done`, end in any order. */
function isCount(name: string, { events }: Entry, vocabulary: Vocabulary): boolean {
  return (
    vocabulary.means(name, 'step') ||
    (events.has('advance') && !vocabulary.means(name, 'part', 'task', 'object'))
  );
}

function regressionIn(readings: readonly Reading[], records: Records): Regression | undefined {
  const [first] = readings;
  if (first === undefined || !updatesOf(readings, []).some(isFall)) return undefined;
  const { objects, names } = seriesNames(readings, records.vocabulary);
  const updates = updatesOf(readings, names);
  const rises = updates.filter(({ before, after }) => after.value > before.value).length;
  if (!first.isStated && !behavesAsMeasure(first, updates, objects)) return undefined;
  const all = updates.filter(isFall);
  const isCyclic = all.some(climbsAgain);
  const unplanned = all.filter((fall) => !startsOver(fall, isCyclic) && !isLoggedOutOfTurn(fall));
  if (unplanned.length === 0 || rises < Math.max(MIN_RISES, MIN_RISES_PER_FALL * unplanned.length))
    return undefined;
  const isExplained = explanations(records, objects, unplanned);
  const falls = unplanned
    .filter((fall) => !isExplained(fall) && (objects.length > 0 || idsIn(fall.before) === idsIn(fall.after)))
    .sort((a, b) => compareEntries(a.after.entry, b.after.entry))
    .map(
      ({ before, after }): Fall => ({
        object: objects.map((name) => after.entry.values.get(name)).join('/'),
        from: before.value,
        to: after.value,
        lines: [quote(before.entry), quote(after.entry)],
      }),
    );
  return falls.length > 0
    ? { measure: first.measure, isStated: first.isStated, templateId: first.entry.templateId, falls, rises }
    : undefined;
}

/**
 * Whether a value that the wording leaves open behaves as progress or as a stored version: it nearly always rises, and
 * a percentage reaches 100 or stands in a line about work.
 */
function behavesAsMeasure(
  { measure, entry }: Reading,
  updates: readonly Update[],
  objects: readonly string[],
): boolean {
  const rises = updates.filter(({ before, after }) => after.value > before.value);
  if (rises.length < Math.max(MIN_UNSTATED_RISES, updates.length * MIN_RISING_SHARE)) return false;
  if (measure === 'version') return objects.length > 0;
  return entry.events.has('advance') || rises.filter(({ after }) => after.value === 100).length >= MIN_RISES;
}

/** A line's ids without a field name, such as `DOC-17`. Lines that differ in them may be about different objects. */
function idsIn({ entry }: Reading): string | undefined {
  return quote(entry)
    .text.match(/[a-z][-_#]\d{1,20}/gi)
    ?.join();
}

function isFall({ before, after }: Update): boolean {
  return after.value < before.value;
}

/** The updates of each series. A series is what one log says about one combination of the names' values. */
function updatesOf(readings: readonly Reading[], names: readonly string[]): Update[] {
  const keyOf = ({ entry, total }: Reading): string =>
    `${entry.stream} ${total} ${names.map((name) => entry.values.get(name)).join('/')}`;
  const updates: Update[] = [];
  for (const series of groupBy(readings, keyOf).values())
    for (let i = 1; i < series.length; i++) {
      const [first, before, after] = [series[0], series[i - 1], series[i]];
      const next = series[i + 1]?.entry.run === after?.entry.run ? series[i + 1] : undefined;
      if (first && before && after && before.entry.run === after.entry.run)
        updates.push({ first, before, after, next });
    }
  return updates;
}

/**
 * The names that identify a series: those of tasks and objects, and any other whose change often goes with a value
 * that does not rise, as the name of a file, a replica or an attempt does.
 */
function seriesNames(
  readings: readonly Reading[],
  vocabulary: Vocabulary,
): { objects: string[]; names: string[] } {
  const slots = slotsOf(readings.map(({ entry }) => entry)).filter(
    ({ name }) =>
      name !== readings[0]?.name &&
      !vocabulary.means(name, 'progress', 'percent', 'event', 'version', 'hash'),
  );
  const isIdentifier = ({ distinct, name }: (typeof slots)[number]): boolean =>
    vocabulary.means(name, 'task', 'object')
      ? distinct.size > 1 || [...distinct].some((value) => /[\d.]/.test(value))
      : distinct.size > 1 &&
        distinct.size * 1.5 <= readings.length &&
        !vocabulary.means(name, 'worker', 'unrelated') &&
        [...distinct].every(isNumberedName);
  const objects = slots.filter(isIdentifier).map(({ name }) => name);
  const names = [...objects];
  const recurring = slots.filter(
    ({ distinct }) => distinct.size > 1 && distinct.size * 1.5 <= readings.length,
  );
  for (let added = 0; added < MAX_KEY_NAMES; added++) {
    const updates = updatesOf(readings, names);
    const trials = recurring.flatMap(({ name, isNumeric }) => {
      const changes = updates.filter(
        ({ before, after }) => before.entry.values.get(name) !== after.entry.values.get(name),
      );
      const stalls = changes.filter(({ before, after }) => after.value <= before.value).length;
      if (!changes.some(isFall) || stalls < changes.length * SEPARATING_SHARE) return [];
      const split = updatesOf(readings, [...names, name]);
      const rises = split.filter(({ before, after }) => after.value > before.value).length;
      // An amount that follows the value, such as the bytes of a percentage, leaves no series.
      return rises * 4 < split.length || (isNumeric && rises === 0)
        ? []
        : { name, fit: rises - split.filter(isFall).length };
    });
    const best = maxBy(trials, ({ fit }) => fit);
    if (best === undefined) break;
    names.push(best.name);
    if (objects.length === 0 && !vocabulary.means(best.name, 'worker', 'attempt')) objects.push(best.name);
  }
  return { objects, names };
}

/** Whether the value returns to about where it began and rises from there, as in a new run. */
function climbsAgain({ first, before, after, next }: Update): boolean {
  const isNearStart = after.value <= first.value || (before.value >= 100 && after.value <= before.value / 4);
  return isNearStart && next !== undefined && next.value >= after.value && next.value <= before.value;
}

/** Whether two lines are so close that threads may have logged them out of order. Whole seconds cannot show that. */
function isLoggedOutOfTurn({ before: { entry: before }, after: { entry: after } }: Update): boolean {
  return after.timeMs % 1000 !== 0 && after.timeMs - before.timeMs <= LOGGING_RACE_MS;
}

/**
 * Whether a fall is the beginning of a new run of the work.
 * @param isCyclic whether other series of this kind start over
 */
function startsOver(fall: Update, isCyclic: boolean): boolean {
  const { first, before, after, next } = fall;
  if (after.value === 0 || (after.measure === 'version' && after.value === 1) || climbsAgain(fall))
    return true;
  return next === undefined && (after.value === first.value || (isCyclic && after.value <= before.value / 2));
}

/** Returns a test for whether a fall is explained: by a reset between its two records, or a refusal just after them. */
function explanations(
  records: Records,
  objects: readonly string[],
  falls: readonly Update[],
): (fall: Update) => boolean {
  const { vocabulary } = records;
  const isReset = ({ events }: Entry): boolean => RESETS.some((event) => events.has(event));
  const isTaken = ({ events }: Entry): boolean =>
    events.has('claim') || events.has('take') || events.has('start');
  const isRelevant = (entry: Entry): boolean =>
    isReset(entry) || isTaken(entry) || entry.events.has('reject');
  const { entries, untilMs } = records.during(
    isRelevant,
    falls.map(({ before, after }) => ({
      startMs: before.entry.timeMs - SAME_MOMENT_MS,
      endMs: after.entry.timeMs + SAME_MOMENT_MS,
    })),
  );
  const byValue = new Map<string, Entry[]>();
  const general = new Map<string, Entry[]>();
  for (const entry of entries.filter(isRelevant)) {
    for (const value of new Set(entry.values.values())) append(byValue, value, entry);
    const namesObject = objects.some((name) => /[\d.]/.test(entry.values.get(name) ?? ''));
    if (!namesObject && (objects.length === 0 ? isReset(entry) : entry.events.has('reset')))
      append(general, entry.stream, entry);
  }
  const idName = objects.find((name) => !vocabulary.means(name, 'part')) ?? objects[0] ?? '\0';
  return ({ before: { entry: before }, after: { entry: after } }) => {
    if (after.timeMs > untilMs || isReset(after)) return true;
    const about = byValue.get(after.values.get(idName) ?? '') ?? [];
    return [...about, ...(general.get(after.stream) ?? [])].some((entry) => {
      if (entry.templateId === after.templateId && !isReset(entry) && !entry.events.has('reject'))
        return false;
      const isOwnLog = entry.stream === after.stream;
      if (isOwnLog ? compareEntries(entry, before) < 0 : entry.timeMs < before.timeMs - SAME_MOMENT_MS)
        return false;
      if (entry.events.has('reject') && !isReset(entry))
        return isOwnLog && compareEntries(entry, after) > 0 && entry.timeMs <= after.timeMs + SAME_MOMENT_MS;
      // The first claim of a short task is as close as the clocks of two nodes.
      return entry.timeMs <= after.timeMs && (isReset(entry) || entry.timeMs > before.timeMs);
    });
  };
}
