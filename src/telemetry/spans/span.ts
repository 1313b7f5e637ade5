/**
 * The model of a span that all formats are read into, with the normalization of ids and the merging of Zipkin's partial
 * records. A span is one timed operation in a trace, which is the work done for one request across services.
 */

import type { JsonObject } from '#common/json';
import type { Stratum } from '#formats/captures/stratum';
import type { Request } from '../requests/request.ts';

/** OpenTelemetry's span kinds. The default is `internal`. */
const SPAN_KINDS = ['internal', 'server', 'client', 'producer', 'consumer'] as const;
export type SpanKind = (typeof SPAN_KINDS)[number];

export const UNKNOWN_SERVICE = 'unknown';

/** One timed operation of one service, independent of the input format. Times are integer microseconds. */
export interface Span {
  traceId: string;
  spanId: string;
  parentId: string | undefined;
  /** Whether the parent did not wait for this span (a FOLLOWS_FROM reference). */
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
  /** The service or address that the span calls, by its own attributes. For a server span, its own address. */
  peer: string | undefined;
  /** Whether Zipkin's client and server share the id of this span. */
  shared: boolean;
  /** Whether it is an incomplete Zipkin record, which another record with its id may complete. */
  isPartial: boolean;
  /** Whether it was built from log lines. */
  fromLog: boolean;
  /** Set if the span comes from a store that keeps attributes. */
  details?: SpanDetails | undefined;
  /** Set if the span is part of a run of AI agents. */
  step?: AgentStep | undefined;
}

/** What a span means in a run of AI agents, such as a model call or a tool call. */
export interface AgentStep {
  role: 'agent' | 'model' | 'tool' | 'handoff' | 'other';
  /** Set if the span itself names its agent. */
  agent: string | undefined;
  /** The tool, or else the operation. */
  name: string;
  /** A hash of a tool's input and result, if both are recorded. */
  digest: string | undefined;
  /** A hash of the tool's input alone. */
  inputDigest: string | undefined;
  /** For a call without a result: whether one may still come. */
  state: 'pending' | 'unanswered' | undefined;
  inputTokens: number;
  outputTokens: number;
  cachedTokens: number;
  /** The id of the model's response that the tokens are for, or of an agent's last one. */
  responseId?: string | undefined;
  /** Whether it comes from a transcript or an MCP log, whose steps are not the requests of a service. */
  isConversation: boolean;
  /** The subagent whose steps lie below this call, if it has no span of its own. */
  callee?: string | undefined;
  /** Whether it is the part of a tool call that carries the call's error. */
  isExecution?: boolean;
  file: string;
  line: number;
}

export type SpanDetails = Pick<Request, 'file' | 'line' | 'attributes' | 'resource'> & {
  /** Set in a reduced capture, which keeps only examples of similar spans: the group that this span stands for. */
  stratum: Stratum | undefined;
};

/** A span as it stands in its file. */
export interface SpanRecord {
  file: string;
  line: number;
  value: JsonObject;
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
    isPartial: parts.isPartial ?? false,
    fromLog: parts.fromLog ?? false,
    details: parts.details,
    step: parts.step,
  };
}

/** Receives the spans that a reader finds. */
export interface SpanSink {
  add(span: Span, record?: SpanRecord): void;
  /** Begins a part of a document whose envelope may name the services of its spans. Returns a mark for `close`. */
  open(): number;
  /** Ends that part and resolves the missing services of the spans added since the mark. */
  close(mark: number, resolveService: (processKey: string | undefined) => ServiceName | undefined): void;
}

export interface ServiceName {
  service: string;
  host: string | undefined;
  /** The attributes of its process, as the file has them. */
  attributes?: unknown;
}

/** Normalizes a hexadecimal id for comparison: lower case, without dashes, `0x` and leading zeros. */
export function normalizeId(id: string): string {
  return /^[1-9a-f][0-9a-f]*$/.test(id) ? id : normalizeSlowPath(id);
}

function normalizeSlowPath(id: string): string {
  if (/^[0-9a-f]+$/.test(id)) return id.replace(/^0+(?=.)/, '');
  if (/[g-wyz]/i.test(id)) return id.trim();
  const plain = id.trim().toLowerCase().replace(/^0x/, '').replaceAll('-', '');
  return /^[0-9a-f]+$/.test(plain) ? plain.replace(/^0+(?=.)/, '') : id.trim();
}

/** How many spans with one id a part is compared with; this keeps merging linear. */
const MAX_CANDIDATES = 32;

/**
 * Merges the records of one trace that Zipkin clients send for a single span, such as a late tag or a duration after a
 * flush. Records with one id stay apart if they differ in service, host, start or side of the call.
 */
export function mergePartialSpans(given: readonly Span[]): readonly Span[] {
  if (!given.some(({ isPartial }) => isPartial)) return given;
  const merged: (Span | undefined)[] = [...given];
  const byId = new Map<string, { span: Span; at: number }[]>();
  // The most specific records come first, so that the result does not depend on arrival order.
  const ranked = given
    .map((span, at) => ({ span, at }))
    .sort((a, b) => specificity(b.span) - specificity(a.span));
  for (const entry of ranked) {
    const { span, at } = entry;
    const id = normalizeId(span.spanId);
    const known = byId.getOrInsert(id, []);
    const fitting = span.isPartial ? known.filter((other) => isSameSpan(other.span, span)) : [];
    const base = fitting.find((other) => other.span.shared === span.shared) ?? fitting[0];
    if (base === undefined) {
      if (known.length < MAX_CANDIDATES) known.push(entry);
      continue;
    }
    base.span = combine(base.span, span);
    merged[base.at] = base.span;
    merged[at] = undefined;
  }
  return merged.filter((span) => span !== undefined);
}

/** Ranks records for merging. Being complete outweighs having a kind, which outweighs having a service. */
function specificity({ isPartial, kind, service }: Span): number {
  return (isPartial ? 0 : 4) + (kind === 'internal' ? 0 : 2) + (service === UNKNOWN_SERVICE ? 0 : 1);
}

function isSameSpan(a: Span, b: Span): boolean {
  const agree = <T>(x: T, y: T, absent: T): boolean =>
    x === y || Object.is(x, absent) || Object.is(y, absent);
  return (
    agree(a.service, b.service, UNKNOWN_SERVICE) &&
    agree(a.host, b.host, undefined) &&
    agree(a.startUs, b.startUs, Number.NaN) &&
    // Zipkin has no kind for internal spans, so `internal` means that none was given.
    agree(a.kind, b.kind, 'internal') &&
    !((a.shared || b.shared) && isCaller(a) !== isCaller(b))
  );
}

function isCaller({ kind }: Span): boolean {
  return kind === 'client' || kind === 'producer';
}

function combine(base: Span, part: Span): Span {
  return {
    ...base,
    parentId: base.parentId ?? part.parentId,
    service: base.service === UNKNOWN_SERVICE ? part.service : base.service,
    operation: base.operation || part.operation,
    kind: base.kind === 'internal' ? part.kind : base.kind,
    startUs: Number.isNaN(base.startUs) ? part.startUs : base.startUs,
    durationUs: Number.isNaN(base.durationUs) ? part.durationUs : base.durationUs,
    error: base.error || part.error,
    message: base.message ?? part.message,
    host: base.host ?? part.host,
    peer: base.peer ?? part.peer,
    shared: base.shared || part.shared,
  };
}

/** A log record that belongs to a trace. */
export interface TraceRecord {
  /** The trace id, normalized and as logged. */
  traceId: string;
  writtenId: string;
  spanId: string | undefined;
  parentId: string | undefined;
  service: string;
  host: string | undefined;
  /** Milliseconds since the Unix epoch. NaN if the record has no timestamp. */
  timeMs: number;
  /** The logged duration of the work that ended with this record. */
  durationMs: number | undefined;
  operation: string | undefined;
  error: boolean;
  message: string;
  /** The id of the record's form: the records that differ only in their variable parts (table/table.ts). */
  form: number;
  file: string;
  line: number;
}
