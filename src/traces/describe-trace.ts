import { append } from '../common/collections.ts';
import { highestFirst, increment } from '../common/counting.ts';
import { quoteLine } from '../common/safety/quote-line.ts';
import { median } from '../common/statistics/quantile.ts';
import { type Anomaly, findAnomalies } from './anomalies.ts';
import type { PathRow, SpanRow, TraceDetail, TraceRow } from './answer.ts';
import { type AdjustedStarts, adjustSkew } from './clock-skew.ts';
import { criticalPath, findBottlenecks, type PathSection, selfTimes } from './critical-path.ts';
import type { Profile } from './profile.ts';
import { durationUs, type TraceTree } from './tree.ts';

/** The range of `Date`. */
const MAX_US = 8.64e18;

/** ISO 8601 in UTC with milliseconds. Undefined for an invalid time. */
export function formatTimestamp(us: number): string | undefined {
  return Number.isFinite(us) && Math.abs(us) < MAX_US
    ? new Date(Math.floor(us / 1000)).toISOString()
    : undefined;
}

/** The earliest start and the latest end of a trace. NaN if no span has a timestamp. */
export function timeExtent(tree: TraceTree): { startUs: number; endUs: number } {
  if (tree.spans.every((span) => Number.isNaN(span.startUs)))
    return { startUs: Number.NaN, endUs: Number.NaN };
  let startUs = Number.POSITIVE_INFINITY;
  let endUs = Number.NEGATIVE_INFINITY;
  for (let at = 0; at < tree.spans.length; at++) {
    startUs = Math.min(startUs, tree.startUs[at] ?? startUs);
    endUs = Math.max(endUs, tree.endUs[at] ?? endUs);
  }
  return { startUs, endUs };
}

/** The services of a trace, most spans first. */
function rankServices(tree: TraceTree): string[] {
  const counts = new Map<string, number>();
  for (const { service } of tree.spans) increment(counts, service);
  return highestFirst(counts).map(([service]) => service);
}

const startField = (us: number): { start?: string } => {
  const start = formatTimestamp(us);
  return start === undefined ? {} : { start };
};

export function traceRow(tree: TraceTree, anomalyScore: number): TraceRow {
  const { startUs, endUs } = timeExtent(tree);
  const root = tree.spans[tree.roots[0] ?? 0];
  return {
    trace_id: root?.traceId ?? '',
    ...startField(startUs),
    duration_ms: (endUs - startUs) / 1000 || 0,
    spans: tree.spans.length,
    services: rankServices(tree),
    errors: tree.spans.filter(({ error }) => error).length,
    anomaly_score: anomalyScore,
    root: { service: root?.service ?? '', operation: root?.operation ?? '' },
  };
}

/** The full analysis of a trace, before it is truncated to fit the answer. */
export interface DescribedTrace {
  /** The ids of the spans that the problems of its agents point to. */
  problemIds?: readonly string[];
  detail: TraceDetail;
  tree: TraceTree;
  path: PathSection[];
  warnings: string[];
  /** Indexes into `tree.order`, most important first. */
  spansByWeight: number[];
  /** Indexes into `detail.spans` and `detail.critical_path`, most important first. */
  rowsByWeight: number[];
  sectionsByWeight: number[];
}

/** More rows than any answer has room for. */
const MAX_ROWS = 500;
/** A batch consumer's span may have thousands of links. */
const MAX_LINKS = 5;

/** Analyzes one trace. With `adjust`, skew-corrected start times are added next to the raw ones. */
export function describeTrace(tree: TraceTree, profile: Profile, adjust: boolean): DescribedTrace {
  const { startUs, endUs } = timeExtent(tree);
  const path = criticalPath(tree);
  const anomalies = findAnomalies(tree, profile, path);
  const adjusted = adjust ? adjustSkew(tree) : undefined;
  const warnings = [...tree.warnings];
  if (adjusted !== undefined && 'refused' in adjusted)
    warnings.push(`clock skew was not adjusted: ${adjusted.refused}`);
  const self = selfTimes(tree);
  const spansByWeight = byWeight(spanWeights(tree, path, anomalies));
  const rows = takeTop(spansByWeight);
  const sections = takeTop(byWeight(path.map((section) => section.endUs - section.startUs)));
  const root = tree.spans[tree.roots[0] ?? 0];
  const detail: TraceDetail = {
    trace_id: root?.traceId ?? '',
    ...startField(startUs),
    ...(Number.isFinite(startUs) && { start_us: startUs }),
    duration_ms: (endUs - startUs) / 1000 || 0,
    span_count: tree.spans.length,
    services: rankServices(tree),
    orphans: tree.orphans.length,
    ...(adjusted !== undefined &&
      'startUs' in adjusted && { adjusted_skew: skewByService(tree, adjusted.startUs) }),
    spans: rows.chosen.map((i) => spanRow(tree, tree.order[i] ?? 0, self, adjusted)),
    critical_path: sections.chosen.flatMap((i) => {
      const section = path[i];
      return section === undefined ? [] : [pathRow(tree, section)];
    }),
    bottlenecks: findBottlenecks(tree, path),
    anomalies,
  };
  return {
    detail,
    tree,
    path,
    warnings,
    spansByWeight,
    rowsByWeight: rows.byWeight,
    sectionsByWeight: sections.byWeight,
  };
}

/** Takes the top of a ranking. Returns those indexes in ascending order, and their new positions in rank order. */
export function takeTop(
  indexes: readonly number[],
  max = MAX_ROWS,
): { chosen: number[]; byWeight: number[] } {
  const first = indexes.slice(0, max);
  const chosen = [...first].sort((a, b) => a - b);
  const place = new Map(chosen.map((index, i) => [index, i]));
  return { chosen, byWeight: first.map((index) => place.get(index) ?? 0) };
}

function spanRow(
  tree: TraceTree,
  at: number,
  self: Float64Array,
  adjusted: AdjustedStarts | undefined,
): SpanRow {
  const span = tree.spans[at];
  const above = tree.spans[tree.parent[at] ?? -1]?.spanId ?? span?.parentId;
  const moved = adjusted !== undefined && 'startUs' in adjusted ? (adjusted.startUs[at] ?? 0) : undefined;
  const adjustedStart =
    moved === undefined || moved === tree.startUs[at] ? undefined : formatTimestamp(moved);
  return {
    span_id: span?.spanId ?? '',
    ...(above !== undefined && { parent_span_id: above }),
    service: span?.service ?? '',
    operation: span?.operation ?? '',
    kind: span?.kind ?? 'internal',
    ...startField(span === undefined || Number.isNaN(span.startUs) ? Number.NaN : (tree.startUs[at] ?? 0)),
    ...(adjustedStart !== undefined && { adjusted_start: adjustedStart }),
    duration_ms: durationUs(tree, at) / 1000,
    self_ms: (self[at] ?? 0) / 1000,
    status: span?.error === true ? 'error' : 'ok',
    ...(span?.message !== undefined && span.error && { message: quoteLine(span.message, 160) }),
    ...(span?.links && { links: span.links.slice(0, MAX_LINKS) }),
    depth: tree.depth[at] ?? 0,
  };
}

function pathRow(tree: TraceTree, section: PathSection): PathRow {
  const span = tree.spans[section.span];
  return {
    span_id: span?.spanId ?? '',
    service: span?.service ?? '',
    operation: span?.operation ?? '',
    start_us: section.startUs,
    end_us: section.endUs,
  };
}

function skewByService(tree: TraceTree, startUs: Float64Array): { service: string; skew_ms: number }[] {
  const shifts = new Map<string, number[]>();
  for (let at = 0; at < tree.spans.length; at++) {
    const skewMs = ((tree.startUs[at] ?? 0) - (startUs[at] ?? 0)) / 1000;
    if (skewMs === 0) continue;
    const service = tree.spans[at]?.service ?? '';
    append(shifts, service, skewMs);
  }
  return [...shifts].map(([service, values]) => ({ service, skew_ms: median(values) }));
}

/** The importance of each span: time on the critical path, anomalies, errors and closeness to the root. */
function spanWeights(
  tree: TraceTree,
  path: readonly PathSection[],
  anomalies: readonly Anomaly[],
): Float64Array {
  const critical = new Float64Array(tree.spans.length);
  let total = 1;
  for (const { span, startUs, endUs } of path) {
    critical[span] = (critical[span] ?? 0) + endUs - startUs;
    total += endUs - startUs;
  }
  const named = new Set(anomalies.flatMap((anomaly) => anomaly.span_ids));
  return Float64Array.from(tree.order, (at) => {
    const span = tree.spans[at];
    return (
      (10 * (critical[at] ?? 0)) / total +
      (named.has(span?.spanId ?? '') ? 1 : 0) +
      (span?.error === true ? 0.5 : 0) +
      2 / (1 + (tree.depth[at] ?? 0)) ** 2
    );
  });
}

function byWeight(weights: ArrayLike<number>): number[] {
  return Array.from(weights, (_, i) => i).sort((a, b) => (weights[b] ?? 0) - (weights[a] ?? 0) || a - b);
}
