/**
 * Reads a text file line by line, compressed or not. A hole is a long run of NUL bytes, which a crash or a rotation
 * leaves where data is missing.
 */
import type { Located } from './content.ts';
import { type LineReceiver, LineSplitter } from './line-splitter.ts';
import { type ReadBytesOptions, readText } from './read-bytes.ts';

export interface ReadLinesOptions extends ReadBytesOptions {
  /** Longer lines are truncated with a warning; default 64 KiB, and 64 MiB for lines of JSON. */
  maxLineBytes?: number;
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
}

/**
 * Reads a log line by line in bounded memory. Line endings, holes and the torn record before a hole are dropped; stray
 * NULs stay. An unterminated last line counts. A corrupt archive, or a file that shrinks or cannot be opened, yields
 * what was readable and a warning.
 * @param onLine receives the text and its line number, from 1; `false` stops reading
 * @throws the reason of the signal when aborted, and what `onLine` throws
 */
export async function readLines(
  file: Located & { name: string },
  onLine: LineReceiver,
  options: ReadLinesOptions = {},
): Promise<LinesReport> {
  const splitter = new LineSplitter(onLine, options.maxLineBytes);
  const { decoder } = splitter;
  let bytes = 0;
  let wanted = true;
  const problem = await readText(
    file,
    (text) => {
      bytes += text.length;
      wanted = splitter.push(text);
      return wanted;
    },
    options,
  );
  if (wanted) splitter.end();
  return {
    lines: splitter.lines,
    bytes,
    isIncomplete: problem !== undefined || decoder.has('truncatedJson', 'utf16'),
    endsMidLine: problem === undefined && splitter.endsMidLine,
    warnings: [...(problem === undefined ? [] : [`${file.name} ${problem}`]), ...decoder.warnings(file.name)],
  };
}
