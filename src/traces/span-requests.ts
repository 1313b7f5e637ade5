/** Spans as requests, for the tests that they share with request lines. */

import type { Attribute } from '../requests/attributes.ts';
import type { OperationTable, Request, Trace } from '../requests/request.ts';
import type { ExampleWeights } from './example-weights.ts';
import { classifyCall, hasFailedChild, localTimes } from './profile.ts';
import { normalizeId, type Span } from './span.ts';
import type { TraceTree } from './tree.ts';

const NO_ATTRIBUTES: readonly Attribute[] = [];
const HTTP_STATUS = /^http\.(?:response\.)?status_code$/;
const ERROR_TYPE = /^(?:error|exception)\.(?:type|kind)$/;

/** An error belongs to the deepest failing span. Spans without a time are left out. */
export function traceOf(
  tree: TraceTree,
  operations: OperationTable,
  isBaseline: boolean,
  weights?: ExampleWeights,
): Trace {
  const requests: Request[] = [];
  const trace = { id: normalizeId(tree.spans[0]?.traceId ?? ''), requests, isBaseline };
  const own = localTimes(tree);
  const standsFor = weights?.add(tree.spans);
  const byIndex: Request[] = [];
  for (const at of tree.order) {
    const span = tree.spans[at];
    if (span === undefined || Number.isNaN(span.startUs)) continue;
    const { attributes = NO_ATTRIBUTES, resource = NO_ATTRIBUTES, file = '', line = 0 } = span.details ?? {};
    const call = classifyCall(tree, at);
    const status = Number(attributes.find(({ name }) => HTTP_STATUS.test(name))?.value);
    const isRejected = status >= 400 && status < 500 && span.kind === 'server';
    const isOrigin = span.error ? !hasFailedChild(tree, at) : isRejected;
    const request: Request = {
      operation: operations.intern(span.service, span.operation),
      timeMs: span.startUs / 1000,
      durationMs: span.durationUs / 1000,
      // The gap around a callee's span does not depend on the two clocks.
      ownMs: call.gapMs ?? (own[at] ?? 0) / 1000,
      outcome: span.error ? 'failed' : isRejected ? 'rejected' : 'ok',
      error: isOrigin ? errorOf(span, attributes, status) : undefined,
      callee: call.callee,
      isUnanswered: call.unanswered,
      attributes,
      resource,
      parent: byIndex[tree.parent[at] ?? -1],
      trace,
      file,
      line,
      standsFor: standsFor?.(span),
    };
    byIndex[at] = request;
    requests.push(request);
  }
  return trace;
}

function errorOf({ message, step }: Span, attributes: readonly Attribute[], status: number): string {
  const type = attributes.find(({ name }) => ERROR_TYPE.test(name))?.value;
  // What a tool returns to an agent is content.
  return (step?.role !== 'tool' && message) || type || (status >= 400 ? `status ${status}` : '');
}
