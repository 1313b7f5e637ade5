/** CSV and its variants, as spreadsheets and database clients save them. */
import { counted } from '../../common/plural.ts';
import { isSecretField, isSecretName } from '../../common/safety/mask-secrets.ts';
import { looksSecret } from '../../common/safety/secrets/values.ts';
import { typedScalar } from '../scalars.ts';
import { type Fields, setField, type Value } from '../value.ts';
import { forEachRow, unquote } from './cells.ts';
import { parseCell } from './json.ts';
import { describePosition, forEachLine, MalformedSnapshot } from './text.ts';

const DELIMITERS = [',', ';', '\t', '|'];
const PREVIEW_CHARS = 64 * 1024;
const PREVIEW_ROWS = 50;
const DECIMAL_COMMA = /^-?\d{1,30},\d{1,30}$/;
/** The line above or below the header of an aligned table. */
const RULE = /^[-+|][-+|: ]{2,}$/;
/** The line above each row in psql's expanded and mysql's vertical output. */
export const RECORD_HEADING = /^(?:-\[ RECORD \d{1,12} \]|\*{3,40} \d{1,12}\. row \*)/;
const ROW_COUNT = /^(?:\(\d+ rows?\)$|\d+ rows? in set\b)/;
/** A number, date, address, hash or document: no name of a column. */
const DATA_CELL =
  /^(?:-?\d[\d.,:/ TZ+-]*$|[\da-f-]{16,}$|[\w.+-]{1,64}@\w|\w{1,20}:\/\/|\{|true$|false$|NULL$|\\N$)/;

export interface Layout {
  delimiter: string;
  /** The number of cells in a row. */
  width: number;
  /** The share of the first rows that have that many; 0 if nothing splits them. */
  share: number;
  /** Whether a client padded the cells and drew a rule. Such a table has no quoting. */
  isAligned: boolean;
  /** The first rows, without titles. */
  rows: string[][];
}

/** The delimiter that splits the first rows most evenly. */
export function findLayout(text: string): Layout {
  const preview = text.slice(0, PREVIEW_CHARS);
  const isAligned = preview
    .split('\n', 4)
    .some(
      (line, i, lines) =>
        RULE.test(line.trim()) &&
        line.includes('--') &&
        (i === 0 ? line[0] === '+' : /^ |\|/.test(lines[i - 1] ?? '')),
    );
  let best: Layout = { delimiter: isAligned ? '|' : ',', width: 1, share: 0, isAligned, rows: [] };
  for (const delimiter of isAligned ? ['|'] : DELIMITERS) {
    const rows: string[][] = [];
    forEachRow(
      preview,
      delimiter,
      !isAligned,
      (cells) => isFiller(cells, isAligned) || rows.push(cells) < PREVIEW_ROWS,
    );
    if (delimiter === best.delimiter) best.rows = rows;
    for (const width of new Set(rows.map((cells) => cells.length))) {
      const share = rows.filter((cells) => cells.length === width).length / rows.length;
      if (width > 1 && share > best.share) best = { delimiter, width, share, isAligned, rows };
    }
  }
  const first = best.rows.findIndex((cells) => !isTitle(cells, best));
  // A title stands above a header. Above data, a full row with one value is data too.
  const isAboveData = first < 0 || isData(best.rows[first] ?? []);
  return {
    ...best,
    rows: best.rows.slice(isAboveData ? best.rows.findIndex((cells) => cells.length === best.width) : first),
  };
}

/** An empty row, Excel's `sep=;`, or the rule and the row count that a database client prints. */
function isFiller(cells: readonly string[], isAligned: boolean): boolean {
  const first = cells[0] ?? '';
  if (cells.length <= 2 && !cells[1] && (/^sep=.?$/.test(first) || ROW_COUNT.test(first))) return true;
  if (isAligned && cells.every((cell) => cell === '' || /^(?:[-+:]{2,}| :?-{3,}:? )$/.test(cell)))
    return true;
  return cells.every((cell) => cell.trim() === '');
}

function isTitle(cells: readonly string[], { width, isAligned }: Layout): boolean {
  if (cells.length !== width && cells[0]?.startsWith('#')) return true;
  if (isAligned && cells.length === width) return false;
  return width > 1 && cells.filter((cell) => unquote(cell).trim() !== '').length < 2;
}

/** Whether a row cannot be a header. After `id` or `name`, columns may be named by numbers or dates. */
function isData(cells: readonly string[]): boolean {
  const texts = cells.map((cell) => unquote(cell).trim());
  if (/^(?:id|key|name)$/i.test(texts[0] ?? '')) return false;
  // Without its name, a column of secrets would be shown.
  if (!DATA_CELL.test(texts[0] ?? '') && texts.slice(1).some(isSecretName)) return false;
  return texts.some(
    (text, i) =>
      DATA_CELL.test(text) ||
      (i === 1 && looksSecret(text) && !/^[a-z][a-z\d_]*$/.test(text) && isSecretField(texts[0] ?? '', text)),
  );
}

/**
 * Which of the tables that are compared begin with a header. A row is none if it holds values, or if it is a later row
 * of any table; the other tables of that width then have none either. A row on its own is a header only if
 * other snapshots show that this table is empty.
 */
export function findHeaders(tables: readonly Layout[], hasOtherFormats: boolean): boolean[] {
  const textOf = (cells: readonly string[] = []): string => cells.map(unquote).join('\n');
  const aboveRows = new Set(tables.flatMap(({ rows }) => (rows.length > 1 ? textOf(rows[0]) : [])));
  const later = new Set(
    tables.flatMap(({ rows }) => rows.map(textOf).filter((text) => text !== textOf(rows[0]))),
  );
  const startsWithData = ({ rows, isAligned }: Layout): boolean =>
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
  // A file that was converted to CRLF has it inside its cells too.
  const text =
    original.includes('"') && original[original.indexOf('\n') - 1] === '\r'
      ? original.replaceAll('\r\n', '\n')
      : original;
  const layout = findLayout(text);
  const { delimiter, width, isAligned } = layout;
  const rows: Fields[] = [];
  let header: string[] | undefined;
  let isPadded = isAligned;
  const fail = (offset: number, problem: string): never => {
    throw new MalformedSnapshot(`invalid CSV at ${describePosition(text, offset).split(',')[0]}: ${problem}`);
  };
  const broken = forEachRow(text, delimiter, !isAligned, (cells, offset) => {
    if (isFiller(cells, isAligned) || (cells.length === 1 && width > 1 && cells[0]?.startsWith('#'))) return;
    if (header === undefined) {
      if (isTitle(cells, layout) && (hasHeader || cells.length !== width)) return;
      header = hasHeader ? columnNames(cells, layout) : cells.map((_, i) => `column_${i + 1}`);
      isPadded ||= hasHeader && cells.some((cell) => cell !== cell.trim());
      if (hasHeader) return;
    }
    if (
      cells.length < header.length ||
      (cells.length > header.length && !isFiller(cells.slice(header.length), false))
    )
      fail(
        offset,
        `${counted(cells.length, 'cell')} where the ${hasHeader ? 'header' : 'first row'} has ${header.length}`,
      );
    const row: Fields = {};
    for (let i = 0; i < header.length; i++) {
      const name = header[i];
      const cell = cells[i] ?? '';
      if (name) setField(row, name, readCell(isPadded ? cell.trim() : cell, layout));
    }
    rows.push(row);
  });
  if (broken !== undefined) fail(broken, 'a quoted cell is not closed properly');
  if (header === undefined) throw new MalformedSnapshot('invalid CSV: expected at least one row');
  return rows;
}

/** Empty columns at the end, and the left border of a box, are dropped. Other unnamed or repeated ones get their position. */
function columnNames(cells: readonly string[], { isAligned, rows }: Layout): string[] {
  const names = cells.map((cell) => unquote(cell).trim());
  while (names.at(-1) === '' && rows.every((row) => !unquote(row[names.length - 1] ?? '').trim()))
    names.pop();
  const seen = new Set(isAligned && cells[0] === '' ? [] : ['']);
  return names.map((name, i) => (seen.size < seen.add(name).size ? name : `${name || 'column'}_${i + 1}`));
}

/** CSV writes NULL as nothing and an empty text as `""`. Between tabs and bars, clients spell out NULL. */
function readCell(cell: string, { delimiter, isAligned }: Layout): Value {
  if (delimiter === ',' || delimiter === ';') {
    if (cell === '') return null;
  } else if (cell === 'NULL' || cell === '\\N') return null;
  else if (cell === '""') return cell;
  const text = isAligned ? cell : unquote(cell);
  return delimiter === ';' && DECIMAL_COMMA.test(text)
    ? typedScalar(text.replace(',', '.'))
    : parseCell(text);
}

/** One column a line: `qty | 5` or `qty: 5`. Any other line continues the value before it. */
function parseVertical(text: string): Fields[] {
  const separator = text.startsWith('-') ? '|' : ':';
  const rows: Map<string, string>[] = [];
  let last = '';
  forEachLine(text, (line) => {
    const row = rows.at(-1);
    if (row === undefined || RECORD_HEADING.test(line)) return rows.push(new Map());
    if (line === '' || ROW_COUNT.test(line)) return true;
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
