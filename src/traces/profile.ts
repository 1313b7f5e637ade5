import { increment } from '../common/counting.ts';
import { selfTimes } from './critical-path.ts';
import type { TraceRecord } from './readers/log-records.ts';
import { normalizeId } from './span.ts';
import { Sample } from './statistics.ts';
import type { TraceTree } from './tree.ts';

/** Statistics of one operation of a service, separately for each service that it calls. */
export interface WorkProfile {
  service: string;
  operation: string;
  /** Set if the operation is a call to another service. */
  callee: string | undefined;
  count: number;
  errors: number;
  /** Self time in milliseconds. For a call, the time that the callee's span does not cover. */
  local: Sample;
  /** Child span counts by operation. Absent if there are none. */
  children: Map<string, number> | undefined;
}

/** An error in a span that has no failed child. */
interface ErrorOrigin {
  service: string;
  operation: string;
  /** The number of traces in which it occurred. */
  traces: number;
  /** Of these, the calls whose callee recorded no span. */
  unanswered: number;
  /** Of these, the calls whose callee finished after the caller gave up. */
  abandoned: number;
  callee: string | undefined;
  message: string | undefined;
}

/** Bounds memory if every span has a unique name. Further operations are ignored. */
const MAX_OPERATIONS = 20_000;
const MAX_CHILD_OPERATIONS = 1000;

/** Aggregate statistics over many traces. */
export class Profile {
  traces = 0;
  failed = 0;
  readonly work = new Map<string, WorkProfile>();
  readonly origins = new Map<string, ErrorOrigin>();
  /** Span counts by service. */
  readonly services = new Map<string, number>();
  /** Span counts by `service\noperation`. */
  readonly operations = new Map<string, number>();
  /** The services of root spans. */
  readonly entries = new Set<string>();
  /** Consumer operations, as `service\noperation`. */
  readonly consumers = new Set<string>();
  /** Call counts by `service\noperation` and callee. */
  readonly callees = new Map<string, Map<string, number>>();
  /** Calls between services. */
  readonly calls = new Map<string, { caller: string; callee: string; count: number }>();

  add(tree: TraceTree): void {
    this.traces += 1;
    const root = tree.spans[tree.roots[0] ?? 0];
    if (root !== undefined) this.entries.add(root.service);
    const own = localTimes(tree);
    const failed = new Set<string>();
    for (const at of tree.order) {
      const span = tree.spans[at];
      if (span === undefined) continue;
      increment(this.services, span.service);
      const operation = `${span.service}\n${span.operation}`;
      if (this.operations.size < MAX_OPERATIONS || this.operations.has(operation))
        increment(this.operations, operation);
      if (span.kind === 'consumer') this.consumers.add(operation);
      const call = classifyCall(tree, at);
      const work = this.#getWork(span.service, span.operation, call.callee);
      if (call.callee !== undefined) this.#countCall(span.service, operation, call.callee);
      if (work === undefined) continue;
      work.count += 1;
      work.local.add(call.gapMs ?? (own[at] ?? 0) / 1000);
      for (let c = tree.childFrom[at] ?? 0; c < (tree.childFrom[at + 1] ?? 0); c++) {
        const child = tree.spans[tree.childList[c] ?? 0];
        if (child === undefined) continue;
        const key = `${child.service}\n${child.operation}`;
        work.children ??= new Map();
        if (work.children.size < MAX_CHILD_OPERATIONS || work.children.has(key))
          increment(work.children, key);
      }
      if (!span.error) continue;
      work.errors += 1;
      if (!hasFailedChild(tree, at)) this.#addOrigin(tree, at, call, failed);
    }
    if (tree.spans.some((span) => span.error)) this.failed += 1;
  }

  #getWork(service: string, operation: string, callee: string | undefined): WorkProfile | undefined {
    const key = `${service}\n${operation}\n${callee ?? ''}`;
    let work = this.work.get(key);
    if (work === undefined) {
      if (this.work.size >= MAX_OPERATIONS) return undefined;
      work = {
        service,
        operation,
        callee,
        count: 0,
        errors: 0,
        local: new Sample(),
        children: undefined,
      };
      this.work.set(key, work);
    }
    return work;
  }

  #countCall(caller: string, operation: string, callee: string): void {
    const known = this.callees.get(operation);
    if (known !== undefined) increment(known, callee);
    else if (this.callees.size < MAX_OPERATIONS) this.callees.set(operation, new Map([[callee, 1]]));
    const key = `${caller}\n${callee}`;
    const call = this.calls.get(key);
    if (call === undefined) this.calls.set(key, { caller, callee, count: 1 });
    else call.count += 1;
  }

  #addOrigin(tree: TraceTree, at: number, call: Call, counted: Set<string>): void {
    const span = tree.spans[at];
    if (span === undefined) return;
    const key = `${span.service}\n${span.operation}\n${call.callee ?? ''}`;
    let origin = this.origins.get(key);
    if (origin === undefined) {
      if (this.origins.size >= MAX_OPERATIONS) return;
      const { service, operation } = span;
      origin = {
        service,
        operation,
        callee: call.callee,
        traces: 0,
        unanswered: 0,
        abandoned: 0,
        message: span.message,
      };
      this.origins.set(key, origin);
    }
    if (counted.has(key)) return;
    counted.add(key);
    origin.traces += 1;
    if (call.unanswered) origin.unanswered += 1;
    if (call.abandoned) origin.abandoned += 1;
  }
}

/** A span viewed as a call to another service. */
interface Call {
  callee: string | undefined;
  /** The time that the callee's span does not cover. */
  gapMs: number | undefined;
  /** The callee recorded no span. */
  unanswered: boolean;
  /** The callee was still working when the caller gave up. */
  abandoned: boolean;
}

/** A span is a call if its only child is in another service, or if it is a client or producer without children. */
export function classifyCall(tree: TraceTree, at: number): Call {
  const span = tree.spans[at];
  const from = tree.childFrom[at] ?? 0;
  const count = (tree.childFrom[at + 1] ?? 0) - from;
  const none: Call = { callee: undefined, gapMs: undefined, unanswered: false, abandoned: false };
  if (span === undefined) return none;
  if (count === 0) {
    const calls = span.kind === 'client' || span.kind === 'producer';
    return calls ? { ...none, callee: span.peer, unanswered: true } : none;
  }
  const child = tree.childList[from] ?? 0;
  const other = tree.spans[child];
  if (count > 1 || other === undefined || other.service === span.service) return none;
  const gapUs =
    (tree.endUs[at] ?? 0) - (tree.startUs[at] ?? 0) - ((tree.endUs[child] ?? 0) - (tree.startUs[child] ?? 0));
  return {
    callee: other.service,
    gapMs: Math.max(0, gapUs / 1000),
    unanswered: false,
    abandoned: span.error && !other.error && gapUs < 0,
  };
}

export function hasFailedChild(tree: TraceTree, at: number): boolean {
  for (let c = tree.childFrom[at] ?? 0; c < (tree.childFrom[at + 1] ?? 0); c++)
    if (tree.spans[tree.childList[c] ?? 0]?.error === true) return true;
  return false;
}

/**
 * Self times in microseconds. Instrumentation that loses its context records a child as a sibling. So if a leaf
 * overlaps the next sibling of its service and that sibling has children, the overlap counts as the sibling's.
 */
export function localTimes(tree: TraceTree): Float64Array {
  const own = selfTimes(tree);
  const { spans, startUs, endUs, childFrom, childList, order } = tree;
  const isLeaf = (at: number): boolean => childFrom[at] === childFrom[at + 1];
  for (const parent of order) {
    const from = childFrom[parent] ?? 0;
    const to = childFrom[parent + 1] ?? 0;
    for (let c = from; c + 1 < to; c++) {
      const at = childList[c] ?? 0;
      const next = childList[c + 1] ?? 0;
      const end = endUs[at] ?? 0;
      if (!isLeaf(at) || isLeaf(next) || spans[at]?.service !== spans[next]?.service) continue;
      if ((startUs[next] ?? 0) >= end) continue;
      own[at] = Math.max(0, (own[at] ?? 0) - (Math.min(end, endUs[next] ?? 0) - (startUs[next] ?? 0)));
    }
  }
  return own;
}

/** The occurrences of a log template within one operation. */
interface TemplateUsage {
  service: string;
  operation: string;
  template: number;
  /** The spans in which it was logged. */
  spans: Set<string>;
  /** Whether it is logged at error level. */
  error: boolean;
}

/** The log templates that each operation of each service emits. */
export class LogProfile {
  readonly templates = new Map<string, TemplateUsage>();
  /** For each operation, the spans that logged anything. */
  readonly work = new Map<string, Set<string>>();

  /** @param findOperation looks up a normalized span id; records of unknown spans are grouped by service */
  add(record: TraceRecord, template: number, findOperation: (spanId: string) => string | undefined): void {
    const spanId = record.spanId === undefined ? undefined : normalizeId(record.spanId);
    const operation = (spanId === undefined ? undefined : findOperation(spanId)) ?? '';
    const unit = spanId ?? record.traceId;
    const workKey = `${record.service}\n${operation}`;
    const known = this.work.get(workKey);
    if (known === undefined) this.work.set(workKey, new Set([unit]));
    else known.add(unit);
    const key = `${workKey}\n${template}`;
    const usage = this.templates.get(key);
    if (usage === undefined)
      this.templates.set(key, {
        service: record.service,
        operation,
        template,
        spans: new Set([unit]),
        error: record.error,
      });
    else usage.spans.add(unit);
  }
}
