import { groupBy } from '../common/collections.ts';
import { sumBy } from '../common/counting.ts';
import type { JsonObject } from '../common/json.ts';
import type { RunContext } from '../common/run-context.ts';
import type { LoadedTraces } from './load-traces.ts';
import type { TraceRecord } from './readers/log-records.ts';
import { readJsonSpans, type SpanInspector } from './readers/read-json-spans.ts';
import {
  type Annotations,
  MAX_EVENTS,
  readAnnotations,
  readResourceAttributes,
  type SpanEvent,
} from './readers/span-annotations.ts';
import { normalizeId, type Span, type SpanSink } from './span.ts';

/** The attributes and events of some spans. */
export interface LoadedAnnotations {
  /** Spans that were not reached, because of a limit or the deadline, have no entry. */
  bySpan: Map<Span, Annotations>;
  /** Why some spans have no entry. */
  warning: string | undefined;
}

/** Bounds the size of a page. */
const MAX_CHARS = 8_000_000;

const DISCARD: SpanSink = { add: () => {}, open: () => 0, close: () => {} };

/**
 * Reads the span files again for the attributes and events of a few spans. Which traces are drawn is known only after
 * the first pass, and keeping those of all spans would multiply its memory. Log records of a span become events.
 */
export async function loadAnnotations(
  loaded: LoadedTraces,
  spans: readonly Span[],
  context: RunContext,
): Promise<LoadedAnnotations> {
  const collector = new Collector(spans.filter(({ fromLog }) => !fromLog));
  const isLate = (): boolean => performance.now() > (context.deadlineMs ?? Number.POSITIVE_INFINITY);
  const shouldStop = (): boolean => collector.isDone() || isLate();
  const totalBytes = sumBy(loaded.spanFiles, ({ file }) => file.bytes);
  const readBefore = sumBy(loaded.files, (file) => file.bytes);
  let doneBytes = 0;
  const onBytes = (bytes: number): void => {
    doneBytes += bytes;
    context.onProgress?.(readBefore + doneBytes, readBefore + totalBytes);
  };
  for (const { file, layout } of loaded.spanFiles) {
    context.signal?.throwIfAborted();
    if (shouldStop()) break;
    await readJsonSpans(file, layout, DISCARD, {
      ...(context.signal && { signal: context.signal }),
      onBytes,
      shouldStop,
      inspector: collector,
    });
  }
  const { bySpan } = collector;
  const missing = spans.filter((span) => !span.fromLog && !bySpan.has(span)).length;
  addLogRecords(bySpan, spans, loaded.logs.records);
  const reason = collector.isFull()
    ? 'the page reached its size limit'
    : isLate()
      ? 'the time budget ran out'
      : 'the input changed while it was read';
  const warning = `the page lacks the attributes and events of ${missing} of its ${spans.length} spans: ${reason}`;
  return { bySpan, warning: missing > 0 ? warning : undefined };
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
    this.#wanted = groupBy(spans, spanKey);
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
      if (!byProcess.has(processKey)) byProcess.set(processKey, readResourceAttributes(envelope, record));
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
  return candidates.reduce<Span | undefined>(
    (best, span) => (best === undefined || fit(span) > fit(best) ? span : best),
    undefined,
  );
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

/** A record belongs to the span whose id it has. If spans were inferred from line order, service and time decide. */
function addLogRecords(
  bySpan: Map<Span, Annotations>,
  spans: readonly Span[],
  records: readonly TraceRecord[],
): void {
  const byId = groupBy(spans, spanKey);
  const inferred = groupBy(
    spans.filter(({ fromLog }) => fromLog),
    ({ traceId, service }) => `${normalizeId(traceId)} ${service}`,
  );
  for (const record of records) {
    const timeUs = Math.round(record.timeMs * 1000);
    const candidates =
      record.spanId === undefined
        ? inferred
            .get(`${record.traceId} ${record.service}`)
            ?.filter(({ startUs, durationUs }) => startUs <= timeUs && timeUs <= startUs + durationUs)
        : byId.get(`${record.traceId} ${normalizeId(record.spanId)}`);
    const span = candidates?.find(({ service }) => service === record.service) ?? candidates?.[0];
    if (span === undefined) continue;
    const annotations = bySpan.get(span) ?? { attributes: [], events: [], resource: [], omitted: 0 };
    bySpan.set(span, annotations);
    const event: SpanEvent = {
      timeUs,
      name: record.message,
      attributes: [['log', `${record.file}:${record.line}`]],
    };
    if (annotations.events.length < MAX_EVENTS) annotations.events.push(event);
    else annotations.omitted += 1;
  }
}
