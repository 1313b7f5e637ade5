/** The table of all records of an analysis. A row has a record's place, time, form and values, and no text. */

import type { LogEvent } from '../../../logs/event.ts';
import { isProblem } from '../../../logs/event.ts';
import { LazyEvent, parseAt, type RecordLabel, type RecordSource, retain } from '../../../logs/lazy-event.ts';
import type { RequestReader, ServedRequest } from '../../../logs/requests/served-request.ts';
import { mix, ShapeTable } from '../../../logs/templates/record-shape.ts';
import { LIMITS } from '../../read/limits.ts';
import { copyRecord, type KeptRecord } from '../statements/kept-record.ts';
import { isPicked } from './choose-rows.ts';
import { HeldRecords } from './held-records.ts';
import { Layout } from './layouts.ts';
import { LineSlots } from './line-slots.ts';
import { type RequestKind, RequestKinds } from './request-kinds.ts';
import { type RowFields, readFields } from './row-fields.ts';

/** A record counts as this many more rows if it had to be parsed for its values, or has a new kind of request. */
const COST = { parsed: 20, newKind: 4 };
/** Past the limit, the share of records that get a row halves with each such part of the limit. */
const THINNING_STEP = 1 / 32;
/** This many of the first records of a template on a node always get a row. */
const ALWAYS_HELD = { routine: 1, problem: 1_000 };
const MAX_LAYOUTS = 100_000;
const NEWLINE = 10;

/** What the scan knows of the records with one shape. */
export interface RowShape {
  readonly shape: number;
  readonly readRequest?: RequestReader | undefined;
}

/** What many rows have in common: their shape, and the fields that their values belong to. */
export interface RowForm extends Pick<RowShape, 'shape'>, Omit<RowFields, 'values'> {
  /** The kind and the duration of a request follow the values of its fields. */
  readonly mayBeRequest: boolean;
}

/** Where some rows are from. Those of a file without an index have no source. */
interface RowPlace {
  readonly file: string;
  readonly source: RecordSource | undefined;
  readonly label: RecordLabel | undefined;
  readonly hasTime: boolean;
}

/** A column of numbers that grows without copying. */
class Column {
  length = 0;
  readonly #chunks: (Float64Array | Uint32Array)[] = [];
  readonly #Chunk: Float64ArrayConstructor | Uint32ArrayConstructor;
  #last: Float64Array | Uint32Array = new Uint32Array(0);

  constructor(Chunk: Float64ArrayConstructor | Uint32ArrayConstructor) {
    this.#Chunk = Chunk;
  }

  push(value: number): void {
    const at = this.length++ & 0x3fff;
    if (at === 0) {
      this.#last = new this.#Chunk(0x4000);
      this.#chunks.push(this.#last);
    }
    this.#last[at] = value;
  }

  at(i: number): number {
    return this.#chunks[i >>> 14]?.[i & 0x3fff] ?? Number.NaN;
  }
}

export class RecordTable {
  /** The records that got no row. */
  thinned = 0;
  readonly #limit: number;
  #used = 0;
  /** The time of a record, or else that of the last one before it. */
  readonly #clocks = new Column(Float64Array);
  readonly #lines = new Column(Uint32Array);
  /** The bytes of an indexed record. `#starts` has the position in `#held` of any other. */
  readonly #starts = new Column(Float64Array);
  readonly #lengths = new Column(Uint32Array);
  readonly #placeIds = new Column(Uint32Array);
  readonly #formIds = new Column(Uint32Array);
  /** The position of a row's first value. */
  readonly #firsts = new Column(Uint32Array);
  readonly #values = new Column(Float64Array);
  readonly #places: RowPlace[] = [];
  readonly #forms: RowForm[] = [];
  readonly #held = new HeldRecords();
  readonly #requestKinds = new RequestKinds();
  /** The weights of the last rows: those that were added past the limit. */
  readonly #weights = new Column(Float64Array);
  readonly #placeIdsOf = new Map<RecordLabel | string, number[]>();
  readonly #formIdsOf = new Map<string, number>();
  #layouts = new ShapeTable<Layout>();
  readonly #slots = new LineSlots();
  readonly #read: number[] = [];
  readonly #records = new Map<number, KeptRecord>();

  /** @param limit 0 for a scan that needs no table */
  constructor(limit: number = LIMITS.rows) {
    this.#limit = limit;
  }

  get size(): number {
    return this.#lines.length;
  }

  /**
   * Adds the next record of a file, and returns its row. Undefined if it is left out.
   * @param ordinal how many records of its template came before it. The first always gets a row.
   */
  add(
    event: LogEvent,
    file: string,
    clockMs: number | undefined,
    shape: RowShape,
    ordinal: number,
  ): number | undefined {
    if (this.#used >= this.#limit) {
      const stride = this.#strideFor(event, ordinal);
      if (!isPicked(ordinal, stride)) {
        this.thinned++;
        return undefined;
      }
      this.#weights.push(stride);
    }
    const lazy = event instanceof LazyEvent ? event : undefined;
    const formId = this.#readValues(event, shape);
    this.#used++;
    this.#clocks.push(event.timeMs ?? clockMs ?? Number.NaN);
    this.#lines.push(event.line);
    this.#starts.push(lazy ? lazy.start : this.#held.add(event));
    this.#lengths.push(lazy ? lazy.end - lazy.start : 0);
    this.#placeIds.push(this.#placeIdOf(file, lazy, event.timeMs !== undefined));
    this.#formIds.push(formId);
    this.#firsts.push(this.#values.length);
    const count = this.#forms[formId]?.fields.length ?? 0;
    for (let i = 0; i < count; i++) this.#values.push(this.#read[i] ?? Number.NaN);
    if (shape.readRequest) this.#addRequest(shape.readRequest(event));
    return this.size - 1;
  }

  #addRequest(served: ServedRequest | undefined): void {
    const known = this.#requestKinds.all.length;
    const id = served === undefined ? -1 : this.#requestKinds.idOf(served);
    if (id === known) this.#used += COST.newKind;
    this.#values.push(id);
    this.#values.push(served?.durationMs ?? Number.NaN);
  }

  /** Past the limit, one of this many records like this one gets a row. */
  #strideFor({ level }: LogEvent, ordinal: number): number {
    if (ordinal < (isProblem(level) && this.#limit > 0 ? ALWAYS_HELD.problem : ALWAYS_HELD.routine)) return 1;
    return 2 ** (1 + Math.floor((this.#used / this.#limit - 1) / THINNING_STEP));
  }

  /** Fills `#read`, and returns the id of the form. */
  #readValues(event: LogEvent, shape: RowShape): number {
    const slots = this.#slots;
    if (event instanceof LazyEvent) {
      const { bytes, offset } = event.source.blockAround(event.start, event.end);
      const from = event.start - offset;
      const end = Math.min(event.end - offset, bytes.length);
      const stop = event.label.hasRest ? bytes.indexOf(NEWLINE, from) : -1;
      slots.read(bytes, from, stop < 0 ? end : stop);
    } else slots.readText(event.raw);
    const key = mix(shape.shape, slots.layout, 2 * slots.count + Number(shape.readRequest !== undefined));
    let layout = this.#layouts.get(key);
    if (layout?.form !== undefined && layout.read(slots, this.#read)) return layout.form;

    if (layout === undefined) {
      if (this.#layouts.size >= MAX_LAYOUTS) this.#layouts = new ShapeTable();
      layout = new Layout();
      this.#layouts.add(key, layout);
    }
    const parsed = readFields(retain(event));
    const formId = this.#formIdOf(parsed, shape);
    layout.learn(slots, parsed, formId, this.#read);
    if (event instanceof LazyEvent) this.#used += COST.parsed;
    return formId;
  }

  #formIdOf({ fields, events, parts }: RowFields, { shape, readRequest }: RowShape): number {
    const mayBeRequest = readRequest !== undefined;
    let key = `${shape} ${mayBeRequest} ${[...events]} ${[...parts]}`;
    for (const { role, name, unit, idForm = '' } of fields) key += `\0${role}${name} ${unit}${idForm}`;
    let id = this.#formIdsOf.get(key);
    if (id === undefined) {
      id = this.#forms.push({ shape, mayBeRequest, fields, events, parts }) - 1;
      this.#formIdsOf.set(key, id);
    }
    return id;
  }

  #placeIdOf(file: string, lazy: LazyEvent | undefined, hasTime: boolean): number {
    // Each reading of a file has labels of its own.
    const key = lazy?.label ?? file;
    let ids = this.#placeIdsOf.get(key);
    if (ids === undefined) {
      ids = [false, true].map(
        (timed) => this.#places.push({ file, source: lazy?.source, label: lazy?.label, hasTime: timed }) - 1,
      );
      this.#placeIdsOf.set(key, ids);
    }
    return ids[Number(hasTime)] ?? 0;
  }

  /** The time of a record, or else that of the last one before it. NaN if there is none. */
  clockOf(row: number): number {
    return this.#clocks.at(row);
  }

  timeOf(row: number): number | undefined {
    return this.#placeOf(row).hasTime ? this.#clocks.at(row) : undefined;
  }

  fileOf(row: number): string {
    return this.#placeOf(row).file;
  }

  lineOf(row: number): number {
    return this.#lines.at(row);
  }

  formOf(row: number): RowForm {
    return this.#forms[this.#formIds.at(row)] ?? missing(row);
  }

  /** The number, or the hash of the word, in a field of the row's form. */
  valueAt(row: number, field: number): number {
    return this.#values.at(this.#firsts.at(row) + field);
  }

  /** The request that a row reports, if any. Rows share these objects. */
  requestOf(row: number): RequestKind | undefined {
    const { mayBeRequest, fields } = this.formOf(row);
    return mayBeRequest ? this.#requestKinds.all[this.valueAt(row, fields.length)] : undefined;
  }

  /** The duration of that request, or NaN. */
  durationOf(row: number): number {
    return this.valueAt(row, this.formOf(row).fields.length + 1);
  }

  /** How many records a row stands for. It is above 1 only past the limit. */
  weightOf(row: number): number {
    const at = row - (this.size - this.#weights.length);
    return at < 0 ? 1 : this.#weights.at(at);
  }

  isIndexed(row: number): boolean {
    return this.#placeOf(row).source !== undefined;
  }

  /** A value as the record has it. This parses the record. */
  textOf(row: number, field: number): string {
    const { fields } = this.formOf(row);
    const parsed = readFields(retain(this.event(row)));
    const { role, name } = fields[field] ?? {};
    return String(
      parsed.values[parsed.fields.findIndex((one) => one.role === role && one.name === name)] ?? '',
    );
  }

  /** The record of a row. An indexed one is read and parsed only as far as it is used. */
  event(row: number): LogEvent {
    const { source, label } = this.#placeOf(row);
    const start = this.#starts.at(row);
    if (source === undefined || label === undefined) return this.#held.at(start) ?? missing(row);
    source.seek(start);
    const event = new LazyEvent(source, label);
    event.moveTo(start, start + this.#lengths.at(row), this.lineOf(row), label);
    event.timeMs = this.timeOf(row);
    event.shape = this.formOf(row).shape;
    return event;
  }

  /** The parsed record of a row. The same row gives the same object. */
  record(row: number): KeptRecord {
    let record = this.#records.get(row);
    if (record === undefined) {
      const event = this.event(row);
      record = copyRecord(event instanceof LazyEvent ? parseAt(event) : event, this.fileOf(row));
      this.#records.set(row, record);
    }
    return record;
  }

  /** Some rows by time. Those without one come first, and the order of rows with equal times stays. */
  inTimeOrder(rows: readonly number[]): readonly number[] {
    const timeOf = (row: number | undefined): number => (row === undefined ? 0 : (this.timeOf(row) ?? 0));
    return rows.every((row, i) => timeOf(rows[i - 1]) <= timeOf(row))
      ? rows
      : rows.toSorted((a, b) => timeOf(a) - timeOf(b));
  }

  #placeOf(row: number): RowPlace {
    return this.#places[this.#placeIds.at(row)] ?? missing(row);
  }
}

function missing(row: number): never {
  throw new Error(`the table has no row ${row}`);
}
