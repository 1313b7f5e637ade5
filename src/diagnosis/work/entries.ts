import { groupBy, maxBy, memoize, distinct as unique } from '../../common/collections.ts';
import type { Level } from '../../logs/event.ts';
import { type Contrast, excerptOf, type StreamExcerpt } from '../read/excerpt.ts';
import { type Statement, statementOf } from '../records/statements/statement.ts';
import type { Vocabulary } from '../records/statements/vocabulary.ts';
import type { KeptRecord } from '../records/stores/kept-record.ts';
import { gaplessPeriod, type Source } from '../records/stores/sources.ts';

/** A kept record with its statement: its words, events and named values. */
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

/** The records that the scan kept. Each is read at most once, and only if its template is of interest. */
export class Records {
  readonly vocabulary: Vocabulary;
  readonly #templates: readonly { sources: readonly Source[]; probes: readonly Entry[] }[];
  readonly #entriesOf = memoize((source: Source) =>
    source.stats.kept.map((record) => this.#entry(source, record)),
  );

  constructor(sources: readonly Source[], vocabulary: Vocabulary) {
    this.vocabulary = vocabulary;
    this.#templates = [...groupBy(sources, ({ templateId }) => templateId).values()].map((own) => ({
      sources: own,
      probes: this.#probe(own),
    }));
  }

  /** Whether a template has none of its records kept, so that nothing is known about it. */
  get hasUnknownTemplates(): boolean {
    return this.#templates.some(({ probes }) => probes.length === 0);
  }

  /** A few records of each template. */
  get probes(): Entry[] {
    return this.#templates.flatMap(({ probes }) => probes);
  }

  /** The records of the templates in which a probe passes a test. */
  select(test: (probe: Entry) => boolean): Selection {
    const sources = this.#templates.flatMap(({ sources: own, probes }) => (probes.some(test) ? own : []));
    const { afterMs, untilMs } = gaplessPeriod(sources);
    const entries = afterMs < untilMs ? sources.flatMap(this.#entriesOf) : [];
    return { entries: entries.filter(({ timeMs }) => timeMs > afterMs).sort(compareEntries), untilMs };
  }

  #probe(sources: readonly Source[]): Entry[] {
    const source = maxBy(sources, ({ stats }) => stats.kept.length);
    const kept = source?.stats.kept ?? [];
    const places = Array.from({ length: PROBES }, (_, i) =>
      Math.round((i * (kept.length - 1)) / (PROBES - 1)),
    );
    // Structured records of one template may differ in their fields.
    const shapes = new Map(kept.map(({ event }, at) => [Object.keys(event.fields ?? {}).length, at]));
    return [...new Set([...places, ...[...shapes.values()].slice(0, PROBES)])].flatMap((at) =>
      source && kept[at] ? this.#entry(source, kept[at]) : [],
    );
  }

  #entry({ stream, templateId, stats: { level } }: Source, record: KeptRecord): Entry {
    const { words, events, values, vectors } = statementOf(record, this.vocabulary);
    const timeMs = record.event.timeMs ?? 0;
    return { words, events, values, vectors, stream, templateId, level, timeMs, record };
  }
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

const NUMBER = /^\d+(?:\.\d+)?(?:%|[a-zµ]{1,3}|\/\d+)?$/i;

/** Whether a value is a number, with or without a unit. */
export function isNumeric(value: string): boolean {
  return value.length <= 20 && NUMBER.test(value);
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
