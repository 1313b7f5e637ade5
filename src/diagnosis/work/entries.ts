import { partitionPoint } from '../../common/binary-search.ts';
import { groupBy, maxBy, distinct as unique } from '../../common/collections.ts';
import { sumBy } from '../../common/counting.ts';
import { sortedCopy } from '../../common/statistics/quantile.ts';
import type { Level } from '../../logs/event.ts';
import { type Contrast, excerptOf, type StreamExcerpt } from '../read/excerpt.ts';
import { LIMITS } from '../read/limits.ts';
import type { KeptRecord } from '../records/statements/kept-record.ts';
import { isNumeric, type Statement, statementOf } from '../records/statements/statement.ts';
import type { Vocabulary } from '../records/statements/vocabulary.ts';
import { evenly } from '../records/table/choose-rows.ts';
import { completeUntilMs, type Source } from '../records/table/sources.ts';

/** A record with its statement: its words, events and named values. */
export interface Entry extends Statement {
  readonly stream: string;
  readonly templateId: number;
  readonly level: Level | undefined;
  /** 0 if it has no timestamp. */
  readonly timeMs: number;
  readonly record: KeptRecord;
}

/** Some records in time order. */
interface Selection {
  readonly entries: readonly Entry[];
  /** Up to this time, no record of their templates is missing. */
  readonly untilMs: number;
}

/** This many evenly spaced records of a template are read first, to decide whether the others are needed. */
const PROBES = 5;
/** The share of a window that lies before its onset and shows what was usual. */
const LEAD_IN = 1 / 4;
/** This many evenly spaced rows of a template show which fields its records have. */
const FORM_PROBES = 500;

export const RANK_STEP = 25;

/** The sources of a template, with a few of its records. */
interface Probed {
  readonly sources: readonly Source[];
  readonly probes: readonly Entry[];
}

/** The records of one window of time. Each is read at most once, and only if its template is of interest. */
export class Records {
  readonly vocabulary: Vocabulary;
  readonly #templates: readonly Probed[];
  /** The onsets of this window and those before it. Empty for the first. */
  readonly #onsetsMs: readonly number[];

  readonly #entries = new Map<number, Entry>();

  private constructor(templates: readonly Probed[], vocabulary: Vocabulary, onsetsMs: readonly number[]) {
    this.#templates = templates;
    this.vocabulary = vocabulary;
    this.#onsetsMs = onsetsMs;
  }

  /** The windows of some sources. All but the first are empty unless a selection has too many records. */
  static windowsOf(
    sources: readonly Source[],
    vocabulary: Vocabulary,
    onsetsMs: () => readonly number[],
  ): Records[] {
    const templates = [...groupBy(sources, ({ templateId }) => templateId).values()].map((own) => {
      const source = maxBy(own, ({ stats }) => stats.rows.length);
      return {
        sources: own,
        probes: source ? probeRows(source).map((row) => entryOf(source, row, vocabulary)) : [],
      };
    });
    const sorted =
      sumBy(sources, ({ stats }) => stats.rows.length) > LIMITS.followed
        ? onsetsMs().toSorted((a, b) => a - b)
        : [];
    return Array.from(
      { length: sorted.length + 1 },
      (_, i) => new Records(templates, vocabulary, sorted.slice(0, i)),
    );
  }

  /** Whether a template has no row, so that nothing is known about it. */
  get hasUnknownTemplates(): boolean {
    return this.#templates.some(({ probes }) => probes.length === 0);
  }

  /** The records of the templates in which a probe passes a test. */
  select(test: (probe: Entry) => boolean): Selection {
    const { rows, untilMs } = this.#rowsOf(
      this.#templates.flatMap(({ sources, probes }) => (probes.some(test) ? sources : [])),
    );
    const entries = rows
      .sort((a, b) => a.row - b.row)
      .map(({ source, row }) => {
        const entry = this.#entries.get(row) ?? entryOf(source, row, this.vocabulary);
        this.#entries.set(row, entry);
        return entry;
      });
    return { entries: entries.sort(compareEntries), untilMs };
  }

  /** The rows of some sources in this window, and the time up to which none is missing. */
  #rowsOf(sources: readonly Source[]): { rows: { source: Source; row: number }[]; untilMs: number } {
    const { afterMs, untilMs } = this.#periodOf(sources);
    const rows = (afterMs < untilMs ? sources : []).flatMap((source) => {
      const all = source.stats.timedRows;
      const after = (ms: number): number =>
        partitionPoint(all.length, (i) => timeIn(source, all[i] ?? 0) <= ms);
      return all.slice(after(afterMs), after(untilMs)).map((row) => ({ source, row }));
    });
    // Records without times cannot be cut by time.
    return { rows: rows.slice(0, LIMITS.followed), untilMs: Math.min(untilMs, completeUntilMs(sources)) };
  }

  #periodOf(sources: readonly Source[]): { afterMs: number; untilMs: number } {
    if (sumBy(sources, ({ stats }) => stats.rows.length) <= LIMITS.followed)
      return { afterMs: this.#onsetsMs.length > 0 ? Infinity : -Infinity, untilMs: Infinity };
    // Evenly spaced times tell where a window of about this many records ends.
    const times = spacedTimes(sources, RANK_STEP);
    const size = Math.ceil(LIMITS.window / RANK_STEP);
    const leadIn = Math.ceil(size * LEAD_IN);
    let [from, to] = [0, size];
    for (const onsetMs of this.#onsetsMs) {
      const onset = times.findLastIndex((timeMs) => timeMs < onsetMs);
      from = Math.max(to, onset - leadIn);
      // An onset that the last window covers needs none of its own.
      if (onset + leadIn > to) to = from + size;
    }
    const edge = (at: number): number => (at === 0 ? -Infinity : (times[at - 1] ?? Infinity));
    return { afterMs: edge(from), untilMs: edge(to) };
  }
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

function entryOf(
  { stream, templateId, stats: { level, table } }: Source,
  row: number,
  vocabulary: Vocabulary,
): Entry {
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
