import { groupBy, maxBy, distinct as unique } from '../../common/collections.ts';
import { sumBy } from '../../common/counting.ts';
import type { Period } from '../../common/interval.ts';
import { sortedCopy } from '../../common/statistics/quantile.ts';
import type { Level } from '../../logs/event.ts';
import { type Contrast, excerptOf, type StreamExcerpt } from '../read/excerpt.ts';
import { LIMITS } from '../read/limits.ts';
import type { KeptRecord } from '../records/statements/kept-record.ts';
import { isNumeric, type Statement, statementOf } from '../records/statements/statement.ts';
import type { Vocabulary } from '../records/statements/vocabulary.ts';
import { evenly, fairLevel } from '../records/table/choose-rows.ts';
import { completeUntilMs, type Source } from '../records/table/sources.ts';

/** A record with its statement: its words, events and named values. */
export interface Entry extends Statement {
  readonly stream: string;
  readonly templateId: number;
  readonly level: Level | undefined;
  /** 0 if it has no timestamp. */
  readonly timeMs: number;
  readonly record: KeptRecord;
  readonly source: Source;
  readonly row: number;
  /** Records about one object follow each other without a gap only if they are in the same run. */
  readonly run: number;
  /** How many records it stands for. */
  readonly weight: number;
}

/** Some records in time order. */
interface Selection {
  readonly entries: readonly Entry[];
  /** Up to this time, the selection tells what all records of their templates would. */
  readonly untilMs: number;
  /** None of those records was left out. */
  readonly isWhole: boolean;
}

/** The sources of a template, with a few of its records. */
export interface Probed {
  readonly sources: readonly Source[];
  readonly probes: readonly Entry[];
}

export interface ChosenRow extends Partial<Pick<Entry, 'run' | 'weight'>> {
  readonly source: Source;
  readonly row: number;
}

/** The rows that a search of all rows chose: those that are unusual, and enough others to show what is usual. */
export interface Choice {
  readonly rows: readonly ChosenRow[];
  /** False if there were too many unusual ones. */
  readonly hasAllUnusual: boolean;
}

/** Undefined if the columns do not hold what the search needs. */
export type Search = (templates: readonly Probed[]) => Choice | undefined;

/** This many evenly spaced records of a template are read first, to decide whether the others are needed. */
const PROBES = 5;
/** The share of a stretch that lies before the onset and shows what was usual. */
const LEAD_IN = 1 / 4;
/** This many evenly spaced rows of a template show which fields its records have. */
const FORM_PROBES = 500;

export const RANK_STEP = 25;

/** The records of one system. They are parsed only if their template is of interest, and a search chooses among many. */
export class Records {
  readonly vocabulary: Vocabulary;
  /** Whether some selection may lack a record that shows a fault. */
  isPartial = false;
  readonly #templates: readonly Probed[];
  readonly #onsetMs: number;

  /** @param onsetMs the time that is read if there are many records and no search applies */
  constructor(sources: readonly Source[], vocabulary: Vocabulary, onsetMs = -Infinity) {
    this.vocabulary = vocabulary;
    this.#onsetMs = onsetMs;
    this.#templates = [...groupBy(sources, ({ templateId }) => templateId).values()].map((own) => {
      const source = maxBy(own, ({ stats }) => stats.rows.length);
      const probes = source ? probeRows(source).map((row) => entryOf({ source, row }, vocabulary)) : [];
      return { sources: own, probes };
    });
  }

  /** Whether a template has no row, so that nothing is known about it. */
  get hasUnknownTemplates(): boolean {
    return this.#templates.some(({ probes }) => probes.length === 0);
  }

  /**
   * The records of the templates in which a probe passes a test.
   * @param search chooses among more than `searchAbove` records
   */
  select(test: (probe: Entry) => boolean, search: Search, searchAbove: number = LIMITS.followed): Selection {
    const templates = this.#passing(test);
    const sources = templates.flatMap((template) => template.sources);
    const untilMs = completeUntilMs(sources);
    if (untilMs < Infinity) this.isPartial = true;
    const count = countRows(sources);
    const choice = count > searchAbove ? search(templates) : undefined;
    if (choice === undefined && count <= LIMITS.followed)
      return { entries: this.#read(firstRows(sources, Infinity)), untilMs, isWhole: true };
    if (!choice?.hasAllUnusual) this.isPartial = true;
    if (choice) return { entries: this.#read(choice.rows), untilMs, isWhole: false };
    const stretch = this.#stretchOf(sources);
    // Records without times cannot be cut by time.
    const entries = this.#read(rowsDuring(sources, [stretch]).slice(0, LIMITS.followed));
    return { entries, untilMs: Math.min(untilMs, stretch.endMs), isWhole: false };
  }

  /** The records of such templates, or the first of each if they are many. */
  opening(test: (probe: Entry) => boolean): readonly Entry[] {
    const templates = this.#passing(test);
    const counts = templates.map(({ sources }) => countRows(sources));
    const isFew = sumBy(counts, (count) => count) <= LIMITS.followed;
    const each = isFew ? Infinity : Math.max(2 * PROBES, fairLevel(counts, LIMITS.usual));
    return this.#read(
      templates.flatMap(({ sources }) => firstRows(sources, Math.ceil(each / sources.length)).slice(0, each)),
    );
  }

  /** The records of such templates, or those in some periods if they are many. */
  during(test: (probe: Entry) => boolean, periods: readonly Period[]): Omit<Selection, 'isWhole'> {
    const sources = this.#passing(test).flatMap((template) => template.sources);
    const untilMs = completeUntilMs(sources);
    if (countRows(sources) <= LIMITS.followed)
      return { entries: this.#read(firstRows(sources, Infinity)), untilMs };
    const timeOf = ({ source, row }: ChosenRow): number => timeIn(source, row);
    const rows = rowsDuring(sources, periods).sort((a, b) => timeOf(a) - timeOf(b));
    const next = rows[LIMITS.followed];
    if (next) this.isPartial = true;
    return {
      entries: this.#read(rows.slice(0, LIMITS.followed)),
      untilMs: Math.min(untilMs, next ? timeOf(next) - 1 : Infinity),
    };
  }

  /** The number of records in a period that have the stream and the template of any of some entries. */
  countLike(entries: readonly Entry[], period: Period): number {
    return sumBy(new Set(entries.map(({ source }) => source)), ({ stats }) => stats.rowsIn(period).length);
  }

  #passing(test: (probe: Entry) => boolean): Probed[] {
    return this.#templates.filter(({ probes }) => probes.some(test));
  }

  #read(rows: readonly ChosenRow[]): Entry[] {
    return rows
      .toSorted((a, b) => a.row - b.row)
      .map((row) => entryOf(row, this.vocabulary))
      .sort(compareEntries);
  }

  /** A period around the onset, or else from the start, that has about `LIMITS.usual` records. */
  #stretchOf(sources: readonly Source[]): Period {
    const times = spacedTimes(sources, RANK_STEP);
    const size = Math.ceil(LIMITS.usual / RANK_STEP);
    const from = times.findLastIndex((timeMs) => timeMs < this.#onsetMs) - Math.ceil(size * LEAD_IN);
    return { startMs: times[from] ?? -Infinity, endMs: times[Math.max(0, from) + size] ?? Infinity };
  }
}

function countRows(sources: readonly Source[]): number {
  return sumBy(sources, ({ stats }) => stats.rows.length);
}

function firstRows(sources: readonly Source[], each: number): ChosenRow[] {
  return sources.flatMap((source) => source.stats.timedRows.slice(0, each).map((row) => ({ source, row })));
}

/** The rows of some sources in any of some periods, each once. */
function rowsDuring(sources: readonly Source[], periods: readonly Period[]): ChosenRow[] {
  let doneMs = -Infinity;
  return periods
    .toSorted((a, b) => a.startMs - b.startMs)
    .flatMap(({ startMs, endMs }) => {
      const rest = { startMs: Math.max(startMs, doneMs + 1), endMs };
      doneMs = Math.max(doneMs, endMs);
      return sources.flatMap((source) => source.stats.rowsIn(rest).map((row) => ({ source, row })));
    });
}

/** The times of every `step`th row of some sources, sorted. */
export function spacedTimes(sources: readonly Source[], step: number): Float64Array {
  const times: number[] = [];
  let at = 0;
  for (const source of sources) {
    const { rows } = source.stats;
    for (; at < rows.length; at += step) times.push(timeIn(source, rows[at] ?? 0));
    at -= rows.length;
  }
  return sortedCopy(times);
}

function timeIn({ stats }: Source, row: number): number {
  return stats.table.timeOf(row) ?? 0;
}

/** Evenly spaced rows of a source, and some with other fields, since structured records of one template may differ. */
export function probeRows({ stats: { table, rows } }: Source): number[] {
  const spaced = Array.from(
    { length: PROBES },
    (_, i) => rows[Math.round((i * (rows.length - 1)) / (PROBES - 1))],
  );
  const bySize = new Map(evenly(rows, FORM_PROBES).map((row) => [table.formOf(row).fields.length, row]));
  return unique(spaced, [...bySize.values()].slice(0, PROBES)).flatMap((row) => row ?? []);
}

function entryOf({ source, row, run = 0, weight = 1 }: ChosenRow, vocabulary: Vocabulary): Entry {
  const { stream, templateId, stats } = source;
  const { level, table } = stats;
  const record = table.record(row);
  const { words, events, values, vectors } = statementOf(record, vocabulary);
  return {
    words,
    events,
    values,
    vectors,
    stream,
    templateId,
    level,
    timeMs: record.event.timeMs ?? 0,
    record,
    source,
    row,
    run,
    weight,
  };
}

/** Orders by time, and records of the same time by file and line. */
export function compareEntries(a: Entry, b: Entry): number {
  if (a.timeMs !== b.timeMs) return a.timeMs - b.timeMs;
  if (a.record.file !== b.record.file) return a.record.file < b.record.file ? -1 : 1;
  return a.record.event.line - b.record.event.line;
}

export function quote({ stream, record }: Pick<Entry, 'stream' | 'record'>): StreamExcerpt {
  return { ...excerptOf(record.file, record.event), stream };
}

type Located = Pick<Entry, 'stream' | 'templateId' | 'timeMs' | 'record'>;

const MAX_EXCERPTS = 8;

/**
 * The place, time and lines of a fact that shows in pairs of records. Empty without pairs.
 * @param sides the members of each pair that show the fault
 */
export function contrastOf(
  pairs: readonly (readonly [Located, Located])[],
  sides: readonly (0 | 1)[] = [0, 1],
) {
  const all = unique(pairs.flatMap((pair) => sides.map((side) => pair[side]))).sort(
    (a, b) => a.timeMs - b.timeMs,
  );
  const excerpts = all.slice(0, MAX_EXCERPTS).map(quote);
  return all.slice(0, 1).map(({ stream, templateId, timeMs }) => ({
    stream,
    templateId,
    startMs: timeMs,
    endMs: all.at(-1)?.timeMs ?? timeMs,
    excerpts,
    contrasts: pairs.slice(0, 2).map(([a, b]): Contrast => [quote(a), quote(b)]),
  }));
}

/** The values that one name has in some records. */
export interface Slot {
  readonly name: string;
  readonly distinct: ReadonlySet<string>;
  readonly isNumeric: boolean;
}

const NUMBERED_NAME = /^[a-z]{1,40}[-_#]\d{1,20}$/i;

/** Whether a value is a name with a number, such as `DOC-17`, which is an id whatever its field is called. */
export function isNumberedName(value: string): boolean {
  return NUMBERED_NAME.test(value);
}

/** A slot for each name that more than half of the records have. */
export function slotsOf(entries: readonly Entry[]): Slot[] {
  const slots = new Map<string, { count: number; distinct: Set<string> }>();
  for (const { values } of entries)
    for (const [name, value] of values) {
      const slot = slots.get(name) ?? { count: 0, distinct: new Set() };
      slots.set(name, slot);
      slot.count++;
      slot.distinct.add(value);
    }
  return [...slots]
    .filter(([, { count }]) => count * 2 > entries.length)
    .map(([name, { distinct }]) => ({ name, distinct, isNumeric: [...distinct].every(isNumeric) }));
}

/** The name that tells apart the workers or replicas within one log, if the vocabulary knows it. */
export function namedActor(
  entries: readonly Entry[],
  slots: readonly Slot[],
  vocabulary: Vocabulary,
): string | undefined {
  const isActor = ({ name, distinct, isNumeric: isNumber }: Slot): boolean =>
    !vocabulary.means(name, 'unrelated') &&
    (vocabulary.means(name, 'worker') ||
      (!isNumber && [...distinct].every((value) => vocabulary.means(value, 'worker'))));
  const streams = new Set(entries.map(({ stream }) => stream));
  return slots.find(
    (slot) =>
      slot.distinct.size > 1 &&
      isActor(slot) &&
      new Set(entries.map(({ stream, values }) => `${stream} ${values.get(slot.name)}`)).size > streams.size,
  )?.name;
}

/** Whether a name stands for a place in a line where its writer is often named. */
export function isWriterPlace(name: string): boolean {
  return name.startsWith('@') || name === 'to' || name === 'pid';
}
