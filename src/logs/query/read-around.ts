import { groupBy } from '../../common/collections.ts';
import { MAX_QUOTE_CHARS, quoteLine } from '../../common/safety/quote-line.ts';
import { REDACTED } from '../../common/safety/secrets/redaction.ts';
import { bufferContent } from '../../input/files/content.ts';
import { readLines } from '../../input/files/read-lines.ts';
import type { LogEvent, LogFile } from '../event.ts';
import { createContext } from '../file-context.ts';
import { fileTail } from '../formats/probe/file-ends.ts';
import type { Block, FileIndex } from '../indexing/file-index.ts';
import { readAt } from '../indexing/log-text.ts';
import { readRecords } from '../indexing/read-records.ts';
import { retain } from '../lazy-event.ts';
import { RecordLines } from '../record-lines.ts';
import type { RecordRow } from './answer-schema.ts';
import type { LogSource } from './log-source.ts';
import { indexedLines, type QueryContext, queryIndexes } from './query-indexes.ts';
import { recordRow } from './record-row.ts';

/** Reading this many lines is faster than indexing a large file. */
const MAX_SEQUENTIAL_LINES = 20_000;
/** A header is recognized by the rows below it, and a row may span lines. */
const LOOKAHEAD_LINES = 100;

/** The lines to read, and the index that covers them. */
interface Selection {
  first: number;
  last: number;
  has: (line: number) => boolean;
  index: FileIndex | undefined;
  wantsBlock: (block: Block) => boolean;
}

interface Lines {
  /** The last line that was reached. */
  reached: number;
  /** Why the file could not be read as far as was wanted. */
  problem: string | undefined;
}

/**
 * The lines in some windows, in file order, whether or not they belong to a record. Blank lines get no row. A line that
 * starts a record has its time, node and level, and one with several records has a row for each.
 * @param file not parsed unless it is one of the source's logs
 * @param formatText replaces the verbatim quote of a record's first line.
 */
export async function readAround(
  source: LogSource,
  file: LogFile,
  windows: readonly { first: number; last: number }[],
  context: QueryContext,
  formatText?: (event: LogEvent) => string,
): Promise<Lines & { rows: RecordRow[] }> {
  const isLog = source.files.includes(file);
  const last = Math.max(...windows.map((window) => window.last));
  const has = (from: number, to = from): boolean =>
    windows.some((window) => to >= window.first && from <= window.last);
  const isFar = isLog && windows.some(({ first }) => first > MAX_SEQUENTIAL_LINES);
  const index = isFar ? (await queryIndexes([file], source, context)).byName.get(file.name) : undefined;
  const selection: Selection = {
    first: Math.min(...windows.map(({ first }) => first)),
    last,
    has,
    index: index && (index.isComplete || indexedLines(index) > last) ? index : undefined,
    wantsBlock: ({ firstLine, lines }) => has(firstLine, firstLine + lines - 1),
  };
  const { texts, ...outcome } = await readTexts(file, selection, context);
  const events = groupBy(isLog ? await readStarts(source, file, selection, context) : [], ({ line }) => line);
  const rowsAt = (line: number): RecordRow[] => {
    const [text, starts] = [texts.get(line), events.get(line)];
    if (starts === undefined) return [{ file: file.name, line, text: quoteLine(text ?? '') }];
    const whole = text && starts.length === 1 && text.length <= MAX_QUOTE_CHARS ? quoteLine(text) : undefined;
    return starts.map((event) => {
      const { more_lines, ...row } = recordRow(
        file.name,
        event,
        source.nodeOf(file, event),
        formatText?.(event) || whole,
      );
      return row;
    });
  };
  const rows = [...new Set([...texts.keys(), ...events.keys()])]
    .sort((a, b) => a - b)
    .flatMap(rowsAt)
    .filter(({ text }) => text !== '');
  maskKeyEndings(rows);
  return { rows, ...outcome };
}

/** The selected lines by number. Secrets that only a table's header or an earlier line reveals are masked. */
async function readTexts(
  file: LogFile,
  { last, has, index, wantsBlock }: Selection,
  { signal, deadlineMs }: QueryContext,
): Promise<Lines & { texts: Map<number, string> }> {
  const texts = new Map<number, string>();
  const setMasked = (row: string, line: number): boolean => {
    if (texts.size > 0)
      for (const [i, text] of row.split('\n').entries()) if (has(line + i)) texts.set(line + i, text);
    return true;
  };
  const masking = new RecordLines(
    createContext(fileTail(file), 'UTC', file.modifiedMs),
    setMasked,
    false,
    file.name,
  );
  let reached = 0;
  const take = (text: string): false | undefined => {
    reached += 1;
    if (has(reached)) texts.set(reached, text);
    masking.push(text, reached);
    return reached < last + LOOKAHEAD_LINES ? undefined : false;
  };
  let problem: string | undefined;
  if (index === undefined) {
    const report = await readLines(file, take, { deadlineMs, ...(signal && { signal }) });
    if (report.isIncomplete) [problem] = report.warnings;
  } else {
    for (const { offset, bytes, firstLine } of index.blocks.filter(wantsBlock)) {
      reached = firstLine - 1;
      const content = bufferContent(readAt(index.text, offset, Buffer.allocUnsafe(bytes)), file.modifiedMs);
      await readLines({ ...file, content }, take);
    }
    reached = indexedLines(index);
    problem = index.text.problem && `${file.name} ${index.text.problem}`;
  }
  masking.end();
  return { texts, reached, problem: reached > last ? undefined : problem };
}

/** The records that start in the selected lines, as far as the time budget allows. */
async function readStarts(
  { timezone }: LogSource,
  file: LogFile,
  { first, last, has, index, wantsBlock }: Selection,
  { signal, deadlineMs }: QueryContext,
): Promise<LogEvent[]> {
  const events: LogEvent[] = [];
  const collect = (event: LogEvent): false | undefined => {
    if (has(event.line)) events.push(retain(event));
    return event.line > last ? false : undefined;
  };
  const asWritten = { ...file, newestFirst: false, isDoubled: false, repeatedLines: 0, exported: undefined };
  await readRecords(asWritten, index, collect, {
    asLines: true,
    fromLine: first,
    timezone,
    signal,
    deadlineMs,
    wantsBlock,
  });
  return events;
}

/** A word of base64 at the end of a line, alone or after a collector's timestamp. */
const SHORT_KEY_LINE = /^(\S{1,40} )?[A-Za-z\d+/]{2,76}={0,2}$/;
const KEY_END = /-----END [A-Z ]{0,20}PRIVATE KEY/;

/** The last line of a private key is too short to be recognized alone, but its neighbors show what it is. */
function maskKeyEndings(rows: readonly RecordRow[]): void {
  const texts = rows.map(({ text = '' }) => text);
  for (const [i, row] of rows.entries()) {
    const isInKey = KEY_END.test(texts[i + 1] ?? '') || (i === rows.length - 1 && texts[i - 1] === REDACTED);
    if (isInKey && row.text !== undefined) row.text = row.text.replace(SHORT_KEY_LINE, `$1${REDACTED}`);
  }
}
