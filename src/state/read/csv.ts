/** CSV and its variants, as spreadsheets and database clients save them. */
import Papa from 'papaparse';
import { counted } from '../../common/plural.ts';
import { type Fields, setField, typedScalar, type Value } from '../value.ts';
import { parseCell } from './json.ts';
import { describePosition, forEachLine, MalformedSnapshot } from './text.ts';

const DELIMITERS = [',', ';', '\t', '|'];
const PREVIEW_CHARS = 64 * 1024;
const PREVIEW_ROWS = 50;
const DECIMAL_COMMA = /^-?\d{1,30},\d{1,30}$/;

interface Layout {
  delimiter: string;
  /** The number of cells in a row. */
  width: number;
  /** The share of the first rows that have that many. */
  share: number;
}

/** The delimiter that splits the first rows most evenly; undefined if none splits them. */
export function findLayout(text: string): Layout | undefined {
  let best: Layout | undefined;
  for (const delimiter of DELIMITERS) {
    const { data } = Papa.parse<string[]>(text.slice(0, PREVIEW_CHARS).replaceAll('\r\n', '\n'), {
      delimiter,
      preview: PREVIEW_ROWS,
    });
    const widths = data.filter((cells) => !isFiller(cells)).map((cells) => cells.length);
    for (const width of new Set(widths)) {
      const share = widths.filter((other) => other === width).length / widths.length;
      if (width > 1 && share > (best?.share ?? 0)) best = { delimiter, width, share };
    }
  }
  return best;
}

/** An empty row, Excel's `sep=;`, or the rule and the row count that a database client prints. */
function isFiller(cells: readonly string[]): boolean {
  if (cells.length <= 2 && /^(?:sep=.?|\(\d+ rows?\)|[-+]{3,})$/.test(cells[0] ?? '') && !cells[1])
    return true;
  return cells.every((cell) => cell.trim() === '');
}

/**
 * The rows of a table as objects. Titles and comments above the header are skipped.
 * @throws MalformedSnapshot
 */
export function parseCsv(original: string): Value {
  // Papa Parse expects one kind of line ending.
  const text = original.includes('"') ? original.replaceAll('\r\n', '\n') : original;
  const { delimiter = ',', width = 1 } = findLayout(text) ?? {};
  const rows: Fields[] = [];
  let header: string[] | undefined;
  let start = 0;
  const fail = (problem: string): never => {
    const [line] = describePosition(text, start).split(',');
    throw new MalformedSnapshot(`invalid CSV at ${line}: ${problem}`);
  };
  const addRow = (cells: readonly string[]): void => {
    if (header === undefined) {
      const isTitle = width > 1 && cells.filter((cell) => cell.trim() !== '').length < 2;
      const isComment = cells.length !== width && cells[0]?.startsWith('#');
      if (!isTitle && !isComment) header = columnNames(cells);
      return;
    }
    if (cells.length === 1 && width > 1 && cells[0]?.startsWith('#')) return;
    if (
      cells.length < header.length ||
      (cells.length > header.length && !isFiller(cells.slice(header.length)))
    )
      fail(`${counted(cells.length, 'cell')} where the header has ${header.length}`);
    const row: Fields = {};
    for (let i = 0; i < header.length; i++)
      setField(row, header[i] ?? '', readCell(cells[i] ?? '', delimiter));
    rows.push(row);
  };
  const options: Papa.ParseConfig<string[]> = {
    delimiter,
    step({ data, errors, meta }) {
      if (errors.length > 0) fail('a quoted cell is not closed properly');
      if (!isFiller(data)) addRow(data);
      start = meta.cursor;
    },
  };
  if (text.includes('"')) Papa.parse(text, options);
  else {
    // Without quotes there is nothing to parse, and Papa Parse would hold all lines at once.
    forEachLine(text, (line, _, offset) => {
      start = offset;
      const cells = splitLine(line, delimiter);
      if (!isFiller(cells)) addRow(cells);
    });
  }
  if (header === undefined)
    throw new MalformedSnapshot('invalid CSV: expected a header row that names the columns');
  return rows;
}

/** Faster than `split`, which calls into the runtime. */
function splitLine(line: string, delimiter: string): string[] {
  const cells: string[] = [];
  let start = 0;
  for (let end = line.indexOf(delimiter); end >= 0; end = line.indexOf(delimiter, start)) {
    cells.push(line.slice(start, end));
    start = end + 1;
  }
  cells.push(line.slice(start));
  return cells;
}

/** Unnamed columns at the end are dropped; other unnamed or repeated ones get their position. */
function columnNames(cells: readonly string[]): string[] {
  const names = cells.map((cell) => cell.trim());
  while (names.at(-1) === '') names.pop();
  const seen = new Set(['']);
  return names.map((name, i) => (seen.size < seen.add(name).size ? name : `${name || 'column'}_${i + 1}`));
}

function readCell(cell: string, delimiter: string): Value {
  const text = cell.trim();
  return delimiter === ';' && DECIMAL_COMMA.test(text)
    ? typedScalar(text.replace(',', '.'))
    : parseCell(text);
}
