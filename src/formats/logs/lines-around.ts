/**
 * Reads ranges of lines (windows) of a text file by line number, with secrets masked, to show the context of
 * a cited line.
 */

import { NEWLINE } from '#common/chars';
import { MIB } from '#common/quantity';
import type { RunContext } from '#common/run-context';
import { SettingLines } from '#common/safety/mask-settings';
import { quoteLine } from '#common/safety/quote-line';
import { REDACTED } from '#common/safety/secrets/redaction';
import { LineSplitter } from '../files/line-splitter.ts';
import { readText } from '../files/read-bytes.ts';
import type { LogFile } from './event.ts';
import { createContext } from './file-context.ts';
import { fileTail } from './parsers/probe/file-ends.ts';
import { RecordLines } from './record-lines.ts';
import { settingsMask } from './settings-mask.ts';

export interface LineWindow {
  first: number;
  last: number;
}

interface FoundLines {
  /** By number, in ascending order. Secrets that only a table's header or another line reveals are masked. */
  texts: Map<number, string>;
  /** The last line that was reached. */
  reached: number;
  /** Why the file could not be read as far as was wanted. */
  problem: string | undefined;
}

/** No answer has room for a longer line. */
const MAX_LINE_BYTES = MIB;
/**
 * This many lines around a window are read too, for masking: a table's header is recognized by the rows below
 * it, a row may span lines, and the name of a secret may be far above its value.
 */
const CONTEXT_LINES = 1_000;

/** The lines in some windows. The chunks of the file between them are only counted. */
export async function readLinesAround(
  file: LogFile,
  windows: readonly LineWindow[],
  { signal, deadlineMs }: RunContext,
): Promise<FoundLines> {
  const overlaps = (first: number, last: number): boolean =>
    windows.some((window) => last >= window.first && first <= window.last);
  const last = Math.max(...windows.map((window) => window.last));
  const texts = new Map<number, string>();
  const context = createContext(fileTail(file), 'UTC', file.modifiedMs);
  const setMasked = (row: string, line: number): boolean => {
    if (row.includes(REDACTED))
      for (const [i, text] of row.split('\n').entries()) if (texts.has(line + i)) texts.set(line + i, text);
    return true;
  };
  const masking = new RecordLines(context, setMasked, false, file.name);
  const settings = file.state ? new SettingLines() : undefined;
  const mask = settingsMask(file);
  let skipped = 0;
  const splitter = new LineSplitter((written, count) => {
    const line = count + skipped;
    const text = settings?.mask(written) ?? mask?.(written) ?? written;
    if (overlaps(line, line)) texts.set(line, text);
    masking.push(text, line);
    return line < last + CONTEXT_LINES ? undefined : false;
  }, MAX_LINE_BYTES);
  let isWanted = true;
  const take = (chunk: Buffer): boolean => {
    const before = splitter.lines + skipped;
    const feeds = countFeeds(chunk);
    if (
      before < CONTEXT_LINES ||
      feeds < 2 ||
      overlaps(before - CONTEXT_LINES, before + feeds + CONTEXT_LINES)
    )
      isWanted = splitter.push(chunk);
    else {
      // The lines at both ends continue in other chunks.
      splitter.push(chunk.subarray(0, chunk.indexOf(NEWLINE) + 1));
      skipped += feeds - 1;
      splitter.push(chunk.subarray(chunk.lastIndexOf(NEWLINE) + 1));
    }
    return isWanted;
  };
  const problem = await readText(file, take, { deadlineMs, ...(signal && { signal }) });
  if (isWanted) splitter.end();
  masking.end();
  maskKeyEndings(texts);
  const reached = splitter.lines + skipped;
  return {
    texts,
    reached,
    problem: problem === undefined || reached > last ? undefined : `${file.name} ${problem}`,
  };
}

function countFeeds(chunk: Buffer): number {
  let feeds = 0;
  for (let at = chunk.indexOf(NEWLINE); at >= 0; at = chunk.indexOf(NEWLINE, at + 1)) feeds++;
  return feeds;
}

/** A word of base64 at the end of a line, alone or after a collector's timestamp. */
const SHORT_KEY_LINE = /^(\S{1,40} )?[A-Za-z\d+/]{2,76}={0,2}$/;
const KEY_END = /-----END [A-Z ]{0,20}PRIVATE KEY/;

/** The last line of a private key is too short to be recognized alone, but its neighbors show what it is. */
function maskKeyEndings(texts: Map<number, string>): void {
  for (const [line, text] of [...texts].reverse()) {
    const next = texts.get(line + 1);
    const isInKey =
      next === undefined ? quoteLine(texts.get(line - 1) ?? '') === REDACTED : KEY_END.test(next);
    if (isInKey) texts.set(line, text.replace(SHORT_KEY_LINE, `$1${REDACTED}`));
  }
}
