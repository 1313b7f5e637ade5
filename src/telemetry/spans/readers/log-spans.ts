/**
 * Builds spans from log records that have trace ids, for the traces that have no exported spans.
 *
 * A span is one timed operation in a trace.
 */

import { asNumber, asString } from '#common/json';
import { parseDurationMs } from '#common/quantity';
import { createSpan, normalizeId, type Span, type TraceRecord } from '../span.ts';

/** The spans of a trace, built from log records. */
interface LogSpans {
  spans: Span[];
  /** Whether the call structure was inferred. */
  inferred: boolean;
}

/**
 * Builds spans from the log records of one trace. Records with span ids give one span per id, from the first
 * record to the last or with the logged duration. Records with only a trace id give one span per visit to a
 * service: a new service was called by the previous one, and a service that logs again has received its response.
 */
export function buildLogSpans(records: readonly TraceRecord[]): LogSpans {
  const ordered = records
    .filter((record) => !Number.isNaN(record.timeMs))
    .sort((a, b) => a.timeMs - b.timeMs);
  const withIds = ordered.filter((record) => record.spanId !== undefined);
  // Records without a span id add nothing to the tree if others have one.
  if (withIds.length === 0) return { spans: spansByOrder(ordered), inferred: ordered.length > 0 };
  const spans = spansById(withIds);
  return { spans, inferred: inferParents(spans) };
}

/** Parent inference is quadratic, so larger traces skip it. */
const MAX_INFERENCE_SPANS = 2000;

/**
 * Replaces a parent that logged nothing (usually the client side of a call) with the shortest enclosing span of
 * another service. Returns whether any parent was replaced.
 */
function inferParents(spans: Span[]): boolean {
  if (spans.length > MAX_INFERENCE_SPANS) return false;
  const ids = new Set(spans.map(({ spanId }) => normalizeId(spanId)));
  let inferred = false;
  for (const span of spans) {
    if (span.parentId === undefined || ids.has(normalizeId(span.parentId))) continue;
    let best: Span | undefined;
    for (const other of spans) {
      if (other.service === span.service || other.durationUs <= span.durationUs) continue;
      const encloses =
        other.startUs <= span.startUs && other.startUs + other.durationUs >= span.startUs + span.durationUs;
      if (encloses && (best === undefined || other.durationUs < best.durationUs)) best = other;
    }
    if (best === undefined) continue;
    span.parentId = best.spanId;
    inferred = true;
  }
  return inferred;
}

interface SpanDraft {
  first: TraceRecord;
  startMs: number;
  endMs: number;
  parentId: string | undefined;
  operation: string | undefined;
  error: TraceRecord | undefined;
}

function createDraft(record: TraceRecord): SpanDraft {
  return {
    first: record,
    startMs: startTime(record),
    endMs: record.timeMs,
    parentId: record.parentId,
    operation: record.operation,
    error: record.error ? record : undefined,
  };
}

/** A record with a duration was logged at the end of the work. */
function startTime(record: TraceRecord): number {
  return record.timeMs - (record.durationMs ?? 0);
}

function extend(draft: SpanDraft, record: TraceRecord): void {
  draft.startMs = Math.min(draft.startMs, startTime(record));
  draft.endMs = Math.max(draft.endMs, record.timeMs);
  draft.parentId ??= record.parentId;
  draft.operation ??= record.operation;
  if (record.error) draft.error ??= record;
}

function spansById(records: readonly TraceRecord[]): Span[] {
  const drafts = new Map<string, SpanDraft>();
  for (const record of records) {
    // Both sides of a call may log the same span id.
    const key = `${normalizeId(record.spanId ?? '')} ${record.service}`;
    const draft = drafts.get(key);
    if (draft === undefined) drafts.set(key, createDraft(record));
    else extend(draft, record);
  }
  return [...drafts.values()].map((draft) => toSpan(draft, draft.first.spanId ?? '', draft.parentId));
}

/** A deeper chain of services is unlikely to be nested calls. */
const MAX_CALL_DEPTH = 50;

function spansByOrder(records: readonly TraceRecord[]): Span[] {
  const drafts: { draft: SpanDraft; parent: number }[] = [];
  /** The call stack, as indexes into `drafts`, outermost first. */
  let stack: number[] = [];
  for (const record of records) {
    const level = stack.findIndex((at) => drafts[at]?.draft.first.service === record.service);
    if (level >= 0) stack = stack.slice(0, level + 1);
    else stack.push(drafts.push({ draft: createDraft(record), parent: stack.at(-1) ?? -1 }) - 1);
    if (stack.length > MAX_CALL_DEPTH) stack.shift();
    // A caller lasts at least until the last record of its callees.
    for (const at of stack) {
      const draft = drafts[at]?.draft;
      if (draft === undefined) continue;
      if (at === stack.at(-1)) extend(draft, record);
      else draft.endMs = Math.max(draft.endMs, record.timeMs);
    }
  }
  return drafts.map(({ draft, parent }, i) =>
    toSpan(draft, `line-${i + 1}`, parent < 0 ? undefined : `line-${parent + 1}`),
  );
}

function toSpan(draft: SpanDraft, spanId: string, parentId: string | undefined): Span {
  const { first, error } = draft;
  const startUs = Math.round(draft.startMs * 1000);
  return createSpan(first.writtenId, spanId, {
    parentId,
    service: first.service,
    host: first.host,
    operation: draft.operation ?? first.message,
    startUs,
    durationUs: Math.round(draft.endMs * 1000) - startUs,
    error: error !== undefined,
    message: error?.message,
    fromLog: true,
  });
}

/** The operation and the duration that the fields of a record state. */
export function loggedWork(fields: Record<string, unknown>): Pick<TraceRecord, 'durationMs' | 'operation'> {
  return { durationMs: readDuration(fields), operation: readOperation(fields) };
}

const DURATION_KEYS: readonly [string, number][] = [
  ['durationMs', 1],
  ['duration_ms', 1],
  ['elapsedMs', 1],
  ['elapsed_ms', 1],
  ['latencyMs', 1],
  ['latency_ms', 1],
  ['took_ms', 1],
  ['responseTime', 1],
  ['duration_us', 1e-3],
  ['duration_ns', 1e-6],
];

function readDuration(fields: Record<string, unknown>): number | undefined {
  for (const [key, factor] of DURATION_KEYS) {
    const value = asNumber(fields[key]);
    if (value !== undefined && value >= 0) return value * factor;
  }
  const text = fields.duration ?? fields.elapsed ?? fields.latency;
  return typeof text === 'string' ? parseDurationMs(text) : undefined;
}

function readOperation(fields: Record<string, unknown>): string | undefined {
  const path = asString(fields.path ?? fields.route ?? fields.url ?? fields.uri);
  const method = asString(fields.method);
  if (path !== undefined) return method === undefined ? path : `${method} ${path}`;
  return asString(
    fields.operation ?? fields.span_name ?? fields.spanName ?? fields['span.name'] ?? fields.rpc,
  );
}
