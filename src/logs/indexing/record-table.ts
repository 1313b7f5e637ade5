import { ShapeTable } from '../templates/record-shape.ts';

/** The label of a row that must be parsed: it holds several records, or its first line is not stored verbatim. */
export const IRREGULAR = 0;
/** In the column of process ids, which are stored plus one. */
const NO_PID = 0;

/**
 * The records of one block of a file, by column. It holds numbers and hashes only. A row covers the lines from its
 * record's first to the next row's.
 */
export interface RecordTable {
  rows: number;
  /** The byte offset and the line of each row, from 0 at the start of the block. `starts` has a last entry for its end. */
  starts: Uint32Array;
  lines: Uint32Array;
  /** Epoch milliseconds, or NaN. */
  times: Float64Array;
  /** Read with `pidAt`. */
  pids: Float64Array;
  /** Indexes into `shapeHashes` and `labelHashes`. */
  shapes: Uint32Array;
  labels: Uint32Array;
  shapeHashes: Float64Array;
  labelHashes: Float64Array;
}

export function pidAt({ pids }: RecordTable, row: number): number | undefined {
  const stored = pids[row] ?? NO_PID;
  return stored === NO_PID ? undefined : stored - 1;
}

/** A hash that rows refer to by its position in their table's dictionary. */
export interface Interned {
  readonly hash: number;
  /** The serial number of the last table that used it, and its position there. */
  table: number;
  position: number;
}

/** Gives each hash one `Interned`, so that adding a row needs no lookup. */
export class Interner {
  readonly #byHash = new ShapeTable<Interned>();

  get size(): number {
    return this.#byHash.size;
  }

  of(hash: number): Interned {
    let found = this.#byHash.get(hash);
    if (found === undefined) {
      found = { hash, table: -1, position: 0 };
      this.#byHash.add(hash, found);
    }
    return found;
  }
}

/** What a row says about its record. */
export interface RowValues {
  timeMs: number;
  pid: number | undefined;
  shape: Interned;
  label: Interned;
}

const FIRST_CAPACITY = 1_024;

/** Builds one table after another in the same memory. */
export class TableBuilder {
  rows = 0;
  #serial = 0;
  #starts = new Uint32Array(FIRST_CAPACITY);
  #lines = new Uint32Array(FIRST_CAPACITY);
  #times = new Float64Array(FIRST_CAPACITY);
  #pids = new Float64Array(FIRST_CAPACITY);
  #shapes = new Uint32Array(FIRST_CAPACITY);
  #labels = new Uint32Array(FIRST_CAPACITY);
  #shapeHashes: number[] = [];
  #labelHashes: number[] = [];

  /** Starts a new table. The previous one becomes invalid. */
  reset(): void {
    this.rows = 0;
    this.#serial++;
    this.#shapeHashes = [];
    this.#labelHashes = [Number.NaN];
  }

  /** Whether a row of this table has used a label. */
  hasLabel(label: Interned): boolean {
    return label.table === this.#serial;
  }

  add(start: number, line: number, { timeMs, pid, shape, label }: RowValues): void {
    const row = this.rows++;
    if (this.rows === this.#starts.length) this.#grow();
    this.#starts[row] = start;
    this.#lines[row] = line;
    this.#times[row] = timeMs;
    this.#pids[row] = pid === undefined ? NO_PID : pid + 1;
    this.#shapes[row] = shape.table === this.#serial ? shape.position : this.#enter(shape, this.#shapeHashes);
    this.#labels[row] = label.table === this.#serial ? label.position : this.#enter(label, this.#labelHashes);
  }

  markLastIrregular(): void {
    this.#labels[this.rows - 1] = IRREGULAR;
  }

  /** The table, valid until the next `reset`. `bytes` is the length of the block. */
  finish(bytes: number): RecordTable {
    const { rows } = this;
    this.#starts[rows] = bytes;
    return {
      rows,
      starts: this.#starts.subarray(0, rows + 1),
      lines: this.#lines.subarray(0, rows),
      times: this.#times.subarray(0, rows),
      pids: this.#pids.subarray(0, rows),
      shapes: this.#shapes.subarray(0, rows),
      labels: this.#labels.subarray(0, rows),
      shapeHashes: Float64Array.from(this.#shapeHashes),
      labelHashes: Float64Array.from(this.#labelHashes),
    };
  }

  #enter(value: Interned, dictionary: number[]): number {
    value.table = this.#serial;
    value.position = dictionary.push(value.hash) - 1;
    return value.position;
  }

  #grow(): void {
    const capacity = 2 * this.#starts.length;
    this.#starts = filled(new Uint32Array(capacity), this.#starts);
    this.#lines = filled(new Uint32Array(capacity), this.#lines);
    this.#times = filled(new Float64Array(capacity), this.#times);
    this.#pids = filled(new Float64Array(capacity), this.#pids);
    this.#shapes = filled(new Uint32Array(capacity), this.#shapes);
    this.#labels = filled(new Uint32Array(capacity), this.#labels);
  }
}

function filled<Column extends Uint32Array | Float64Array>(
  column: Column,
  values: ArrayLike<number>,
): Column {
  column.set(values);
  return column;
}

const WIDTHS = [Uint8Array, Uint16Array, Uint32Array, Float64Array] as const;
/** Each column has three header entries: its length, its type's index in `WIDTHS`, and the base of its values. */
const HEADER_ENTRIES = 3;
const COLUMNS = 8;
const HEADER_BYTES = COLUMNS * HEADER_ENTRIES * Float64Array.BYTES_PER_ELEMENT;

/**
 * Serializes a table in the machine's byte order. Each column is stored as offsets from its minimum in the narrowest
 * type that holds them, and positions as differences. A row takes 10 to 20 bytes.
 */
export function packTable(table: RecordTable): Uint8Array<ArrayBuffer> {
  const { times, pids, shapes, labels, shapeHashes, labelHashes } = table;
  const columns = [
    differences(table.starts),
    differences(table.lines),
    times,
    pids,
    new Float64Array(shapes),
    new Float64Array(labels),
    shapeHashes,
    labelHashes,
  ].map(narrow);
  const bytes = new Uint8Array(columns.reduce((sum, { values }) => sum + padded(values), HEADER_BYTES));
  const header = new Float64Array(bytes.buffer, 0, COLUMNS * HEADER_ENTRIES);
  let at = HEADER_BYTES;
  for (const [i, { values, width, base }] of columns.entries()) {
    header.set([values.length, width, base], i * HEADER_ENTRIES);
    bytes.set(new Uint8Array(values.buffer, values.byteOffset, values.byteLength), at);
    at += padded(values);
  }
  return bytes;
}

/** The inverse of `packTable`. `bytes` must start at a multiple of 8 in its buffer. */
export function unpackTable(bytes: Uint8Array): RecordTable {
  const buffer = bytes.buffer as ArrayBuffer;
  const header = new Float64Array(buffer, bytes.byteOffset, COLUMNS * HEADER_ENTRIES);
  let at = bytes.byteOffset + HEADER_BYTES;
  let entry = 0;
  const next = (): Float64Array => {
    const [length = 0, width = 0, base = 0] = header.subarray(entry, entry + HEADER_ENTRIES);
    const stored = new (WIDTHS[width] ?? Float64Array)(buffer, at, length);
    entry += HEADER_ENTRIES;
    at += padded(stored);
    const values = new Float64Array(stored);
    if (base !== 0) for (let i = 0; i < length; i++) values[i] = (values[i] ?? 0) + base;
    return values;
  };
  const [starts, lines, times, pids] = [runningSums(next()), runningSums(next()), next(), next()];
  const [shapes, labels] = [new Uint32Array(next()), new Uint32Array(next())];
  const [shapeHashes, labelHashes] = [next(), next()];
  return { rows: lines.length, starts, lines, times, pids, shapes, labels, shapeHashes, labelHashes };
}

function narrow(values: Float64Array): {
  values: ArrayBufferView & ArrayLike<number>;
  width: number;
  base: number;
} {
  let base = Number.POSITIVE_INFINITY;
  let max = Number.NEGATIVE_INFINITY;
  let areIntegers = values.length > 0;
  for (let i = 0; i < values.length && areIntegers; i++) {
    const value = values[i] ?? 0;
    if (value < base) base = value;
    if (value > max) max = value;
    areIntegers = Math.floor(value) === value;
  }
  const width = areIntegers ? [2 ** 8, 2 ** 16, 2 ** 32].findIndex((limit) => max - base < limit) : -1;
  const Column = WIDTHS[width];
  if (Column === undefined) return { values, width: WIDTHS.length - 1, base: 0 };
  const offsets = new Float64Array(values.length);
  for (let i = 0; i < values.length; i++) offsets[i] = (values[i] ?? 0) - base;
  return { values: new Column(offsets), width, base };
}

function padded({ byteLength }: ArrayBufferView): number {
  return Math.ceil(byteLength / 8) * 8;
}

function differences(ascending: Uint32Array): Float64Array {
  const steps = new Float64Array(ascending);
  for (let i = 1; i < steps.length; i++) steps[i] = (ascending[i] ?? 0) - (ascending[i - 1] ?? 0);
  return steps;
}

function runningSums(steps: Float64Array): Uint32Array {
  const sums = new Uint32Array(steps);
  for (let i = 1; i < sums.length; i++) sums[i] = (sums[i] ?? 0) + (sums[i - 1] ?? 0);
  return sums;
}
