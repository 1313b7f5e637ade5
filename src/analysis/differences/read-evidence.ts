/**
 * Collects the evidence for a comparison: the lines, spans, metrics and failed tests of one or two sides (the
 * bad and the good input), sorted into kinds. A kind is all items of one type, such as the spans of one
 * operation.
 */

import type { RunContext } from '#common/run-context';
import { UserError } from '#common/user-error';
import type { Trace } from '#telemetry/requests/request';
import type { Series } from '#telemetry/series/series';
import { gapsOfSpans } from '#telemetry/spans/read-spans';
import { buildTree } from '#telemetry/spans/tree';
import type { Telemetry } from '#telemetry/telemetry';
import { OperationTable } from '../requests/operations.ts';
import { traceOf } from '../traces/span-requests.ts';
import type { Evidence } from './compare.ts';
import type { Side } from './evidence/evidence.ts';
import { hashOfId, openLines } from './evidence/line-store.ts';
import { lineKinds } from './evidence/lines.ts';
import { spanKinds } from './evidence/spans.ts';
import { readTests } from './evidence/tests.ts';

interface Options {
  readonly context: RunContext;
  /** Receives a clause for each part of the input that could not be read. */
  readonly gaps: string[];
  readonly warnings: string[];
}

/** @param inputs the loaded telemetry of each side */
export async function readEvidence(
  sides: readonly Side[],
  inputs: readonly Telemetry[],
  options: Options,
): Promise<Evidence> {
  const operations = new OperationTable(inputs.map(({ spans }) => spans.store));
  const traces = inputs.map(({ spans }, side) => {
    const { store } = spans;
    options.warnings.push(...spans.warnings);
    options.gaps.push(...gapsOfSpans(spans));
    return store
      .traceNumbers()
      .map((trace) => traceOf(buildTree(store.getSpans(trace)), operations, side > 0));
  });
  const series = inputs.map((input) => seriesOf(input, options));
  // With a single side, requests are compared, and failed tests say nothing about them.
  const tests = sides.length > 1 ? await readTests(sides) : { sides, kinds: [], gaps: [] };
  options.gaps.push(...tests.gaps);
  const logged = await evidenceOf(tests.sides, traces.flat(), options.context);
  const evidence = { ...logged, kinds: [...logged.kinds, ...tests.kinds] };
  if (evidence.lines.sides.some(({ requests }) => !requests.isComplete))
    options.gaps.push('the time budget ran out before all request lines were read');
  if (series.every(({ length }) => length === 0)) return evidence;
  const { metricKinds, stateWarnings } = await import('./evidence/metrics.ts');
  const states = inputs.map(({ metrics }) =>
    metrics.flatMap((read) => (read instanceof UserError ? [] : read.states)),
  );
  options.warnings.push(...stateWarnings(states));
  return { ...evidence, kinds: [...evidence.kinds, ...metricKinds(series)] };
}

/** The lines of some sides, with spans that were read already. */
export async function evidenceOf(
  sides: readonly Side[],
  traces: readonly Trace[],
  context: RunContext,
): Promise<Evidence> {
  const lines = await openLines(sides);
  const kinds = [...lineKinds(lines), ...spanKinds(traces, (id) => hashOfId(lines.sideOf(0).access, id))];
  return { sides, lines, kinds, context };
}

function seriesOf({ metrics }: Telemetry, { gaps, warnings }: Options): Series[] {
  return metrics.flatMap((read) => {
    const isFailed = read instanceof UserError;
    warnings.push(...(isFailed ? [read.message] : read.warnings));
    if (isFailed || read.isPartial) gaps.push('some metrics were not read');
    return isFailed ? [] : read.series;
  });
}
