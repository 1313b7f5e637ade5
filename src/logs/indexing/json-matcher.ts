import { isObject } from '../../common/json.ts';
import type { LogEvent } from '../event.ts';
import type { FormatContext } from '../formats/format.ts';
import { findHeadMembers, type HeadMembers } from '../formats/json/envelopes.ts';
import { roleOfKey } from '../formats/json/keys.ts';
import { JsonLayouts, JsonValues, type Path } from '../formats/json/layouts.ts';
import type { Member } from '../formats/json/members.ts';
import { parseJsonLine } from '../formats/json/parse.ts';
import { parsePid, timeOfValue } from '../formats/json/record.ts';
import { hasShapeNumbers, isShapeNumber, isShapePath, mix, ShapeTable } from '../templates/record-shape.ts';
import { type KeptTokens, shapeOf, shapeOfBytes } from '../templates/shape.ts';
import { TimestampLayout } from '../times/timestamp-layout.ts';
import { Hasher, type Line, type LineMatcher } from './line-matcher.ts';
import type { Interned, RowValues } from './record-table.ts';

/** What is known about the lines of one JSON layout. */
interface Layout {
  paths: readonly Path[];
  head: JsonHeader | undefined;
  /** By `JsonHeader.labelsOf`. */
  labels: ShapeTable<Interned>;
  /** By `JsonHeader.shapeOf`. */
  shapes: ShapeTable<Interned>;
  /** Its lines that could not be learned, less those that could. */
  failures: number;
}

const MAX_ENTRIES = 200_000;
/** Learning parses a line a second time, so it stops for a layout that keeps failing. */
const MAX_FAILURES = 100;

/**
 * Reads lines of JSON by key. Level and node come from an earlier record with the same layout and labels, and the shape
 * from one with the same layout and the same masked strings.
 */
export class JsonMatcher implements LineMatcher {
  readonly #kept: KeptTokens;
  readonly #layouts = new JsonLayouts<Layout>();
  readonly #values = new JsonValues();
  readonly #heads: JsonHeader[] = [];
  #entries = 0;

  constructor(kept: KeptTokens) {
    this.#kept = kept;
  }

  match({ bytes, start, end }: Line, context: FormatContext, row: RowValues): boolean {
    const values = this.#values;
    const layout = this.#layouts.find(bytes, start, end, values);
    const head = layout?.head;
    if (layout === undefined || head === undefined) return false;
    const known = layout.labels.get(head.labelsOf(values, context));
    const shape = known && layout.shapes.get(head.shapeOf(values));
    if (known === undefined || shape === undefined) return false;
    row.timeMs = head.timeOf(values, context);
    row.pid = head.pidOf(values);
    row.shape = shape;
    row.label = known;
    return !Number.isNaN(row.timeMs);
  }

  learn(line: Line, context: FormatContext, event: LogEvent, row: RowValues): void {
    // With `own`, the line is an envelope or has color codes.
    if (event.own !== undefined || this.#entries >= MAX_ENTRIES) return;
    const layout = this.#layoutOf(line, event.raw);
    if (layout === undefined || layout.failures >= MAX_FAILURES) return;
    const values = this.#values;
    const known = layout.head && layout.labels.get(layout.head.labelsOf(values, context));
    if (known === undefined) layout.failures += this.#learnLabel(layout, context, event, row.label) ? -1 : 1;
    // Another label means that the message was a nested record.
    else if (known === row.label && layout.head !== undefined) {
      const shape = layout.head.shapeOf(values);
      if (layout.shapes.get(shape) !== undefined) return;
      layout.shapes.add(shape, row.shape);
      this.#entries++;
    }
  }

  reset(): void {
    for (const head of this.#heads) head.clock?.forgetDate();
  }

  /** Finds or adds the layout of a line, and fills `#values`. */
  #layoutOf({ bytes, start, end }: Line, text: string): Layout | undefined {
    const known = this.#layouts.find(bytes, start, end, this.#values);
    if (known !== undefined || !this.#layouts.hasRoom || !isObject(parseJsonLine(text))) return known;
    this.#layouts.add(text, (paths) => ({
      paths,
      head: undefined,
      labels: new ShapeTable(),
      shapes: new ShapeTable(),
      failures: 0,
    }));
    return this.#layouts.find(bytes, start, end, this.#values);
  }

  #learnLabel(layout: Layout, context: FormatContext, { raw }: LogEvent, label: Interned): boolean {
    const values = this.#values;
    const members = findHeadMembers(parseJsonLine(raw));
    if (members === undefined) return false;
    const head = layout.head ?? new JsonHeader({ paths: layout.paths, values, members }, this.#kept, context);
    if (!head.covers(members, values)) return false;
    if (layout.head === undefined) this.#heads.push(head);
    layout.head = head;
    layout.labels.add(head.labelsOf(values, context), label);
    this.#entries++;
    return true;
  }
}

/** One line of a layout, both as raw values and fully parsed. */
interface Example {
  paths: readonly Path[];
  values: JsonValues;
  members: HeadMembers;
}

/** Locates time, message, PID and labels in one JSON layout. Each is a value index, or -1 if absent. */
class JsonHeader {
  readonly clock: TimestampLayout | undefined;
  readonly #paths: readonly Path[];
  readonly #kept: KeptTokens;
  readonly #time: number;
  readonly #message: number;
  readonly #pid: number;
  /** The values that may determine level and node. */
  readonly #labels: number[] = [];
  /** The values besides the message that are part of the shape: strings and certain numbers. */
  readonly #shapeValues: { index: number; key: string; isText: boolean; salt: number }[] = [];
  readonly #hasher = new Hasher();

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
    this.clock = typeof written === 'string' ? TimestampLayout.of(written, 0, time) : undefined;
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

  /** Hashes what determines level and node: some values, and what the file's first record named. */
  labelsOf({ bytes, starts, ends }: JsonValues, { isLabelled, namesService }: FormatContext): number {
    const hasher = this.#hasher;
    hasher.start((isLabelled ? 1 << 8 : 0) | (namesService ? 1 << 9 : 0));
    for (const index of this.#labels) hasher.add(bytes, starts[index] ?? 0, ends[index] ?? 0);
    return hasher.value;
  }

  /** Epoch milliseconds, or NaN if the line has no timestamp. */
  timeOf(values: JsonValues, context: FormatContext): number {
    const start = values.starts[this.#time] ?? 0;
    if (this.clock?.length === (values.ends[this.#time] ?? 0) - start)
      return this.clock.read(values.bytes, start, context.time);
    return timeOfValue(values.at(this.#time), context) ?? Number.NaN;
  }

  pidOf(values: JsonValues): number | undefined {
    return this.#pid < 0 ? undefined : parsePid(values.at(this.#pid));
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
