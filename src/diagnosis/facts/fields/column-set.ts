import type { Quantity } from '../../../common/quantity.ts';
import { pathOf } from '../../../logs/fields/attributes.ts';
import { toValue, valuesInAttributes } from '../../../logs/fields/record-values.ts';
import { type FieldSink, scanFields } from '../../../logs/fields/text-fields.ts';
import { splitWords } from '../../../logs/fields/words.ts';
import { getField } from '../../../logs/lazy-event.ts';
import {
  type Column,
  classifyColumn,
  createColumn,
  isPartitionOffset,
  mergeColumns,
  varies,
} from './column.ts';
import { hashId, type IdSet } from './id-set.ts';
import type { Sequence } from './sequence.ts';
import { isPicked } from './series.ts';
import {
  type HeldLine,
  hasVaryingText,
  holdLine,
  type KeptRecord,
  type RecordData,
  readHeld,
  type Value,
  wordsOf,
} from './values.ts';

/**
 * Numbers are read from every record up to this count, then from every second, every third, and finally every eighth.
 * In a sampled log the distance grows faster, up to the log's stride.
 */
const SAMPLING_STEP = { whole: 500, sampled: 2 };
const MAX_WHOLE_STRIDE = 8;
/** In a sampled log, ids are read in blocks of this many records, so that one meets its repeats. */
const ID_BLOCK = 256;
/** Ids are read from this many times as many records as numbers are. A field is cheaper to read than a message. */
const IDS_PER_NUMBER = { inText: 2, inField: 8 };

/** Whether numbers are read from the `count`th record of a template. */
function isSampled(count: number, stride: number): boolean {
  const whole = Math.min(MAX_WHOLE_STRIDE, 1 + Math.floor(count / SAMPLING_STEP.whole));
  return isPicked(count, Math.max(whole, Math.min(stride, 1 + Math.floor(count / SAMPLING_STEP.sampled))));
}

/** Where the values of a template are. One stream finds that out for all. */
interface ColumnLayout {
  columns: readonly Pick<Column, 'name' | 'key' | 'sub' | 'unit'>[];
  /** The number of records that it was learned from. */
  records: number;
}

/** By template, the keys of its fields, and whether the log is read whole. */
export type ColumnLayouts = Map<string, ColumnLayout>;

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
  /** The columns read from sampled records, and those read from every record. */
  #all: number[] = [];
  #always: number[] = [];
  /** Whether each of these lists has a column in the message text. */
  #allInText = false;
  #alwaysInText = false;
  /** Ids are read from one block in this many. */
  #idStride = 1;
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

  add(event: RecordData, file: string): void {
    if (this.#pending !== undefined) {
      this.#pending.push(holdLine(event, file));
      if (this.#pending.length >= WARM_UP) this.finishWarmUp();
      return;
    }
    if (this.#all.length === 0) return;
    const count = ++this.#count;
    const sampled = isSampled(count, this.#stride);
    const indexes = sampled ? this.#all : this.#always;
    if (indexes.length === 0) return;
    const inText = sampled ? this.#allInText : this.#alwaysInText;
    if (!sampled && this.#skips(count)) return;
    this.#read(event, indexes, inText);
    this.#collect(this.#values, indexes, event, file, sampled);
  }

  /** Infers the columns from the records buffered so far. Call it before reading `columns`. */
  finishWarmUp(): void {
    const pending = this.#pending;
    if (pending === undefined) return;
    if (pending.length >= Math.min(WARM_UP, MIN_RECORDS * this.#stride))
      this.#inferColumns(readHeld(pending));
    this.#pending = undefined;
  }

  /** Merges another collector's columns for the same template. */
  merge(other: ColumnSet): void {
    const theirs = other.#pending;
    if (theirs !== undefined) {
      for (const { event, file } of readHeld(theirs)) this.add(event, file);
      return;
    }
    const ours = this.#pending;
    if (ours !== undefined) {
      this.#pending = undefined;
      this.#count = other.#count;
      for (const column of other.columns) this.#append(column);
      this.#plan();
      for (const { event, file } of readHeld(ours)) this.add(event, file);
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
  #inferColumns(pending: readonly KeptRecord[]): void {
    const key = `${this.#templateId} ${this.#isWhole} ${Object.keys(pending[0]?.event.fields ?? {})}`;
    const layout = this.#layouts.get(key);
    const isKnown = layout !== undefined && 2 * layout.records > pending.length;
    const rows = isKnown ? this.#adopt(layout, pending) : this.#discover(pending);
    if (!isKnown) this.#layouts.set(key, { columns: [...this.columns], records: pending.length });
    this.#plan();
    for (let i = 0; i < rows.length; i++) {
      const { event, file } = pending[i] ?? {};
      if (event !== undefined && file !== undefined)
        this.#collect(rows[i] ?? [], this.#all, event, file, true);
    }
  }

  /** Whether the log fits its share of the budget, so that no record is skipped for its sake. */
  get #isWhole(): boolean {
    return this.#stride === 1;
  }

  /** The columns are in the records' fields, or else in their text. A log that is read whole has both. */
  #discover(pending: readonly KeptRecord[]): Value[][] {
    const hasFields = pending.some(({ event }) => event.fields !== undefined);
    const rows = hasFields ? this.#discoverRows(pending, this.#isWhole && hasVaryingText(pending)) : [];
    if (this.columns.some((column, i) => column.role !== 'none' && column.role !== 'key' && varies(rows, i)))
      return rows;
    this.columns.length = 0;
    this.#byName.clear();
    return this.#discoverRows(pending, true);
  }

  #adopt({ columns }: ColumnLayout, pending: readonly KeptRecord[]): Value[][] {
    const indexes = columns.map(({ name, key, sub, unit }) =>
      this.#append({ ...createColumn(name, key, sub), unit }),
    );
    const inText = columns.some(({ key }) => key === undefined);
    const rows = pending.map(({ event }) => {
      this.#values = [];
      this.#read(event, indexes, inText);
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

  /** Decides which columns are read from every record and which from sampled ones. */
  #plan(): void {
    this.#all = [];
    this.#always = [];
    for (let i = 0; i < this.columns.length; i++) {
      const column = this.columns[i];
      const kept = column?.ids ?? column?.recurringIds ?? column?.shares;
      if (column === undefined || column.role === 'none' || (column.role === 'key' && !kept)) continue;
      this.#all.push(i);
      if (column.ids !== undefined || column.sequence !== undefined) this.#always.push(i);
    }
    const isText = (index: number) => this.columns[index]?.key === undefined;
    this.#allInText = this.#all.some(isText);
    this.#alwaysInText = this.#always.some(isText);
    const stride = Math.floor(this.#stride / IDS_PER_NUMBER[this.#alwaysInText ? 'inText' : 'inField']);
    // A sequence is read in full, since a skipped value would look lost.
    this.#idStride = this.columns.some(({ sequence }) => sequence) ? 1 : Math.max(1, stride);
    this.#values = new Array<Value>(this.columns.length).fill(undefined);
  }

  /** Whether a record lies between two blocks that are searched for ids. The first one marks the ids as sampled. */
  #skips(count: number): boolean {
    if (Math.floor(count / ID_BLOCK) % this.#idStride === 0) return false;
    if (count < 2 * ID_BLOCK) for (const { ids } of this.columns) if (ids !== undefined) ids.sampled = true;
    return true;
  }

  /** Reads known columns into `#values`. */
  #read(event: RecordData, indexes: readonly number[], inText: boolean): void {
    for (let i = 0; i < indexes.length; i++) this.#values[indexes[i] ?? 0] = undefined;
    this.#readFields(event, indexes);
    if (!inText) return;
    this.#next = 0;
    scanFields(splitWords(event.message), this);
  }

  #readFields(event: RecordData, indexes: readonly number[]): void {
    for (let i = 0; i < indexes.length; i++) {
      const index = indexes[i] ?? 0;
      const column = this.columns[index];
      if (column === undefined || column.key === undefined) continue;
      const raw = getField(event, column.key, column.sub);
      if (typeof raw === 'number') this.#values[index] = raw;
      else {
        const value = toValue(raw);
        this.#values[index] = typeof value === 'object' ? value.value : value;
      }
    }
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
