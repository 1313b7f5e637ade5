/**
 * Turns a log record into a row of a `query_logs` answer: its place, time, node and level, and its masked text or
 * fields. An *envelope* is what a container runtime or log shipper wraps around the program's own line.
 */

import { formatTime } from '#common/iso';
import { cleanText } from '#common/safety/clean-text';
import { maskSecrets } from '#common/safety/mask-secrets';
import { MAX_QUOTE_CHARS, quoteEvidence, quoteLine } from '#common/safety/quote-line';
import { truncateText } from '#common/shorten';
import { type LogEvent, lineNumberAt } from '#formats/logs/event';
import type { FieldValue } from '#formats/logs/fields/record-values';
import { messageOffset, ownText } from '#formats/logs/own-text';
import type { TextSearch } from '#formats/logs/text-search';
import type { RowRecord } from '#telemetry/table/row-record';
import type { Matches, RecordRow } from './answer-schema.ts';

const MAX_MATCHES = 3;
/** Characters kept before a match that lies beyond the quoted start of its line. */
const MATCH_CONTEXT_CHARS = 80;
/** Characters for all selected values of one record together. */
const MAX_FIELDS_CHARS = 900;

/** The row of a record. A line that is too long is quoted from its message on. */
export function recordRow(
  file: string,
  event: LogEvent,
  node: string | undefined,
  text: string = quoteRecordText(event),
): RecordRow {
  const row: RecordRow = { file, line: event.line, text };
  const time = formatTime(event.timeMs);
  if (time !== undefined) row.time = time;
  if (node !== undefined) row.node = node;
  if (event.level !== undefined) row.level = event.level;
  if (event.rest !== undefined && event.rest.length > 0) row.more_lines = event.rest.length;
  return row;
}

/** The row of a record with the named fields in place of its text. */
export function fieldsRow(record: RowRecord, names: readonly string[]): RecordRow {
  const { text, more_lines, ...row } = recordRow(record.file, record.event, record.node, '');
  return { ...row, fields: Object.fromEntries(selectFields(record, names)) };
}

/** Those of the named fields that a record has, masked and shortened. */
export function selectFields(record: RowRecord, names: readonly string[]): [string, FieldValue][] {
  const found = names.flatMap((name): [string, FieldValue][] => {
    const value = record.field(name);
    return value === undefined ? [] : [[name, value]];
  });
  const long = found.filter(([, value]) => String(value).length > MAX_FIELDS_CHARS / found.length).length;
  const maxChars = Math.min(MAX_QUOTE_CHARS, Math.floor(MAX_FIELDS_CHARS / Math.max(1, long)));
  return found.map(([name, value]) => [name, record.quote(name, value, maxChars)]);
}

/**
 * The matches that `shown`, the quoted text of a record, does not show: further lines of a stack trace, or the
 * part of a long first line that was cut off.
 */
export function hiddenMatches(event: LogEvent, shown: string, search: TextSearch | undefined): Matches {
  if (search === undefined || search.test(shown)) return {};
  const { raw, rest = [] } = event.own ?? event;
  const lines = [shown.endsWith('…') || event.envelope !== undefined ? raw : '', ...rest];
  const offsets = [...lines.keys()].filter((offset) => {
    // The match may be in the envelope of a line.
    const written = offset === 0 ? undefined : event.rest?.[offset - 1];
    return [lines[offset], written].some((text) => text !== undefined && text !== '' && search.test(text));
  });
  if (offsets.length === 0) return {};
  const matches = offsets
    .slice(0, MAX_MATCHES)
    .map((offset) => ({ line: lineNumberAt(event, offset), text: excerpt(lines[offset] ?? '', search) }));
  return { matches, ...(offsets.length > MAX_MATCHES && { more_matches: offsets.length - MAX_MATCHES }) };
}

/** Quotes a line so that the match is visible. The whole line is masked first: truncation could drop a secret's key. */
function excerpt(line: string, search: TextSearch): string {
  const safe = maskSecrets(cleanText(line)).trim();
  const index = safe.length > MAX_QUOTE_CHARS ? search.indexIn(safe) : 0;
  const start = Math.min(index - MATCH_CONTEXT_CHARS, safe.length - MAX_QUOTE_CHARS + 1);
  return truncateText(start > 0 ? `…${safe.slice(start)}` : safe, MAX_QUOTE_CHARS);
}

/**
 * Quotes a verbatim part of a record's line. A long line loses its envelope and its header, which the row's time, node
 * and level repeat.
 */
export function quoteRecordText(event: LogEvent): string {
  const { message, envelope } = event;
  const recordText =
    envelope === undefined || event.raw.length <= MAX_QUOTE_CHARS ? event.raw : ownText(event);
  const raw =
    recordText.length > 2 * MAX_QUOTE_CHARS
      ? recordText.slice(messageOffset(recordText, message))
      : recordText;
  if (raw.length <= MAX_QUOTE_CHARS) return quoteLine(raw);
  const start = recordText.startsWith('{') || message === '' ? -1 : raw.indexOf(message);
  return start < 0 ? quoteEvidence(raw) : quoteLine(raw.slice(start));
}
