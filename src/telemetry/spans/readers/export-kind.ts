/**
 * Tells exports of spans from files that have log records. A signal is OpenTelemetry's word for logs, spans or metrics,
 * and OTLP is its format.
 */

import { membersOf, parseJson } from '#common/json';
import { type ReadLinesOptions, readLines } from '#formats/files/read-lines';
import type { LogFile } from '#formats/logs/event';
import { findSpanHeader } from '#formats/logs/parsers/tables/span-columns';
import { chromeLayoutOf } from './chrome-events.ts';
import { detectSpanLayout, isLogDocument, LOG_FIELDS } from './span-layout.ts';

const OTLP_LIST = /"resource_?(logs|spans|metrics)"/gi;
const OTHER_OTLP_LIST = /"resource_?(?:logs|metrics)"/i;
/** What shows an export whose first span is too large for the probe. */
const LIST_OF_SPANS =
  /"parentObservationId"|"name": ?"ParentSpanId"|"spans"\s{0,8}:\s{0,8}\[|^[\s[]{0,40}\{\s{0,40}"trace_?id"/i;
/** The start of a line of JSON, of a comment or of a Markdown fence. */
const NOT_TEXT = /^(?:[\s{}\],"#]|\[\s*(?:[[\]{]|$)|\/\/|```|$)/;
/** A member of a log record that a console exporter printed on several lines. */
const PRINTED_LOG_FIELD = /^\s{1,4}"?severity_?text"?:/i;
const LOG_FIELD = new RegExp(`"(?:${LOG_FIELDS.join('|')})"`);

type SearchOptions = Pick<ReadLinesOptions, 'signal' | 'deadlineMs'>;

/**
 * What a file holds that starts with spans or with OTLP; undefined for other files. Collectors and consoles write all
 * signals to one file, which is `logs` if it has a log record anywhere. For `spans so far`, `holdsLogs` must tell.
 * @param head the start of the file
 */
export async function classifyExport(
  file: LogFile,
  head: string,
  options: SearchOptions,
): Promise<'logs' | 'spans' | 'spans so far' | 'metrics' | undefined> {
  if ((findSpanHeader(head) ?? chromeLayoutOf(head)) !== undefined) return 'spans';
  // Nearly all logs end the test here.
  if (isLogLine(head.split('\n', 1)[0] ?? '')) return undefined;
  const layout = await detectSpanLayout(file, options.signal);
  if (layout === 'unknown') return LIST_OF_SPANS.test(head) ? 'spans' : undefined;
  if (layout === undefined || layout === 'transcript') return undefined;
  if (!OTHER_OTLP_LIST.test(head)) return 'spans so far';
  const signals = await findSignals(file, options);
  if (signals.has('logs')) return 'logs';
  return signals.has('metrics') && !signals.has('spans') ? 'metrics' : 'spans';
}

export async function holdsLogs(file: LogFile, options: SearchOptions): Promise<boolean> {
  return (await findSignals(file, options)).has('logs');
}

/**
 * The signals in a file, up to its first log record. If the deadline ends the search, the file is taken to have logs.
 */
async function findSignals(file: LogFile, { signal, deadlineMs }: SearchOptions): Promise<Set<string>> {
  const signals = new Set<string>();
  const inspect = (text: string): false | undefined => {
    const lists = [...text.matchAll(OTLP_LIST)];
    for (const [, kind = ''] of lists) signals.add(kind.toLowerCase());
    if (lists.length === 0 && isLogLine(text)) signals.add('logs');
    return signals.has('logs') ? false : undefined;
  };
  await readLines(file, inspect, { deadlineMs, ...(signal && { signal }) });
  return performance.now() > (deadlineMs ?? Infinity) ? signals.add('logs') : signals;
}

function isLogLine(text: string): boolean {
  if (!NOT_TEXT.test(text) || PRINTED_LOG_FIELD.test(text)) return true;
  // An export may have a `message` next to its spans.
  if (!text.startsWith('{') || (text.includes('"startTime') && text.includes('"spans"'))) return false;
  const value = membersOf(LOG_FIELD.test(text) ? parseJson(text) : undefined);
  // A capture from Jaeger gives each span a level and a message, so that it is a log record too.
  return isLogDocument(value) || ('level' in value && 'msg' in value);
}
