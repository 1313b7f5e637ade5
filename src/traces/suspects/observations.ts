/** The loaded traces and log records as requests, which is the form that the tests take. */

import { append, groupBy } from '../../common/collections.ts';
import { inOrder, type Operation, OperationTable, type Request } from '../../requests/request.ts';
import { evenSample } from '../../requests/split.ts';
import type { LoadedTraces } from '../load-traces.ts';
import type { TraceRecord } from '../readers/log-records.ts';
import { normalizeId } from '../span.ts';
import { traceOf } from '../span-requests.ts';
import { loadTree } from '../survey.ts';
import type { TraceTree } from '../tree.ts';

/** Some traces of the input or of the baseline, by their numbers in the store. */
export interface TraceSet {
  readonly loaded: LoadedTraces;
  readonly numbers: readonly number[];
  readonly spans: number;
  readonly requested?: TraceTree | undefined;
}

/** Requests take far more memory than stored spans, so larger inputs are tested on an even sample of their traces. */
export const MAX_TESTED_SPANS = 250_000;

export interface Observations {
  readonly requests: readonly Request[];
  /** Each list in order. */
  readonly byOperation: ReadonlyMap<Operation, readonly Request[]>;
  /** The requests that call another service or a server. */
  readonly calls: readonly Request[];
  readonly children: ReadonlyMap<Request | undefined, readonly Request[]>;
  readonly logged: ReadonlyMap<Request, readonly TraceRecord[]>;
  /** The operations that consume messages. */
  readonly consumers: ReadonlySet<Operation>;
}

/** A log record whose span is unknown counts for the first request of its service in the trace. */
export function observe(input: TraceSet, baseline: TraceSet | undefined): Observations {
  const operations = new OperationTable();
  const requests: Request[] = [];
  const logged = new Map<Request, TraceRecord[]>();
  const consumers = new Set<Operation>();
  for (const set of baseline ? [baseline, input] : [input]) {
    const byTrace = groupBy(set.loaded.logs.records, ({ traceId }) => traceId);
    const limit = Math.ceil((set.numbers.length * MAX_TESTED_SPANS) / Math.max(1, set.spans));
    for (const number of evenSample(set.numbers, limit)) {
      const tree = loadTree(set.loaded, number, set.requested);
      const trace = traceOf(tree, operations, set === baseline);
      const records = byTrace.get(trace.id ?? '') ?? [];
      // `traceOf` makes one request of each of these spans, in this order.
      const spans = [...tree.order]
        .flatMap((at) => tree.spans[at] ?? [])
        .filter(({ startUs }) => !Number.isNaN(startUs));
      const bySpan = new Map<string, Request>();
      const byService = new Map<string, Request>();
      for (const [i, request] of trace.requests.entries()) {
        requests.push(request);
        if (spans[i]?.kind === 'consumer') consumers.add(request.operation);
        if (records.length === 0) continue;
        bySpan.set(normalizeId(spans[i]?.spanId ?? ''), request);
        if (!byService.has(request.operation.service)) byService.set(request.operation.service, request);
      }
      for (const record of records) {
        const request = bySpan.get(normalizeId(record.spanId ?? '')) ?? byService.get(record.service);
        if (request) append(logged, request, record);
      }
    }
  }
  const byOperation = groupBy(requests, ({ operation }) => operation);
  for (const own of byOperation.values()) own.sort(inOrder);
  const calls = requests.filter(({ callee }) => callee !== undefined);
  const children = groupBy(requests, ({ parent }) => parent);
  return { requests, byOperation, calls, children, logged, consumers };
}
