/** OpenTelemetry's span kinds. The default is `internal`. */
export const SPAN_KINDS = ['internal', 'server', 'client', 'producer', 'consumer'] as const;
export type SpanKind = (typeof SPAN_KINDS)[number];

export const UNKNOWN_SERVICE = 'unknown';

/** One timed operation of one service, independent of the input format. Times are integer microseconds. */
export interface Span {
  traceId: string;
  spanId: string;
  parentId: string | undefined;
  /** Whether the parent did not wait for it (a FOLLOWS_FROM reference). */
  follows: boolean;
  /** The ids of linked spans other than the parent. Those of other traces have the form `trace:span`. */
  links: string[] | undefined;
  service: string;
  /** Jaeger's `processID`, set until a table later in the document resolves it to a service. */
  processKey: string | undefined;
  operation: string;
  kind: SpanKind;
  /** Microseconds since the Unix epoch. NaN if the span has no timestamp. */
  startUs: number;
  /** Negative if the span ends before it starts. NaN if it never ended. */
  durationUs: number;
  error: boolean;
  /** The error message. */
  message: string | undefined;
  /** Machine, pod or instance. */
  host: string | undefined;
  /** The service that it calls, according to its own attributes. */
  peer: string | undefined;
  /** Whether Zipkin's client and server share the id of this span. */
  shared: boolean;
  /** Whether it is an incomplete Zipkin record, which another record with its id may complete. */
  isPart: boolean;
  /** Whether it was built from log lines. */
  fromLog: boolean;
}

/** Creates a span with defaults for the missing fields. */
export function createSpan(traceId: string, spanId: string, parts: Partial<Span>): Span {
  return {
    traceId,
    spanId,
    parentId: parts.parentId,
    follows: parts.follows ?? false,
    links: parts.links,
    service: parts.service ?? '',
    processKey: parts.processKey,
    operation: parts.operation ?? '',
    kind: parts.kind ?? 'internal',
    startUs: parts.startUs ?? Number.NaN,
    durationUs: parts.durationUs ?? Number.NaN,
    error: parts.error ?? false,
    message: parts.message,
    host: parts.host,
    peer: parts.peer,
    shared: parts.shared ?? false,
    isPart: parts.isPart ?? false,
    fromLog: parts.fromLog ?? false,
  };
}

/** Receives the spans that a reader finds. */
export interface SpanSink {
  add(span: Span): void;
  /** Begins a part of a document whose envelope may name the services of its spans. Returns a mark for `close`. */
  open(): number;
  /** Ends that part and resolves the missing services of the spans added since the mark. */
  close(mark: number, serviceOf: (processKey: string | undefined) => ServiceName | undefined): void;
}

export interface ServiceName {
  service: string;
  host: string | undefined;
}

/** Normalizes a hexadecimal id for comparison: lower case, without dashes, `0x` and leading zeros. */
export function normalId(id: string): string {
  return /^[1-9a-f][0-9a-f]*$/.test(id) ? id : normalise(id);
}

function normalise(id: string): string {
  if (/[g-wyz]/i.test(id)) return id.trim();
  const plain = id.trim().toLowerCase().replace(/^0x/, '').replaceAll('-', '');
  return /^[0-9a-f]+$/.test(plain) ? plain.replace(/^0+(?=.)/, '') : id.trim();
}
