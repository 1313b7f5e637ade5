import type { LogFile } from '../event.ts';
import {
  type LineNote,
  type LineOffset,
  type LineReceiver,
  LineSplitter,
  type RawLineHandler,
} from './line-splitter.ts';
import { readText } from './read-bytes.ts';

const DEFAULT_MAX_LINE_BYTES = 64 * 1024;
/** One line of JSON may hold a batch of records, or the whole answer of a log store. */
const MAX_JSON_LINE_BYTES = 64 * 1024 * 1024;

export interface ReadLinesOptions {
  /** Longer lines are cut, and the report says so; default 64 KiB, and 64 MiB for lines of JSON. */
  maxLineBytes?: number;
  signal?: AbortSignal;
  /** Called with the number of bytes just taken from the disk (compressed bytes of a compressed file). */
  onBytes?: (bytes: number) => void;
  /** Begin in the middle, at one of the `offsets` of an earlier report. */
  from?: { offset: number; line: number };
  /** Is asked first, and spares decoding what it takes. */
  taker?: RawLineHandler;
}

export interface LinesReport {
  /** Lines handed on. */
  lines: number;
  /** Bytes read, decompressed and as UTF-8. */
  bytes: number;
  /** Whether the file was read to its end and its last non-empty line has no line terminator. */
  endsMidLine: boolean;
  /** Whether an error or a broken archive ended the reading early. */
  isIncomplete: boolean;
  /** Each names the file. */
  warnings: string[];
  /** Starts of some lines, in order, for `from`: about every 4096th, fewer in large files; none for text that is compressed, UTF-16 or has CR line ends. */
  offsets: LineOffset[];
}

/**
 * Reads a log line by line in bounded memory: UTF-8 (invalid bytes kept readable), UTF-16 by mark or pattern, compressed
 * data by its first bytes. Line ends, a byte order mark and holes (with the torn record before one) are dropped, stray NULs stay; a last line without an end counts.
 * Each text is a string of its own, so that holding on to a line holds that line alone.
 * A broken archive, a file that shrinks or cannot be opened gives what was readable and a warning.
 * @param onLine takes the text and its number in the file, from 1; `false` stops reading
 * @throws the reason of the signal when aborted, and what `onLine` throws
 */
export async function readLines(
  file: LogFile,
  onLine: LineReceiver,
  options: ReadLinesOptions = {},
): Promise<LinesReport> {
  const start = options.from ?? { offset: 0, line: 1 };
  const maxLineBytes = options.maxLineBytes ?? DEFAULT_MAX_LINE_BYTES;
  const maxJsonLineBytes = options.maxLineBytes ?? MAX_JSON_LINE_BYTES;
  const splitter = new LineSplitter(onLine, {
    ...start,
    maxLineBytes,
    maxJsonLineBytes,
    taker: options.taker,
  });
  let bytes = 0;
  let seekable = true;
  let wanted = true;
  const problem = await readText(
    file,
    (text, isVerbatim) => {
      bytes += text.length;
      seekable &&= isVerbatim;
      wanted = splitter.push(text);
      return wanted;
    },
    { ...options, offset: start.offset },
  );
  if (wanted) splitter.end();
  return {
    lines: splitter.lines,
    bytes,
    isIncomplete: problem !== undefined || splitter.cutJsonLines.count > 0,
    endsMidLine: problem === undefined && splitter.endsMidLine,
    warnings: warningsOf(file.name, splitter, problem, maxLineBytes, maxJsonLineBytes),
    offsets: seekable ? splitter.offsets : [],
  };
}

function warningsOf(
  name: string,
  splitter: LineSplitter,
  problem: string | undefined,
  maxLineBytes: number,
  maxJsonLineBytes: number,
): string[] {
  const warnings: string[] = [];
  if (problem !== undefined) warnings.push(`${name} ${problem}`);
  const { cutLines, cutJsonLines, badLines, holedLines } = splitter;
  if (cutLines.count > 0)
    warnings.push(`${name}: ${countLines(cutLines)} truncated at ${maxLineBytes} bytes`);
  if (cutJsonLines.count > 0)
    warnings.push(
      `${name}: ${countLines(cutJsonLines)} truncated at ${maxJsonLineBytes} bytes; the affected JSON records are lost`,
    );
  if (badLines.count > 0) {
    warnings.push(
      `${name}: ${countLines(badLines)} not valid UTF-8; the text shown may differ from what was written`,
    );
  }
  if (holedLines.count > 0) {
    warnings.push(
      `${name}: ${countLines(holedLines)} next to a run of NUL bytes; records are missing there, typically because the machine crashed before they were flushed to disk`,
    );
  }
  return warnings;
}

function countLines(lines: LineNote): string {
  const { count, first } = lines;
  return count === 1 ? `line ${first} is` : `${count} lines (first: line ${first}) are`;
}
