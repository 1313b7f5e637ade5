import type { Quantity } from '../../../common/quantity.ts';
import { pathOf } from '../../../logs/fields/attributes.ts';
import { toValue, valuesInAttributes } from '../../../logs/fields/record-values.ts';
import { type FieldSink, scanFields } from '../../../logs/fields/text-fields.ts';
import { type SplitText, splitWords } from '../../../logs/fields/words.ts';
import { getField } from '../../../logs/lazy-event.ts';
import {
  type Column,
  classifyColumn,
  createColumn,
  isIgnored,
  isPartitionOffset,
  mergeColumns,
  varies,
} from './column.ts';
import { hashId, type IdSet } from './id-set.ts';
import type { Sequence } from './sequence.ts';
import { isPicked } from './series.ts';
import {
  HeldLine,
  hasVaryingText,
  type KeptRecord,
  messageKeyOf,
  type RecordData,
  type Value,
  wordsOf,
} from './values.ts';

/** The distance between the records that numbers are read from grows by one after each `step` records, up to `max`. */
const THINNING = { step: 500, max: 8 };
/** In a sampled log, ids are read in blocks of this many records, so that one meets its repeats. */
const ID_BLOCK = 256;
/** Ids are read from this many times as many records as numbers are. A field is cheaper to read than a message. */
const IDS_PER_NUMBER = { inText: 2, inField: 8 };

/** Whether numbers are read from the `count`th record of a template. The distance is at least the log's stride. */
function isSampled(count: number, stride: number): boolean {
  return isPicked(count, Math.max(stride, Math.min(THINNING.max, 1 + Math.floor(count / THINNING.step))));
}

/** Where the values of a template are. One stream finds that out for all. */
interface ColumnLayout {
  columns: readonly Pick<Column, 'name' | 'key' | 'sub' | 'unit'>[];
  /** The field that holds the message, which can be read without parsing the record. */
  messageKey: string | undefined;
  /** The number of records that it was learned from. */
  records: number;
}

/** By template and the keys of its fields. */
export type ColumnLayouts = Map<string, ColumnLayout>;

/** Some columns that are read together, from one block of records in `stride`. */
interface Reading {
  readonly indexes: readonly number[];
  readonly inText: boolean;
  readonly stride: number;
}

/** The number of records that are buffered to infer a template's columns. */
export const WARM_UP = 20;
/** A template with fewer records, times the log's stride, gets no columns. */
const MIN_RECORDS = 4;
const MAX_COLUMNS = 16;
/** Infers the fields of one template from its first records, then collects their values. */
export class ColumnSet implements FieldSink {
  readonly columns: Column[] = [];
  readonly #templateId: number;
  readonly #layouts: ColumnLayouts;
  readonly #sequences: Map<string, Sequence>;
  readonly #stride: number;
  readonly #byName = new Map<string, number>();
  #pending: HeldLine[] | undefined = [];
  #discovering = false;
  #values: Value[] = [];
  #count = 0;
  #messageKey: string | undefined;
  /** What is read from sampled records. Undefined if there is nothing. */
  #all: Reading | undefined;
  /** What is read from the others: all ids and sequences, or else those in fields. */
  #ids: Reading[] = [];
  /** The id sets that already contained the current record's id. */
  readonly #repeatedIn: IdSet[] = [];
  /** The column expected next in the text, since a template has its values in a fixed order. */
  #next = 0;

  /**
   * @param sequences the stream's sequences by name, shared by its templates
   * @param stride see `stridesFor`
   */
  constructor(templateId: number, sequences: Map<string, Sequence>, layouts: ColumnLayouts, stride: number) {
    this.#templateId = templateId;
    this.#layouts = layouts;
    this.#sequences = sequences;
    this.#stride = stride;
  }

  /** @param kept the record, if the analysis keeps it */
  add(event: RecordData, file: string, kept?: HeldLine): void {
    if (this.#pending !== undefined) {
      this.#pending.push(kept ?? new HeldLine(event, file));
      if (this.#pending.length >= WARM_UP) this.finishWarmUp();
      return;
    }
    if (this.#all === undefined) return;
    const count = ++this.#count;
    const sampled = isSampled(count, this.#stride);
    const block = Math.floor(count / ID_BLOCK);
    const ids = this.#ids.find(({ stride }) => block % stride === 0);
    // This is the first block that may be skipped.
    if (count === ID_BLOCK)
      for (const [i, column] of this.columns.entries())
        if (column.ids !== undefined && !ids?.indexes.includes(i)) column.ids.sampled = true;
    const reading = sampled ? this.#all : ids;
    if (reading === undefined) return;
    this.#readFields(event, reading);
    if (reading.inText) {
      const field = this.#messageKey === undefined ? undefined : getField(event, this.#messageKey);
      const message = typeof field === 'string' ? field : event.message;
      this.#readText(kept?.split(message, event) ?? splitWords(message));
    }
    this.#collect(this.#values, reading.indexes, event, file, sampled);
  }

  /** Infers the columns from the records buffered so far. Call it before reading `columns`. */
  finishWarmUp(): void {
    const pending = this.#pending;
    if (pending === undefined) return;
    if (pending.length >= Math.min(WARM_UP, MIN_RECORDS * this.#stride)) this.#inferColumns(pending);
    this.#pending = undefined;
  }

  /** Merges another collector's columns for the same template. */
  merge(other: ColumnSet): void {
    const theirs = other.#pending;
    if (theirs !== undefined) {
      for (const held of theirs) this.add(held.record.event, held.record.file, held);
      return;
    }
    const ours = this.#pending;
    if (ours !== undefined) {
      this.#pending = undefined;
      this.#count = other.#count;
      this.#messageKey = other.#messageKey;
      for (const column of other.columns) this.#append(column);
      this.#plan();
      for (const held of ours) this.add(held.record.event, held.record.file, held);
      return;
    }
    for (const column of other.columns) {
      const own = this.columns[this.#byName.get(column.name) ?? -1];
      if (own === undefined) this.#append(column);
      else mergeColumns(own, column);
    }
  }

  number(name: string, value: number, unit: Quantity['unit']): void {
    const index = this.#indexOf(name);
    if (index < 0) return;
    this.#values[index] = value;
    if (this.#discovering) this.#setUnit(index, unit);
  }

  word(name: string, value: string): void {
    const index = this.#indexOf(name);
    if (index >= 0) this.#values[index] = value;
  }

  /** The index of the column for a name found in the text, or -1. */
  #indexOf(name: string): number {
    if (this.#discovering) return this.#discoverColumn(name, undefined, undefined);
    const next = this.columns[this.#next];
    if (next !== undefined && next.name === name) return this.#next++;
    const index = this.#byName.get(name);
    if (index === undefined) return -1;
    this.#next = index + 1;
    return index;
  }

  #append(column: Column): number {
    this.#byName.set(column.name, this.columns.length);
    return this.columns.push(column) - 1;
  }

  #setUnit(index: number, unit: Quantity['unit']): void {
    const column = this.columns[index];
    if (column !== undefined && unit !== '') column.unit = unit;
  }

  #discoverColumn(name: string, key: string | undefined, sub: string | undefined): number {
    const index = this.#byName.get(name);
    if (index !== undefined) return index;
    return this.columns.length >= MAX_COLUMNS ? -1 : this.#append(createColumn(name, key, sub));
  }

  /** Reads the attributes of a record, one level deep. */
  #discoverFields(record: RecordData): void {
    for (const { name, value, field } of valuesInAttributes(record)) {
      if (field === undefined || field.parent?.parent !== undefined || typeof field.value === 'boolean')
        continue;
      const [key, sub] = pathOf(field);
      const index = this.#discoverColumn(name, key, sub);
      if (index < 0) continue;
      this.#values[index] = typeof value === 'object' ? value.value : value;
      if (typeof value === 'object') this.#setUnit(index, value.unit);
    }
  }

  /** Finds the columns of the buffered records, or takes them from another stream, and collects their values. */
  #inferColumns(held: HeldLine[]): void {
    const key = `${this.#templateId} ${Object.keys(held[0]?.record.event.fields ?? {})}`;
    const layout = this.#layouts.get(key);
    const isKnown = layout !== undefined && 2 * layout.records > held.length;
    if (isKnown && layout.columns.length === 0) return;
    const pending = held.map(({ record }) => record);
    this.#messageKey = isKnown ? layout.messageKey : messageKeyOf(pending);
    const rows = isKnown ? this.#adopt(layout, pending) : this.#discover(pending);
    if (!isKnown) {
      const columns = this.columns.filter((column) => !isIgnored(column));
      this.#layouts.set(key, { columns, messageKey: this.#messageKey, records: held.length });
    }
    this.#plan();
    for (const [i, { event, file }] of pending.entries())
      this.#collect(rows[i] ?? [], this.#all?.indexes ?? [], event, file, true);
  }

  /** The columns are in the records' fields, and in their text if that varies or the fields do not. */
  #discover(pending: readonly KeptRecord[]): Value[][] {
    const hasFields = pending.some(({ event }) => event.fields !== undefined);
    const readsText = !hasFields || hasVaryingText(pending);
    const rows = this.#discoverRows(pending, readsText);
    if (
      readsText ||
      this.columns.some((column, i) => column.role !== 'none' && column.role !== 'key' && varies(rows, i))
    )
      return rows;
    this.columns.length = 0;
    this.#byName.clear();
    return this.#discoverRows(pending, true);
  }

  #adopt({ columns }: ColumnLayout, pending: readonly KeptRecord[]): Value[][] {
    const indexes = columns.map(({ name, key, sub, unit }) =>
      this.#append({ ...createColumn(name, key, sub), unit }),
    );
    const reading = this.#readingOf(indexes);
    const rows = pending.map((record) => {
      this.#values = [];
      this.#readFields(record.event, reading);
      if (reading.inText) this.#readText(wordsOf(record));
      return this.#values;
    });
    return this.#classify(pending, rows);
  }

  /** Creates and classifies the columns, and returns each record's values by column. */
  #discoverRows(pending: readonly KeptRecord[], readsText: boolean): Value[][] {
    const rows: Value[][] = [];
    this.#discovering = true;
    for (const record of pending) {
      this.#values = [];
      if (record.event.fields !== undefined) this.#discoverFields(record.event);
      if (readsText) scanFields(wordsOf(record), this);
      rows.push(this.#values);
    }
    this.#discovering = false;
    return this.#classify(pending, rows);
  }

  /** Each stream classifies its own values: what counts up in a client's log need not in the server's. */
  #classify(pending: readonly KeptRecord[], rows: Value[][]): Value[][] {
    const times = pending.map(({ event }) => event.timeMs);
    for (let i = 0; i < this.columns.length; i++) {
      const values = rows.map((row) => row[i]);
      const column = this.columns[i];
      if (column && isPartitionOffset(column, this.columns, rows)) column.role = 'none';
      else if (column) classifyColumn(column, values, times, this.#sequences);
    }
    return rows;
  }

  /** Decides which columns are read from which records. */
  #plan(): void {
    const where = (test: (column: Column) => unknown): number[] =>
      this.columns.flatMap((column, i) => (test(column) ? i : []));
    const all = where((column) => column.series ?? column.ids ?? column.recurringIds ?? column.shares);
    const ids = where((column) => column.ids ?? column.sequence);
    const inFields = ids.filter((index) => this.columns[index]?.key !== undefined);
    this.#all = all.length > 0 ? this.#readingOf(all) : undefined;
    this.#ids = [ids, inFields].filter(({ length }) => length > 0).map((some) => this.#readingOf(some));
    this.#values = new Array<Value>(this.columns.length).fill(undefined);
  }

  #readingOf(indexes: readonly number[]): Reading {
    const columns = indexes.flatMap((index) => this.columns[index] ?? []);
    const inText = columns.some(({ key }) => key === undefined);
    // A sequence is read in full, since a skipped value would look lost.
    const isFull = columns.some(
      ({ key, sequence }) => sequence !== undefined && (key === undefined || !inText),
    );
    const stride = Math.floor(this.#stride / IDS_PER_NUMBER[inText ? 'inText' : 'inField']);
    return { indexes, inText, stride: isFull ? 1 : Math.max(1, stride) };
  }

  /** Reads the known columns in fields into `#values`, and clears those in the text. */
  #readFields(event: RecordData, { indexes }: Reading): void {
    for (const index of indexes) {
      const { key, sub } = this.columns[index] ?? {};
      const value = key === undefined ? undefined : toValue(getField(event, key, sub));
      this.#values[index] = typeof value === 'object' ? value.value : value;
    }
  }

  #readText(words: SplitText): void {
    this.#next = 0;
    scanFields(words, this);
  }

  /** Adds one record's values to the columns' collectors. */
  #collect(
    values: readonly Value[],
    indexes: readonly number[],
    event: RecordData,
    file: string,
    sampled: boolean,
  ): void {
    const repeatedIn = this.#repeatedIn;
    if (repeatedIn.length > 0) repeatedIn.length = 0;
    let hasNew = false;
    for (let i = 0; i < indexes.length; i++) {
      const index = indexes[i] ?? 0;
      const value = values[index];
      const column = this.columns[index];
      if (value === undefined || column === undefined) continue;
      if (column.ids !== undefined) {
        const isNew = column.ids.add(hashId(value), event, file);
        if (isNew) hasNew = true;
        else if (isNew === false) repeatedIn.push(column.ids);
      }
      if (sampled && column.recurringIds !== undefined) column.recurringIds.add(hashId(value), event, file);
      if (sampled && column.shares !== undefined) column.shares.add(String(value), event, file);
      if (typeof value !== 'number') continue;
      if (column.sequence !== undefined) {
        hasNew ||= column.sequence.isNext(value);
        column.sequence.add(value, event, file);
      }
      if (sampled && column.series !== undefined) column.series.add(value * column.factor, event, file);
    }
    if (hasNew) for (const ids of repeatedIn) ids.repeatsWithNewValue++;
  }
}
