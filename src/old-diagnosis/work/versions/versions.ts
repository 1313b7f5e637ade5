import { groupBy, maxBy } from '../../../common/collections.ts';
import { sumBy } from '../../../common/counting.ts';
import { contains, type Period } from '../../../common/interval.ts';
import { median } from '../../../common/statistics/quantile.ts';
import type { FactBase } from '../../read/fact.ts';
import { CLOCK_TOLERANCE_MS } from '../../read/time-scales.ts';
import { isNumeric } from '../../records/statements/statement.ts';
import type { Vocabulary } from '../../records/statements/vocabulary.ts';
import { compareEntries, contrastOf, type Entry, type Records, slotsOf } from '../entries.ts';
import type { OutOfOrderFact } from '../ids/hop-facts.ts';
import { OLD_MS, oddSteps } from './odd-steps.ts';
import type { SameBeforeFact } from './updates.ts';

/** Records of a template contain older versions of entities than were logged well before. */
interface StaleVersionFact extends FactBase {
  kind: 'stale-version';
  templateId: number;
  /** The field that identifies the entities. */
  field: string;
  stale: number;
  /** All records of the template in the interval. */
  among: number;
}

export type VersionFact = StaleVersionFact | SameBeforeFact | OutOfOrderFact;

/** A record that states the version of an object. */
interface VersionRecord {
  readonly entry: Entry;
  /** The name of the object's id. */
  readonly field: string;
  readonly id: string;
  /** Equal in all logs for the same object and run. */
  readonly object: string;
  readonly version: number;
}

type Pair = readonly [VersionRecord, VersionRecord];

/** The number of records like some in a period, whether they were chosen or not. */
type CountAmong = (own: readonly VersionRecord[], period: Period) => number;

/** The number of records that must each have the next version of their object before an anomaly counts. */
const MIN_IN_ORDER = 20;
const MIN_PAIRS = 5;
const MIN_FRESH = 10;
const MIN_STALE_SHARE = 0.1;
/** The share of stale records that is tolerated before the spell. */
const MAX_STALE_BEFORE = 0.02;
/** The share of writes that must have the next version. With less, they are copies on replicas, or status reports. */
const MIN_NEXT_SHARE = 0.8;
/** The segment of a request path that names a resource: `orders/7` in `/v1/orders/7/items`. */
const IN_PATH = /\/([a-z_-]{2,40})\/(?!v\d+\b)([a-z_-]{0,20}\d[\w-]{0,40})/i;

/** Compares the versions of each object across all logs: stale reads, and versions written twice or out of order. */
export function versionFacts(records: Records): VersionFact[] {
  const { vocabulary } = records;
  // Formats have a version too, which is 0 or 1 in every record.
  const { entries, untilMs, isWhole } = records.select(
    (probe) => (vocabulary.versionIn(probe.values)?.[1] ?? 0) > 1,
    oddSteps(({ values }) => vocabulary.versionIn(values)?.[0], ['fall', 'stale', 'tie'], vocabulary),
  );
  const countAmong: CountAmong = (own, period) => {
    const inside = own.flatMap(({ entry }) => (contains(period, entry.timeMs) ? entry : []));
    return isWhole ? inside.length : records.countLike(inside, period);
  };
  const complete = entries.filter(
    ({ timeMs, values }) => timeMs > 0 && timeMs <= untilMs && vocabulary.versionIn(values),
  );
  const kinds = [...groupBy(complete, (entry) => kindOf(entry, vocabulary)).values()];
  const all = chooseObjects(kinds.map((own) => readingsOf(own, vocabulary))).sort((a, b) =>
    compareEntries(a.entry, b.entry),
  );
  const origins = new Map(all.toReversed().map((one) => [`${one.object} ${one.version}`, one.entry]));
  const originOf = ({ object, version, entry }: VersionRecord): Entry =>
    origins.get(`${object} ${version}`) ?? entry;
  const newer = newerVersions(all);
  return [...groupBy(all, ({ entry }) => kindOf(entry, vocabulary)).values()].flatMap((kind) => [
    ...concurrentWrites(kind, records),
    ...[...groupBy(kind, ({ entry }) => entry.stream).values()].flatMap<VersionFact>(
      (own) => brokenSequence(own, originOf, countAmong) ?? staleReads(own, newer, countAmong),
    ),
  ]);
}

/** The key that groups records: the verb of a write, else the template. A write's template varies with what changed. */
function kindOf({ words, events, templateId }: Entry, vocabulary: Vocabulary): string {
  const verb = events.has('write') && words.find((word) => vocabulary.eventsIn([word]).has('write'));
  return verb && !events.has('read') && !events.has('reject') ? verb : String(templateId);
}

/** The ways to read one kind of record: one for each value that may name the object. */
function readingsOf(entries: readonly Entry[], vocabulary: Vocabulary): VersionRecord[][] {
  const lastWord = (name: string): string =>
    vocabulary.wordsOf(name).findLast((word) => word !== 'id') ?? name;
  const readAs = (field: string): VersionRecord[] =>
    entries.flatMap((entry): VersionRecord | [] => {
      const [name, version] = vocabulary.versionIn(entry.values) ?? [];
      const value = entry.values.get(field);
      if (name === undefined || version === undefined || value === undefined) return [];
      const [, kind = lastWord(field), id = value] = IN_PATH.exec(value) ?? [];
      // A bare number identifies an object only among those of its kind.
      const object = isNumeric(id) ? `${kind.replace(/s$/, '')} ${id}` : id;
      // In `Saved PAGE-7`, the word before the id does not say what it is.
      const isUnnamed = /^@?$/.test(field) || vocabulary.isEventWord(field);
      const label = isUnnamed ? (vocabulary.wordsOf(value)[0] ?? '') : (field.split('.').at(-1) ?? '');
      return { entry, field: label, id: value, object: `${entry.run} ${lastWord(name)} ${object}`, version };
    });
  return slotsOf(entries)
    .filter(({ name, distinct }) => distinct.size > 1 || vocabulary.means(name, 'object'))
    .filter(
      ({ name }) =>
        !/^@\d/.test(name) &&
        !vocabulary.means(name, 'unrelated', 'worker', 'version', 'event', 'value', 'hash'),
    )
    .map(({ name }) => readAs(name));
}

/**
 * Takes from each kind of record the reading under which the versions rise most steadily. Where they rise under none,
 * as in occasional reads, it takes the one whose objects the other kinds have.
 */
function chooseObjects(kinds: readonly VersionRecord[][][]): VersionRecord[] {
  const choose = (
    readings: VersionRecord[][],
    fitOf: (reading: VersionRecord[]) => number,
  ): VersionRecord[] | undefined => {
    const best = maxBy(readings, fitOf);
    return best && fitOf(best) > 0 ? best : undefined;
  };
  // A fall counts twice, so that a value which has nothing to do with the version does not fit by chance.
  const steadiness = (reading: VersionRecord[]): number =>
    sumBy(
      consecutive(reading),
      ([a, b]) => Number(b.version > a.version) - 2 * Number(b.version < a.version),
    );
  const rising = kinds.map((readings) => choose(readings, steadiness));
  const known = new Set(rising.flatMap((reading) => reading?.map(({ object }) => object) ?? []));
  const familiarity = (reading: VersionRecord[]): number =>
    sumBy(reading, ({ object }) => (known.has(object) ? 1 : -1));
  return kinds.flatMap((readings, i) => rising[i] ?? choose(readings, familiarity) ?? []);
}

/** Each record with the one before it of the same object, in time order. */
function consecutive(versions: readonly VersionRecord[]): Pair[] {
  const lasts = new Map<string, VersionRecord>();
  return versions.flatMap((one): Pair[] => {
    const last = lasts.get(one.object);
    lasts.set(one.object, one);
    return last ? [[last, one]] : [];
  });
}

/** For each record with an old version, a record that had a newer one well before. */
function newerVersions(all: readonly VersionRecord[]): Map<VersionRecord, VersionRecord> {
  const newer = new Map<VersionRecord, VersionRecord>();
  const newest = new Map<string, VersionRecord>();
  let settled = 0;
  for (const one of all) {
    for (let old = all[settled]; old && old.entry.timeMs <= one.entry.timeMs - OLD_MS; old = all[++settled])
      if (old.version > (newest.get(old.object)?.version ?? -1)) newest.set(old.object, old);
    const known = newest.get(one.object);
    if (known && known.version > one.version) newer.set(one, known);
  }
  return newer;
}

/** Finds a spell of stale versions in records that normally have the latest. */
function staleReads(
  own: readonly VersionRecord[],
  newer: ReadonlyMap<VersionRecord, VersionRecord>,
  countAmong: CountAmong,
): StaleVersionFact[] {
  const pairsIn = (some: readonly VersionRecord[]): Pair[] =>
    some.flatMap((one): Pair[] => {
      const known = newer.get(one);
      return known ? [[known, one]] : [];
    });
  const from = own.findIndex((one, i) => newer.has(one) && pairsIn(own.slice(i, i + MIN_FRESH)).length > 1);
  const spell = own.slice(from, own.findLastIndex((one) => newer.has(one)) + 1);
  const pairs = pairsIn(spell);
  if (from < MIN_FRESH) return [];
  const among = countAmong(spell, {
    startMs: spell[0]?.entry.timeMs ?? 0,
    endMs: spell.at(-1)?.entry.timeMs ?? 0,
  });
  if (pairs.length < Math.max(MIN_PAIRS, among * MIN_STALE_SHARE)) return [];
  if (pairsIn(own.slice(0, from)).length > from * MAX_STALE_BEFORE) return [];
  return describe(pairs, [1]).map((base) => ({
    ...base,
    kind: 'stale-version',
    stale: pairs.length,
    among,
  }));
}

/**
 * Checks records that log every version once and in order, as writers and event consumers do. A version that its
 * writer creates twice is a lost update. One that follows a higher version was reordered. Undefined if the records do
 * not behave this way.
 */
function brokenSequence(
  own: readonly VersionRecord[],
  originOf: (one: VersionRecord) => Entry,
  countAmong: CountAmong,
): VersionFact[] | undefined {
  const newest = new Map<string, VersionRecord>();
  const seen = new Set<string>();
  const [twice, late]: [Pair[], Pair[]] = [[], []];
  let inOrder = 0;
  for (const one of own) {
    const { object, version, entry } = one;
    const last = newest.get(object);
    const isNew = seen.size < seen.add(`${object} ${version}`).size;
    if (last === undefined || version > last.version) newest.set(object, one);
    if (last === undefined) continue;
    const origin = originOf(one);
    if (version === last.version + 1) inOrder++;
    else if (inOrder < MIN_IN_ORDER) return undefined;
    else if (version < last.version && isNew) late.push([last, one]);
    else if (origin.stream === entry.stream && origin.templateId === entry.templateId && isTie([last, one]))
      twice.push([last, one]);
  }
  if (inOrder < MIN_IN_ORDER) return undefined;
  const [sender, ...others] = new Set(late.map(([, one]) => originOf(one).stream));
  const reordered = describe(late.length < MIN_PAIRS ? [] : late).map(
    (base): OutOfOrderFact => ({
      ...base,
      kind: 'out-of-order',
      field: `${base.field}.version`,
      late: late.length,
      among: countAmong(own, base),
      places: median(late.map(([newer, older]) => newer.version - older.version)),
      ...(sender !== undefined && sender !== base.stream && others.length === 0 && { sentBy: sender }),
    }),
  );
  return [...overwrites(twice.length < MIN_PAIRS ? [] : twice), ...reordered];
}

/** Whether two records have the same version, and are close enough in time to be concurrent. */
function isTie([before, after]: Pair): boolean {
  return before.version === after.version && after.entry.timeMs - before.entry.timeMs <= CLOCK_TOLERANCE_MS;
}

/**
 * Finds versions that two nodes both wrote, with different changes, where each version normally has one writer. Both
 * started from the version before, so neither has the change of the other. One case is enough.
 */
function concurrentWrites(kind: readonly VersionRecord[], records: Records): SameBeforeFact[] {
  const { vocabulary } = records;
  const writes = kind.filter(({ entry }) => kindOf(entry, vocabulary) !== String(entry.templateId));
  const steps = consecutive(writes);
  const inOrder = steps.filter(([before, after]) => after.version === before.version + 1).length;
  if (inOrder < Math.max(MIN_IN_ORDER, steps.length * MIN_NEXT_SHARE)) return [];
  const contentOf = ({ entry: { words, values } }: VersionRecord): string =>
    [...values]
      .filter(([name]) => !name.startsWith('@') && !vocabulary.means(name, 'worker', 'unrelated'))
      .flat()
      .concat(words)
      .join();
  const isRefusal = ({ events }: Entry): boolean => events.has('reject') || events.has('reset');
  const isRefused = ([{ entry, id }]: Pair): boolean => {
    const near = {
      startMs: entry.timeMs - 2 * CLOCK_TOLERANCE_MS,
      endMs: entry.timeMs + 2 * CLOCK_TOLERANCE_MS,
    };
    return records
      .during(isRefusal, [near])
      .entries.some(
        (other) =>
          contains(near, other.timeMs) && isRefusal(other) && [...other.values.values()].includes(id),
      );
  };
  const ties = steps.filter(
    ([a, b]) => isTie([a, b]) && a.entry.stream !== b.entry.stream && contentOf(a) !== contentOf(b),
  );
  return ties.slice(0, MIN_PAIRS).some(isRefused) ? [] : overwrites(ties);
}

function overwrites(pairs: readonly Pair[]): SameBeforeFact[] {
  return describe(pairs).map(({ field, ...base }) => ({
    ...base,
    kind: 'same-before',
    keyField: field,
    beforeField: 'version',
    afterField: 'version',
    conflicts: pairs.length,
  }));
}

/** The fields that all version facts have. `sides` are the members of each pair that show the fault. */
function describe(pairs: readonly Pair[], sides: readonly (0 | 1)[] = [0, 1]) {
  const field = pairs[0]?.[1].field ?? '';
  return contrastOf(
    pairs.map(([a, b]) => [a.entry, b.entry]),
    sides,
  ).map((base) => ({ ...base, field }));
}
