/**
 * Converts the spans that Jaeger and Tempo send to the lines of a capture (the folder that a fetch stores): one span a
 * line, in Jaeger's or OTLP's layout, each with its process inline.
 */

import { type JsonObject, membersOf, objectsIn } from '#common/json';
import type { CaptureEntry } from '#formats/captures/entry';
import { formatNanos } from '#formats/captures/log-entry';
import { SPAN_MARK } from '#formats/files/capture-layout';

export interface FetchedSpan {
  traceId: string;
  service: string;
  startUs: number;
  durationUs: number;
  /** All that the server sent. */
  record: JsonObject;
}

/** From a trace of Jaeger's old API. */
export function spansOfJaeger({ spans, processes }: JsonObject): FetchedSpan[] {
  return objectsIn(spans).map(({ processID, ...span }) => {
    const process = membersOf(membersOf(processes)[`${processID}`]);
    return {
      traceId: `${span.traceID}`,
      service: `${process.serviceName ?? 'unknown'}`,
      startUs: Number(span.startTime),
      durationUs: Number(span.duration),
      record: { ...span, process },
    };
  });
}

export function spansOfOtlp(resourceSpans: unknown): FetchedSpan[] {
  return objectsIn(resourceSpans).flatMap(({ resource, scopeSpans, instrumentationLibrarySpans }) => {
    const named = objectsIn(membersOf(resource).attributes).find(({ key }) => key === 'service.name');
    const service = `${membersOf(named?.value).stringValue ?? 'unknown'}`;
    return objectsIn(scopeSpans ?? instrumentationLibrarySpans).flatMap(({ spans, ...scope }) =>
      objectsIn(spans).map((span) => {
        const [traceId, spanId, parentSpanId] = [span.traceId, span.spanId, span.parentSpanId].map(toHex);
        const startUs = toMicros(span.startTimeUnixNano);
        const record = { ...span, traceId, spanId, parentSpanId, ...scope, resource };
        const durationUs = toMicros(span.endTimeUnixNano) - startUs;
        return { traceId: `${traceId}`, service, startUs, durationUs, record };
      }),
    );
  });
}

/** An id from hex or base64, as Jaeger writes it: with 16 digits if they suffice, else with 32. Undefined for 0. */
export function toHex(id: unknown = ''): string | undefined {
  const hex = `${id}`.endsWith('=') ? Buffer.from(`${id}`, 'base64').toString('hex') : `${id}`;
  return /[^0]/.test(hex) ? hex.padStart(32, '0').replace(/^0{16}/, '') : undefined;
}

export function toMicros(nanos: unknown): number {
  return Number(`${nanos}`.slice(0, -3)) || 0;
}

const FAILURE = /^(?:error=true|otel\.status_code=ERROR|http\.(?:response\.)?status_code=5\d\d)$/;

function hasFailed({ status, tags }: JsonObject): boolean {
  const isError = /2|ERROR/.test(`${membersOf(status).code}`);
  return isError || objectsIn(tags).some(({ key, value }) => FAILURE.test(`${key}=${value}`));
}

/**
 * The lines of some spans, in time order, for the file of each service. Each gets a time, a level and a message, so
 * that `query_logs` can search it too.
 */
export function spanEntries(spans: readonly FetchedSpan[]): CaptureEntry[] {
  return spans
    .toSorted((a, b) => a.startUs - b.startUs)
    .map(({ service, startUs, durationUs, record }) => {
      const [level, outcome] = hasFailed(record) ? ['error', ' failed'] : ['info', ''];
      const msg = `${record.operationName ?? record.name}${outcome}`;
      const head = { time: formatUs(startUs), level, service, msg, duration_ms: durationUs / 1000 };
      return { file: [`${service}.jsonl`], text: JSON.stringify({ ...SPAN_MARK, ...head, ...record }) };
    });
}

export function formatUs(timeUs: number): string {
  return `${formatNanos(BigInt(Math.round(timeUs)) * 1000n).slice(0, -4)}Z`;
}
