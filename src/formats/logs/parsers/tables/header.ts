/**
 * Decides from its first lines whether a file is a table, such as a CSV export of logs, and finds the header
 * row that names its columns. A header of kind `export` has a time and a message column.
 */
import { splitCells } from '../../../tables/cells.ts';
import { declaredDelimiter, splitHeader } from '../../../tables/delimiter.ts';
import { isEmptyRow } from '../../../tables/rows.ts';
import { TimestampParser } from '../../times/timestamp-parser.ts';
import { readLine } from '../registry.ts';
import { createHeader, type TableHeader } from './columns.ts';
import { cellsOfRow, tableRows } from './rows.ts';

/** The header row is looked for in this many lines at the start of a file. */
const HEAD_LINES = 32;
/** The search ends at a line this long, to bound the memory it holds. */
const MAX_HEAD_LINE_CHARS = 2 ** 20;

const MAX_HEADER_CHARS = 16_384;
/** A clock, a key with a value, or a JSON object: none occurs in a header row. */
const DATA = /\d:\d|=|: |^\{/;
const NAME = /^(?![\d+-])[^\n]{0,120}$/;
export const TABLE_FILE = /\.[ct]sv(?:\.|$)/i;

/**
 * Whether the first lines of a file are enough for `findHeader`. Most logs are recognized by their first
 * line.
 */
export function isHeadComplete(lines: readonly string[]): boolean {
  if (lines.length >= HEAD_LINES || (lines.at(-1) ?? '').length >= MAX_HEAD_LINE_CHARS) return true;
  return lines.length === 1 && DATA.test(lines[0] ?? '') && holdsRecords(lines);
}

/**
 * Finds the header row among the first lines of a file. Title rows may precede it, log records may not.
 * A header without a time or a message column counts only if the rows below it have the same number of cells.
 */
export function findHeader(lines: readonly string[], fileName: string): TableHeader | undefined {
  const declared = declaredDelimiter(lines[0] ?? '');
  const candidates = lines.flatMap((text, index) => parseHeader(text, declared, index + 1) ?? []);
  const isTableFile = TABLE_FILE.test(fileName);
  // A candidate below another with as many names is a row of words, and not the header.
  const isTopmost = ({ names, line }: TableHeader): boolean =>
    !candidates.some((above) => above.line < line && above.names.length === names.length);
  const header =
    candidates.find(({ kind }) => kind === 'export') ??
    candidates.find(
      (each) =>
        (isTableFile || hasPlainNames(each)) && isTopmost(each) && fitsRows(each, lines.slice(each.line)),
    );
  if (header !== undefined)
    return holdsRecords(lines.slice(0, header.line - 1)) ? undefined : withContent(header, lines);
  const first = isTableFile ? candidates.find(({ line }) => line === 1) : undefined;
  return first && (withUnnamedMessage(first, lines) ?? first);
}

/** The header with one more column, if the rows end in a message that it does not name. */
function withUnnamedMessage(header: TableHeader, lines: readonly string[]): TableHeader | undefined {
  const { names, separator, line } = header;
  const wider = withContent(createHeader([...names, ''], separator, line), lines);
  return wider.kind === 'export' && wider.message === names.length ? wider : undefined;
}

/** Describes the columns again, with the rows below the header. */
function withContent(header: TableHeader, lines: readonly string[]): TableHeader {
  const rows: string[][] = [];
  const joiner = tableRows(header, (row) => {
    const values = cellsOfRow(row, header).map(({ value }) => value.trim());
    if (values.length >= header.names.length) rows.push(values);
    return true;
  });
  for (const text of lines.slice(header.line)) joiner.push(text.trimEnd(), 0);
  return createHeader(header.names, header.separator, header.line, rows);
}

/** Reads a line as a header. Undefined if it has fewer than two names, or a cell that is no name. */
function parseHeader(text: string, declared: string | undefined, line: number): TableHeader | undefined {
  if (text.length > MAX_HEADER_CHARS || DATA.test(text)) return undefined;
  const best = splitHeader(text, declared);
  if (best === undefined || !best.names.every((name) => NAME.test(name))) return undefined;
  if (best.names.filter((name) => name !== '').length < 2) return undefined;
  return createHeader(best.names, best.delimiter, line);
}

const PLAIN_NAME = /^(?:[\p{L}@_#][\p{L}\p{N} _.@()/%-]{0,40})?$/u;

/**
 * A log without times may have tab-separated lines too, but they do not consist of three or more short names.
 */
function hasPlainNames({ names }: TableHeader): boolean {
  return names.length >= 3 && names.every((name) => PLAIN_NAME.test(name));
}

const SAMPLE_ROWS = 3;

function fitsRows({ names, separator }: TableHeader, below: readonly string[]): boolean {
  const rows = below.filter((row) => !isEmptyRow(row)).slice(0, SAMPLE_ROWS);
  for (const row of rows) {
    const cells = splitCells(row, separator);
    if (cells.every(({ value }) => NAME.test(value))) return false;
    if (cells.at(-1)?.quoting === 'open') return cells.length <= names.length;
    if (cells.length !== names.length) return false;
  }
  return rows.length > 0;
}

/** Whether lines are part of a log. A title may carry the time of the export, but no level. */
function holdsRecords(lines: readonly string[]): boolean {
  if (lines.length === 0) return false;
  const writtenMs = Date.now();
  const time = new TimestampParser({ timezone: 'UTC', latestMs: writtenMs });
  const timed = lines
    .flatMap(
      (text) => readLine(text.trimEnd(), { time, writtenMs, depth: 0, continues: false, readLine }) ?? [],
    )
    .filter(({ timeMs }) => timeMs !== undefined);
  return timed.length > 1 || timed[0]?.level !== undefined;
}
