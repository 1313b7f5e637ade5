import type { LogEvent } from '../../logs/event.ts';
import type { FastPathParser } from '../../logs/fast-path.ts';
import { LazyEvent, type LineHead } from '../../logs/fast-path.ts';
import type { FormatContext } from '../../logs/formats/format.ts';
import { findHeadMembers, type HeadMembers } from '../../logs/formats/json/envelopes.ts';
import { roleOfKey } from '../../logs/formats/json/keys.ts';
import { JsonLayouts, JsonValues, type Path } from '../../logs/formats/json/layouts.ts';
import type { Member } from '../../logs/formats/json/members.ts';
import { isObject, type JsonObject, parseJson } from '../../logs/formats/json/parse.ts';
import { parsePid, timeOfValue } from '../../logs/formats/json/record.ts';
import { TimestampLayout } from '../../logs/times/timestamp-layout.ts';
import { type KeptTokens, shapeOf, shapeOfBytes } from '../../templates/shape.ts';
import { hasShapeNumbers, isShapeNumber, isShapePath, mix, ShapeTable } from '../record-shape.ts';

type Labels = Pick<LogEvent, 'level' | 'node' | 'format'>;

/** What is known about the lines of one JSON layout. */
interface Layout {
  paths: readonly Path[];
  head: JsonHeader | undefined;
  labels: ShapeTable<Labels>;
}

/** The result of looking up one line. */
interface LineState<K> {
  event: LazyEvent;
  info: K | undefined;
  /** What must be learned from a full parse: the data of its shape, or its labels and perhaps its layout. */
  missing: 'info' | 'labels' | undefined;
  shape: number;
}

const MAX_SHAPES = 100_000;
/** The lines per file that are parsed a second time to learn their layout. More would cancel the savings. */
const MAX_REPARSED_LINES = 10_000;

/**
 * Skips parsing for JSON lines that resemble an earlier one. It interprets nothing itself: level and node come
 * from the record with the same layout and labels, and the cached data from the record with the same shape.
 */
export class JsonFastPath<K> implements FastPathParser {
  readonly #kept: KeptTokens;
  readonly #layouts = new JsonLayouts<Layout>();
  readonly #infos = new ShapeTable<K>();
  readonly #probe = new JsonValues();
  /** Two lines are in flight, because a record is emitted only when the next one begins. */
  #latest = newLineState<K>();
  #previous = newLineState<K>();
  #context: FormatContext | undefined;
  #reparsedLines = 0;

  constructor(kept: KeptTokens) {
    this.#kept = kept;
  }

  matches(bytes: Buffer, start: number, end: number, line: number, context: FormatContext): boolean {
    const state = this.#previous;
    this.#previous = this.#latest;
    this.#latest = state;
    this.#context = context;
    const { event } = state;
    const { values } = event;
    event.moveTo(bytes, start, end, line);
    state.missing = 'labels';
    const layout = this.#layouts.find(bytes, start, end, values);
    if (layout?.head === undefined) return false;
    const { head } = layout;
    const labels = layout.labels.get(head.labelsOf(values));
    if (labels === undefined) return false;
    event.head = head;
    event.level = labels.level;
    event.node = labels.node;
    event.format = labels.format;
    state.shape = head.shapeOf(values);
    state.info = this.#infos.get(state.shape);
    state.missing = state.info === undefined ? 'info' : undefined;
    event.timeMs = head.timeOf(values, context);
    event.pid = head.pidOf(values);
    return state.info !== undefined && !Number.isNaN(event.timeMs);
  }

  read(): LazyEvent {
    return this.#latest.event;
  }

  releaseBuffer(): void {
    this.#latest.event.releaseBuffer();
    this.#previous.event.releaseBuffer();
  }

  /** The cached data for a fast-path record. Undefined for a fully parsed one. */
  infoFor(event: LogEvent): K | undefined {
    if (event === this.#previous.event) return this.#previous.info;
    return event === this.#latest.event ? this.#latest.info : undefined;
  }

  /** Learns from a fully parsed record. */
  learn(event: LogEvent, info: K): void {
    const state = event.line === this.#latest.event.line ? this.#latest : this.#previous;
    if (event.line !== state.event.line || event.rest !== undefined || this.#context === undefined) return;
    // The line has color codes, so its bytes differ from its text.
    if (event.own !== undefined) return;
    if (state.missing === 'labels' && this.#reparsedLines++ < MAX_REPARSED_LINES)
      this.#learnLabels(event, this.#context);
    // A different format means that the message was a nested record.
    if (state.missing !== 'info' || event.format !== state.event.format) return;
    if (this.#infos.size < MAX_SHAPES && this.#infos.get(state.shape) === undefined)
      this.#infos.add(state.shape, info);
  }

  #learnLabels({ raw, level, node, format }: LogEvent, context: FormatContext): void {
    const members = findHeadMembers(parseJson(raw), context);
    if (members === undefined) return;
    const values = this.#probe;
    const bytes = Buffer.from(`${raw}\n`);
    const find = () => this.#layouts.find(bytes, 0, bytes.length - 1, values);
    if (find() === undefined)
      this.#layouts.add(raw, (paths) => ({ paths, head: undefined, labels: new ShapeTable() }));
    const layout = find();
    if (layout === undefined) return;
    const head = layout.head ?? new JsonHeader({ paths: layout.paths, values, members }, this.#kept, context);
    if (!head.covers(members, values)) return;
    layout.head = head;
    const labels = head.labelsOf(values);
    if (layout.labels.get(labels) === undefined) layout.labels.add(labels, { level, node, format });
  }
}

function newLineState<K>(): LineState<K> {
  return { event: new LazyEvent(), info: undefined, missing: undefined, shape: Number.NaN };
}

/** One line of a layout, both as raw values and fully parsed. */
interface Example {
  paths: readonly Path[];
  values: JsonValues;
  members: HeadMembers;
}

/** Locates time, message, PID and labels in one JSON layout. Each is a value index, or -1 if absent. */
class JsonHeader implements LineHead {
  readonly #paths: readonly Path[];
  readonly #kept: KeptTokens;
  readonly #time: number;
  readonly #message: number;
  readonly #pid: number;
  /** The values that may determine level and node. */
  readonly #labels: number[] = [];
  /** The values besides the message that are part of the shape: strings and certain numbers. */
  readonly #shapeValues: { index: number; key: string; isText: boolean; salt: number }[] = [];
  readonly #clock: TimestampLayout | undefined;

  constructor(example: Example, kept: KeptTokens, { time }: FormatContext) {
    const { paths, values, members } = example;
    this.#paths = paths;
    this.#kept = kept;
    this.#time = valueIndex(members.time, example);
    this.#message = valueIndex(members.message, example);
    this.#pid = valueIndex(members.pid, example);
    const labels = members.labels.map((label) => valueIndex(label, example));
    for (const [index, path] of paths.entries()) {
      const [key = ''] = path;
      const isText = typeof values.at(index) === 'string';
      const role = isText && path.length === 1 ? roleOfKey(key)?.role : undefined;
      if (labels.includes(index) || role === 'level' || role === 'node') this.#labels.push(index);
      const isInShape = isText ? isShapePath(path) : hasShapeNumbers(key, kept);
      if (isInShape && index !== this.#message)
        this.#shapeValues.push({ index, key, isText, salt: shapeOf(path.join()) | 0 });
    }
    const written = this.#time < 0 ? undefined : values.at(this.#time);
    this.#clock = typeof written === 'string' ? TimestampLayout.of(written, 0, time) : undefined;
  }

  /** Whether a parsed record's header members are all at the indexes that this header reads. */
  covers(members: HeadMembers, values: JsonValues): boolean {
    const index = (found: Member | undefined) => valueIndex(found, { paths: this.#paths, values });
    return (
      Math.min(this.#time, this.#message) >= 0 &&
      index(members.time) === this.#time &&
      index(members.message) === this.#message &&
      index(members.pid) === this.#pid &&
      members.labels.every((label) => this.#labels.includes(index(label)))
    );
  }

  /** Distinguishes all lines that `shapeOfRecord` distinguishes. */
  shapeOf(values: JsonValues): number {
    let shape = this.#shapeAt(this.#message, values);
    for (const { index, key, isText, salt } of this.#shapeValues) {
      const value = isText ? undefined : values.at(index);
      if (isText) shape = mix(shape, this.#shapeAt(index, values), salt);
      else if (typeof value === 'number' && isShapeNumber(key, value, this.#kept))
        shape = mix(shape, value, salt);
    }
    return shape;
  }

  /** Hashes the values that determine level and node to an integer below 2^53 (FNV-1a in two lanes). */
  labelsOf({ bytes, starts, ends }: JsonValues): number {
    let low = 0x811c9dc5 | 0;
    let high = 0;
    for (const index of this.#labels)
      for (let at = starts[index] ?? 0, end = ends[index] ?? 0; at <= end; at++) {
        low = Math.imul(low ^ (bytes[at] ?? 0), 0x01000193);
        high = Math.imul(high ^ low, 0x5bd1e995);
      }
    return (high >>> 11) * 0x1_0000_0000 + (low >>> 0);
  }

  /** Epoch milliseconds, or NaN if the line has no timestamp. */
  timeOf(values: JsonValues, context: FormatContext): number {
    const start = values.starts[this.#time] ?? 0;
    if (this.#clock?.length === (values.ends[this.#time] ?? 0) - start)
      return this.#clock.read(values.bytes, start, context.time);
    return timeOfValue(values.at(this.#time), context) ?? Number.NaN;
  }

  pidOf(values: JsonValues): number | undefined {
    return this.#pid < 0 ? undefined : parsePid(values.at(this.#pid));
  }

  readMessage({ values }: LazyEvent): string {
    return String(values.at(this.#message));
  }

  readFields({ raw }: LazyEvent): JsonObject | undefined {
    const object = parseJson(raw);
    return isObject(object) ? object : undefined;
  }

  readField({ values }: LazyEvent, key: string, sub?: string, last?: string): unknown {
    for (let index = this.#paths.length - 1; index >= 0; index--) {
      const path = this.#paths[index];
      if (path?.[0] === key && path[1] === sub && path[2] === last && path.length <= 3)
        return values.at(index);
    }
    return undefined;
  }

  #shapeAt(index: number, values: JsonValues): number {
    return values.escaped[index] === 0
      ? shapeOfBytes(values.bytes, values.starts[index] ?? 0, values.ends[index] ?? 0, this.#kept)
      : shapeOf(String(values.at(index)), this.#kept);
  }
}

/** The value index of a member. -1 if it is absent, or if another member has the same name and value. */
function valueIndex(found: Member | undefined, { paths, values }: Omit<Example, 'members'>): number {
  if (found === undefined) return -1;
  const [key, value] = isObject(found.value) ? ['$date', found.value.$date] : [found.key, found.value];
  const holds = (path: Path, index: number) => path.at(-1) === key && values.at(index) === value;
  const index = paths.findIndex(holds);
  return index === paths.findLastIndex(holds) ? index : -1;
}
