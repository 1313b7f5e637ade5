import { groupBy } from '../statistics/collections.ts';
import { SkewMeter, type SkewRow } from './clock-skew.ts';
import { FlowCounter, type Flows } from './flows.ts';
import type { LoadedTraces } from './load-traces.ts';
import { LogProfile } from './log-profile.ts';
import { Profile } from './profile.ts';
import { normalId } from './span.ts';
import { median, quantile, sorted, spread } from './statistics.ts';
import { buildTree, type TraceTree } from './tree.ts';

/** The properties of a trace that ranking uses. */
export interface Outline {
  /** Its trace number in the store. */
  number: number;
  /** The service and operation of its root span. */
  kind: string;
  startUs: number;
  durationUs: number;
  errors: number;
  /** Its duration divided by the median for its root operation. */
  timesUsual: number;
  /** Whether it failed or was slow for its root operation. */
  affected: boolean;
}

/** Aggregates over all loaded traces, and a summary of each. */
export interface Survey {
  /** Zipkin records that were merged into other spans. */
  mergedParts: number;
  outlines: Outline[];
  /** Traces outside the requested time range. */
  outside: Outline[];
  all: Profile;
  logs: LogProfile;
  skew: SkewRow[];
  flows: Flows | undefined;
}

/** Milliseconds since the Unix epoch. */
export interface TimeWindow {
  sinceMs?: number;
  untilMs?: number;
}

/** Aggregates all traces in the time range in one pass. The `requested` trace is included regardless of its time. */
export function surveyTraces(
  loaded: LoadedTraces,
  withFlows: boolean,
  asked: TraceTree | undefined,
  { sinceMs = Number.NEGATIVE_INFINITY, untilMs = Number.POSITIVE_INFINITY }: TimeWindow,
): Survey {
  const { store } = loaded;
  const all = new Profile();
  const skew = new SkewMeter();
  const flows = withFlows ? new FlowCounter() : undefined;
  const names = new OperationNames(loaded);
  const outlines: Outline[] = [];
  const outside: Outline[] = [];
  const durations = new Map<string, number[]>();
  let mergedParts = 0;
  const numbers = asked === undefined ? store.traceNumbers() : [ASKED, ...store.traceNumbers()];
  for (const number of numbers) {
    const tree = treeOf(loaded, number, asked);
    mergedParts += tree.mergedParts;
    const outline = outlineOf(number, tree);
    const isOutside =
      outline.startUs / 1000 > untilMs || (outline.startUs + outline.durationUs) / 1000 < sinceMs;
    if (isOutside && number !== ASKED) {
      outside.push(outline);
      continue;
    }
    all.add(tree);
    skew.add(tree);
    flows?.add(tree);
    names.note(tree);
    outlines.push(outline);
    const list = durations.get(outline.kind);
    if (list === undefined) durations.set(outline.kind, [outline.durationUs]);
    else list.push(outline.durationUs);
  }
  judge(outlines, durations);
  const left = new Set(outside.map(({ number }) => normalId(store.traceIdOf(number))));
  if (loaded.messages !== undefined) flows?.addLogged(loaded.messages.list());
  return {
    outlines,
    outside,
    mergedParts,
    all,
    logs: logProfileOf(loaded, names, (traceId) => !left.has(traceId)),
    skew: skew.rows(),
    flows: flows?.flows(),
  };
}

/** The trace number that stands for the requested trace. */
export const ASKED = 0;

function treeOf({ store }: LoadedTraces, number: number, asked: TraceTree | undefined): TraceTree {
  return number === ASKED && asked !== undefined ? asked : buildTree(store.spansOf(number));
}

function outlineOf(number: number, tree: TraceTree): Outline {
  const root = tree.roots[0] ?? 0;
  const span = tree.spans[root];
  return {
    number,
    kind: `${span?.service}\n${span?.operation}`,
    startUs: tree.startUs[root] ?? 0,
    durationUs: (tree.endUs[root] ?? 0) - (tree.startUs[root] ?? 0),
    errors: tree.spans.reduce((sum, one) => sum + (one.error ? 1 : 0), 0),
    timesUsual: 1,
    affected: false,
  };
}

/**
 * Marks failed and slow traces. A slow trace exceeds the median for its root operation by three deviations and by
 * 50%.
 */
function judge(outlines: readonly Outline[], durations: ReadonlyMap<string, number[]>): void {
  const usual = new Map<string, { middle: number; limit: number }>();
  for (const [kind, list] of durations) {
    const middle = median(list);
    usual.set(kind, { middle, limit: middle + Math.max(3 * spread(list, middle), 0.5 * middle) });
  }
  for (const outline of outlines) {
    const { middle, limit } = usual.get(outline.kind) ?? { middle: 0, limit: 0 };
    outline.timesUsual = middle > 0 ? outline.durationUs / middle : 1;
    outline.affected = outline.errors > 0 || outline.durationUs > limit;
  }
  markSlowTimes(outlines);
}

const BIN_TRACES = 8;
const MIN_BINS = 5;
const SLOW_TIME = 1.5;

/**
 * If many traces are slow, none is an outlier, so periods are compared too. The traces of a root operation are
 * binned in time order. All traces of a bin are affected if its median is 50% above the lower quartile of the bin
 * medians.
 */
function markSlowTimes(outlines: readonly Outline[]): void {
  // Fast failures would distort the baseline.
  const sound = outlines.filter(({ errors }) => errors === 0);
  const byKind = groupBy(sound, ({ kind }) => kind);
  for (const list of byKind.values()) {
    if (list.length < BIN_TRACES * MIN_BINS) continue;
    list.sort((a, b) => a.startUs - b.startUs);
    const bins: { traces: Outline[]; middle: number }[] = [];
    for (let i = 0; i + BIN_TRACES <= list.length; i += BIN_TRACES) {
      const traces = list.slice(i, i + BIN_TRACES);
      bins.push({ traces, middle: median(traces.map(({ durationUs }) => durationUs)) });
    }
    const calm = quantile(sorted(bins.map(({ middle }) => middle)), 0.25);
    for (const { traces, middle } of bins)
      if (middle > calm * SLOW_TIME) for (const outline of traces) outline.affected = true;
  }
}

/** Builds separate profiles of the affected traces (`during`) and the rest (`before`). */
export function splitTraces(
  loaded: LoadedTraces,
  outlines: readonly Outline[],
  asked: TraceTree | undefined,
): { before: Profile; during: Profile; logsBefore: LogProfile; logsDuring: LogProfile } {
  const before = new Profile();
  const during = new Profile();
  const affected = new Set<string>();
  const calm = new Set<string>();
  const names = new OperationNames(loaded);
  for (const outline of outlines) {
    const tree = treeOf(loaded, outline.number, asked);
    names.note(tree);
    (outline.affected ? during : before).add(tree);
    (outline.affected ? affected : calm).add(normalId(tree.spans[0]?.traceId ?? ''));
  }
  return {
    before,
    during,
    logsBefore: logProfileOf(loaded, names, (traceId) => calm.has(traceId)),
    logsDuring: logProfileOf(loaded, names, (traceId) => affected.has(traceId)),
  };
}

/** The operation names of the spans that log records refer to. */
class OperationNames {
  readonly #wanted = new Set<string>();
  readonly #names = new Map<string, string>();

  constructor({ logs }: LoadedTraces) {
    for (const { spanId } of logs.records) if (spanId !== undefined) this.#wanted.add(normalId(spanId));
  }

  note(tree: TraceTree): void {
    if (this.#wanted.size === 0) return;
    for (const span of tree.spans) {
      const id = normalId(span.spanId);
      if (this.#wanted.has(id)) this.#names.set(id, span.operation);
    }
  }

  nameOf(spanId: string): string | undefined {
    return this.#names.get(spanId);
  }
}

function logProfileOf(
  { logs }: LoadedTraces,
  names: OperationNames,
  chosen: (traceId: string) => boolean,
): LogProfile {
  const profile = new LogProfile();
  const templates = logs.templates();
  for (const record of logs.records)
    if (chosen(record.traceId))
      profile.add(record, templates.idOf(record.template), (id) => names.nameOf(id));
  return profile;
}
