import { isObject, type JsonObject } from '../../../common/json.ts';
import type { LogEvent } from '../../event.ts';
import { unwrap } from '../envelopes/unwrap.ts';
import { createEvent, type FormatContext } from '../format.ts';
import { parseJsonLine } from '../json/parse.ts';
import { recordOfMembers, timeOfValue } from '../json/record.ts';
import type { Cell } from './cells.ts';
import type { TableHeader } from './columns.ts';
import { cellsOfRow } from './rows.ts';

/**
 * The record of a row of an exported table. The message is parsed as a log line; the other columns supply what it lacks.
 * Undefined for a line that is no row, such as a footer or the rest of an unquoted message.
 */
export function recordOfRow(row: string, header: TableHeader, context: FormatContext): LogEvent | undefined {
  if (header.kind !== 'export') return undefined;
  const cells = cellsOfRow(row, header);
  if (cells.length === 1) return undefined;
  const rowMs = timeOfRow(cells, header, context);
  if (rowMs === undefined && cells.length < header.names.length) return undefined;
  const [first = '', ...rest] = rowMessage(cells, header.message).split('\n');
  const outer = recordOfMembers(rowLabels(cells, header), first, context);
  const { node, level, component, pid } = outer;
  const event = unwrap(
    first,
    'export',
    { timeMs: rowMs ?? outer.timeMs, node, level, component, pid },
    context,
  );
  return event.message === '' ? createEvent('export', rest.join('\n'), event) : event;
}

/**
 * The columns other than time and message. A JSON object in a cell (Grafana's `labels`) gives its members.
 */
function rowLabels(cells: readonly Cell[], { keys, message, times }: TableHeader): JsonObject {
  const members: JsonObject = {};
  for (const [i, key] of keys.entries()) {
    const value = cells[i]?.value.trim() ?? '';
    if (value === '' || i === message || times.includes(i)) continue;
    const labels = value.startsWith('{') ? parseJsonLine(value) : undefined;
    if (isObject(labels)) Object.assign(members, labels);
    else members[key] = value;
  }
  return members;
}

/** Spaces beyond the padding of the other cells are indentation, which marks a stack frame. */
function rowMessage(cells: readonly Cell[], column: number): string {
  const cell = cells[column];
  if (cell === undefined) return '';
  if (cell.quoting !== 'none' || cell.padding < 2) return cell.value;
  const padding = cells.reduce((most, other) => (other === cell ? most : Math.max(most, other.padding)), 0);
  const indent = cell.padding - padding;
  return indent < 2 ? cell.value : ' '.repeat(indent) + cell.value;
}

const TIME_OF_DAY = /^(?:\d\d?:\d\d|\d{6}$)/;
/** Spreadsheets may add midnight to a date. */
const MIDNIGHT = /[T ]00:00(?::00(?:\.0{1,9})?)?Z?$/;

/** The first time column that can be read. A time of day is combined with the `date` column. */
function timeOfRow(
  cells: readonly Cell[],
  { keys, times }: TableHeader,
  context: FormatContext,
): number | undefined {
  for (const column of times) {
    // Kibana writes `Jan 15, 2024 @ 10:30:45.123`.
    let text = cells[column]?.value.trim().replace(' @ ', ' ') ?? '';
    if (TIME_OF_DAY.test(text) && keys[column] !== 'date' && keys.includes('date')) {
      const date = cells[keys.indexOf('date')]?.value.trim().replace(MIDNIGHT, '') ?? '';
      if (date.includes(':')) continue;
      text = `${date} ${text}`;
    }
    const timeMs = timeOfValue(text, context);
    if (timeMs !== undefined) return timeMs;
  }
  return undefined;
}
