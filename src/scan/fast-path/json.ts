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
import { hasTellingNumbers, isTellingNumber, isTellingPath, mix, ShapeTable } from '../record-shape.ts';

type Labels = Pick<LogEvent, 'level' | 'node' | 'format'>;

/** What is known of the lines of one layout. */
interface Layout {
  paths: readonly Path[];
  head: JsonHead | undefined;
  labels: ShapeTable<Labels>;
}

/** What was found out about a line. */
interface Look<K> {
  event: LazyEvent;
  kind: K | undefined;
  /** What has to be learned from reading it wholly: the kind of its `shape`, or its labels and perhaps its layout. */
  lacks: 'kind' | 'labels' | undefined;
  shape: number;
}

const MAX_SHAPES = 100_000;
/** So many lines of a file are parsed a second time to learn from them: more would cost what glimpses save. */
const MAX_LESSONS = 10_000;

/**
 * Spares the parsing of lines of JSON that are like one before them. Nothing is interpreted here: level and stream are those
 * of the record that had the same labels in the same layout, the kind is that of the record that had the same shape.
 */
export class JsonGlimpses<K> implements FastPathParser {
  readonly #kept: KeptTokens;
  readonly #layouts = new JsonLayouts<Layout>();
  readonly #kinds = new ShapeTable<K>();
  readonly #probe = new JsonValues();
  /** Two lines are at hand: a record is handed on once the next begins. */
  #latest = newLook<K>();
  #previous = newLook<K>();
  #context: FormatContext | undefined;
  #lessons = 0;

  constructor(kept: KeptTokens) {
    this.#kept = kept;
  }

  matches(bytes: Buffer, start: number, end: number, line: number, context: FormatContext): boolean {
    const look = this.#previous;
    this.#previous = this.#latest;
    this.#latest = look;
    this.#context = context;
    const { event } = look;
    const { values } = event;
    event.moveTo(bytes, start, end, line);
    look.lacks = 'labels';
    const layout = this.#layouts.find(bytes, start, end, values);
    if (layout?.head === undefined) return false;
    const { head } = layout;
    const labels = layout.labels.get(head.labelsOf(values));
    if (labels === undefined) return false;
    event.head = head;
    event.level = labels.level;
    event.node = labels.node;
    event.format = labels.format;
    look.shape = head.shapeOf(values);
    look.kind = this.#kinds.get(look.shape);
    look.lacks = look.kind === undefined ? 'kind' : undefined;
    event.timeMs = head.timeOf(values, context);
    event.pid = head.pidOf(values);
    return look.kind !== undefined && !Number.isNaN(event.timeMs);
  }

  read(): LazyEvent {
    return this.#latest.event;
  }

  releaseBuffer(): void {
    this.#latest.event.releaseBuffer();
    this.#previous.event.releaseBuffer();
  }

  /** The kind of a record that was glimpsed at; undefined for one that was read wholly. */
  kindOf(event: LogEvent): K | undefined {
    if (event === this.#previous.event) return this.#previous.kind;
    return event === this.#latest.event ? this.#latest.kind : undefined;
  }

  /** Takes in a record that was read wholly, and its kind. */
  learn(event: LogEvent, kind: K): void {
    const look = event.line === this.#latest.event.line ? this.#latest : this.#previous;
    if (event.line !== look.event.line || event.rest !== undefined || this.#context === undefined) return;
    // In colours: its bytes are not what it says.
    if (event.own !== undefined) return;
    if (look.lacks === 'labels' && this.#lessons++ < MAX_LESSONS) this.#learnLabels(event, this.#context);
    // Another format than that of its like: its message was a record of its own.
    if (look.lacks !== 'kind' || event.format !== look.event.format) return;
    if (this.#kinds.size < MAX_SHAPES && this.#kinds.get(look.shape) === undefined)
      this.#kinds.add(look.shape, kind);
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
    const head = layout.head ?? new JsonHead({ paths: layout.paths, values, members }, this.#kept, context);
    if (!head.covers(members, values)) return;
    layout.head = head;
    const labels = head.labelsOf(values);
    if (layout.labels.get(labels) === undefined) layout.labels.add(labels, { level, node, format });
  }
}

function newLook<K>(): Look<K> {
  return { event: new LazyEvent(), kind: undefined, lacks: undefined, shape: Number.NaN };
}

/** A line of a layout, read both ways. */
interface Example {
  paths: readonly Path[];
  values: JsonValues;
  members: HeadMembers;
}

/** Which values in the lines of one layout of JSON tell what. Values are named by their place in the line, -1 being none. */
export class JsonHead implements LineHead {
  readonly #paths: readonly Path[];
  readonly #kept: KeptTokens;
  readonly #time: number;
  readonly #message: number;
  readonly #pid: number;
  /** What level and stream may follow from. */
  readonly #labels: number[] = [];
  /** What has a part in the shape beside the message: texts, and some values of numbers. */
  readonly #telling: { place: number; key: string; isText: boolean; salt: number }[] = [];
  readonly #clock: TimestampLayout | undefined;

  constructor(example: Example, kept: KeptTokens, { time }: FormatContext) {
    const { paths, values, members } = example;
    this.#paths = paths;
    this.#kept = kept;
    this.#time = placeOf(members.time, example);
    this.#message = placeOf(members.message, example);
    this.#pid = placeOf(members.pid, example);
    const labels = members.labels.map((label) => placeOf(label, example));
    for (const [place, path] of paths.entries()) {
      const [key = ''] = path;
      const isText = typeof values.at(place) === 'string';
      const role = isText && path.length === 1 ? roleOfKey(key)?.role : undefined;
      if (labels.includes(place) || role === 'level' || role === 'node') this.#labels.push(place);
      const tells = isText ? isTellingPath(path) : hasTellingNumbers(key, kept);
      if (tells && place !== this.#message)
        this.#telling.push({ place, key, isText, salt: shapeOf(path.join()) | 0 });
    }
    const written = this.#time < 0 ? undefined : values.at(this.#time);
    this.#clock = typeof written === 'string' ? TimestampLayout.of(written, 0, time) : undefined;
  }

  /** Whether all that a record was read from stands where this head looks for it. */
  covers(members: HeadMembers, values: JsonValues): boolean {
    const place = (found: Member | undefined) => placeOf(found, { paths: this.#paths, values });
    return (
      Math.min(this.#time, this.#message) >= 0 &&
      place(members.time) === this.#time &&
      place(members.message) === this.#message &&
      place(members.pid) === this.#pid &&
      members.labels.every((label) => this.#labels.includes(place(label)))
    );
  }

  /** Tells apart all lines that `shapeOfRecord` does. */
  shapeOf(values: JsonValues): number {
    let shape = this.#shapeAt(this.#message, values);
    for (const { place, key, isText, salt } of this.#telling) {
      const value = isText ? undefined : values.at(place);
      if (isText) shape = mix(shape, this.#shapeAt(place, values), salt);
      else if (typeof value === 'number' && isTellingNumber(key, value, this.#kept))
        shape = mix(shape, value, salt);
    }
    return shape;
  }

  /** Hash, an integer below 2^53, of what level and stream follow from (FNV-1a in two lanes). */
  labelsOf({ bytes, starts, ends }: JsonValues): number {
    let low = 0x811c9dc5 | 0;
    let high = 0;
    for (const place of this.#labels)
      for (let at = starts[place] ?? 0, end = ends[place] ?? 0; at <= end; at++) {
        low = Math.imul(low ^ (bytes[at] ?? 0), 0x01000193);
        high = Math.imul(high ^ low, 0x5bd1e995);
      }
    return (high >>> 11) * 0x1_0000_0000 + (low >>> 0);
  }

  /** UTC ms; NaN where the line tells none. */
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
    for (let place = this.#paths.length - 1; place >= 0; place--) {
      const path = this.#paths[place];
      if (path?.[0] === key && path[1] === sub && path[2] === last && path.length <= 3)
        return values.at(place);
    }
    return undefined;
  }

  #shapeAt(place: number, values: JsonValues): number {
    return values.escaped[place] === 0
      ? shapeOfBytes(values.bytes, values.starts[place] ?? 0, values.ends[place] ?? 0, this.#kept)
      : shapeOf(String(values.at(place)), this.#kept);
  }
}

/** The place of a member; -1 where it has none, or where another of its name holds the same. */
function placeOf(found: Member | undefined, { paths, values }: Omit<Example, 'members'>): number {
  if (found === undefined) return -1;
  const [key, value] = isObject(found.value) ? ['$date', found.value.$date] : [found.key, found.value];
  const holds = (path: Path, place: number) => path.at(-1) === key && values.at(place) === value;
  const place = paths.findIndex(holds);
  return place === paths.findLastIndex(holds) ? place : -1;
}
