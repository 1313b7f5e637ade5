/** Spans as requests, for the tests that they share with request lines. */

import type { Attribute } from '../requests/attributes.ts';
import type { OperationTable } from '../requests/operations.ts';
import type { Request, Trace } from '../requests/request.ts';
import { GRPC_REJECTIONS, grpcCodeOf } from '../requests/rpc-status.ts';
import type { ExampleWeights } from './example-weights.ts';
import { classifyCall, localTimes } from './profile.ts';
import { normalizeId, type Span } from './span.ts';
import { children, type TraceTree } from './tree.ts';

const NONE: readonly never[] = [];
const HTTP_STATUS: ReadonlySet<string> = new Set(['http.status_code', 'http.response.status_code']);
const ERROR_TYPE = /^(?:error|exception)\.(?:type|kind)$/;
const POOL_WAIT = /pool.{0,20}(?:connect|acquire|checkout|borrow|wait)|(?:get|acquire)[ ._]?conn/i;

/** An error belongs to the deepest span that has it. Spans without a time are left out. */
export function traceOf(
  tree: TraceTree,
  operations: OperationTable,
  isBaseline: boolean,
  weights?: ExampleWeights,
): Trace {
  const requests: Request[] = [];
  const writtenId = tree.spans[0]?.traceId ?? '';
  const trace = { id: normalizeId(writtenId), writtenId, requests, isBaseline };
  const own = localTimes(tree);
  const standsFor = weights?.add(tree.spans);
  const statuses = tree.spans.map(statusOf);
  const outcomes = tree.spans.map((span, at) => outcomeOf(span, statuses[at] ?? 0));
  const byIndex: Request[] = [];
  const below: Request[][] = [];
  for (const at of tree.order) {
    const [span, outcome = 'ok', status = 0] = [tree.spans[at], outcomes[at], statuses[at]];
    if (span === undefined || Number.isNaN(span.startUs)) continue;
    const { attributes = NONE, resource = NONE, file = '', line = 0 } = span.details ?? {};
    const isPoolWait = POOL_WAIT.test(span.operation);
    const call = isPoolWait ? undefined : classifyCall(tree, at);
    const callee = call?.callee;
    const inner = children(tree, at);
    // A service that fails because its call was rejected is where the failure starts.
    const isPassedOn = (child: number): boolean =>
      outcomes[child] === 'failed' || (outcomes[child] === outcome && statuses[child] === status);
    const parent = byIndex[tree.parent[at] ?? -1];
    const timeMs = span.startUs / 1000;
    if (inner.length > 0) below[at] = [];
    const request: Request = {
      operation: operations.ofSpan(span.service, span.operation, { attributes, callee, status }),
      timeMs,
      durationMs: span.durationUs / 1000,
      // The gap around a callee's span does not depend on the two clocks.
      ownMs: call?.gapMs ?? (own[at] ?? 0) / 1000,
      outcome,
      error: outcome !== 'ok' && !inner.some(isPassedOn) ? errorOf(span, outcome, status) : undefined,
      status,
      callee,
      isUnanswered: call?.unanswered === true,
      isPoolWait,
      queueMs:
        span.kind === 'consumer' ? Math.max(0, timeMs - (parent ? endOf(parent) : Number.NaN)) : undefined,
      spanId: normalizeId(span.spanId),
      attributes,
      resource,
      parent,
      children: below[at] ?? NONE,
      trace,
      file,
      line,
      standsFor: standsFor?.(span),
    };
    byIndex[at] = request;
    below[tree.parent[at] ?? -1]?.push(request);
    requests.push(request);
  }
  return trace;
}

function endOf({ timeMs, durationMs }: Request): number {
  return timeMs + durationMs;
}

function attributeOf({ details }: Span, name: RegExp): Attribute | undefined {
  return details?.attributes.find((attribute) => name.test(attribute.name));
}

/** gRPC's code comes before the HTTP status, which is 200 also for a call that failed. */
function statusOf({ details }: Span): number {
  let http = 0;
  for (const { name, value } of details?.attributes ?? NONE) {
    const code = grpcCodeOf(name, value);
    if (code) return code;
    if (HTTP_STATUS.has(name)) http ||= Number(value) || 0;
  }
  return http;
}

/** SDKs mark a client span as an error on any 4xx, although nothing failed. */
function outcomeOf({ error }: Span, status: number): Request['outcome'] {
  if ((status >= 400 && status < 500) || GRPC_REJECTIONS.has(status)) return 'rejected';
  return error ? 'failed' : 'ok';
}

function errorOf(span: Span, outcome: Request['outcome'], status: number): string {
  const code = status >= 400 ? `status ${status}` : outcome === 'rejected' ? `gRPC status ${status}` : '';
  const type = attributeOf(span, ERROR_TYPE)?.value;
  // What a tool returns to an agent is content.
  const text = (span.step?.role !== 'tool' && span.message) || (type !== String(status) && type) || code;
  return outcome === 'rejected' && !text.includes(String(status)) ? `${code}: ${text}` : text;
}
