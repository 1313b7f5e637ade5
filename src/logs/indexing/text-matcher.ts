import { codeAt, isDigit, isLetterOrDigit } from '../../common/chars.ts';
import { Literal, viewOf } from '../../common/text-search.ts';
import type { LogEvent } from '../event.ts';
import type { FormatContext } from '../formats/format.ts';
import { hostInName } from '../formats/json/instance.ts';
import { roleOfKey } from '../formats/json/keys.ts';
import { hasShapeNumbers, ShapeTable } from '../templates/record-shape.ts';
import { type KeptTokens, shapeOfBytes } from '../templates/shape.ts';
import { TimestampLayout } from '../times/timestamp-layout.ts';
import type { TimestampParser } from '../times/timestamp-parser.ts';
import { Hasher, type Line, type LineMatcher, labelHash } from './line-matcher.ts';
import type { Interned, RowValues } from './record-table.ts';

/** A header is trusted for a shape after it agrees with the parsers on this many further records. */
const MIN_CONFIRMATIONS = 2;
/** A shape with more headers than this (timestamps vary in length), or more disagreements, is left to the parsers. */
const MAX_HEADERS_PER_SHAPE = 8;
const MAX_ENTRIES = 100_000;
const MAX_HEADERS = 4_096;
/** Timestamps may differ by rounding, because the fraction is summed in another order. */
const TOLERANCE_MS = 0.001;

/** One way in which the lines of a shape are read. */
interface Entry {
  /** Undefined if the shape must always be parsed. */
  header: TextHeader | undefined;
  shape: Interned;
  /** The label of its first line. */
  label: Interned;
  /** The hash of that label without the names that the header reads. */
  seed: number;
  confirmations: number;
  next: Entry | undefined;
}

/**
 * Reads text lines. The hash of a line with its numbers masked gives its shape, level and format. Its time, its process
 * and the names with digits (`web-12`) are read at positions learned from earlier lines.
 */
export class TextMatcher implements LineMatcher {
  readonly #kept: KeptTokens;
  #entries = new ShapeTable<Entry>();
  /** By the hash of an entry's seed and a line's names. */
  #labels = new ShapeTable<Interned>();
  /** Thousands of shapes share a few dozen headers and timestamp layouts. */
  readonly #headers = new Map<string, TextHeader>();
  readonly #clocks = new Map<string, TimestampLayout>();
  readonly #values: HeaderValues = { timeMs: Number.NaN, pid: undefined, names: new Hasher() };

  constructor(kept: KeptTokens) {
    this.#kept = kept;
  }

  match(line: Line, { time }: FormatContext, row: RowValues): boolean {
    const values = this.#values;
    let entry = this.#entries.get(shapeOfBytes(line.bytes, line.start, line.end, this.#kept));
    for (; entry !== undefined; entry = entry.next) {
      const { header } = entry;
      if (header === undefined) return false;
      if (entry.confirmations < MIN_CONFIRMATIONS || !header.read(line, time, entry.seed, values)) continue;
      const label = header.hasNames ? this.#labels.get(values.names.value) : entry.label;
      if (label === undefined) return false;
      row.timeMs = values.timeMs;
      row.pid = values.pid;
      row.shape = entry.shape;
      row.label = label;
      return true;
    }
    return false;
  }

  learn(line: Line, { time }: FormatContext, record: LogEvent, row: RowValues): void {
    const event = withWrittenName(record);
    const hash = shapeOfBytes(line.bytes, line.start, line.end, this.#kept);
    const first = this.#entries.get(hash);
    if (first !== undefined && first.header === undefined) return;
    const [node, program] = [event.node, event.program].map((name) => (hasDigit(name) ? '' : name));
    const seed = node === '' || program === '' ? labelHash({ ...event, node, program }) : row.label.hash;
    let count = 0;
    for (let entry = first; entry !== undefined; entry = entry.next, count++) {
      if (entry.header?.read(line, time, seed, this.#values) !== true) continue;
      if (entry.seed === seed && entry.shape === row.shape && this.#agrees(entry.header, event)) {
        entry.confirmations++;
        this.#rememberLabel(entry.header, row.label);
      } else if (entry.confirmations === 0 && entry.seed === seed && entry.shape === row.shape) {
        // The first line had the same value in two places.
        entry.header = this.#headerOf(line, time, event);
      } else if (first !== undefined) first.header = undefined;
      return;
    }
    const isUsable = count < MAX_HEADERS_PER_SHAPE && isPredictable(event, this.#kept);
    const header = isUsable ? this.#headerOf(line, time, event) : undefined;
    const entry = { header, shape: row.shape, label: row.label, seed, confirmations: 0, next: first?.next };
    if (first === undefined) this.#add(hash, entry);
    else if (header !== undefined) first.next = entry;
  }

  reset(): void {
    for (const clock of this.#clocks.values()) clock.forgetDate();
  }

  #add(hash: number, entry: Entry): void {
    if (this.#entries.size >= MAX_ENTRIES) this.#entries = new ShapeTable();
    this.#entries.add(hash, entry);
  }

  /** Whether the header, which has just read the event's line, found the event's values. */
  #agrees(header: TextHeader, event: LogEvent): boolean {
    const { timeMs, pid } = this.#values;
    return Math.abs(timeMs - (event.timeMs ?? 0)) < TOLERANCE_MS && pid === event.pid && header.found(event);
  }

  #rememberLabel({ hasNames }: TextHeader, label: Interned): void {
    const key = this.#values.names.value;
    if (!hasNames || this.#labels.get(key) !== undefined) return;
    if (this.#labels.size >= MAX_ENTRIES) this.#labels = new ShapeTable();
    this.#labels.add(key, label);
  }

  /** Undefined if the event's values cannot be located in its line. */
  #headerOf({ bytes, start, end }: Line, time: TimestampParser, event: LogEvent): TextHeader | undefined {
    // One character per byte, so that positions are offsets.
    const text = bytes.toString('latin1', start, Math.min(end, start + MAX_HEADER_BYTES));
    const at = startOfTime(text, event.timeMs, time);
    if (at === undefined) return undefined;
    const written = text
      .slice(at, time.end)
      .replace(/\d/g, '0')
      .replace(/[A-Z][a-z]{2}/g, 'Aaa');
    const slots = locateSlots(text, { kind: TIME, start: at, end: time.end }, event);
    const clock = slots && (this.#clocks.get(written) ?? TimestampLayout.of(text, at, time));
    if (slots === undefined || clock === undefined || this.#headers.size >= MAX_HEADERS) return undefined;
    this.#clocks.set(written, clock);
    const priority = PRIORITY.exec(text)?.[0] ?? '';
    const key = `${written} ${priority} ${JSON.stringify(slots)}`;
    const header = this.#headers.get(key) ?? new TextHeader(priority, slots, clock);
    this.#headers.set(key, header);
    return header;
  }
}

/** A line has the parts of `service@host` in two places. The host is read from each line, like any other node. */
function withWrittenName(event: LogEvent): LogEvent {
  const { resource } = event;
  const node = hostInName(event) ?? event.node;
  return resource === undefined || node !== resource.host
    ? event
    : { ...event, node, resource: { ...resource, host: undefined } };
}

function hasDigit(name: string | undefined): name is string {
  return name !== undefined && /\d/.test(name);
}

/** The formats that write their level as a number, and the mnemonic of a router that does so: `%LINK-3-UPDOWN`. */
const NUMERIC_LEVEL_FORMATS = new Set(['ceph', 'cef', 'librdkafka', 'windows-event', 'xml']);
const MNEMONIC = /%[A-Z][\w-]{0,40}-[0-7]-[A-Z]/;

/** Whether no number that a line's shape masks can change the record's label or shape, other than in its names. */
function isPredictable(
  { fields = {}, envelope, resource, origin, program, own, format, raw }: LogEvent,
  kept: KeptTokens,
): boolean {
  // The name of systemd depends on its process id.
  if (origin !== undefined || program?.startsWith('systemd') === true) return false;
  if (hasDigit(resource?.service) || hasDigit(resource?.host)) return false;
  if (NUMERIC_LEVEL_FORMATS.has(format) || MNEMONIC.test(raw)) return false;
  const isJson = own?.raw.startsWith('{') === true;
  return !Object.entries({ ...envelope, ...fields }).some(
    ([key, value]) =>
      (typeof value === 'object' && value !== null) ||
      (roleOfKey(key)?.role === 'level' && /^\d/.test(String(value))) ||
      (isJson && typeof value === 'number' && hasShapeNumbers(key, kept)),
  );
}

const MAX_HEADER_BYTES = 512;
/** A timestamp starts within this many bytes. */
const MAX_TIME_OFFSET = 200;
const MAX_PID_DIGITS = 10;
/** Syslog's priority, a number that gives the level. */
const PRIORITY = /^<\d{1,3}>/;
const [TIME, PID, NODE, PROGRAM] = [0, 1, 2, 3];

/** A value's place in a line: after the `count`th `separator` since the previous value, and before `terminator`. */
interface Slot {
  kind: number;
  separator: number;
  count: number;
  terminator: number;
}

interface HeaderValues {
  timeMs: number;
  pid: number | undefined;
  names: Hasher;
}

/** The positions of the values that vary between the lines of a shape. */
class TextHeader {
  readonly hasNames: boolean;
  readonly #prefix: Literal;
  readonly #slots: readonly Slot[];
  readonly #clock: TimestampLayout;
  /** Where the last line had its names: start and end, by kind. */
  readonly #places = new Int32Array(2 * (PROGRAM + 1));
  #bytes: Buffer = Buffer.alloc(0);

  constructor(prefix: string, slots: readonly Slot[], clock: TimestampLayout) {
    this.#prefix = new Literal(prefix);
    this.#slots = slots;
    this.#clock = clock;
    this.hasNames = slots.some(({ kind }) => kind >= NODE);
  }

  /** False if the line has another layout. */
  read({ bytes, start, end }: Line, time: TimestampParser, seed: number, into: HeaderValues): boolean {
    const prefix = this.#prefix;
    if (prefix.length > 0 && (start + prefix.length > end || !prefix.matchesAt(viewOf(bytes), start)))
      return false;
    if (this.hasNames) into.names.start(seed);
    into.pid = undefined;
    const slots = this.#slots;
    let at = start;
    for (let i = 0; i < slots.length; i++) {
      const { kind, separator, count, terminator } = slots[i] as Slot;
      for (let left = count; left > 0 && at < end; at++) if (bytes[at] === separator) left--;
      const from = at;
      if (kind === TIME) {
        at += this.#clock.length;
        if (at >= end || bytes[at] !== terminator) return false;
        into.timeMs = this.#clock.read(bytes, from, time);
      } else if (kind === PID) {
        let pid = 0;
        for (let c = bytes[at] ?? 0; isDigit(c); c = bytes[++at] ?? 0) pid = pid * 10 + c - 48;
        if (at === from || at - from > MAX_PID_DIGITS || bytes[at] !== terminator) return false;
        into.pid = pid;
      } else {
        while (at < end && bytes[at] !== terminator) at++;
        into.names.add(bytes, from, at);
        this.#places[2 * kind] = from;
        this.#places[2 * kind + 1] = at;
        this.#bytes = bytes;
      }
    }
    return at < end && !Number.isNaN(into.timeMs);
  }

  /** Whether the names in the line last read are those of a record. */
  found({ node, program }: LogEvent): boolean {
    return this.#slots.every(
      ({ kind }) =>
        kind < NODE ||
        this.#bytes.toString('utf8', this.#places[2 * kind], this.#places[2 * kind + 1]) ===
          (kind === NODE ? node : program),
    );
  }
}

interface Place {
  kind: number;
  start: number;
  end: number;
}

/** Undefined unless each value has a place of its own, with more text after it. */
function locateSlots(text: string, time: Place, { pid, node, program }: LogEvent): Slot[] | undefined {
  const places = [time];
  const values: [number, string | undefined][] = [
    [NODE, hasDigit(node) ? node : undefined],
    [PROGRAM, hasDigit(program) ? program : undefined],
    [PID, pid?.toString()],
  ];
  for (const [kind, value] of values) {
    if (value === undefined) continue;
    const start = startOfWord(text, value, places);
    if (start < 0) return undefined;
    places.push({ kind, start, end: start + value.length });
  }
  if (places.some(({ end }) => end >= text.length)) return undefined;
  return places
    .sort((a, b) => a.start - b.start)
    .map(({ kind, start, end }, i) => {
      const gap = text.slice(places[i - 1]?.end ?? 0, start);
      const separator = gap.at(-1) ?? ' ';
      const count = gap.split(separator).length - 1;
      return { kind, separator: separator.charCodeAt(0), count, terminator: text.charCodeAt(end) };
    });
}

/** The first position of a value that is neither part of a longer word nor inside a taken place, or -1. */
function startOfWord(text: string, value: string, taken: readonly Place[]): number {
  for (let at = text.indexOf(value); at >= 0; at = text.indexOf(value, at + 1)) {
    const stop = at + value.length;
    if (isLetterOrDigit(codeAt(text, at - 1)) || isLetterOrDigit(codeAt(text, stop))) continue;
    if (taken.every(({ start, end }) => stop <= start || at >= end)) return at;
  }
  return -1;
}

/** The start of a line's timestamp; `time.end` is its end. The parser's flags stay unchanged. */
function startOfTime(text: string, timeMs: number | undefined, time: TimestampParser): number | undefined {
  const { ms, sawZoneless, sawYearless, sawDateless } = time;
  const { guessed } = time.numericDates;
  let inWord = false;
  for (let at = 0; at < Math.min(text.length, MAX_TIME_OFFSET); at++) {
    const isWord = isLetterOrDigit(codeAt(text, at));
    if (isWord && !inWord && time.readAt(text, at)) {
      const isFound = time.ms === timeMs && time.sawDateless === sawDateless;
      Object.assign(time, { ms, sawZoneless, sawYearless, sawDateless });
      time.numericDates.guessed = guessed;
      if (isFound) return at;
    }
    inWord = isWord;
  }
  return undefined;
}
