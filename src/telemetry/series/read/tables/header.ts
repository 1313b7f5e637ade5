/**
 * Finds the delimiter, the column names and the first data line of a CSV or TSV file from its first lines. Title
 * rows, a row of units, merged group cells and the multi-level headers of pandas are recognized. layout.ts builds
 * on the result, and probe.ts uses it to tell metrics from logs.
 */

import { maxBy, tally } from '#common/collections';
import { declaredDelimiter, findDelimiter } from '#formats/tables/delimiter';
import { type SplitRow, splitRows } from '#formats/tables/rows';
import { isOwnerKey } from '../labels.ts';
import { isMissing, isQuantity } from '../numbers.ts';
import { knownUnit, parseUnit } from '../units.ts';
import { isTimeText } from './time-column.ts';

/** The number of lines in which the header is searched for. */
const HEAD_LINES = 100;
/** The number of columns that are examined. A table of thousands of columns is recognized by its first columns. */
const HEAD_COLUMNS = 200;

/** The shape of a table. */
export interface MetricsHeader {
  readonly delimiter: string;
  /** Undefined if the table starts with its data. */
  readonly names: readonly string[] | undefined;
  /** For a header of several levels: the owner (node or service) with which each name starts. */
  readonly owners?: readonly string[];
  /** The unit of each column, if a row of units is below the names. */
  readonly units: readonly string[];
  readonly width: number;
  /** The first line below the header. */
  readonly dataLine: number;
}

type CellKind = 'missing' | 'value' | 'text';

function kindOf(cell: string): CellKind {
  if (isMissing(cell)) return 'missing';
  return isQuantity(cell) || isTimeText(cell) ? 'value' : 'text';
}

/** Finds the delimiter and the header below any title rows. Undefined if no column holds numbers or times. */
export function findHeader(lines: readonly string[]): MetricsHeader | undefined {
  const head = lines.slice(0, HEAD_LINES);
  const { delimiter, width } = findDelimiter(head);
  if (declaredDelimiter(head[0] ?? '') !== undefined) head[0] = '';
  const header = readHeader(trimmedRows(head, delimiter), delimiter);
  if (header?.names !== undefined || delimiter !== ',' || width === 1) return header;
  // The file may have a single column whose numbers contain commas.
  const single = readHeader(trimmedRows(head, '\t'), '\t');
  return single?.names === undefined ? header : single;
}

/** The rows of some lines, trimmed, without the empty ones. */
export function trimmedRows(lines: readonly string[], delimiter: string): SplitRow[] {
  return splitRows(lines, delimiter).map(({ line, cells }) => ({
    line,
    cells: rejoinLabels(cells, delimiter).map((cell) => cell.trim()),
  }));
}

/** Joins the parts of an unquoted `metric{a="1",b="2"}`. */
export function rejoinLabels(parts: readonly string[], delimiter: string): string[] {
  if (!parts.some((part) => part.includes('{'))) return [...parts];
  const cells: string[] = [];
  let open = -1;
  for (const part of parts) {
    cells.push(part);
    if (part.lastIndexOf('{') > part.lastIndexOf('}')) open = cells.length - 1;
    else if (open >= 0 && part.includes('}')) {
      cells.push(cells.splice(open).join(delimiter));
      open = -1;
    }
  }
  return cells;
}

function readHeader(rows: readonly SplitRow[], delimiter: string): MetricsHeader | undefined {
  const kinds = rows.map(({ cells }) => cells.slice(0, HEAD_COLUMNS).map(kindOf));
  const withValues = rows.filter((_, i) => kinds[i]?.includes('value'));
  const width = maxBy(
    tally(withValues.map(({ cells }) => cells.length)),
    ([size, count]) => count + size / 1e6,
  )?.[0];
  if (width === undefined) return undefined;
  const levels = readLevels(rows, kinds, delimiter, width);
  if (levels !== undefined) return levels;
  const body = kinds.filter((row, i) => rows[i]?.cells.length === width && row.includes('value'));
  const valueColumns = [...(body[0] ?? []).keys()].filter((column) => {
    const count = (kind: CellKind): number => body.filter((row) => row[column] === kind).length;
    return count('value') > 0 && count('value') >= count('text');
  });
  const countIn = (i: number, kind: CellKind): number =>
    valueColumns.filter((column) => kinds[i]?.[column] === kind).length;

  // The header is the row above the data that has the most names over columns of values.
  let [best, dataRows] = [-1, 0];
  for (let i = 0; i < rows.length && dataRows < 2; i++) {
    const names = countIn(i, 'text');
    const isData = names === 0 && countIn(i, 'value') * 2 > valueColumns.length;
    dataRows = isData ? dataRows + 1 : 0;
    const cells = rows[i]?.cells ?? [];
    const isUnits = best >= 0 && best === i - 1 && isUnitRow(cells);
    const isLast = !kinds.slice(i + 1).some((row) => row.includes('value'));
    const isRepeat = cells.join() === rows[best]?.cells.join();
    if (
      names > 0 &&
      !isRepeat &&
      names >= countIn(best, 'text') &&
      !isUnits &&
      !isLast &&
      !cells.some(isTimeText)
    )
      best = i;
  }
  const row = rows[best];
  // A header has names for at least half of the columns. A row with fewer names is a title or a data row with stray
  // text.
  const filled = row?.cells.filter((cell) => cell !== '').length ?? 0;
  if (row === undefined || filled * 2 < width)
    return { delimiter, names: undefined, units: [], width, dataLine: withValues[0]?.line ?? 1 };
  const below = rows[best + 1];
  const units = below !== undefined && isUnitRow(below.cells) ? below.cells.map(withoutBrackets) : [];
  return {
    delimiter,
    names: withGroups(row.cells, rows[best - 1]?.cells ?? []),
    units,
    width: row.cells.length,
    dataLine:
      (units.length > 0 ? (below?.line ?? 0) : row.line + row.cells.join('').split('\n').length - 1) + 1,
  };
}

/**
 * Reads a header as pandas writes a MultiIndex: a full row for each level, then a row with only the name of the
 * index, if the index has a name. The level with a name such as `host`, or else the first level, gives the owner.
 * The other levels form the metric.
 */
function readLevels(
  rows: readonly SplitRow[],
  kinds: readonly CellKind[][],
  delimiter: string,
  width: number,
): MetricsHeader | undefined {
  const count = kinds.findIndex(
    (row, i) => rows[i]?.cells.length !== width || row.includes('value') || !row.includes('text', 1),
  );
  const levels = rows.slice(0, Math.max(0, count)).map(({ cells }) => cells);
  const next = rows[count];
  // InfluxDB describes its columns in rows that start with `#`.
  if (
    next === undefined ||
    width < 3 ||
    levels[0]?.[0]?.startsWith('#') ||
    levels.some((cells) => isUnitRow(cells)) ||
    levels[0]?.includes('', 1)
  )
    return undefined;
  const hasIndex =
    next.cells.length === width && kinds[count]?.[0] === 'text' && !next.cells.slice(1).some(Boolean);
  const below = kinds[count + Number(hasIndex)] ?? [];
  // If more names follow, these rows are notes above the header.
  if (count < (hasIndex ? 2 : 3) || (below.includes('text', 1) && !below.includes('value'))) return undefined;
  const [owners = []] = levels.splice(
    Math.max(
      0,
      levels.findIndex(([name = '']) => isOwnerKey(name)),
    ),
    1,
  );
  const names = owners.map((owner, i) =>
    i === 0
      ? (hasIndex && next.cells[0]) || ''
      : `${owner}:${levels
          .map((cells) => cells[i])
          .join(' ')
          .trim()}`,
  );
  return { delimiter, names, owners, units: [], width, dataLine: next.line + Number(hasIndex) };
}

function withoutBrackets(cell: string): string {
  return cell.replace(/^[([](.*)[)\]]$/, '$1');
}

function isUnitRow(cells: readonly string[]): boolean {
  const filled = cells.filter((cell) => !isMissing(cell));
  const isUnit = (cell: string): boolean =>
    knownUnit(withoutBrackets(cell)) !== undefined ||
    (/^[([]|\//.test(cell) && parseUnit(withoutBrackets(cell)) !== undefined);
  return (
    filled.length > 0 &&
    filled.filter(isUnit).length * 2 >= filled.length &&
    filled.every((cell) => kindOf(cell) === 'text')
  );
}

/**
 * Where names repeat below a row of merged cells, prefixes each repeated name with the merged cell above it:
 * `cart:latency`.
 */
function withGroups(cells: readonly string[], above: readonly string[]): string[] {
  const names = cells.map((cell, i) =>
    (i === 0 ? cell.replace(/^#\s*(?=\S)/, '') : cell).replace(/\s+/g, ' '),
  );
  const uses = tally(names);
  if (above.filter((cell) => cell !== '').length < 2 || uses.size === names.length) return names;
  let group = '';
  return names.map((name, i) => {
    group = above[i] || group;
    if (name === '') return above[i] ?? '';
    return group !== '' && (uses.get(name) ?? 0) > 1 ? `${group}:${name}` : name;
  });
}
