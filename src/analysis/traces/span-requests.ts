/**
 * Converts spans to `Request`s, so that the statistical tests for the request lines of logs also work on traces. A
 * request is `rejected` if it got an HTTP 4xx or a similar gRPC code. A span *survived* a child's failure if it went on
 * and failed for another reason.
 */

import type { Attribute } from '#telemetry/requests/attributes';
import { isLongPoll } from '#telemetry/requests/long-polls';
import type { Request, Trace } from '#telemetry/requests/request';
import { GRPC_REJECTIONS, grpcCodeOf } from '#telemetry/requests/rpc-status';
import { normalizeId, type Span } from '#telemetry/spans/span';
import { type SpanNode, selfUs, type TraceTree } from '#telemetry/spans/tree';
import type { NamedValues, OperationTable } from '../requests/operations.ts';
import { isSurvived } from './error-flow.ts';
import type { ExampleWeights } from './example-weights.ts';
import { classifyCall, ownUs } from './usual-work.ts';

const NONE: readonly never[] = [];
const HTTP_STATUS: ReadonlySet<string> = new Set(['http.status_code', 'http.response.status_code']);
/** Micrometer names the HTTP status `status`, which may mean anything unless one of these is the `outcome`. */
const HTTP_OUTCOMES: ReadonlySet<unknown> = new Set([
  'SUCCESS',
  'REDIRECTION',
  'CLIENT_ERROR',
  'SERVER_ERROR',
]);
const ERROR_TYPE = /^(?:error|exception)\.(?:type|kind)$/;
const POOL_WAIT = /pool.{0,20}(?:connect|acquire|checkout|borrow|wait)|(?:get|acquire)[ ._]?conn/i;

/** Converts a trace. An error is attributed to the span in which it began. Spans without a start time are left out. */
export function traceOf(
  tree: TraceTree,
  operations: OperationTable,
  isBaseline: boolean,
  weights?: ExampleWeights,
): Trace {
  const requests: Request[] = [];
  const writtenId = tree.roots[0]?.span.traceId ?? '';
  const trace = { id: normalizeId(writtenId), writtenId, requests, isBaseline };
  const standsFor = weights?.add(tree.nodes.map(({ span }) => span));
  const parents = new Map<SpanNode | undefined, { request: Request; children: Request[] }>();
  for (const node of tree.nodes) {
    const { span } = node;
    if (Number.isNaN(span.startUs)) continue;
    const status = statusOf(span.details?.attributes);
    const outcome = outcomeOf(span, status);
    const { attributes = NONE, resource = NONE, file = '', line = 0 } = span.details ?? {};
    const isPoolWait = POOL_WAIT.test(span.operation);
    const call = isPoolWait ? undefined : classifyCall(node);
    const callee = call?.callee;
    // A service that fails because its call was rejected is where the failure starts.
    const isPassedOn = (child: SpanNode): boolean => {
      const childStatus = statusOf(child.span.details?.attributes);
      const childOutcome = outcomeOf(child.span, childStatus);
      return childOutcome === 'failed'
        ? !isSurvived(child)
        : childOutcome === outcome && childStatus === status;
    };
    const { request: parent, children: siblings } = parents.get(node.parent) ?? {};
    const timeMs = span.startUs / 1000;
    const children = node.children.length > 0 ? [] : undefined;
    const operation = operations.ofSpan(span.service, span.operation, { attributes, callee, status });
    const query = attributes.find(({ name }) => name === 'url.query')?.value;
    const request: Request = {
      operation,
      timeMs,
      durationMs: span.durationUs / 1000,
      selfMs: selfUs(node) / 1000,
      // The gap around a callee's span does not depend on the two clocks.
      ownMs: call?.gapMs ?? (isLongPoll(operation.name, status, query) ? Number.NaN : ownUs(node) / 1000),
      outcome,
      error: outcome !== 'ok' && !node.children.some(isPassedOn) ? errorOf(span, outcome, status) : undefined,
      message: outcome === 'failed' ? errorOf(span, outcome, status) : undefined,
      isSurvived: parent?.isSurvived === true || isSurvived(node),
      status,
      // A span that went on after its child failed did work of its own, so it does not count as a call to that child.
      callee: span.kind !== 'client' && node.children.some(isSurvived) ? undefined : callee,
      isUnanswered: call?.unanswered === true,
      isPoolWait,
      queueMs:
        span.kind === 'consumer' ? Math.max(0, timeMs - (parent ? endOf(parent) : Number.NaN)) : undefined,
      spanId: normalizeId(span.spanId),
      attributes,
      resource,
      parent,
      children: children ?? NONE,
      trace,
      file,
      line,
      standsFor: standsFor?.(span),
    };
    if (children) parents.set(node, { request, children });
    siblings?.push(request);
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

/**
 * A span's gRPC code, else its HTTP status, else 0. gRPC comes first because its HTTP status is 200 even for a failure.
 */
export function statusOf(attributes: NamedValues = NONE): number {
  let http = 0;
  for (const { name, value } of attributes) {
    const code = grpcCodeOf(name, value);
    if (code) return code;
    if (HTTP_STATUS.has(name) || (name === 'status' && hasHttpOutcome(attributes)))
      http ||= Number(value) || 0;
  }
  return http;
}

function hasHttpOutcome(attributes: NamedValues): boolean {
  return attributes.some(({ name, value }) => name === 'outcome' && HTTP_OUTCOMES.has(value));
}

/** SDKs mark a client span as an error on any 4xx, although nothing failed. */
function outcomeOf({ error }: Span, status: number): Request['outcome'] {
  if ((status >= 400 && status < 500) || GRPC_REJECTIONS.has(status)) return 'rejected';
  return error ? 'failed' : 'ok';
}

function errorOf(span: Span, outcome: Request['outcome'], status: number): string {
  const code = status >= 400 ? `status ${status}` : outcome === 'rejected' ? `gRPC status ${status}` : '';
  const type = attributeOf(span, ERROR_TYPE)?.value;
  const text = span.message || (type !== String(status) && type) || code;
  return outcome === 'rejected' && !text.includes(String(status)) ? `${code}: ${text}` : text;
}
