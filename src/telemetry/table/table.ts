/**
 * The one store of log records: a row for each, in typed arrays. Text stays in the files, and is found by offset.
 *
 * A record is one log entry with its further lines, such as a stack trace. A form is a group of records that differ
 * only in their variable parts, called slots: `17` in `job 17 failed`. A row stores its form and the values of its
 * slots. A stream is the records of one file that name the same writer. An envelope is what a collector such as Docker
 * wraps around a line.
 */

import type { Period } from '#common/interval';
import type { Content } from '#formats/files/content';
import type { FileReport, Level, LogEvent, LogFile, StrayTime } from '#formats/logs/event';
import { KeptRecords } from './kept-records.ts';
import type { RecordPipeline } from './scan/record-pipeline.ts';
import type { ReportMarkup } from './xml-reports.ts';

export interface TableLimits {
  /** Reading stops at this many records. A gibibyte of 54-byte lines fits. */
  rows: number;
  /** Further records still get rows, but share a form by level, and have no values. */
  forms: number;
}

export const TABLE_LIMITS: TableLimits = { rows: 20_000_000, forms: 200_000 };

/** A variable word of a line, or a member of a JSON object. */
export interface Slot {
  /** Its position among the variable words of its line. */
  readonly index: number;
  /** The dotted name of a JSON member whose whole value it is. */
  readonly member: string | undefined;
  /** Whether the rows hold its number. Otherwise they hold a 52-bit hash of its text, or an amount that `parseAmount` read. */
  readonly isNumber: boolean;
  /**
   * Set for a word without a digit: its position among such words, and whether it names a value. Other forms may have the
   * same word fixed, so its values do not tell which records have it.
   */
  readonly word: { readonly position: number; readonly isKey: boolean } | undefined;
}

/** What all records have in common that differ only in their variable words. */
export interface Form {
  readonly id: number;
  readonly level: Level | undefined;
  readonly format: string;
  /** An HTTP status of 400 or more. */
  readonly status: number | undefined;
  /** The message of its first record, shortened and not masked. It has `0` for each word that is a slot. */
  readonly message: string;
  /** For structured records without a message: each key, with its value if that may be one of few. */
  readonly members: ReadonlyMap<string, string | undefined> | undefined;
  /** The lines of its first record that name the exception and its deepest cause. Not masked. */
  readonly exception: string | undefined;
  /**
   * The deepest cause. It ends with the failure that only a further line states (`innerFailureOf`), if there is one.
   */
  readonly cause: string | undefined;
  /** Whether the fixed words of its first line are worded as a failure. */
  readonly isWorded: boolean;
  /** How many further lines of each record state a failure. */
  readonly failureLines: number;
  /** How many of those are neither its exception nor its cause. */
  readonly otherFailureLines: number;
  /** What each of a row's values is. The time is not among them. */
  readonly slots: readonly Slot[];
  /** Whether each record is one line, whose fixed words and values determine all that the parsers find in it. */
  readonly isScanned: boolean;
  /** Whether its records may have further lines, such as a stack trace. */
  readonly hasRest: boolean;
  /** Whether its records have more lines than were read. */
  readonly isCut: boolean;
  /** Whether each record is a JSON object without an envelope, so that its members are its fields. */
  readonly isPlainJson: boolean;
  /** Whether it stands for all records beyond the limit on forms that have its level. */
  readonly isOverflow: boolean;
}

/** Whether the records of a form differ in a word without a digit. */
export function hasWordSlots({ slots }: Form): boolean {
  return slots.some(({ word }) => word !== undefined);
}

/** Whether the records of a form differ in the names of their fields. */
export function hasVariableKeys({ slots }: Form): boolean {
  return slots.some(({ word }) => word?.isKey);
}

/** What records say about who wrote them. */
export type Writer = Pick<LogEvent, 'node' | 'resource' | 'origin' | 'program'>;

/** The records of one file that name the same writer. */
export interface Stream extends Writer {
  /** See `LogEvent`. */
  readonly isWrapped: boolean;
  readonly file: TableFile;
  /** What `node_from` captures in their lines. */
  readonly given?: string;
}

/** A file, as far as it was read. Its rows are consecutive, and their offsets do not decrease. */
export interface TableFile {
  readonly log: LogFile;
  /** Its text as UTF-8, which is what offsets refer to. */
  text: Content;
  firstRow: number;
  endRow: number;
  /** The first line of each record that was dropped because another file has it too. */
  copies?: number[];
  /** Where the text of its last row ends. */
  endOffset: number;
  isNewestFirst: boolean;
  /** Set for a test report in XML. */
  markup?: ReportMarkup | undefined;
  /** By row, the times that the records around them contradict. The table has the time of a neighbor in their place. */
  strays?: ReadonlyMap<number, StrayTime>;
  /** How its records were parsed, and are parsed again. */
  pipeline: RecordPipeline;
  /** Set once it has been read to its end, or as far as it can be. */
  report: FileReport | undefined;
}

/** The step from a row of a file to the row of the next newer record. The rows of a reversed file are in time order. */
export function stepInTime({ isNewestFirst, pipeline }: TableFile): 1 | -1 {
  return isNewestFirst && !pipeline.context.isReversed ? -1 : 1;
}

/** Columns start at the size that these typical densities suggest. Memory that is never written costs nothing. */
const BYTES_PER_ROW = 60;
const BYTES_PER_VALUE = 10;
const MIN_CAPACITY = 256;

export class Table {
  rows = 0;
  /** Milliseconds since the epoch, as the record states them unless that is a stray time. NaN if it has no time. */
  time: Float64Array;
  /** Where parsing must start to get the record. The records of one JSON document share it. */
  offset: Float64Array;
  line: Uint32Array;
  /** Indexes into `forms` and `streams`. */
  form: Uint32Array;
  stream: Uint32Array;
  /** Where a row's values start in `values`. Its form says how many there are. */
  valuesAt: Uint32Array;
  values: Float64Array;
  readonly forms: Form[] = [];
  readonly streams: Stream[] = [];
  readonly files: TableFile[] = [];
  readonly kept = new KeptRecords();
  readonly limits: TableLimits;
  #valueCount = 0;

  /** @param bytes the size of the input */
  constructor(bytes: number, limits: TableLimits = TABLE_LIMITS) {
    const capacity = Math.min(limits.rows, Math.ceil(bytes / BYTES_PER_ROW)) + MIN_CAPACITY;
    this.limits = limits;
    this.time = new Float64Array(capacity);
    this.offset = new Float64Array(capacity);
    this.line = new Uint32Array(capacity);
    this.form = new Uint32Array(capacity);
    this.stream = new Uint32Array(capacity);
    this.valuesAt = new Uint32Array(capacity);
    this.values = new Float64Array((capacity * BYTES_PER_ROW) / BYTES_PER_VALUE);
  }

  /**
   * @param scanned the values of all variable words of the record, of which its form's slots are kept
   * @param rest see `restOf`
   */
  add(
    timeMs: number,
    offset: number,
    line: number,
    form: Form,
    stream: number,
    scanned: Float64Array,
    rest: number = 0,
  ): void {
    const { slots } = form;
    const row = this.rows++;
    const first = this.#valueCount;
    if (row === this.time.length) this.#growRows();
    if (first + slots.length >= this.values.length) this.values = doubled(this.values, Float64Array);
    this.time[row] = timeMs;
    this.offset[row] = offset;
    this.line[row] = line;
    this.form[row] = form.id;
    this.stream[row] = stream;
    this.valuesAt[row] = first;
    const { values } = this;
    for (let i = 0; i < slots.length; i++) values[first + i] = scanned[slots[i]?.index ?? 0] ?? 0;
    this.#valueCount = first + slots.length;
    if (form.hasRest) values[this.#valueCount++] = rest;
  }

  /** Drops the rows from `rows` on. */
  truncate(rows: number): void {
    if (rows >= this.rows) return;
    this.#valueCount = this.valuesAt[rows] ?? 0;
    this.kept.remove(rows, this.rows);
    this.rows = rows;
  }

  /** Removes some rows, which renumbers the later ones. The scan must have ended. */
  dropCopies(copies: ReadonlySet<number>): void {
    const { time, offset, line, form, stream, valuesAt } = this;
    const isCopy = new Uint8Array(this.rows);
    for (const row of copies) isCopy[row] = 1;
    this.kept.drop(isCopy);
    this.rows = 0;
    for (const file of this.files) {
      const { firstRow, endRow } = file;
      file.firstRow = this.rows;
      const lines = file.copies ?? [];
      for (let row = firstRow; row < endRow; row++) {
        if (isCopy[row] === 1) lines.push(line[row] ?? 0);
        else this.rows++;
      }
      file.endRow = this.rows;
      if (lines.length > 0) file.copies = lines;
    }
    for (const column of [time, offset, line, form, stream, valuesAt])
      for (let [from, to] = [0, 0]; to < this.rows; from++)
        if (isCopy[from] === 0) column[to++] = column[from] ?? 0;
  }

  timeOf(row: number): number {
    return this.time[row] ?? Number.NaN;
  }

  isWrittenBefore(row: number, other: number): boolean {
    const file = this.fileOf(row);
    return stepInTime(file) < 0 && file === this.fileOf(other) ? row > other : row < other;
  }

  formOf(row: number): Form {
    return entry(this.forms, this.form[row]);
  }

  streamOf(row: number): Stream {
    return entry(this.streams, this.stream[row]);
  }

  fileOf(row: number): TableFile {
    return this.streamOf(row).file;
  }

  /** The value of a row for the slot at a position in its form's `slots`. */
  valueAt(row: number, position: number): number {
    return this.values[(this.valuesAt[row] ?? 0) + position] ?? Number.NaN;
  }

  /** Rows of one form that agree in this number have the same further lines. It is 0 if they have none. */
  restOf(row: number): number {
    const { hasRest, slots } = this.formOf(row);
    return hasRest ? this.valueAt(row, slots.length) : 0;
  }

  /** Counts the rows by form or by stream. A form or a stream may have none. */
  occurrences(column: 'form' | 'stream'): Uint32Array {
    const ids = this[column];
    const size = column === 'form' ? this.forms.length : this.streams.length;
    const counts = new Uint32Array(size);
    for (let row = 0; row < this.rows; row++) {
      const id = ids[row] ?? 0;
      counts[id] = (counts[id] ?? 0) + 1;
    }
    return counts;
  }

  /** The earliest and the latest time of some rows. Undefined if none has a time. */
  period(firstRow: number = 0, endRow: number = this.rows): Period | undefined {
    let [startMs, endMs] = [Infinity, -Infinity];
    for (let row = firstRow; row < endRow; row++) {
      const timeMs = this.timeOf(row);
      if (timeMs < startMs) startMs = timeMs;
      if (timeMs > endMs) endMs = timeMs;
    }
    return startMs <= endMs ? { startMs, endMs } : undefined;
  }

  /** About how much memory the table takes. A value is a double of 8 bytes. */
  get bytes(): number {
    const entries = this.forms.length + this.streams.length;
    return this.rows * ROW_BYTES + this.#valueCount * 8 + entries * ENTRY_BYTES + this.kept.bytes;
  }

  #growRows(): void {
    this.time = doubled(this.time, Float64Array);
    this.offset = doubled(this.offset, Float64Array);
    this.line = doubled(this.line, Uint32Array);
    this.form = doubled(this.form, Uint32Array);
    this.stream = doubled(this.stream, Uint32Array);
    this.valuesAt = doubled(this.valuesAt, Uint32Array);
  }
}

/** A row's entries in the columns: two of 8 bytes, and four of 4. */
const ROW_BYTES = 32;
/** The estimated size of a form with its message and its shortcut, or of a stream with its names. */
const ENTRY_BYTES = 600;

function doubled<Column extends Float64Array | Uint32Array>(
  column: Column,
  Type: new (length: number) => Column,
): Column {
  const larger = new Type(column.length * 2);
  larger.set(column);
  return larger;
}

function entry<Entry>(entries: readonly Entry[], id: number | undefined): Entry {
  const found = entries[id ?? -1];
  if (found === undefined) throw new RangeError('the table has no such row');
  return found;
}
