/**
 * Recognizes lines that look like log records but only add to the record before them: PostgreSQL's details,
 * and a JSON body, which is data printed below a line of text.
 */
import { isObject, type JsonObject } from '#common/json';
import type { LogEvent } from '../../event.ts';
import { hasOwnLevel } from '../json/envelopes.ts';
import { CONTENT_RANK, findMembers } from '../json/members.ts';
import { parseJsonLine } from '../json/parse.ts';

const DETAIL = /^(?:DETAIL|HINT|CONTEXT|STATEMENT|QUERY|LOCATION): {2}/;

/** For syslog the server numbers the lines of a message. */
const SYSLOG_PART = /^\[\d{1,10}-(?:[2-9]|\d{2,6})\] (.{0,8000})/;

/** A further part of a PostgreSQL message, such as `DETAIL:  ...`, without the prefix that the server repeats. */
export function postgresDetail(line: LogEvent): string | undefined {
  if (line.format === 'syslog' && line.component?.startsWith('postgres'))
    return SYSLOG_PART.exec(line.message)?.[1];
  if (line.format !== 'postgres' || line.level !== 'info') return undefined;
  const { raw } = line.own ?? line;
  const label = raw.slice(0, raw.indexOf(':  ')).search(/(?<![A-Z])[A-Z]{4,9}$/);
  return label >= 0 && DETAIL.test(raw.slice(label)) ? raw.slice(label) : undefined;
}

/** Whether a line is a JSON object with no time or level of its own, directly below a record that is text. */
export function isJsonBody(record: LogEvent, text: string): boolean {
  if (!text.startsWith('{') || record.rest !== undefined || record.format === 'unknown') return false;
  const body = (record.own ?? record).raw.startsWith('{') ? undefined : parseJsonLine(text);
  return isObject(body) && record.format !== 'crash' && lacksHeader(body);
}

/** Whether a record would be a JSON body if it were below a record that is text. */
export function mayBeJsonBody(event: LogEvent): boolean {
  const { fields, level, timeMs, message } = event;
  if (fields === undefined || !(event.own ?? event).raw.startsWith('{')) return false;
  // Most records end the test here, before their members are searched again.
  if (level !== undefined && timeMs !== undefined && event.own === undefined && !message.startsWith('{'))
    return false;
  return lacksHeader(fields);
}

function lacksHeader(body: JsonObject): boolean {
  const members = findMembers(body);
  const { time, message } = members;
  return !hasOwnLevel(members) && (time === undefined || (time.rank === CONTENT_RANK && !message));
}
