/**
 * Loads what an answer shows only for a few spans: their *annotations* (attributes and events), and the log records
 * that belong to them.
 */

import { maxBy } from '#common/collections';
import { sumBy } from '#common/counting';
import type { JsonObject } from '#common/json';
import { counted } from '#common/plural';
import type { RunContext } from '#common/run-context';
import { readJsonSpans, readSpan, type SpanInspector } from '#telemetry/spans/readers/read-json-spans';
import {
  type Annotations,
  readAnnotations,
  readResourceAttributes,
} from '#telemetry/spans/readers/span-annotations';
import type { TraceRecord } from '#telemetry/spans/span';
import { normalizeId, type Span, type SpanSink } from '#telemetry/spans/span';
import type { Reconstruction } from './reconstruct-traces.ts';

/** The most characters of annotations that are collected. This bounds the size of an HTML page. */
const MAX_CHARS = 8_000_000;

const DISCARD: SpanSink = { add: () => {}, open: () => 0, close: () => {} };

/**
 * Reads the span files again for the attributes and events of a few spans, until all are found. Which spans matter is
 * known only after the first pass, and keeping the annotations of all spans would multiply the memory used. Adds the
 * results to `annotations`, and a warning to the answer if some spans were not reached.
 */
export async function loadAnnotations(
  { loaded, annotations, answer }: Reconstruction,
  spans: readonly Span[],
  context: RunContext,
): Promise<void> {
  const wanted = spans.filter((span) => !span.fromLog && !annotations.has(span));
  const collector = new Collector(wanted);
  const isLate = (): boolean => performance.now() > (context.deadlineMs ?? Number.POSITIVE_INFINITY);
  const shouldStop = (): boolean => collector.isDone() || isLate();
  const totalBytes = sumBy(loaded.spanFiles, ({ file }) => file.bytes);
  const readBefore = sumBy(loaded.files, (file) => file.bytes);
  let doneBytes = 0;
  const onBytes = (bytes: number): void => {
    doneBytes += bytes;
    context.onProgress?.(readBefore + doneBytes, readBefore + totalBytes);
  };
  for (const record of loaded.assembled) {
    const found = readSpan(record);
    if (found && collector.wants(found.span)) collector.add(found.span, record.value, found.format);
  }
  for (const { file, layout } of loaded.spanFiles) {
    if (layout === 'transcript' || layout === 'mcp-log') continue;
    context.signal?.throwIfAborted();
    if (shouldStop()) break;
    await readJsonSpans(file, layout, DISCARD, {
      ...(context.signal && { signal: context.signal }),
      onBytes,
      shouldStop,
      inspector: collector,
    });
  }
  for (const [span, found] of collector.bySpan) annotations.set(span, found);
  const missing = wanted.length - collector.bySpan.size;
  if (missing === 0) return;
  const reason = collector.isFull()
    ? 'their size limit was reached'
    : isLate()
      ? 'the time budget ran out'
      : 'the input changed while it was read';
  const warning = `the attributes and events of ${missing} of ${counted(spans.length, 'span')} were not read: ${reason}`;
  answer.warnings = [warning, ...(answer.warnings ?? [])];
}

const spanKey = ({ traceId, spanId }: Span): string => `${normalizeId(traceId)} ${normalizeId(spanId)}`;

class Collector implements SpanInspector {
  readonly bySpan = new Map<Span, Annotations>();
  readonly #wanted: Map<string, Span[]>;
  readonly #count: number;
  /** Records whose enclosing object has not named their process yet. */
  #pending: { record: Span; annotations: Annotations }[] = [];
  #chars = 0;
  /** Zipkin may send more parts of a span at any point, so reading cannot stop early. */
  #mayHaveParts = false;

  constructor(spans: readonly Span[]) {
    this.#wanted = Map.groupBy(spans, spanKey);
    this.#count = spans.length;
  }

  isFull(): boolean {
    return this.#chars > MAX_CHARS;
  }

  isDone(): boolean {
    if (this.#pending.length > 0) return false;
    return this.isFull() || (this.bySpan.size === this.#count && !this.#mayHaveParts);
  }

  wants(record: Span): boolean {
    return !this.isFull() && this.#wanted.has(spanKey(record));
  }

  add(record: Span, value: JsonObject, format: string): void {
    const span = findSpan(this.#wanted.get(spanKey(record)) ?? [], record);
    const known = span && this.bySpan.get(span);
    // Outside Zipkin, a second record of a span is a copy.
    if (span === undefined || (known !== undefined && format !== 'zipkin')) return;
    const annotations = readAnnotations(value);
    this.#chars += JSON.stringify(annotations).length;
    this.bySpan.set(span, known ? merge(known, annotations) : annotations);
    if (format === 'zipkin') this.#mayHaveParts = true;
    else if (record.service === '') this.#pending.push({ record, annotations });
  }

  close(envelope: JsonObject, isDocument: boolean): void {
    const byProcess = new Map<string | undefined, Annotations['resource'] | undefined>();
    this.#pending = this.#pending.filter(({ record, annotations }) => {
      const { processKey } = record;
      byProcess.getOrInsertComputed(processKey, () => readResourceAttributes(envelope, record));
      const resource = byProcess.get(processKey);
      if (resource === undefined) return !isDocument;
      annotations.resource = resource;
      return false;
    });
  }
}

/** Both sides of a Zipkin call share an id, so the start, the service and the kind decide. */
function findSpan(candidates: readonly Span[], record: Span): Span | undefined {
  const fit = (span: Span): number =>
    4 * Number(span.startUs === record.startUs) +
    2 * Number(span.service === record.service) +
    Number(span.kind === record.kind);
  return maxBy(candidates, fit);
}

function merge(known: Annotations, part: Annotations): Annotations {
  const union = <Item>(a: readonly Item[], b: readonly Item[]): Item[] => [
    ...new Map([...a, ...b].map((item) => [JSON.stringify(item), item])).values(),
  ];
  return {
    attributes: union(known.attributes, part.attributes),
    events: union(known.events, part.events),
    resource: known.resource,
    omitted: known.omitted + part.omitted,
  };
}

/**
 * The log records of the spans' traces, each with its span if there is one. A record with a span id is matched by that
 * id. A record without one is matched by service and time to a span that was inferred from log lines.
 */
export function matchLogRecords(
  spans: readonly Span[],
  records: readonly TraceRecord[],
): { record: TraceRecord; span: Span | undefined }[] {
  const traces = new Set(spans.map(({ traceId }) => normalizeId(traceId)));
  const ofTraces = records.filter(({ traceId }) => traces.has(traceId));
  if (ofTraces.length === 0) return [];
  const byId = Map.groupBy(spans, spanKey);
  const inferred = Map.groupBy(
    spans.filter(({ fromLog }) => fromLog),
    ({ traceId, service }) => `${normalizeId(traceId)} ${service}`,
  );
  return ofTraces.map((record) => {
    const timeUs = Math.round(record.timeMs * 1000);
    const candidates =
      record.spanId === undefined
        ? inferred
            .get(`${record.traceId} ${record.service}`)
            ?.filter(({ startUs, durationUs }) => startUs <= timeUs && timeUs <= startUs + durationUs)
        : byId.get(`${record.traceId} ${normalizeId(record.spanId)}`);
    return { record, span: candidates?.find(({ service }) => service === record.service) ?? candidates?.[0] };
  });
}
