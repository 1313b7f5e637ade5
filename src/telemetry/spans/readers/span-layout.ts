/**
 * Detects whether and how a file holds spans, and tells spans from log records that merely carry trace ids. A document
 * is a top-level JSON value. The probe is the reading of a file's start. OTLP is the OpenTelemetry format.
 */

import { asNumber, isObject, type JsonObject, membersOf, objectsIn } from '#common/json';
import { readText } from '#formats/files/read-bytes';
import type { LogEvent, LogFile } from '#formats/logs/event';
import { END_BYTES, fileHead } from '#formats/logs/parsers/probe/file-ends';
import { hasPrintedSpan } from '#formats/logs/parsers/records/printed-span';
import { findSpanHeader } from '#formats/logs/parsers/tables/span-columns';
import { stripEscapes } from '#formats/logs/parsers/text/escapes';
import { isTranscriptHead } from '../agents/transcript-head.ts';
import { chromeLayoutOf } from './chrome-events.ts';
import { hasCollectorSpan } from './collector-spans.ts';
import { isConsoleSpan } from './console-spans.ts';
import { flatSpanOf } from './flat-spans.ts';
import { isJaegerSpan } from './jaeger.ts';
import { SpanSplitter } from './span-splitter.ts';
import { isZipkinSpan } from './zipkin.ts';

/**
 * Where the spans of a file are: `nested` in lists named `spans`, `bare` as documents or elements of the outermost
 * lists, `in-log` on some lines of a log, `printed` on several lines each by a console exporter or the Collector, or
 * rows of a `table`. `unknown` is a document that did not end within the probe. A `transcript` and an `mcp-log` have messages, from
 * which spans are built. Chrome's events are in a list named `traceEvents`, or bare `events`.
 */
export type SpanLayout =
  | 'nested'
  | 'bare'
  | 'in-log'
  | 'printed'
  | 'table'
  | 'unknown'
  | 'transcript'
  | 'mcp-log'
  | 'traceEvents'
  | 'events';

/** A file is a log if the documents in this many bytes are something other than spans. */
const HEAD_BYTES = 64 * 1024;
const STEP_BYTES = 4096;
/** A first document that is still open after this many bytes is left to the span reader to judge. */
const MAX_PROBE_BYTES = 1024 * 1024;

/** JSON, or a comment or Markdown fence that may precede it. */
const JSON_START = /^(?:[{[#]|\/\/|```)/;

/**
 * Detects the span layout from the structure of a file's first documents. Returns undefined for a log. OTLP logs
 * and metrics count as `nested`, because a collector writes all signals to one file.
 */
export async function detectSpanLayout(file: LogFile, signal?: AbortSignal): Promise<SpanLayout | undefined> {
  const head = fileHead(file);
  if (isTranscriptHead(head)) return 'transcript';
  if (findSpanHeader(head) !== undefined) return 'table';
  let layout: SpanLayout | undefined = chromeLayoutOf(head);
  if (layout !== undefined) return layout;
  let documents = 0;
  let depth = 0;
  const splitter = new SpanSplitter(
    {
      element: (value) => {
        if (isTimedSpan(value)) layout = 'nested';
      },
      open: () => depth++,
      close: (mark, envelope) => {
        depth = mark;
        if (depth > 0 || envelope === undefined) return;
        documents += 1;
        if (isOtlpExport(envelope)) layout = 'nested';
        else if (isSpanDocument(envelope)) layout ??= 'bare';
        else if (unwrapHits(envelope).some(isSpanDocument))
          layout ??= 'hits' in envelope || 'data' in envelope ? 'nested' : 'bare';
      },
    },
    false,
  );
  const isUndecided = (): boolean => layout === undefined && documents === 0 && splitter.broken === 0;
  let bytes = 0;
  let start = '';
  const probe = (chunk: Buffer): boolean => {
    for (let at = 0; at < chunk.length; at += STEP_BYTES) {
      const piece = chunk.subarray(at, at + STEP_BYTES);
      start ||= piece.toString().trimStart();
      if (start !== '' && !JSON_START.test(start)) return false;
      splitter.push(piece);
      bytes += piece.length;
      if (layout === 'nested' || bytes >= (isUndecided() ? MAX_PROBE_BYTES : HEAD_BYTES)) return false;
    }
    return true;
  };
  await readText(file, probe, { chunkBytes: END_BYTES, ...(signal && { signal }) });
  if (/^\{\r?\n/.test(start) && hasPrintedSpan(stripEscapes(start))) return 'printed';
  return isUndecided() && depth > 0 ? 'unknown' : layout;
}

/** Top-level fields of a log record that no span format has. */
export const LOG_FIELDS = ['message', 'msg', 'level', 'severity', 'body'];

const OTLP_SPANS = ['resourceSpans', 'resource_spans'];
const OTLP_LOGS = ['resourceLogs', 'resource_logs'];
const OTLP_METRICS = ['resourceMetrics', 'resource_metrics'];

const hasList = (value: JsonObject, keys: readonly string[]): boolean =>
  keys.some((key) => Array.isArray(value[key]));

/** Whether a document is an OTLP export of spans, logs or metrics. */
function isOtlpExport(value: JsonObject): boolean {
  return hasList(value, OTLP_SPANS) || hasList(value, OTLP_LOGS) || hasList(value, OTLP_METRICS);
}

export function isMetricsDocument(value: unknown): boolean {
  return isObject(value) && hasList(value, OTLP_METRICS);
}

/** Whether a document is a log record or an OTLP export of logs. */
export function isLogDocument(value: unknown): boolean {
  if (!isObject(value) || hasSpanOnlyFields(value)) return false;
  return LOG_FIELDS.some((key) => Boolean(value[key])) || hasList(value, OTLP_LOGS);
}

/**
 * Whether an element of a list named `spans` is a span of an export. Some loggers list the enclosing spans of a record
 * under the same name, but without times.
 */
function isTimedSpan(value: JsonObject): boolean {
  if (hasSpanOnlyFields(value) || isJaegerSpan(value)) return true;
  return isZipkinSpan(value) && asNumber(value.timestamp ?? value.duration) !== undefined;
}

/** Whether a document is itself a span, and not a log record that carries ids. */
export function isSpanDocument(value: unknown): boolean {
  if (!isObject(value)) return false;
  if (hasSpanOnlyFields(value)) return true;
  const isSpan = isJaegerSpan(value) || (isTimedSpan(value) && ('duration' in value || 'kind' in value));
  return isSpan && !isLogDocument(value);
}

/** Whether an entire log line is a span. */
export function isSpanLine({ fields, raw, own }: LogEvent): boolean {
  if (fields === undefined || own !== undefined || !raw.startsWith('{')) return false;
  return isSpanDocument(fields);
}

/** Whether a record is a span, or has the lines of a printed one. */
export function holdsSpan(event: LogEvent): boolean {
  if (hasCollectorSpan(event.raw) || event.rest?.some(hasCollectorSpan)) return true;
  return isSpanLine(event) || (event.own?.rest !== undefined && hasPrintedSpan(event.own.rest.join('\n')));
}

/** Whether an object has fields that occur only in OTLP, Jaeger, Zipkin or console spans. */
export function hasSpanOnlyFields(value: JsonObject): boolean {
  if ('localEndpoint' in value || 'binaryAnnotations' in value) return isZipkinSpan(value);
  if ('operationName' in value && 'startTime' in value) return isJaegerSpan(value);
  return 'startTimeUnixNano' in value || 'start_time_unix_nano' in value || needsConversion(value);
}

const needsConversion = (value: JsonObject): boolean =>
  isConsoleSpan(value) || flatSpanOf(value) !== undefined;

/** The objects in `data`. ClickHouse's `JSONCompact` has lists instead, whose names are in `meta`. */
function rowsOf({ meta, data }: JsonObject): JsonObject[] {
  const names = objectsIn(meta).map(({ name }) => String(name));
  if (names.length === 0 || !Array.isArray(data)) return objectsIn(data);
  return data.map((row: unknown) =>
    Array.isArray(row) ? Object.fromEntries(names.map((name, i) => [name, row[i]])) : membersOf(row),
  );
}

/** Unwraps the documents of an Elasticsearch dump or search response, or a page of spans. Any other value is returned as it is. */
export function unwrapHits(value: unknown): unknown[] {
  const page = rowsOf(membersOf(value));
  if (page.some(needsConversion)) return page;
  const hits = isObject(value) && isObject(value.hits) ? value.hits.hits : undefined;
  return (Array.isArray(hits) ? hits : [value]).map((hit: unknown) =>
    isObject(hit) && isObject(hit._source) ? hit._source : hit,
  );
}
