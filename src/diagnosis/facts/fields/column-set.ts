import type { Quantity } from '../../../common/quantity.ts';
import { pathOf } from '../../../logs/fields/attributes.ts';
import { namedValues, toValue } from '../../../logs/fields/record-values.ts';
import { type FieldSink, scanFields } from '../../../logs/fields/text-fields.ts';
import { getField } from '../../../logs/lazy-event.ts';
import {
  type Column,
  classifyColumn,
  createColumn,
  isPartitionOffset,
  markSampled,
  mergeColumns,
  varies,
} from './column.ts';
import { hashId, type IdSet } from './id-set.ts';
import type { Sequence } from './sequence.ts';
import { isPicked } from './series.ts';
import { copyRecord, hasVaryingText, type KeptRecord, type RecordData, type Value } from './values.ts';

/** The records of a log of this size are sampled. */
const LONG_LOG_BYTES = 32 * 1024 * 1024;
/** The stride of a long log doubles with its size, so that about this many bytes of records are parsed for numbers. */
const SAMPLED_BYTES = 16 * 1024 * 1024;
const MAX_LONG_STRIDE = 256;
/** From this stride on, ids in fields are sampled too. Sequences are always read in full. */
const VERY_LONG_STRIDE = 16;
/**
 * Numbers are read from every record up to this count, then from every second, every third, and finally every
 * eighth.
 */
const SAMPLING_STEP = 500;
const MAX_STRIDE = 8;
/** In a long log, every message up to this count is searched for ids, then blocks of this size at growing distances. */
const TEXT_BLOCK = 256;

/** Numbers are read from one in this many records of a long log. 1 if the log is not long. */
export function strideFor(bytes: number): number {
  if (bytes < LONG_LOG_BYTES) return 1;
  return Math.min(MAX_LONG_STRIDE, Math.max(MAX_STRIDE, 2 ** Math.ceil(Math.log2(bytes / SAMPLED_BYTES))));
}

/** Whether numbers are read from the `count`th record of a template. */
function isSampled(count: number, sparse: boolean, stride: number): boolean {
  if (sparse) return isPicked(count, Math.max(MAX_STRIDE, stride));
  return isPicked(count, Math.min(MAX_STRIDE, 1 + Math.floor(count / SAMPLING_STEP)));
}

/**
 * Whether a record's text is skipped in the search for ids. Short logs skip nothing, because queue detection needs
 * every id.
 */
function isBetweenBlocks(count: number, sparse: boolean): boolean {
  return sparse && count > TEXT_BLOCK && (count >> 8) % (1 + Math.floor(count / TEXT_BLOCK)) !== 0;
}

/** The number of records that are buffered to infer a template's columns. */
export const WARM_UP = 20;
/** A template with fewer records gets no columns. */
const MIN_RECORDS = 4;
const MAX_COLUMNS = 16;
/** Infers the fields of one template from its first records, then collects their values. */
export class ColumnSet implements FieldSink {
  readonly columns: Column[] = [];
  readonly #sequences: Map<string, Sequence>;
  readonly #stride: number;
  readonly #byName = new Map<string, number>();
  #pending: KeptRecord[] | undefined = [];
  #discovering = false;
  #values: Value[] = [];
  #count = 0;
  /** Whether records were skipped in the search for ids. */
  #hasSkipped = false;
  /** The columns read from sampled records, and those read from every record. */
  #all: number[] = [];
  #always: number[] = [];
  /** Whether each of these lists has a column in the message text. */
  #allInText = false;
  #alwaysInText = false;
  #readsIdsInBlocks = false;
  /** The id sets that already contained the current record's id. */
  readonly #repeatedIn: IdSet[] = [];
  /** The column expected next in the text, since a template has its values in a fixed order. */
  #next = 0;

  /**
   * @param sequences the stream's sequences by name, shared by its templates
   * @param stride see `strideFor`. In a long log, the message text of structured records with usable fields is skipped.
   */
  constructor(sequences: Map<string, Sequence>, stride = 1) {
    this.#sequences = sequences;
    this.#stride = stride;
  }

  add(event: RecordData, file: string, sparse = false): void {
    if (this.#pending !== undefined) {
      this.#pending.push(copyRecord(event, file));
      if (this.#pending.length >= WARM_UP) this.finishWarmUp();
      return;
    }
    if (this.#all.length === 0) return;
    const count = ++this.#count;
    const sampled = isSampled(count, sparse, this.#stride);
    const indexes = sampled ? this.#all : this.#always;
    if (indexes.length === 0) return;
    const inText = sampled ? this.#allInText : this.#alwaysInText;
    if ((inText || this.#readsIdsInBlocks) && !sampled && this.#skips(count, sparse)) return;
    for (let i = 0; i < indexes.length; i++) this.#values[indexes[i] ?? 0] = undefined;
    this.#readFields(event, indexes);
    if (inText) {
      this.#next = 0;
      scanFields(event.message, this);
    }
    this.#collect(this.#values, indexes, event, file, sampled);
  }

  /** Infers the columns from the records buffered so far. Call it before reading `columns`. */
  finishWarmUp(): void {
    const pending = this.#pending;
    if (pending === undefined) return;
    if (pending.length >= MIN_RECORDS) this.#inferColumns(pending);
    this.#pending = undefined;
  }

  /** Merges another collector's columns for the same template. */
  merge(other: ColumnSet): void {
    const theirs = other.#pending;
    if (theirs !== undefined) {
      for (const { event, file } of theirs) this.add(event, file);
      return;
    }
    const ours = this.#pending;
    if (ours !== undefined) {
      this.#pending = undefined;
      this.#count = other.#count;
      for (const column of other.columns) this.#append(column);
      this.#plan();
      for (const { event, file } of ours) this.add(event, file);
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
    for (const { name, value, field } of namedValues(record)) {
      if (field === undefined || field.parent?.parent !== undefined || typeof field.value === 'boolean')
        continue;
      const [key, sub] = pathOf(field);
      const index = this.#discoverColumn(name, key, sub);
      if (index < 0) continue;
      this.#values[index] = typeof value === 'object' ? value.value : value;
      if (typeof value === 'object') this.#setUnit(index, value.unit);
    }
  }

  /** Infers the columns from the buffered records' fields, or else from their text, and collects their values. */
  #inferColumns(pending: readonly KeptRecord[]): void {
    const hasFields = pending.some(({ event }) => event.fields !== undefined);
    let rows = hasFields ? this.#discoverRows(pending, this.#stride === 1 && hasVaryingText(pending)) : [];
    if (
      !this.columns.some((column, i) => column.role !== 'none' && column.role !== 'key' && varies(rows, i))
    ) {
      this.columns.length = 0;
      this.#byName.clear();
      rows = this.#discoverRows(pending, true);
    }
    this.#plan();
    for (let i = 0; i < rows.length; i++) {
      const { event, file } = pending[i] ?? {};
      if (event !== undefined && file !== undefined)
        this.#collect(rows[i] ?? [], this.#all, event, file, true);
    }
  }

  /** Creates and classifies the columns, and returns each record's values by column. */
  #discoverRows(pending: readonly KeptRecord[], readsText: boolean): Value[][] {
    const rows: Value[][] = [];
    this.#discovering = true;
    for (const { event } of pending) {
      this.#values = [];
      if (event.fields !== undefined) this.#discoverFields(event);
      if (readsText) scanFields(event.message, this);
      rows.push(this.#values);
    }
    this.#discovering = false;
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
    this.#readsIdsInBlocks =
      this.#stride >= VERY_LONG_STRIDE && this.columns.every(({ sequence }) => sequence === undefined);
    this.#values = new Array<Value>(this.columns.length).fill(undefined);
  }

  /**
   * Whether a record lies between two blocks that are searched for ids. The first skip marks the columns as
   * sampled.
   */
  #skips(count: number, sparse: boolean): boolean {
    if (!isBetweenBlocks(count, sparse)) return false;
    if (!this.#hasSkipped)
      for (const index of this.#always) markSampled(this.columns[index], this.#readsIdsInBlocks);
    this.#hasSkipped = true;
    return true;
  }

  /** Reads the known columns of a structured record. */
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
