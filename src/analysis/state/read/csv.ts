/**
 * Reads a snapshot of state that is a table: CSV and its variants, as spreadsheets and database clients save
 * them. An aligned table has padded cells, as psql and mysql print them. A rule is a line of dashes in such a
 * table, and a title is a line above the header.
 */

import { counted } from '#common/plural';
import { isSecretField, isSecretName } from '#common/safety/mask-secrets';
import { looksSecret } from '#common/safety/secrets/values';
import type { Cell } from '#formats/tables/cells';
import { type Delimitation, declaredDelimiter, findDelimiter } from '#formats/tables/delimiter';
import { respellNumber } from '#formats/tables/numbers';
import { isRowCount, rowSplitter } from '#formats/tables/rows';
import { type Fields, setField, type Value } from '../value.ts';
import { parseCell } from './json.ts';
import { forEachLine, MalformedSnapshot } from './text.ts';

const PREVIEW_CHARS = 64 * 1024;
const PREVIEW_ROWS = 50;
/** A snapshot is in memory as a whole, so a cell may have any size. */
const NO_LIMITS = { lines: Infinity, chars: Infinity };
/** The line above or below the header of an aligned table. */
const RULE = /^[-+|][-+|: ]{2,}$/;
/** The line above each row in psql's expanded and mysql's vertical output. */
export const RECORD_HEADING = /^(?:-\[ RECORD \d{1,12} \]|\*{3,40} \d{1,12}\. row \*)/;
/** A number, date, address, hash or document: no name of a column. */
const DATA_CELL =
  /^(?:-?\d[\d.,:/ TZ+-]*$|[\da-f-]{16,}$|[\w.+-]{1,64}@\w|\w{1,20}:\/\/|\{|true$|false$|NULL$|\\N$)/;

/** What the first rows of a table show. */
export interface TablePreview extends Delimitation {
  /** Whether a client padded the cells and drew a rule. Such a table has no quoting. */
  isAligned: boolean;
  /** The first rows, without titles. */
  rows: string[][];
}

export function previewTable(text: string): TablePreview {
  const lines = text.slice(0, PREVIEW_CHARS).split(/\r?\n/);
  const isAligned = lines
    .slice(0, 4)
    .some(
      (line, i) =>
        RULE.test(line.trim()) &&
        line.includes('--') &&
        (i === 0 ? line[0] === '+' : /^ |\|/.test(lines[i - 1] ?? '')),
    );
  const body = lines.filter((line) => !isRowCount(line) && !(isAligned && isRule(line)));
  // The last line of a long text is cut off.
  if (text.length > PREVIEW_CHARS && body.length > 1) body.pop();
  const found = findDelimiter(isAligned ? ['sep=|', ...body.map((line) => line.replaceAll('"', ''))] : body);
  const rows: string[][] = [];
  forEachRow(
    body.join('\n'),
    { ...found, isAligned },
    (cells) => rows.length < PREVIEW_ROWS && rows.push(cells),
  );
  const first = rows.findIndex((cells) => !isTitle(cells, { ...found, isAligned }));
  // A title stands above a header. Above data, a full row with one value is data too.
  const isAboveData = first < 0 || isData(rows[first] ?? []);
  const start = isAboveData ? rows.findIndex((cells) => cells.length === found.width) : first;
  return { ...found, isAligned, rows: rows.slice(start) };
}

type Splitting = Omit<TablePreview, 'rows'>;

/** Calls back with each row, apart from empty ones, Excel's `sep=;`, and the rules and row count that a client prints. */
function forEachRow(
  text: string,
  { delimiter, isAligned }: Splitting,
  onRow: (texts: string[], line: number, cells?: readonly Cell[]) => unknown,
): void {
  const take: typeof onRow = (texts, line, cells) => {
    const last = texts.length - 1;
    if (texts[last]?.endsWith('\r') && cells?.[last]?.quoting !== 'closed')
      texts[last] = texts[last].slice(0, -1);
    if (line === 1 && declaredDelimiter(texts.join(delimiter)) !== undefined) return;
    if ((last === 0 && isRowCount(texts[0] ?? '')) || (cells === undefined && isBlank(texts))) return;
    onRow(texts, line, cells);
  };
  const splitter = rowSplitter(delimiter, take, NO_LIMITS);
  forEachLine(text, (bare, line, offset) => {
    // A carriage return inside a quoted cell is data.
    const written = text[offset + bare.length] === '\r' ? `${bare}\r` : bare;
    if (!isAligned) splitter.push(written, line);
    else if (!isRule(bare)) take(bare.split(delimiter), line);
  });
  splitter.end();
}

/** Whether a line of an aligned table is drawn by the client, or is the rule of a Markdown table. */
function isRule(line: string): boolean {
  return line.split('|').every((cell) => /^(?:[-+:]{2,}| :?-{3,}:? )?$/.test(cell));
}

function isBlank(cells: readonly string[]): boolean {
  return cells.every((cell) => cell.trim() === '');
}

function isTitle(cells: readonly string[], { width, isAligned }: Splitting): boolean {
  if (cells.length !== width && cells[0]?.startsWith('#')) return true;
  if (isAligned && cells.length === width) return false;
  return width > 1 && cells.filter((cell) => cell.trim() !== '').length < 2;
}

/** Whether a row cannot be a header. After `id` or `name`, columns may be named by numbers or dates. */
function isData(cells: readonly string[]): boolean {
  const texts = cells.map((cell) => cell.trim());
  if (/^(?:id|key|name)$/i.test(texts[0] ?? '')) return false;
  // A row that names a column of secrets stays a header, since without that name the secrets would not be
  // masked.
  if (!DATA_CELL.test(texts[0] ?? '') && texts.slice(1).some(isSecretName)) return false;
  return texts.some(
    (text, i) =>
      DATA_CELL.test(text) ||
      (i === 1 && looksSecret(text) && !/^[a-z][a-z\d_]*$/.test(text) && isSecretField(texts[0] ?? '', text)),
  );
}

/**
 * Whether each table begins with a header. A first row is not a header if it looks like data, or occurs as a
 * later row of any table. The other tables of that width then have no header either. A table's only row is a
 * header only if other snapshots suggest that the table is empty.
 */
export function findHeaders(tables: readonly TablePreview[], hasOtherFormats: boolean): boolean[] {
  const textOf = (cells: readonly string[] = []): string => cells.join('\n');
  const aboveRows = new Set(tables.flatMap(({ rows }) => (rows.length > 1 ? textOf(rows[0]) : [])));
  const later = new Set(
    tables.flatMap(({ rows }) => rows.map(textOf).filter((text) => text !== textOf(rows[0]))),
  );
  const startsWithData = ({ rows, isAligned }: TablePreview): boolean =>
    !isAligned && (isData(rows[0] ?? []) || later.has(textOf(rows[0])));
  const bareWidths = new Set(tables.filter(startsWithData).map(({ width }) => width));
  return tables.map(
    ({ rows, width, isAligned }) =>
      isAligned || (!bareWidths.has(width) && (hasOtherFormats || aboveRows.has(textOf(rows[0])))),
  );
}

/**
 * The rows of a table as objects. Titles and comments are skipped. Columns without a header are named by position.
 * @throws MalformedSnapshot
 */
export function parseCsv(original: string, hasHeader: boolean): Value {
  if (RECORD_HEADING.test(original)) return parseVertical(original);
  // A file that was converted to CRLF has CRLF inside its quoted cells too.
  const text =
    original.includes('"') && original[original.indexOf('\n') - 1] === '\r'
      ? original.replaceAll('\r\n', '\n')
      : original;
  const layout = previewTable(text);
  const { width, isAligned } = layout;
  const rows: Fields[] = [];
  let header: string[] | undefined;
  let isPadded = isAligned;
  const fail = (line: number, problem: string): never => {
    throw new MalformedSnapshot(`invalid CSV at line ${line}: ${problem}`);
  };
  forEachRow(text, layout, (cells, line, quoted) => {
    if (quoted?.some(isBadlyQuoted)) fail(line, 'a quoted cell is not closed properly');
    if (cells.length === 1 && width > 1 && cells[0]?.startsWith('#')) return;
    if (header === undefined) {
      if (isTitle(cells, layout) && (hasHeader || cells.length !== width)) return;
      header = hasHeader ? columnNames(cells, layout) : cells.map((_, i) => `column_${i + 1}`);
      isPadded ||= hasHeader && cells.some((cell) => cell !== cell.trim());
      if (hasHeader) return;
    }
    if (
      cells.length < header.length ||
      (cells.length > header.length && !isBlank(cells.slice(header.length)))
    )
      fail(
        line,
        `${counted(cells.length, 'cell')} where the ${hasHeader ? 'header' : 'first row'} has ${header.length}`,
      );
    const row: Fields = {};
    for (let i = 0; i < header.length; i++) {
      const name = header[i];
      const cell = cells[i] ?? '';
      const isQuoted = quoted?.[i]?.quoting === 'closed';
      if (name) setField(row, name, readCell(isPadded && !isQuoted ? cell.trim() : cell, isQuoted, layout));
    }
    rows.push(row);
  });
  if (header === undefined) throw new MalformedSnapshot('invalid CSV: expected at least one row');
  return rows;
}

function isBadlyQuoted({ quoting, value, padding }: Cell): boolean {
  return quoting === 'open' || (quoting === 'none' && padding === 0 && value.startsWith('"'));
}

/** Empty columns at the end, and the left border of a box, are dropped. Other unnamed or repeated ones get their position. */
function columnNames(cells: readonly string[], { isAligned, rows }: TablePreview): string[] {
  const names = cells.map((cell) => cell.trim());
  while (names.at(-1) === '' && rows.every((row) => !row[names.length - 1]?.trim())) names.pop();
  const seen = new Set(isAligned && cells[0] === '' ? [] : ['']);
  return names.map((name, i) => (seen.size < seen.add(name).size ? name : `${name || 'column'}_${i + 1}`));
}

/** CSV writes NULL as nothing and an empty text as `""`. Between tabs and bars, clients spell out NULL. */
function readCell(cell: string, isQuoted: boolean, { delimiter }: Splitting): Value {
  const isCsv = delimiter === ',' || delimiter === ';';
  if (!isQuoted && (isCsv ? cell === '' : cell === 'NULL' || cell === '\\N')) return null;
  // Clients that write tabs or bars do not quote, so there `""` is a text of two quotes.
  if (isQuoted && !isCsv && cell === '') return '""';
  // Elsewhere `1,200` may as well be a list of two numbers.
  return parseCell(delimiter === ';' && cell.includes(',') ? respellNumber(cell, delimiter) : cell);
}

/** One column a line: `qty | 5` or `qty: 5`. Any other line continues the value before it. */
function parseVertical(text: string): Fields[] {
  const separator = text.startsWith('-') ? '|' : ':';
  const rows: Map<string, string>[] = [];
  let last = '';
  forEachLine(text, (line) => {
    const row = rows.at(-1);
    if (row === undefined || RECORD_HEADING.test(line)) return rows.push(new Map());
    if (line === '' || isRowCount(line)) return true;
    const at = line.indexOf(separator);
    const name = line.slice(0, Math.max(0, at)).trim();
    if (name === '' || row.has(name)) return row.set(last, `${row.get(last) ?? ''}\n${line}`);
    last = name;
    return row.set(name, line.slice(at + 1).replace(/^ /, ''));
  });
  return rows.map((row) =>
    Object.fromEntries([...row].map(([name, cell]) => [name, cell === 'NULL' ? null : parseCell(cell)])),
  );
}
