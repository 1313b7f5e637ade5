/** Reads the spans, metrics and failed tests beside the tables of one or two sides. */

import { groupBy } from '../common/collections.ts';
import type { RunContext } from '../common/run-context.ts';
import { UserError } from '../common/user-error.ts';
import type { Series } from '../metrics/series.ts';
import { AttributeTable } from '../requests/attributes.ts';
import { OperationTable } from '../requests/operations.ts';
import type { Trace } from '../requests/request.ts';
import type { Inputs } from '../table/open-inputs.ts';
import { loadTraces } from '../traces/load-traces.ts';
import { traceOf } from '../traces/span-requests.ts';
import { SpanStore } from '../traces/span-store.ts';
import { buildTree } from '../traces/tree.ts';
import type { Evidence } from './compare.ts';
import type { Side } from './evidence/evidence.ts';
import { hashOfId, openLines } from './evidence/line-store.ts';
import { lineKinds } from './evidence/lines.ts';
import { spanKinds } from './evidence/spans.ts';
import { readTests } from './evidence/tests.ts';

/** The most spans kept of a side. Beyond it, whole traces are sampled. */
const MAX_SPANS = 400_000;

interface Options {
  readonly timezone: string | undefined;
  readonly context: RunContext;
  /** Gets what could not be read. */
  readonly gaps: string[];
  readonly warnings: string[];
  /** The run of a file. Series of the same name in two runs must stay apart. */
  runOf(side: number, file: string): unknown;
}

export async function readEvidence(sides: readonly Side[], options: Options): Promise<Evidence> {
  const [attributes, operations] = [new AttributeTable(), new OperationTable()];
  const [traces, series]: [Trace[][], Series[][]] = [[], []];
  for (const [side, { access }] of sides.entries()) {
    const store = await readSpans(access.loaded.inputs, attributes, options);
    traces.push(
      store.traceNumbers().map((trace) => traceOf(buildTree(store.getSpans(trace)), operations, side > 0)),
    );
    series.push(await readSeries(access.loaded.inputs, side, options));
  }
  // The requests of one side have no test as their outcome.
  const tests = sides.length > 1 ? await readTests(sides) : { sides, kinds: [], gaps: [] };
  options.gaps.push(...tests.gaps);
  const logged = await evidenceOf(tests.sides, traces.flat(), options.context);
  const evidence = { ...logged, kinds: [...logged.kinds, ...tests.kinds] };
  if (evidence.lines.sides.some(({ requests }) => !requests.isComplete))
    options.gaps.push('the time budget ran out before all request lines were read');
  if (series.every(({ length }) => length === 0)) return evidence;
  const { metricKinds } = await import('./evidence/metrics.ts');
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

async function readSpans(
  { root, others }: Inputs,
  attributes: AttributeTable,
  options: Options,
): Promise<SpanStore> {
  const { timezone, context, gaps, warnings } = options;
  const store = new SpanStore(undefined, MAX_SPANS, attributes);
  const files = others.flatMap(({ kind, file }) => (kind === 'spans' ? file : []));
  const loaded = await loadTraces({ root, files, warnings: [] }, context, {
    store,
    onlySpans: true,
    timezone,
  });
  warnings.push(...loaded.warnings);
  if (loaded.unread.length > 0) gaps.push('the time budget ran out before all spans were read');
  else if (loaded.spanFiles.some(({ isDamaged }) => isDamaged)) gaps.push('some spans could not be read');
  if (store.sampling > 1) gaps.push(`1 in ${store.sampling} traces was compared`);
  return store;
}

async function readSeries({ root, others }: Inputs, side: number, options: Options): Promise<Series[]> {
  const { timezone, context, gaps, warnings } = options;
  const all = others.flatMap(({ kind, file }) => (kind === 'metrics' ? file : []));
  const series: Series[] = [];
  for (const files of groupBy(all, ({ name }) => options.runOf(side, name)).values()) {
    const { readMetricsFiles } = await import('../metrics/read/read-metrics.ts');
    try {
      const metrics = await readMetricsFiles({ root, files, warnings: [] }, { timezone }, context);
      for (const own of metrics.series) series.push(own);
      warnings.push(...metrics.warnings);
      if (metrics.isPartial) gaps.push('some metrics were not read');
    } catch (error) {
      if (!(error instanceof UserError)) throw error;
      warnings.push(error.message);
      gaps.push('some metrics were not read');
    }
  }
  return series;
}
