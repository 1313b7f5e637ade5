import { SPACE } from '../../common/chars.ts';
import { encodingOf, type KnownEncoding, LineDecoder } from '../../input/files/line-decoder.ts';
import type { EventReceiver, LogFile } from '../event.ts';
import { createFileContext } from '../file-context.ts';
import type { FormatContext } from '../formats/format.ts';
import { createRecordJoiner, type RecordJoiner } from '../formats/records/joiner.ts';
import { readLine } from '../formats/registry.ts';
import { DEFAULT_ZONE } from '../read-events.ts';
import { RecordLines } from '../record-lines.ts';
import { type TimestampOptions, TimestampParser } from '../times/timestamp-parser.ts';

const LINE_FEED = 10;

/** What a parser must know of a file to start in the middle of it. Plain data, so that it can cross a thread. */
export interface ParserSettings
  extends Pick<FormatContext, 'writtenMs' | 'json' | 'isLabelled' | 'namesService'> {
  time: TimestampOptions;
}

/** Parses any run of whole records of a file, as a sequential reading would. */
export class BlockParser {
  readonly context: FormatContext;
  readonly decoder = new LineDecoder();
  readonly joiner: RecordJoiner;
  readonly #lines: RecordLines;

  constructor({ time, ...settings }: ParserSettings, onEvent: EventReceiver) {
    this.context = { ...settings, time: new TimestampParser(time), depth: 0, continues: false, readLine };
    this.joiner = createRecordJoiner(this.context, onEvent);
    this.#lines = new RecordLines(this.context, this.joiner.push, false);
    // Ends the search for a table's header.
    this.#lines.end();
  }

  /** Whether it met something that makes a line's meaning depend on lines far above it. */
  get needsSequence(): boolean {
    const { heading, columns, skipped, time } = this.context;
    return heading !== undefined || columns !== undefined || skipped !== undefined || time.sawDateless;
  }

  /** Takes the line in `[start, stop)`. */
  push(bytes: Buffer, start: number, stop: number, line: number, encoding: KnownEncoding): void {
    this.#lines.push(this.decoder.decode(bytes, start, stop, line, encoding), line);
    // The caller inspects the joiner after each line.
    this.#lines.releaseValue();
  }

  /** Takes the lines in `[start, end)` and emits their last record too. */
  parse(bytes: Buffer, start: number, end: number, firstLine: number, encoding: KnownEncoding): void {
    for (let at = start, line = firstLine; at < end; line++) {
      const stop = lineEnd(bytes, at, end);
      this.#lines.push(this.decoder.decode(bytes, at, stop, line, encoding), line);
      at = stop + 1;
    }
    this.#lines.releaseValue();
    this.joiner.end();
  }

  /** Checks bytes once, so that each line need not be checked. Returns the `encoding` of their lines. */
  prepare(bytes: Buffer): KnownEncoding {
    this.decoder.hasNul = bytes.includes(0);
    return encodingOf(bytes);
  }
}

/** The position of the next line feed, or `end`. */
export function lineEnd(bytes: Buffer, start: number, end: number): number {
  const at = bytes.indexOf(LINE_FEED, start);
  return at < 0 || at > end ? end : at;
}

/**
 * Derives a file's settings from its tail and its first lines. Undefined if it must be read in sequence.
 * @returns the time of the first record too, which changes if a missing year is inferred differently
 */
export function parserSettings(
  file: LogFile,
  head: Buffer,
  timezone: string = file.timezone ?? DEFAULT_ZONE,
): { settings: ParserSettings; firstMs: number | undefined } | undefined {
  const { margin, time, writtenMs, json } = createFileContext(file, timezone);
  const known = {
    writtenMs,
    ...(json && { json }),
    time: { timezone, latestMs: time.latestMs, dateOrders: file.dates },
  };
  let firstMs: number | undefined;
  const parser = new BlockParser(known, ({ timeMs }) => {
    firstMs ??= timeMs;
  });
  parser.parse(head, 0, head.lastIndexOf(LINE_FEED), 1, parser.prepare(head));
  if (margin !== undefined || parser.needsSequence) return undefined;
  const { isLabelled, namesService } = parser.context;
  const structure =
    isLabelled === undefined || namesService === undefined ? {} : { isLabelled, namesService };
  return { settings: { ...known, ...structure }, firstMs };
}

/** The sizes of the ends of a block that are searched for a border, in turn. */
const WINDOW_BYTES = [2_048, 16_384, 131_072];
/** The first records in a window may be the remains of one that started before it. */
const LEAD_RECORDS = 2;

/** The last position near the end of some bytes at which a block can start. Undefined if there is none. */
export function lastRecordStart(bytes: Buffer, settings: ParserSettings): number | undefined {
  const end = bytes.lastIndexOf(LINE_FEED) + 1;
  for (const window of WINDOW_BYTES) {
    const from = window >= end ? 0 : bytes.indexOf(LINE_FEED, end - window) + 1;
    const starts = recordStarts(
      bytes.subarray(from, end),
      settings,
      from === 0 || window === WINDOW_BYTES.at(-1),
    );
    // The last record may prove to be part of the one before it.
    const start = starts.length > LEAD_RECORDS + 1 ? starts.at(-2) : undefined;
    if (start !== undefined) return from + start;
    if (from === 0) break;
  }
  return undefined;
}

/**
 * The starts of the records that are read alike without the lines above them. An indented line or one without a header
 * may be inside a longer record, a time in the repeated hour depends on the time before it, and a hole is not counted on
 * a first line.
 * @param takesBare whether the bytes are long enough to show that a line with only an envelope continues no record
 */
function recordStarts(bytes: Buffer, settings: ParserSettings, takesBare: boolean): number[] {
  const lineStarts: (number | undefined)[] = [];
  const starts = new Set<number>();
  const parser = new BlockParser(settings, ({ line, format }) => {
    const start = lineStarts[line];
    if (start !== undefined && format !== 'unknown' && format !== 'crash') starts.add(start);
  });
  const encoding = parser.prepare(bytes);
  for (let at = 0; at < bytes.length; ) {
    const stop = lineEnd(bytes, at, bytes.length);
    const mayStart = !parser.joiner.isHolding() && (bytes[at] ?? 0) > SPACE;
    const line = lineStarts.push(mayStart && !bytes.subarray(at, stop).includes(0) ? at : undefined) - 1;
    parser.push(bytes, at, stop, line, encoding);
    const { time, isBare } = parser.context;
    if (time.local.isInRepeatedHour() || (isBare === true && !takesBare)) lineStarts[line] = undefined;
    at = stop + 1;
  }
  return [...starts];
}
