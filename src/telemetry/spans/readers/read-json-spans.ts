/**
 * Reads one file of spans in any format, by passing its text to the right splitter and each span to its reader. A
 * layout is the way in which a file holds its spans (span-layout.ts). An envelope is the JSON object around a list of
 * spans, which may name their service.
 */

import { increment } from '#common/counting';
import { asString, isObject, type JsonObject, membersOf } from '#common/json';
import { counted } from '#common/plural';
import { quoteLine } from '#common/safety/quote-line';
import { LineSplitter } from '#formats/files/line-splitter';
import { readText } from '#formats/files/read-bytes';
import type { LogFile } from '#formats/logs/event';
import { PartialLines } from '#formats/logs/parsers/envelopes/partial-lines';
import { hasPrintedSpan } from '#formats/logs/parsers/records/printed-span';
import { isTraceHeader, langfuseTraceName } from '../agents/exports.ts';
import { type ListPage, readListPage } from '../agents/langfuse-pages.ts';
import { readStep } from '../agents/step.ts';
import type { ServiceName, Span, SpanRecord, SpanSink } from '../span.ts';
import { ChromeEvents, isChromeSpan, readChromeSpan } from './chrome-events.ts';
import { CollectorSpans } from './collector-spans.ts';
import { consoleSpanToOtlp } from './console-spans.ts';
import { isJaegerSpan, readJaegerSpan, readProcesses } from './jaeger.ts';
import { isOtlpSpan, readOtlpSpan, readResource } from './otlp.ts';
import { PrintedObjects, parsePrinted } from './printed-objects.ts';
import {
  hasSpanOnlyFields,
  isLogDocument,
  isMetricsDocument,
  isSpanDocument,
  type SpanLayout,
  unwrapHits,
} from './span-layout.ts';
import { SpanSplitter } from './span-splitter.ts';
import { TableSpans } from './table-spans.ts';
import { isZipkinSpan, readZipkinSpan } from './zipkin.ts';

export interface SpanFileReport {
  spans: number;
  /** Span counts by format, such as `otlp`, `jaeger` or `zipkin`. */
  formats: Map<string, number>;
  /** Whether there was a list named `spans`, even an empty one. */
  hasSpanLists: boolean;
  /** Whether some documents are log records, which this reader leaves to the log reader. */
  hasLogs: boolean;
  hasMetrics?: boolean;
  /** Whether the file was understood even if it adds no span, as with a copy of another file. */
  isRead?: boolean;
  /** Whether some of the file could not be read. */
  isDamaged?: boolean;
  /** The pages of a longer list from Langfuse that the file holds. */
  pages?: ListPage[];
  warnings: string[];
}

/** Receives the JSON of some spans. */
export interface SpanInspector {
  wants(span: Span): boolean;
  add(span: Span, value: JsonObject, format: string): void;
  /** An object that may have enclosed spans ends. */
  close(envelope: JsonObject, isDocument: boolean): void;
}

export interface ReadOptions {
  inspector?: SpanInspector;
  signal?: AbortSignal;
  onBytes?: (bytes: number) => void;
  /** Polled between chunks. Reading stops when it returns true. */
  shouldStop?: () => boolean;
  /** The time zone of times that have none. */
  timezone?: string;
}

const MAX_MESSAGE_CHARS = 200;

/**
 * Streams the spans of a file into the sink. Reads OTLP, Jaeger and Zipkin exports, as one document or JSON
 * lines, console output, tables and Chrome's events. Memory holds one span and its envelope. Invalid parts cause warnings, and the rest
 * is read.
 */
export async function readJsonSpans(
  file: LogFile,
  layout: SpanLayout,
  sink: SpanSink,
  options: ReadOptions,
): Promise<SpanFileReport> {
  const pages: ListPage[] = [];
  const report: SpanFileReport = {
    pages,
    spans: 0,
    formats: new Map(),
    hasSpanLists: layout === 'table',
    hasLogs: false,
    warnings: [],
  };
  const units = new Map<string, number>();
  const onUnit = (unit: string): void => increment(units, unit);
  let unknown = 0;
  let documents = 0;
  let depth = 0;
  let printedLine = 0;
  let partial: string | undefined;

  /** A download from Langfuse lists each observation twice. */
  const observations = new Set<string>();
  const { inspector } = options;
  const chrome = layout === 'traceEvents' || layout === 'events' ? new ChromeEvents(file.name) : undefined;

  const addSpan = (given: unknown, line = layout === 'printed' ? printedLine : splitter.line): void => {
    if (isTraceHeader(given)) return;
    const members = membersOf(given);
    const value = chrome ? members : (consoleSpanToOtlp(members) ?? table.convertObject(members) ?? members);
    const record = { file: file.name, line, value };
    const found = readSpan(record, onUnit);
    if (found === undefined) {
      unknown += 1;
      return;
    }
    if (found.format === 'langfuse') {
      const id = `${found.span.traceId} ${found.span.spanId}`;
      if (observations.has(id)) return;
      observations.add(id);
    }
    sink.add(found.span, record);
    if (inspector?.wants(found.span)) inspector.add(found.span, value, found.format);
    report.spans += 1;
    increment(report.formats, layout === 'table' ? layout : found.format);
  };
  const addDocument = (document: unknown): void => {
    if (isObject(document) && hasSpanOnlyFields(document)) {
      addSpan(document);
      return;
    }
    const page = readListPage(membersOf(document));
    if (page) pages.push(page);
    for (const hit of unwrapHits(document)) {
      if (isLogDocument(hit)) report.hasLogs = true;
      else if (layout === 'bare' || isSpanDocument(hit)) addSpan(hit);
      else if (isMetricsDocument(hit)) report.hasMetrics = true;
      else if (!isTraceHeader(hit)) documents += 1;
    }
  };
  const endDocument = (document: JsonObject, hadSpans: boolean): void => {
    if (chrome) chrome.close(document);
    else if (isPartialTrace(document)) partial ??= asString(document.message) ?? '';
    else if (hadSpans) report.hasLogs ||= isLogDocument(document);
    else addDocument(document);
  };
  const splitter: SpanSplitter = new SpanSplitter(
    {
      element: (value) =>
        chrome ? chrome.add(value, splitter.line) : layout === 'bare' ? addDocument(value) : addSpan(value),
      open: () => {
        depth += 1;
        return sink.open();
      },
      close: (mark, envelope, hadSpans) => {
        const document = envelope ?? {};
        depth -= 1;
        report.hasSpanLists ||= hadSpans;
        if (depth === 0 && envelope !== undefined) endDocument(document, hadSpans);
        sink.close(mark, serviceResolver(document));
        inspector?.close(document, depth === 0);
      },
    },
    layout === 'bare' || layout === 'events',
  );
  const printed = new PrintedObjects((text) => {
    const isSpan = hasPrintedSpan(text);
    const value = isSpan ? parsePrinted(text) : undefined;
    if (value !== undefined) addSpan(value);
    else if (isSpan) splitter.broken += 1;
    else report.hasLogs = true;
  });
  const table = new TableSpans(addSpan, options.timezone ?? 'UTC', file.modifiedMs);
  const collector = new CollectorSpans(addSpan);
  const pushPrinted = (text: string, line: number): void => {
    printedLine = line;
    printed.push(text);
    collector.push(text, line);
  };
  const partials = new PartialLines(pushPrinted);
  const reader =
    layout === 'printed' || layout === 'table'
      ? new LineSplitter((text, line) => {
          if (layout === 'table') table.push(text, line);
          else if (!partials.take(text, line)) pushPrinted(text, line);
        })
      : splitter;
  const problem = await readText(
    file,
    (chunk) => {
      reader.push(chunk);
      return options.shouldStop?.() !== true;
    },
    options,
  );
  reader.end();
  partials.flush();
  printed.end();
  collector.end();
  report.hasLogs ||= printed.hasOtherLines;
  const warn = (message: string): void => void report.warnings.push(`${file.name}: ${message}`);
  if (problem !== undefined) warn(problem);
  const rows = chrome?.end(addSpan) ?? table.end();
  // A bare list of Chrome's events needs no closing bracket.
  const truncated = splitter.truncated && layout !== 'events';
  rows.problems.forEach(warn);
  if (partial !== undefined)
    warn(
      `Tempo marked the trace PARTIAL, so spans are missing${partial && `: ${quoteLine(partial, MAX_MESSAGE_CHARS)}`}`,
    );
  if (layout !== 'in-log') {
    const { broken } = splitter;
    if (truncated && options.shouldStop?.() !== true)
      warn('the JSON is truncated; the part before the truncation was read');
    if (broken > 0) warn(`${counted(broken, 'part is', 'parts are')} not valid JSON (skipped)`);
    if (documents > 0 && report.spans > 0)
      warn(`${counted(documents, 'JSON document contains', 'JSON documents contain')} no spans`);
  }
  report.isDamaged =
    problem !== undefined ||
    partial !== undefined ||
    rows.isDamaged ||
    (layout !== 'in-log' && (truncated || splitter.broken > 0));
  if (unknown > 0)
    warn(
      `${layout === 'table' ? counted(unknown, 'row has', 'rows have') : counted(unknown, 'span list entry has', 'span list entries have')} no trace id or span id (skipped)`,
    );
  for (const [unit, count] of units)
    warn(
      `${counted(count, 'span has', 'spans have')} times in ${unit}, which is not the unit of the format; the times were converted`,
    );
  return report;
}

/** Whether a document is a Tempo response with the status PARTIAL, by name or by enum number. */
function isPartialTrace({ trace, status }: JsonObject): boolean {
  return isObject(trace) && /^(?:partial|1)$/i.test(asString(status)?.trim() ?? '');
}

/** Reads a span of any format. Undefined if it is none, or has no ids. */
export function readSpan(
  record: SpanRecord,
  onUnit: (unit: string) => void = () => {},
): { span: Span; format: string } | undefined {
  const { span, format = '' } = readByFormat(record.value, onUnit) ?? {};
  if (span === undefined) return undefined;
  span.step = readStep(span, record);
  return { span, format: (span.step && asString(record.value.format)) ?? format };
}

function readByFormat(
  value: JsonObject,
  onUnit: (unit: string) => void,
): { span: Span | undefined; format: string } | undefined {
  if (isChromeSpan(value)) return { span: readChromeSpan(value), format: 'chrome' };
  if (isJaegerSpan(value)) return { span: readJaegerSpan(value, onUnit), format: 'jaeger' };
  if (isZipkinSpan(value)) return { span: readZipkinSpan(value, onUnit), format: 'zipkin' };
  if (isOtlpSpan(value)) return { span: readOtlpSpan(value, onUnit), format: 'otlp' };
  return undefined;
}

/** Resolves services from the object that encloses the spans. */
function serviceResolver(envelope: JsonObject): (key: string | undefined) => ServiceName | undefined {
  const processes = readProcesses(envelope.processes);
  const service = langfuseTraceName(envelope);
  const resource = service === undefined ? readResource(envelope.resource) : { service, host: undefined };
  return (key) => (key === undefined ? resource : processes.get(key));
}
