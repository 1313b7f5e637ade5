import type { LogFile } from '../event.ts';
import {
  type LineOffset,
  type LineReceiver,
  LineSplitter,
  type LineTally,
  type RawLineHandler,
} from './line-splitter.ts';
import { type ReadBytesOptions, readText } from './read-bytes.ts';

const DEFAULT_MAX_LINE_BYTES = 64 * 1024;
/** One line of JSON may hold a batch of records, or the entire response of a log store. */
const MAX_JSON_LINE_BYTES = 64 * 1024 * 1024;

export interface ReadLinesOptions extends Pick<ReadBytesOptions, 'deadlineMs' | 'maxBytes'> {
  /** Longer lines are truncated with a warning; default 64 KiB, and 64 MiB for lines of JSON. */
  maxLineBytes?: number;
  signal?: AbortSignal;
  /** Called with the number of bytes just taken from the disk (compressed bytes of a compressed file). */
  onBytes?: (bytes: number) => void;
  /** Begin in the middle, at one of the `offsets` of an earlier report. */
  from?: { offset: number; line: number };
  /** Sees each line first. Lines that it takes are not decoded. */
  rawHandler?: RawLineHandler;
}

export interface LinesReport {
  /** The number of lines delivered. */
  lines: number;
  /** Bytes read, decompressed and as UTF-8. */
  bytes: number;
  /** Whether the file was read to its end and its last non-empty line has no line terminator. */
  endsMidLine: boolean;
  /** Whether an error or a broken archive ended the reading early. */
  isIncomplete: boolean;
  /** Each names the file. */
  warnings: string[];
  /**
   * Seek points for `from`, in order: about every 4096th line, fewer in large files. Empty for text that is compressed,
   * is UTF-16 or has CR line endings.
   */
  offsets: LineOffset[];
}

/**
 * Reads a log line by line in bounded memory. It handles UTF-8 (invalid bytes stay readable), UTF-16 (by byte order
 * mark or pattern) and compression. Line endings, a byte order mark, holes and the torn record before a hole are
 * dropped; stray NULs stay. An unterminated last line counts. Each line is a separate string, so keeping one does not
 * retain its chunk. A corrupt archive, or a file that shrinks or cannot be opened, yields what was readable and a
 * warning.
 * @param onLine receives the text and its line number, from 1; `false` stops reading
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
    rawHandler: options.rawHandler,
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
    isIncomplete: problem !== undefined || splitter.truncatedJsonLines.count > 0,
    endsMidLine: problem === undefined && splitter.endsMidLine,
    warnings: lineWarnings(file.name, splitter, problem, maxLineBytes, maxJsonLineBytes),
    offsets: seekable ? splitter.offsets : [],
  };
}

function lineWarnings(
  name: string,
  splitter: LineSplitter,
  problem: string | undefined,
  maxLineBytes: number,
  maxJsonLineBytes: number,
): string[] {
  const warnings: string[] = [];
  if (problem !== undefined) warnings.push(`${name} ${problem}`);
  const { truncatedLines, truncatedJsonLines, invalidLines, holedLines } = splitter;
  if (truncatedLines.count > 0)
    warnings.push(`${name}: ${countLines(truncatedLines)} truncated at ${maxLineBytes} bytes`);
  if (truncatedJsonLines.count > 0)
    warnings.push(
      `${name}: ${countLines(truncatedJsonLines)} truncated at ${maxJsonLineBytes} bytes; the affected JSON records are lost`,
    );
  if (invalidLines.count > 0) {
    warnings.push(
      `${name}: ${countLines(invalidLines)} not valid UTF-8; the text shown may differ from what was written`,
    );
  }
  if (holedLines.count > 0) {
    warnings.push(
      `${name}: ${countLines(holedLines)} next to a run of NUL bytes; records are missing there, typically because the machine crashed before they were flushed to disk`,
    );
  }
  return warnings;
}

function countLines(lines: LineTally): string {
  const { count, first } = lines;
  return count === 1 ? `line ${first} is` : `${count} lines (first: line ${first}) are`;
}
