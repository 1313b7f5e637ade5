import { isUtf8 } from 'node:buffer';
import { OPEN_BRACE } from '../../common/chars.ts';
import { increment } from '../../common/counting.ts';
import { Utf8Converter } from '../../input/files/encoding.ts';
import { type KnownEncoding, type LineProblems, textEnd } from '../../input/files/line-decoder.ts';
import type { LogEvent } from '../event.ts';
import { isPartialCriLine } from '../formats/envelopes/partial-lines.ts';
import { postgresDetail } from '../formats/records/attachments.ts';
import { hasContinuationRules } from '../formats/records/open-record.ts';
import { mayStartTrace } from '../formats/traces/joiner.ts';
import type { Doubts } from '../misreading.ts';
import { shapeOfRecord } from '../templates/record-shape.ts';
import type { KeptTokens } from '../templates/shape.ts';
import { isDstTransition } from '../times/zones.ts';
import { BlockParser, lineEnd, type ParserSettings } from './block-parser.ts';
import { JsonMatcher } from './json-matcher.ts';
import { type Line, type LineMatcher, labelHash } from './line-matcher.ts';
import {
  type Interned,
  Interner,
  IRREGULAR,
  packTable,
  type RecordTable,
  type RowValues,
  TableBuilder,
} from './record-table.ts';
import { TextMatcher } from './text-matcher.ts';

/** What is known of a block without its table. Line numbers count from 1 at the start of the block. */
export interface BlockSummary {
  bytes: number;
  /** The bytes in rows that must always be parsed. */
  irregularBytes: number;
  lines: number;
  events: number;
  unparsed: number;
  doubts: Doubts;
  /** Lines by format. */
  formats: Record<string, number>;
  /** The earliest and latest time. Absent if no record has one. */
  span?: { startMs: number; endMs: number };
  /** Whether no record is much older than an earlier one, and no step looks like a change of daylight saving time. */
  isInOrder: boolean;
  /** Whether its first record has no time. */
  startsUntimed: boolean;
  hasPrograms: boolean;
  problems: LineProblems;
  /** See `RecordJoiner`. */
  oversized: readonly number[];
  sawZoneless: boolean;
  sawYearless: boolean;
}

export interface IndexedBlock {
  summary: BlockSummary;
  /** See `packTable`. */
  table: Uint8Array<ArrayBuffer>;
  /** How many lines the parsers read. It depends on what the indexer had learned before. */
  parsedLines: number;
}

/** Threads write slightly out of order, but by no more than this. */
const JITTER_MS = 1_000;
/** Past this many shapes or labels, the indexer forgets what it has learned. */
const MAX_INTERNED = 200_000;

/**
 * The first pass: reduces blocks of bytes to record tables. Lines that resemble earlier ones, from any file, are read in
 * their bytes, and all others by the parsers. The table is the same either way.
 */
export class BlockIndexer {
  readonly #kept: KeptTokens;
  #learned: Learned;

  constructor(kept: KeptTokens) {
    this.#kept = kept;
    this.#learned = nothingLearned(kept);
  }

  /** Indexes whole records. Undefined if the block shows that its file must be read in sequence. */
  index(bytes: Buffer, settings: ParserSettings): IndexedBlock | undefined {
    const { shapes, labels } = this.#learned;
    if (shapes.size + labels.size > MAX_INTERNED) this.#learned = nothingLearned(this.#kept);
    return new BlockPass(bytes, settings, this.#learned).run();
  }
}

interface Learned {
  kept: KeptTokens;
  shapes: Interner;
  labels: Interner;
  /** The format of each label. */
  formats: Map<number, string>;
  text: LineMatcher;
  json: LineMatcher;
  builder: TableBuilder;
}

function nothingLearned(kept: KeptTokens): Learned {
  return {
    kept,
    shapes: new Interner(),
    labels: new Interner(),
    formats: new Map(),
    text: new TextMatcher(kept),
    json: new JsonMatcher(kept),
    builder: new TableBuilder(),
  };
}

/** Longer lines may be truncated, or be chunks of a longer one. */
const MAX_MATCHED_BYTES = 16_000;

/** What the pass knows of a line that went to the parsers. */
interface ParsedLine {
  start: number;
  /** Whether parsing can start there. */
  isIndependent: boolean;
  /** Whether it has only an envelope, so that the line above decides whether it is a record. */
  isBare: boolean;
}

/** The pass over one block. */
class BlockPass {
  readonly #bytes: Buffer;
  readonly #learned: Learned;
  readonly #parser: BlockParser;
  readonly #encoding: KnownEncoding;
  readonly #parsed = new Map<number, ParsedLine>();
  /** The number of lines by format, besides the first of each regular row. */
  readonly #formats = new Map<string, number>();
  /** The times of the further records in irregular rows. */
  readonly #irregularTimes: number[] = [];
  #lastRow: { line: number; label: Interned | undefined } = { line: 0, label: undefined };
  #matched = 0;
  #hasPrograms = false;

  constructor(bytes: Buffer, settings: ParserSettings, learned: Learned) {
    this.#bytes = bytes;
    this.#learned = learned;
    this.#parser = new BlockParser(settings, (event) => this.#addRecord(event));
    this.#encoding = this.#parser.prepare(bytes);
    learned.builder.reset();
    learned.text.reset();
    learned.json.reset();
  }

  run(): IndexedBlock | undefined {
    const { decoder, joiner, context } = this.#parser;
    if (decoder.hasNul && !isUtf8Text(this.#bytes)) return undefined;
    const lines = this.#readLines();
    joiner.end();
    const table = this.#learned.builder.finish(this.#bytes.length);
    if (this.#parser.needsSequence) return undefined;
    const irregularBytes = this.#countRows(table);
    const summary: BlockSummary = {
      bytes: this.#bytes.length,
      irregularBytes,
      lines,
      events: joiner.events + this.#matched,
      unparsed: joiner.unparsed,
      doubts: joiner.doubts,
      formats: Object.fromEntries(this.#formats),
      ...timing(table.times, this.#irregularTimes),
      startsUntimed: Number.isNaN(table.times[0]),
      hasPrograms: this.#hasPrograms,
      problems: decoder.problems,
      oversized: joiner.oversized,
      sawZoneless: context.time.sawZoneless,
      sawYearless: context.time.sawYearless,
    };
    return { summary, table: packTable(table), parsedLines: this.#parsed.size };
  }

  /** Returns the number of lines. */
  #readLines(): number {
    const bytes = this.#bytes;
    const { builder, text, json, shapes } = this.#learned;
    const { context, joiner, decoder } = this.#parser;
    const isClean = this.#encoding !== undefined && !decoder.hasNul;
    const line: Line = { bytes, start: 0, end: 0 };
    const row: RowValues = { timeMs: Number.NaN, pid: undefined, shape: shapes.of(0), label: shapes.of(0) };
    /** The start of the previous line, if it was matched. */
    let matchedStart = -1;
    let number = 0;
    for (let start = 0; start < bytes.length; ) {
      const stop = lineEnd(bytes, start, bytes.length);
      line.start = start;
      line.end = textEnd(bytes, start, stop);
      number++;
      // The first record of each label in a block is parsed, which brings the parser's state up to date.
      const isMatch =
        stop - start < MAX_MATCHED_BYTES &&
        (isClean || isCleanLine(line)) &&
        (bytes[start] === OPEN_BRACE ? json : text).match(line, context, row) &&
        !isPartialCriLine(bytes, start, line.end) &&
        (matchedStart >= 0 || joiner.endsHere()) &&
        builder.hasLabel(row.label);
      if (isMatch) {
        builder.add(start, number - 1, row);
        this.#matched++;
        matchedStart = start;
      } else {
        // This line may continue the previous one, which must then be parsed too.
        if (matchedStart >= 0) {
          builder.rows--;
          this.#matched--;
          this.#parse(matchedStart, start - 1, number - 1);
        }
        this.#parse(start, stop, number);
        matchedStart = -1;
      }
      start = stop + 1;
    }
    return number;
  }

  #parse(start: number, stop: number, line: number): void {
    const parser = this.#parser;
    const parsed = { start, isIndependent: !parser.joiner.isHolding(), isBare: false };
    this.#parsed.set(line, parsed);
    parser.push(this.#bytes, start, stop, line, this.#encoding);
    parsed.isBare = parser.context.isBare === true;
  }

  #addRecord(event: LogEvent): void {
    const { builder, shapes, labels, formats, kept, json, text } = this.#learned;
    const bytes = this.#bytes;
    const parsed = this.#parsed.get(event.line);
    this.#hasPrograms ||= event.program !== undefined;
    this.#countLines(event.format, event.rest?.length ?? 0);
    if (parsed?.isIndependent !== true || event.line <= this.#lastRow.line) {
      this.#makeIrregular(event);
      return;
    }
    const { start } = parsed;
    const row: RowValues = {
      timeMs: event.timeMs ?? Number.NaN,
      pid: event.pid,
      shape: shapes.of(shapeOfRecord(event, kept)),
      label: labels.of(labelHash(event)),
    };
    formats.set(row.label.hash, event.format);
    builder.add(start, event.line - 1, row);
    this.#lastRow = { line: event.line, label: row.label };
    const end = textEnd(bytes, start, lineEnd(bytes, start, bytes.length));
    if (Buffer.byteLength(event.raw) !== end - start) this.#makeIrregular(undefined);
    else if (!parsed.isBare && !this.#parser.joiner.isDoubtful && standsAlone(event))
      (bytes[start] === OPEN_BRACE ? json : text).learn(
        { bytes, start, end },
        this.#parser.context,
        event,
        row,
      );
  }

  /** Marks the last row as irregular, and counts a further record in it. */
  #makeIrregular(event: LogEvent | undefined): void {
    const { builder, formats, shapes, labels } = this.#learned;
    // A pretty-printed record is placed at the line of its message, so a file may start without a row.
    if (builder.rows === 0)
      builder.add(0, 0, { timeMs: Number.NaN, pid: undefined, shape: shapes.of(0), label: labels.of(0) });
    const { label } = this.#lastRow;
    if (label !== undefined) this.#countLines(formats.get(label.hash) ?? '', 1);
    this.#lastRow.label = undefined;
    builder.markLastIrregular();
    if (event === undefined) return;
    this.#countLines(event.format, 1);
    if (event.timeMs !== undefined) this.#irregularTimes.push(event.timeMs);
  }

  #countLines(format: string, lines: number): void {
    increment(this.#formats, format, lines);
  }

  /** Adds the regular rows to the formats, and returns the bytes in the others. */
  #countRows({ rows, labels, labelHashes, starts }: RecordTable): number {
    const counts = new Uint32Array(labelHashes.length);
    let irregularBytes = 0;
    for (let row = 0; row < rows; row++) {
      const label = labels[row] ?? IRREGULAR;
      if (label === IRREGULAR) irregularBytes += (starts[row + 1] ?? 0) - (starts[row] ?? 0);
      else counts[label] = (counts[label] ?? 0) + 1;
    }
    for (const [label, count] of counts.entries())
      if (count > 0) this.#countLines(this.#learned.formats.get(labelHashes[label] ?? 0) ?? '', count);
    return irregularBytes;
  }
}

/** Whether a line like this record's is a record whatever precedes it. */
function standsAlone(event: LogEvent): boolean {
  return (
    event.rest === undefined &&
    event.timeMs !== undefined &&
    !hasContinuationRules(event.format) &&
    !mayStartTrace(event) &&
    postgresDetail(event) === undefined
  );
}

function isCleanLine({ bytes, start, end }: Line): boolean {
  const text = bytes.subarray(start, end);
  return isUtf8(text) && !text.includes(0);
}

/** Whether bytes with NULs do not switch to UTF-16. */
function isUtf8Text(bytes: Buffer): boolean {
  const converter = new Utf8Converter(true);
  converter.push(bytes);
  converter.end();
  return converter.isVerbatim;
}

function timing(times: Float64Array, more: readonly number[]): Pick<BlockSummary, 'span' | 'isInOrder'> {
  let startMs = Number.POSITIVE_INFINITY;
  let endMs = Number.NEGATIVE_INFINITY;
  let isInOrder = more.length === 0;
  for (let i = 0; i < times.length + more.length; i++) {
    const timeMs = (i < times.length ? times[i] : more[i - times.length]) ?? Number.NaN;
    if (Number.isNaN(timeMs)) continue;
    if (startMs <= endMs && !followsInOrder(endMs, timeMs)) isInOrder = false;
    if (timeMs < startMs) startMs = timeMs;
    if (timeMs > endMs) endMs = timeMs;
  }
  return { isInOrder, ...(startMs <= endMs && { span: { startMs, endMs } }) };
}

/** Whether a time is an ordinary successor of the latest one so far. */
export function followsInOrder(latestMs: number, timeMs: number): boolean {
  return (
    timeMs >= latestMs - JITTER_MS && (timeMs <= latestMs + JITTER_MS || !isDstTransition(latestMs, timeMs))
  );
}
