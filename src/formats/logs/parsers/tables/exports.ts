/**
 * Turns a row of a log table, such as a CSV export, into a record. Labels are the cells other than the time
 * and the message. They form the row's envelope: the metadata around the logged line, such as its host and
 * level.
 */
import { isObject, type JsonObject } from '#common/json';
import type { Cell } from '../../../tables/cells.ts';
import type { LogEvent } from '../../event.ts';
import { eventAttributes, isErrorName } from '../../fields/attributes.ts';
import { createEvent, type EventParts, type FormatContext } from '../format.ts';
import { attributesIn, unwrapMember } from '../json/envelopes.ts';
import { prefixOfContainer, roleOfKey } from '../json/keys.ts';
import { parseJsonLine } from '../json/parse.ts';
import { partsOfEnvelope, recordOfMembers, timeOfValue } from '../json/record.ts';
import type { TableHeader } from './columns.ts';
import { cellsOfRow } from './rows.ts';

/**
 * The record of a row of an exported table. The message is parsed as a log line; the other columns supply what it lacks.
 * Undefined for a line that is no row, such as a footer or the rest of an unquoted message.
 */
export function recordOfRow(row: string, header: TableHeader, context: FormatContext): LogEvent | undefined {
  const cells = cellsOfRow(row, header);
  if (cells.length === 1) return undefined;
  const rowMs = timeOfRow(cells, header, context);
  if (rowMs === undefined && cells.length < header.names.length) return undefined;
  if (header.kind === 'data')
    return cells.length > header.names.length ? undefined : recordOfCells(cells, rowMs, header, context);
  if (header.isRequests === true) {
    const fields = rowLabels(cells, header, -1);
    const request = recordOfMembers(fields, row, context);
    return { ...request, format: 'export', timeMs: rowMs };
  }
  const message = header.messages?.find((column) => cells[column]?.value) ?? header.message;
  const [first = '', ...rest] = rowMessage(cells, message).split('\n');
  const { outer, attributes } = envelopeOfRow(cells, header, message, context);
  const event = unwrapMember(
    first,
    'export',
    { ...outer, timeMs: rowMs ?? outer.timeMs },
    attributes,
    context,
  );
  // Beside a column of levels, a message such as `ERROR IN CONTACTING RM` has no header that the next rows would lack.
  if (outer.level !== undefined && context.isTimedByEnvelope === true) context.isBare = true;
  context.messageLines = rest;
  return event.message === '' && first.trim() === '' ? createEvent('export', rest.join('\n'), event) : event;
}

/**
 * Whether a text survives conversion to a number and back, so that no digit of a version or an id is lost.
 */
export const isPlainNumber = (value: unknown): boolean =>
  Number.isFinite(Number(value)) && String(Number(value)) === value;

/** The record that a JSON logger would have written for the cells of a row, so that both are analyzed alike. */
function recordOfCells(
  cells: readonly Cell[],
  timeMs: number | undefined,
  header: TableHeader,
  context: FormatContext,
): LogEvent {
  const fields = withNumbers(rowLabels(cells, timeMs === undefined ? { ...header, times: [] } : header, -1));
  const raw = JSON.stringify(fields);
  const record = recordOfMembers(fields, raw, context);
  const own = { raw, rest: undefined, lacksFields: false };
  // A column such as `name` or `source` is data here, and names no logger.
  return { ...record, format: 'table', timeMs, component: undefined, own };
}

function withNumbers(members: JsonObject): JsonObject {
  for (const key in members) if (isPlainNumber(members[key])) members[key] = Number(members[key]);
  return members;
}

/** Columns that a store or a parser adds to its records: `_index`, `logStream`, `LineId`, `resource.type`. */
const OF_STORE =
  /^[_@]|^(?:line|record|insert|row)?_?id$|(?:template|stream|log_?group|index|sourcetype)$|\./;

/** The columns that tell what happened, as opposed to who wrote it and where it is stored. */
function attributesOfRow(labels: JsonObject, outer: EventParts): JsonObject | undefined {
  const labelPairs = eventAttributes({ ...outer, fields: labels, message: '' }).flatMap(({ name, value }) =>
    OF_STORE.test(name) || (roleOfKey(name) && outer.node?.includes(String(value))) ? [] : [[name, value]],
  );
  const nested = attributesIn(labels, '');
  return labelPairs.length === 0 ? nested : { ...withNumbers(Object.fromEntries(labelPairs)), ...nested };
}

interface RowEnvelope {
  outer: EventParts;
  attributes: JsonObject | undefined;
}

/**
 * The envelopes that were read, by their labels. Most tables repeat a few combinations of host, service and
 * level. A table with an id in each row reaches `MAX_KNOWN`, and is then read without this cache.
 */
const knownEnvelopes = new WeakMap<TableHeader, Map<string, RowEnvelope>>();
const MAX_KNOWN = 1_000;

function envelopeOfRow(
  cells: readonly Cell[],
  header: TableHeader,
  message: number,
  context: FormatContext,
): RowEnvelope {
  const read = (): RowEnvelope => readEnvelope(cells, header, message, context);
  const known = knownEnvelopes.get(header) ?? new Map<string, RowEnvelope>();
  if (known.size >= MAX_KNOWN) return read();
  if (known.size === 0) knownEnvelopes.set(header, known);
  let key = '';
  for (let i = 0; i < cells.length; i++)
    key += i === message || header.times.includes(i) ? '\0' : `${cells[i]?.value}\0`;
  const envelope = known.getOrInsertComputed(key, () => read());
  return envelope;
}

/** What the columns beside the time and the message say about a row. */
export function readEnvelope(
  cells: readonly Cell[],
  header: TableHeader,
  message: number,
  context: FormatContext,
): RowEnvelope {
  const labels = rowLabels(cells, header, message);
  const outer = partsOfEnvelope(labels, context);
  return { outer, attributes: attributesOfRow(labels, outer) };
}

/**
 * The columns other than time and message. A JSON object in a cell (Grafana's `labels`) gives its members.
 */
function rowLabels(cells: readonly Cell[], { keys, times }: TableHeader, message: number): JsonObject {
  const members: JsonObject = {};
  for (const [i, key] of keys.entries()) {
    const value = cells[i]?.value.trim() ?? '';
    if (value === '' || value === '-' || i === message || times.includes(i)) continue;
    const labels = value.startsWith('{') ? parseJsonLine(value) : undefined;
    if (!isObject(labels)) members[key] = value;
    else if (prefixOfContainer(key) !== undefined || isErrorName(key)) members[key] = labels;
    else Object.assign(members, labels);
  }
  return members;
}

/** Spaces beyond the padding of the other cells are indentation, which marks a stack frame. */
export function rowMessage(cells: readonly Cell[], column: number): string {
  const cell = cells[column];
  if (cell === undefined) return '';
  // One space is ordinary padding after a delimiter. Indentation takes at least two.
  if (cell.quoting !== 'none' || cell.padding < 2) return cell.value;
  const padding = cells.reduce((most, other) => (other === cell ? most : Math.max(most, other.padding)), 0);
  const indent = cell.padding - padding;
  return indent < 2 ? cell.value : ' '.repeat(indent) + cell.value;
}

export const TIME_OF_DAY = /^(?:\d\d?:\d\d|\d{6}$)/;
/** Spreadsheets may add midnight to a date. */
const MIDNIGHT = /[T ]00:00(?::00(?:\.0{1,9})?)?Z?$/;

/** The first time column that can be read. A time of day is combined with the `date` column. */
export function timeOfRow(
  cells: readonly Cell[],
  { keys, times }: TableHeader,
  context: FormatContext,
): number | undefined {
  for (const column of times) {
    let text = cells[column]?.value.trim() ?? '';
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
