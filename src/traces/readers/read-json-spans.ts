import type { LogFile } from '../../logs/event.ts';
import { readText } from '../../logs/files/read-bytes.ts';
import { counted } from '../../logs/plural.ts';
import { quoteLine } from '../../safety/quote-line.ts';
import type { ServiceName, Span, SpanSink } from '../span.ts';
import { ATTRIBUTE_NAMES } from './attributes.ts';
import { isJaegerSpan, JAEGER_MEMBERS, readJaegerSpan, servicesOfProcesses } from './jaeger.ts';
import { JsonCutter } from './json-cutter.ts';
import {
  hasOwnSpanMembers,
  isLogDocument,
  isSpanDocument,
  LOG_MEMBERS,
  unwrapHits,
} from './json-documents.ts';
import { isObject, type JsonObject, textOf } from './json-value.ts';
import { isOtlpSpan, OTLP_MEMBERS, readOtlpSpan, serviceOfResource } from './otlp.ts';
import type { SpanLayout } from './span-layout.ts';
import { isZipkinSpan, readZipkinSpan, ZIPKIN_MEMBERS } from './zipkin.ts';

export interface SpanFileReport {
  spans: number;
  /** Span counts by format: `otlp`, `jaeger` or `zipkin`. */
  formats: Map<string, number>;
  /** Whether there was a list named `spans`, even an empty one. */
  hasSpanLists: boolean;
  /** Whether some documents are log records, which this reader leaves to the log reader. */
  hasLogs: boolean;
  warnings: string[];
}

export interface ReadOptions {
  signal?: AbortSignal;
  onBytes?: (bytes: number) => void;
  /** Polled between chunks. Reading stops when it returns true. */
  isLate?: () => boolean;
}

const MAX_MESSAGE_CHARS = 200;

/** The fields read in any span format, and those of Elasticsearch's wrapper. */
const NAMES = new Set([
  ...OTLP_MEMBERS,
  ...JAEGER_MEMBERS,
  ...ZIPKIN_MEMBERS,
  ...ATTRIBUTE_NAMES,
  ...LOG_MEMBERS,
  '_source',
  'hits',
]);

/**
 * Streams the spans of a JSON file into the sink. Reads OTLP, Jaeger and Zipkin exports, as one document or JSON
 * lines. Memory holds one span and its envelope. Invalid parts cause warnings, and the rest is read.
 */
export async function readJsonSpans(
  file: LogFile,
  layout: SpanLayout,
  sink: SpanSink,
  options: ReadOptions,
): Promise<SpanFileReport> {
  const report: SpanFileReport = {
    spans: 0,
    formats: new Map(),
    hasSpanLists: false,
    hasLogs: false,
    warnings: [],
  };
  const units = new Map<string, number>();
  const onUnit = (unit: string): void => void units.set(unit, (units.get(unit) ?? 0) + 1);
  let unknown = 0;
  let documents = 0;
  let depth = 0;
  let partial: string | undefined;

  const take = (value: unknown): void => {
    const found = isObject(value) ? spanOf(value, onUnit) : undefined;
    if (found?.span === undefined) {
      unknown += 1;
      return;
    }
    sink.add(found.span);
    report.spans += 1;
    report.formats.set(found.format, (report.formats.get(found.format) ?? 0) + 1);
  };
  const takeDocument = (document: unknown): void => {
    if (isObject(document) && hasOwnSpanMembers(document)) {
      take(document);
      return;
    }
    for (const one of unwrapHits(document)) {
      if (isLogDocument(one)) report.hasLogs = true;
      else if (layout === 'bare' || isSpanDocument(one)) take(one);
      else documents += 1;
    }
  };
  const endDocument = (whole: JsonObject, hadSpans: boolean): void => {
    if (isPartialTrace(whole)) partial ??= textOf(whole.message) ?? '';
    else if (hadSpans) report.hasLogs ||= isLogDocument(whole);
    else takeDocument(whole);
  };
  const cutter = new JsonCutter(
    {
      element: layout === 'bare' ? takeDocument : take,
      open: () => {
        depth += 1;
        return sink.open();
      },
      close: (mark, envelope, hadSpans) => {
        const whole = isObject(envelope) ? envelope : {};
        depth -= 1;
        report.hasSpanLists ||= hadSpans;
        if (depth === 0 && envelope !== undefined) endDocument(whole, hadSpans);
        sink.close(mark, servicesOf(whole));
      },
    },
    layout === 'bare',
    NAMES,
  );
  const problem = await readText(
    file,
    (chunk) => {
      cutter.push(chunk);
      return options.isLate?.() !== true;
    },
    options,
  );
  cutter.end();
  const say = (words: string): void => void report.warnings.push(`${file.name}: ${words}`);
  if (problem !== undefined) say(problem);
  if (partial !== undefined)
    say(
      `Tempo marked the trace PARTIAL, so spans are missing${partial && `: ${quoteLine(partial, MAX_MESSAGE_CHARS)}`}`,
    );
  if (layout !== 'in-log') {
    const { broken, truncated } = cutter;
    if (truncated && options.isLate?.() !== true)
      say('the JSON is truncated; the part before the truncation was read');
    if (broken > 0) say(`${counted(broken, 'part is', 'parts are')} not valid JSON (skipped)`);
    if (documents > 0 && report.spans > 0)
      say(`${counted(documents, 'JSON document contains', 'JSON documents contain')} no spans`);
  }
  if (unknown > 0)
    say(
      `${counted(unknown, 'span list entry has', 'span list entries have')} no trace id or span id (skipped)`,
    );
  for (const [unit, count] of units)
    say(
      `${counted(count, 'span has', 'spans have')} times in ${unit}, which is not the unit of the format; the times were converted`,
    );
  return report;
}

/** Whether a document is a Tempo response with the status PARTIAL, by name or by enum number. */
function isPartialTrace({ trace, status }: JsonObject): boolean {
  return isObject(trace) && /^(?:partial|1)$/i.test(textOf(status)?.trim() ?? '');
}

function spanOf(
  value: JsonObject,
  onUnit: (unit: string) => void,
): { span: Span | undefined; format: string } | undefined {
  if (isJaegerSpan(value)) return { span: readJaegerSpan(value, onUnit), format: 'jaeger' };
  if (isZipkinSpan(value)) return { span: readZipkinSpan(value, onUnit), format: 'zipkin' };
  if (isOtlpSpan(value)) return { span: readOtlpSpan(value, onUnit), format: 'otlp' };
  return undefined;
}

/** Resolves services from the object that encloses the spans. */
function servicesOf(envelope: JsonObject): (key: string | undefined) => ServiceName | undefined {
  const processes = servicesOfProcesses(envelope.processes);
  const resource = serviceOfResource(envelope.resource);
  return (key) => (key === undefined ? resource : processes.get(key));
}
