/**
 * Builds the traces of a run (the input under diagnosis) and of its baseline (a healthy run), for the tests
 * of requests. Traces that begin during teardown, or that only waited for an injected fault, are left out.
 */

import { unionOf } from '#common/interval';
import type { Trace } from '#telemetry/requests/request';
import { gapsOfSpans } from '#telemetry/spans/read-spans';
import type { SpanStore } from '#telemetry/spans/span-store';
import { buildTree } from '#telemetry/spans/tree';
import { OperationTable } from '../../requests/operations.ts';
import { ExampleWeights } from '../../traces/example-weights.ts';
import { traceOf } from '../../traces/span-requests.ts';
import { injectionsOf } from './injections.ts';
import type { Question } from './question.ts';
import { teardownsOf } from './recordings.ts';
import type { Run } from './run.ts';

export interface Spans {
  /** The spans of the run, without the baseline. */
  readonly store: SpanStore;
  /** The traces of the run and the baseline, without conversations of agents. */
  readonly traces: readonly Trace[];
  /** The number of spans of the run itself. One that was exported twice or in parts counts once. */
  readonly count: number;
  readonly gaps: readonly string[];
  readonly warnings: readonly string[];
}

export function readSpans(run: Run, { baseline, period }: Question): Spans {
  const { telemetry } = run;
  const { store } = telemetry.spans;
  const inputs = baseline && store.added > 0 ? [telemetry, baseline] : [telemetry];
  const gaps = inputs.flatMap(({ spans }) => gapsOfSpans(spans));
  const warnings = inputs.flatMap(({ spans }) => spans.warnings);
  const operations = new OperationTable(inputs.map(({ spans }) => spans.store));
  const found = inputs.map((input) => {
    const isTeardown = unionOf(teardownsOf(input.loaded.inputs));
    const untilMs = input === telemetry ? period.endMs : Infinity;
    const counts = (timeMs: number): boolean => timeMs <= untilMs && !isTeardown(timeMs);
    return tracesOf(input.spans.store, operations, input !== telemetry, counts);
  });
  const count = store.added - (found[0]?.mergedRecords ?? 0);
  // A trace that waited for an injected fault is evidence only if it failed.
  const { delays } = injectionsOf(run);
  const isEvidence = ({ requests }: Trace): boolean =>
    !requests.some(({ timeMs, durationMs }) => delays({ startMs: timeMs, endMs: timeMs + durationMs })) ||
    requests[0]?.outcome !== 'ok';
  return { store, traces: found.flatMap(({ traces }) => traces.filter(isEvidence)), count, gaps, warnings };
}

/** The traces that begin at a time that counts, and the number of records that were no spans of their own. */
function tracesOf(
  store: SpanStore,
  operations: OperationTable,
  isBaseline: boolean,
  counts: (timeMs: number) => boolean,
): { traces: Trace[]; mergedRecords: number } {
  let mergedRecords = 0;
  const weights = new ExampleWeights();
  const traces = store.traceNumbers().flatMap((number) => {
    const spans = store.getSpans(number);
    if (spans[0]?.step?.isConversation) return [];
    const tree = buildTree(spans);
    mergedRecords += tree.mergedRecords;
    const trace = traceOf(tree, operations, isBaseline, weights);
    return counts(trace.requests[0]?.timeMs ?? Number.NaN) ? trace : [];
  });
  weights.finish();
  return { traces, mergedRecords };
}
