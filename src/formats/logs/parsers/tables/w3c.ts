/**
 * Parses the W3C Extended Log File Format (https://www.w3.org/TR/WD-logfile.html), as IIS and CloudFront
 * write it. Lines that start with `#` are directives, and `#Fields` names the columns.
 */
import type { JsonObject } from '#common/json';
import type { LogEvent } from '../../event.ts';
import { createEvent, type FormatContext } from '../format.ts';
import { timeOfValue } from '../json/record.ts';
import { createHeader, type TableHeader } from './columns.ts';
import { cellsOfRow } from './rows.ts';

const FIELDS = /^#Fields:/i;
const DIRECTIVE = /^#(?:Version|Software|Start-Date|End-Date|Date|Remark):/i;
const MAX_HEADER_CHARS = 16_384;

/** The names that other access logs give to the same fields. Other fields keep their own name. */
const COMMON_NAMES: ReadonlyMap<string, string> = new Map([
  ['cs-method', 'method'],
  ['cs-uri-stem', 'path'],
  ['cs-uri', 'path'],
  ['sc-status', 'status'],
  ['sc-bytes', 'bytes'],
  ['time-taken', 'duration_ms'],
  ['c-ip', 'client'],
  ['cs(referer)', 'referrer'],
  ['cs(user-agent)', 'user_agent'],
]);
const LOOPBACK = /^(?:127\.|::1$)/;

/** Reads a `#Fields` directive. Undefined for other lines, and if the fields include no date and time. */
export function parseW3cHeader(text: string, line: number): TableHeader | undefined {
  if (!FIELDS.test(text) || text.length > MAX_HEADER_CHARS) return undefined;
  const names = text.replace(FIELDS, '').trim().toLowerCase().split(/\s+/);
  if (!names.includes('date') || !names.includes('time')) return undefined;
  const keys = names.map((name) => COMMON_NAMES.get(name) ?? name);
  return { ...createHeader(names, ' ', line), kind: 'w3c', keys, message: -1 };
}

/** Whether a line is one of the directives that describe the file. */
export function isW3cDirective(text: string): boolean {
  return DIRECTIVE.test(text);
}

/**
 * The record of a line below a `#Fields` directive. Undefined if the line has no time in the declared place.
 */
export function recordOfW3cRow(
  row: string,
  header: TableHeader,
  context: FormatContext,
): LogEvent | undefined {
  const cells = cellsOfRow(row, header);
  const cellOf = (key: string): string | undefined => {
    const value = cells[header.keys.indexOf(key)]?.value;
    return value === '-' || value === '' ? undefined : value;
  };
  // The format prescribes UTC.
  const timeMs = timeOfValue(`${cellOf('date')}T${cellOf('time')}Z`, context);
  if (timeMs === undefined) return undefined;
  const fields: JsonObject = {};
  for (const [i, key] of header.keys.entries()) {
    const value = cells[i]?.value ?? '';
    if (value !== '' && value !== '-' && key !== 'date' && key !== 'time')
      fields[key] = typedValue(key, value);
  }
  const { method, path, status } = fields;
  const isRequest = header.keys.includes('method') || header.keys.includes('path');
  const message = isRequest ? `${method ?? '-'} ${path ?? '-'}` : Object.values(fields).join(' ');
  const address = cellOf('s-ip');
  // CloudFront's edge locations come and go with its clients, so the distribution is the node.
  const distribution = header.keys.includes('x-edge-location') ? cellOf('cs(host)') : undefined;
  return createEvent(isRequest ? 'access-log' : 'w3c', message, {
    timeMs,
    level: typeof status !== 'number' ? undefined : status >= 500 && status < 600 ? 'error' : 'info',
    node: cellOf('s-computername') ?? (LOOPBACK.test(address ?? '') ? undefined : address) ?? distribution,
    fields,
  });
}

function typedValue(key: string, value: string): string | number {
  if (key !== 'status' && key !== 'bytes' && key !== 'duration_ms') return value;
  const number = Number(value);
  if (!Number.isFinite(number)) return value;
  // IIS writes whole milliseconds; CloudFront and the specification use seconds with a fraction.
  return key === 'duration_ms' && value.includes('.') ? Math.round(number * 1e6) / 1e3 : number;
}
