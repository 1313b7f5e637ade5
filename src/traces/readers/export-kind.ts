/** Tells exports of spans from files that have log records. */

import { membersOf, parseJson } from '../../common/json.ts';
import { type ReadLinesOptions, readLines } from '../../input/files/read-lines.ts';
import type { LogFile } from '../../logs/event.ts';
import { findSpanHeader } from '../../logs/formats/tables/span-columns.ts';
import { detectSpanLayout, isLogDocument, LOG_FIELDS } from './span-layout.ts';

const OTLP_LIST = /"resource_?(logs|spans|metrics)"/gi;
/** The start of a line of JSON, of a comment or of a Markdown fence. */
const NOT_TEXT = /^(?:[\s{}\],"#]|\[\s*(?:[[\]{]|$)|\/\/|```|$)/;
/** A member of a log record that a console exporter printed on several lines. */
const PRINTED_LOG_FIELD = /^\s{1,4}"?severity_?text"?:/i;
const LOG_FIELD = new RegExp(`"(?:${LOG_FIELDS.join('|')})"`);

/**
 * What a file holds that starts with spans or with OTLP; undefined for other files. It is `logs` if it has a log record
 * anywhere, because collectors and consoles write all signals to one file, and if the deadline ends the search for one.
 * @param head the start of the file
 */
export async function classifyExport(
  file: LogFile,
  head: string,
  { signal, deadlineMs }: Pick<ReadLinesOptions, 'signal' | 'deadlineMs'>,
): Promise<'logs' | 'spans' | 'metrics' | undefined> {
  if (findSpanHeader(head) !== undefined) return 'spans';
  // Nearly all logs end the test here.
  if (isLogLine(head.split('\n', 1)[0] ?? '')) return undefined;
  const layout = await detectSpanLayout(file, signal);
  if (layout === 'unknown' && head.includes('"parentObservationId"')) return 'spans';
  if (layout === undefined || layout === 'unknown' || layout === 'transcript') return undefined;
  const kinds = new Set<string>();
  const inspect = (text: string): false | undefined => {
    const lists = [...text.matchAll(OTLP_LIST)];
    for (const [, kind = ''] of lists) kinds.add(kind.toLowerCase());
    if (lists.length === 0 && isLogLine(text)) kinds.add('logs');
    return kinds.has('logs') ? false : undefined;
  };
  await readLines(file, inspect, { deadlineMs, ...(signal && { signal }) });
  if (kinds.has('logs') || performance.now() > (deadlineMs ?? Infinity)) return 'logs';
  return kinds.has('metrics') && !kinds.has('spans') ? 'metrics' : 'spans';
}

function isLogLine(text: string): boolean {
  if (!NOT_TEXT.test(text) || PRINTED_LOG_FIELD.test(text)) return true;
  // An export may have a `message` next to its spans.
  if (!text.startsWith('{') || (text.includes('"startTime') && text.includes('"spans"'))) return false;
  const value = membersOf(LOG_FIELD.test(text) ? parseJson(text) : undefined);
  // A capture from Jaeger gives each span a level and a message, so that it is a log record too.
  return isLogDocument(value) || ('level' in value && 'msg' in value);
}
