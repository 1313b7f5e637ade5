import { append, groupBy } from '../common/collections.ts';
import { sumBy } from '../common/counting.ts';
import { median, quantile } from '../common/statistics/quantile.ts';
import type { TimeRange } from '../logs/parse-time.ts';
import { SkewMeter, type SkewRow } from './clock-skew.ts';
import { FlowCounter, type Flows } from './flows.ts';
import type { LoadedTraces } from './load-traces.ts';
import { LogProfile, Profile } from './profile.ts';
import type { ServiceGraph } from './service-graph.ts';
import { normalizeId } from './span.ts';
import { robustDeviation } from './statistics.ts';
import { buildTree, type TraceTree } from './tree.ts';

/** The properties of a trace that ranking uses. */
export interface TraceSummary {
  /** Its trace number in the store. */
  number: number;
  /** The service and operation of its root span. */
  rootOperation: string;
  startUs: number;
  durationUs: number;
  errors: number;
  /** Its duration divided by the median for its root operation. */
  slowdown: number;
  /** Whether it failed or was slow for its root operation. */
  affected: boolean;
}

/** Aggregates over all loaded traces, and a summary of each. */
export interface Survey {
  /** Zipkin records that were merged into other spans. */
  mergedRecords: number;
  summaries: TraceSummary[];
  /** Traces outside the requested time range. */
  outside: TraceSummary[];
  all: Profile;
  logs: LogProfile;
  skew: SkewRow[];
  flows: Flows | undefined;
}

/** Milliseconds since the Unix epoch. */

/** Aggregates all traces in the time range in one pass. The `requested` trace is included regardless of its time. */
export function surveyTraces(
  loaded: LoadedTraces,
  counters: { flows?: boolean; graph?: ServiceGraph | undefined },
  requested: TraceTree | undefined,
  { sinceMs = Number.NEGATIVE_INFINITY, untilMs = Number.POSITIVE_INFINITY }: TimeRange,
): Survey {
  const { store } = loaded;
  const all = new Profile();
  const skew = new SkewMeter();
  const flows = counters.flows ? new FlowCounter() : undefined;
  const names = new OperationNames(loaded);
  const summaries: TraceSummary[] = [];
  const outside: TraceSummary[] = [];
  const durations = new Map<string, number[]>();
  let mergedRecords = 0;
  const numbers = requested === undefined ? store.traceNumbers() : [REQUESTED_TRACE, ...store.traceNumbers()];
  for (const number of numbers) {
    const tree = loadTree(loaded, number, requested);
    mergedRecords += tree.mergedRecords;
    const summary = summarizeTrace(number, tree);
    const isOutside =
      summary.startUs / 1000 > untilMs || (summary.startUs + summary.durationUs) / 1000 < sinceMs;
    if (isOutside && number !== REQUESTED_TRACE) {
      outside.push(summary);
      continue;
    }
    all.add(tree);
    skew.add(tree);
    flows?.add(tree);
    counters.graph?.add(tree);
    names.add(tree);
    summaries.push(summary);
    append(durations, summary.rootOperation, summary.durationUs);
  }
  markAffected(summaries, durations);
  const left = new Set(outside.map(({ number }) => normalizeId(store.getTraceId(number))));
  if (loaded.messages !== undefined) flows?.addLogged(loaded.messages.list());
  return {
    summaries,
    outside,
    mergedRecords,
    all,
    logs: buildLogProfile(loaded, names, (traceId) => !left.has(traceId)),
    skew: skew.rows(),
    flows: flows?.flows(),
  };
}

/** The trace number that stands for the requested trace. */
export const REQUESTED_TRACE = 0;

function loadTree({ store }: LoadedTraces, number: number, requested: TraceTree | undefined): TraceTree {
  return number === REQUESTED_TRACE && requested !== undefined
    ? requested
    : buildTree(store.getSpans(number));
}

function summarizeTrace(number: number, tree: TraceTree): TraceSummary {
  const root = tree.roots[0] ?? 0;
  const span = tree.spans[root];
  return {
    number,
    rootOperation: `${span?.service}\n${span?.operation}`,
    startUs: tree.startUs[root] ?? 0,
    durationUs: (tree.endUs[root] ?? 0) - (tree.startUs[root] ?? 0),
    errors: sumBy(tree.spans, (one) => (one.error ? 1 : 0)),
    slowdown: 1,
    affected: false,
  };
}

/**
 * Marks failed and slow traces. A slow trace exceeds the median for its root operation by three deviations and by
 * 50%.
 */
function markAffected(summaries: readonly TraceSummary[], durations: ReadonlyMap<string, number[]>): void {
  const usual = new Map<string, { medianUs: number; limit: number }>();
  for (const [rootOperation, list] of durations) {
    const medianUs = median(list);
    usual.set(rootOperation, {
      medianUs,
      limit: medianUs + Math.max(3 * robustDeviation(list, medianUs), 0.5 * medianUs),
    });
  }
  for (const summary of summaries) {
    const { medianUs, limit } = usual.get(summary.rootOperation) ?? { medianUs: 0, limit: 0 };
    summary.slowdown = medianUs > 0 ? summary.durationUs / medianUs : 1;
    summary.affected = summary.errors > 0 || summary.durationUs > limit;
  }
  markSlowPeriods(summaries);
}

const BIN_TRACES = 8;
const MIN_BINS = 5;
const SLOW_PERIOD_FACTOR = 1.5;

/**
 * If many traces are slow, none is an outlier, so periods are compared too. The traces of a root operation are
 * binned in time order. All traces of a bin are affected if its median is 50% above the lower quartile of the bin
 * medians.
 */
function markSlowPeriods(summaries: readonly TraceSummary[]): void {
  // Fast failures would distort the baseline.
  const successful = summaries.filter(({ errors }) => errors === 0);
  const byRoot = groupBy(successful, ({ rootOperation }) => rootOperation);
  for (const list of byRoot.values()) {
    if (list.length < BIN_TRACES * MIN_BINS) continue;
    list.sort((a, b) => a.startUs - b.startUs);
    const bins: { traces: TraceSummary[]; medianUs: number }[] = [];
    for (let i = 0; i + BIN_TRACES <= list.length; i += BIN_TRACES) {
      const traces = list.slice(i, i + BIN_TRACES);
      bins.push({ traces, medianUs: median(traces.map(({ durationUs }) => durationUs)) });
    }
    const normal = quantile(
      bins.map(({ medianUs }) => medianUs),
      0.25,
    );
    for (const { traces, medianUs } of bins)
      if (medianUs > normal * SLOW_PERIOD_FACTOR) for (const summary of traces) summary.affected = true;
  }
}

/** Builds separate profiles of the affected traces (`during`) and the rest (`before`). */
export function splitTraces(
  loaded: LoadedTraces,
  summaries: readonly TraceSummary[],
  requested: TraceTree | undefined,
): { before: Profile; during: Profile; logsBefore: LogProfile; logsDuring: LogProfile } {
  const before = new Profile();
  const during = new Profile();
  const affected = new Set<string>();
  const normal = new Set<string>();
  const names = new OperationNames(loaded);
  for (const summary of summaries) {
    const tree = loadTree(loaded, summary.number, requested);
    names.add(tree);
    (summary.affected ? during : before).add(tree);
    (summary.affected ? affected : normal).add(normalizeId(tree.spans[0]?.traceId ?? ''));
  }
  return {
    before,
    during,
    logsBefore: buildLogProfile(loaded, names, (traceId) => normal.has(traceId)),
    logsDuring: buildLogProfile(loaded, names, (traceId) => affected.has(traceId)),
  };
}

/** The operation names of the spans that log records refer to. */
class OperationNames {
  readonly #wanted = new Set<string>();
  readonly #names = new Map<string, string>();

  constructor({ logs }: LoadedTraces) {
    for (const { spanId } of logs.records) if (spanId !== undefined) this.#wanted.add(normalizeId(spanId));
  }

  add(tree: TraceTree): void {
    if (this.#wanted.size === 0) return;
    for (const span of tree.spans) {
      const id = normalizeId(span.spanId);
      if (this.#wanted.has(id)) this.#names.set(id, span.operation);
    }
  }

  lookup(spanId: string): string | undefined {
    return this.#names.get(spanId);
  }
}

function buildLogProfile(
  { logs }: LoadedTraces,
  names: OperationNames,
  chosen: (traceId: string) => boolean,
): LogProfile {
  const profile = new LogProfile();
  const templates = logs.templates();
  for (const record of logs.records)
    if (chosen(record.traceId))
      profile.add(record, templates.resolve(record.template), (id) => names.lookup(id));
  return profile;
}
