import type { LogEvent } from '../../logs/event.ts';
import { type FormatContext } from '../../logs/formats/format.ts';
import { roleOfKey } from '../../logs/formats/json/keys.ts';
import { hasContinuationRules } from '../../logs/formats/records/open-record.ts';
import { GlimpsedEvent } from '../../logs/glimpsed-event.ts';
import type { LineGlimpser } from '../../logs/line-glimpser.ts';
import { type KeptTokens, shapeOfBytes } from '../../templates/shape.ts';
import { KindTable } from '../kind-table.ts';
import { type Glimpse, type KnownHeads, TextHead } from './text-head.ts';

/** A head is relied on once it told of so many records what reading them wholly did. */
const SURE = 4;
/** A shape whose head told otherwise so often is always read wholly. */
const MAX_FAILURES = 4;
const MAX_SHAPES = 100_000;
/** The heads of a shape are tried in turn. */
const MAX_STREAMS = 16;
/** Times less far apart are one; a fraction may be added up in another order. */
const SAME_MS = 0.01;

/** What is known of the lines of one shape by one stream: `web-1` and `web-2` write the same shapes. */
interface Known<K> {
  node: string | undefined;
  /** The same of the next stream. */
  next: Known<K> | undefined;
  kind: K;
  level: LogEvent['level'];
  format: string;
  program: string | undefined;
  head: TextHead | undefined;
  /** Records in a row of which the head told the truth. */
  right: number;
  wrong: number;
}

/**
 * Spares the work on plain lines of a long log that are like thousands before them. A line is known again by its shape; its
 * time, stream and process are read off its bytes where its like had them, and the rest only if something asks for it. A line
 * that is built otherwise is read wholly.
 */
export class TextGlimpses<K> implements LineGlimpser {
  readonly #kept: KeptTokens;
  readonly #isEnough: (kind: K, node: string | undefined) => boolean;
  readonly #byShape = new KindTable<Known<K>>();
  #count = 0;
  readonly #heads: KnownHeads = { heads: new Map(), clocks: new Map() };
  /** Shapes of the latest two lines, by the lowest bit of the line's number: a record is handed on once the next begins. */
  readonly #shapes = new Float64Array(2);
  readonly #lines = [0, 0];
  readonly #seen: Glimpse = { timeMs: undefined, node: undefined, pid: undefined };
  readonly #probe: Glimpse = { timeMs: undefined, node: undefined, pid: undefined };
  #context: FormatContext | undefined;
  /** What `knows` found last, and where; what `read` gave last. */
  #found: Known<K> | undefined;
  readonly #at: Pick<GlimpsedEvent, 'bytes' | 'start' | 'end' | 'line'> = {
    bytes: Buffer.alloc(0),
    start: 0,
    end: 0,
    line: 0,
  };
  readonly #event = new GlimpsedEvent();
  #given: K | undefined;
  /** Line of the record that was learned last: several that share a line are never glimpsed at. */
  #learned = 0;

  /** `isEnough`: whether of the next record of a kind by that stream neither message nor fields are of interest. */
  constructor(kept: KeptTokens, isEnough: (kind: K, node: string | undefined) => boolean) {
    this.#kept = kept;
    this.#isEnough = isEnough;
  }

  knows(bytes: Buffer, start: number, end: number, line: number, context: FormatContext): boolean {
    const shape = shapeOfBytes(bytes, start, end, this.#kept);
    this.#shapes[line & 1] = shape;
    this.#lines[line & 1] = line;
    this.#context = context;
    let known = this.#byShape.get(shape);
    while (known && !(known.right >= SURE && known.head?.read(bytes, start, context, this.#seen)))
      known = known.next;
    if (known === undefined) return false;
    this.#found = known;
    const at = this.#at;
    at.bytes = bytes;
    at.start = start;
    at.end = end;
    at.line = line;
    return true;
  }

  read(): GlimpsedEvent | undefined {
    const known = this.#found;
    const { timeMs, node, pid } = this.#seen;
    const head = known?.head;
    if (known === undefined || head === undefined) return undefined;
    if (!head.tellsMessage && !this.#isEnough(known.kind, node)) return undefined;
    const event = this.#event;
    const { bytes, start, end, line } = this.#at;
    event.moveTo(bytes, start, end, line);
    event.timeMs = timeMs;
    event.node = node;
    event.pid = pid;
    event.level = known.level;
    event.format = known.format;
    event.program = known.program;
    event.head = head;
    this.#given = known.kind;
    return event;
  }

  settle(): void {
    this.#event.settle();
  }

  /** The kind of a record that was glimpsed at; undefined for one that was read wholly. */
  kindOf(event: LogEvent): K | undefined {
    return event === this.#event ? this.#given : undefined;
  }

  /** Shape of a line, where it is one of the latest two and was asked about. */
  shapeOfLine(line: number): number | undefined {
    return this.#lines[line & 1] === line ? this.#shapes[line & 1] : undefined;
  }

  /** Takes in a record that was read wholly, and its kind. */
  learn(event: LogEvent, kind: K): void {
    const shape = this.shapeOfLine(event.line);
    const context = this.#context;
    if (shape === undefined || context === undefined) return;
    const known = this.#knownOf(shape, event, kind);
    if (known === undefined || known.wrong >= MAX_FAILURES) return;
    if (known.kind !== kind || event.line === this.#learned || !canBeGlimpsed(event)) {
      known.wrong = MAX_FAILURES;
      known.head = undefined;
    } else if (known.right < SURE) this.#check(known, event, context);
    this.#learned = event.line;
  }

  /** Finds or makes what is known of a shape by the stream of a record. */
  #knownOf(shape: number, { node, level, format, program }: LogEvent, kind: K): Known<K> | undefined {
    let last: Known<K> | undefined;
    let streams = 0;
    for (let known = this.#byShape.get(shape); known; known = known.next, streams++) {
      if (known.node === node) return known;
      last = known;
    }
    if (streams >= MAX_STREAMS || this.#count >= MAX_SHAPES) return undefined;
    this.#count++;
    const known = {
      node,
      next: undefined,
      kind,
      level,
      format,
      program,
      head: undefined,
      right: 0,
      wrong: 0,
    };
    if (last) last.next = known;
    else this.#byShape.add(shape, known);
    return known;
  }

  /** Holds a head against a record that was read wholly; one that does not tell the same gives way to the record's. */
  #check(known: Known<K>, event: LogEvent, context: FormatContext): void {
    if (known.head !== undefined && this.#tellsTruth(known, event, context)) {
      known.right++;
      return;
    }
    if (known.right > 0) known.wrong++;
    known.right = 0;
    known.level = event.level;
    known.format = event.format;
    known.program = event.program;
    known.head = TextHead.of(event, context, this.#heads);
    if (known.head === undefined) known.wrong++;
  }

  #tellsTruth({ head, level, format, program }: Known<K>, event: LogEvent, context: FormatContext): boolean {
    const seen = this.#probe;
    return (
      head?.read(Buffer.from(`${event.raw}\n`), 0, context, seen) === true &&
      Math.abs((seen.timeMs ?? 0) - (event.timeMs ?? 0)) < SAME_MS &&
      seen.node === event.node &&
      seen.pid === event.pid &&
      level === event.level &&
      program === event.program &&
      format === event.format
    );
  }
}

/** One line, with a time, in a format whose records do not go on in further lines, and no level in digits: those have no part in a shape. */
function canBeGlimpsed(event: LogEvent): boolean {
  return (
    event.rest === undefined &&
    event.origin === undefined &&
    event.timeMs !== undefined &&
    !hasContinuationRules(event.format) &&
    !mayTellLevelInDigits(event)
  );
}

function mayTellLevelInDigits({ fields = {} }: LogEvent): boolean {
  return Object.entries(fields).some(
    ([key, value]) =>
      (typeof value === 'object' && value !== null) ||
      (roleOfKey(key)?.role === 'level' && /^\d/.test(String(value))),
  );
}
