/**
 * Analyzes one trace: its spans, its *critical path* (the chain of spans that it waited for), bottlenecks and
 * anomalies. Spans are also ranked by importance, or *weight*, so that a shortened answer keeps those that matter.
 */

import { tally } from '#common/collections';
import { highestFirst, sumBy } from '#common/counting';
import { quoteLine } from '#common/safety/quote-line';
import { median } from '#common/statistics/quantile';
import { durationUs, type SpanNode, selfUs, type TraceTree } from '#telemetry/spans/tree';
import { findAnomalies } from './anomalies.ts';
import type { SpanRow, TraceAnomaly, TraceDetail, TraceRow } from './answer-schema.ts';
import { adjustSkew } from './clock-skew.ts';
import { criticalPath, criticalTimes, findBottlenecks, type PathSection } from './critical-path.ts';
import type { UsualWork } from './usual-work.ts';

/** The range of `Date`. */
const MAX_US = 8.64e18;

/** ISO 8601 in UTC with milliseconds. Undefined for an invalid time. */
export function formatTimestamp(us: number): string | undefined {
  return Number.isFinite(us) && Math.abs(us) < MAX_US
    ? new Date(Math.floor(us / 1000)).toISOString()
    : undefined;
}

/** The earliest start and the latest end of a trace. NaN if no span has a timestamp. */
export function timeExtent({ nodes }: TraceTree): { startUs: number; endUs: number } {
  if (nodes.every(({ span }) => Number.isNaN(span.startUs)))
    return { startUs: Number.NaN, endUs: Number.NaN };
  return extentOf(nodes);
}

function extentOf(nodes: readonly SpanNode[]): { startUs: number; endUs: number } {
  return {
    startUs: nodes.reduce((us, { startUs }) => Math.min(us, startUs), Infinity),
    endUs: nodes.reduce((us, { endUs }) => Math.max(us, endUs), -Infinity),
  };
}

const startField = (us: number): { start?: string } => {
  const start = formatTimestamp(us);
  return start === undefined ? {} : { start };
};

/** The row of a trace in the overview. The services with the most spans come first. */
export function traceRow(tree: TraceTree, anomalyScore: number): TraceRow {
  const { traceId = '', service = '', operation = '' } = tree.roots[0]?.span ?? {};
  return {
    trace_id: traceId,
    ...startField(timeExtent(tree).startUs),
    duration_ms: Math.max(0, durationUs(extentOf(tree.nodes))) / 1000,
    spans: tree.nodes.length,
    services: highestFirst(tally(tree.nodes.map(({ span }) => span.service))).map(([name]) => name),
    errors: tree.nodes.filter(({ span }) => span.error).length,
    anomaly_score: anomalyScore,
    root: { service, operation },
  };
}

/** The full analysis of a trace, before it is truncated to fit the answer. */
export interface DescribedTrace {
  /** The ids of the spans at which AI agents in the trace had problems. */
  problemIds?: readonly string[];
  detail: TraceDetail;
  tree: TraceTree;
  path: PathSection[];
  warnings: string[];
  /** The most important first. */
  nodesByWeight: SpanNode[];
  /** Indexes into `detail.spans` and `detail.critical_path`, most important first. */
  rowsByWeight: number[];
  sectionsByWeight: number[];
}

/** More rows than any answer has room for. */
const MAX_ROWS = 500;
/** A batch consumer's span may have thousands of links. */
const MAX_LINKS = 5;

/** Analyzes one trace. With `adjust`, skew-corrected start times are added next to the raw ones. */
export function describeTrace(tree: TraceTree, usual: UsualWork, adjust: boolean): DescribedTrace {
  const { startUs } = timeExtent(tree);
  const path = criticalPath(tree);
  const anomalies = findAnomalies(tree, usual, path);
  const { shifts, refused } = adjust ? adjustSkew(tree) : {};
  const refusal = refused === undefined ? [] : [`clock skew was not adjusted: ${refused}`];
  const spans = takeTop(tree.nodes, spanWeigher(path, anomalies), MAX_ROWS);
  const sections = takeTop(path, durationUs, MAX_ROWS);
  const { trace_id, duration_ms, services } = traceRow(tree, 0);
  const detail: TraceDetail = {
    trace_id,
    ...startField(startUs),
    ...(Number.isFinite(startUs) && { start_us: startUs }),
    duration_ms,
    span_count: tree.nodes.length,
    services,
    orphans: tree.roots.filter(({ isOrphan }) => isOrphan).length,
    ...(shifts && { adjusted_skew: skewByService(shifts) }),
    spans: spans.chosen.map((node) => spanRow(node, shifts?.get(node))),
    critical_path: sections.chosen.map(({ node: { span }, startUs, endUs }) => ({
      span_id: span.spanId,
      service: span.service,
      operation: span.operation,
      start_us: startUs,
      end_us: endUs,
    })),
    bottlenecks: findBottlenecks(tree, path),
    anomalies,
  };
  return {
    detail,
    tree,
    path,
    warnings: [...tree.warnings, ...refusal],
    nodesByWeight: spans.ranked,
    rowsByWeight: spans.priority,
    sectionsByWeight: sections.priority,
  };
}

/**
 * Ranks distinct items, the heaviest first. `chosen` has the first `max` of them in their original order, and
 * `priority` the positions in `chosen` by rank.
 */
export function takeTop<Item>(
  items: readonly Item[],
  weightOf: (item: Item) => number,
  max: number,
): { ranked: Item[]; chosen: Item[]; priority: number[] } {
  const ranked = highestFirst(items.map((item): [Item, number] => [item, weightOf(item)])).map(
    ([item]) => item,
  );
  const top = new Set(ranked.slice(0, max));
  const chosen = items.filter((item) => top.has(item));
  return { ranked, chosen, priority: Array.from(top, (item) => chosen.indexOf(item)) };
}

function spanRow(node: SpanNode, shiftUs = Number.NaN): SpanRow {
  const { span } = node;
  const parentId = node.parent?.span.spanId ?? span.parentId;
  const adjustedStart = formatTimestamp(node.startUs + shiftUs);
  return {
    span_id: span.spanId,
    ...(parentId !== undefined && { parent_span_id: parentId }),
    service: span.service,
    operation: span.operation,
    kind: span.kind,
    ...startField(span.startUs),
    ...(adjustedStart !== undefined && { adjusted_start: adjustedStart }),
    duration_ms: durationUs(node) / 1000,
    self_ms: selfUs(node) / 1000,
    status: span.error ? 'error' : 'ok',
    ...(span.message !== undefined && span.error && { message: quoteLine(span.message, 160) }),
    ...(span.links && { links: span.links.slice(0, MAX_LINKS) }),
    depth: node.depth,
  };
}

function skewByService(shifts: ReadonlyMap<SpanNode, number>): { service: string; skew_ms: number }[] {
  return Array.from(
    Map.groupBy(shifts, ([{ span }]) => span.service),
    ([service, moved]) => ({
      service,
      skew_ms: median(moved.map(([, us]) => -us / 1000)),
    }),
  );
}

/**
 * The importance of a span: its time on the critical path, anomalies, errors and closeness to the root. A tenth of the
 * critical path weighs 1, as does an anomaly. An error weighs 0.5, the root 2, and the root's children 0.5.
 */
function spanWeigher(
  path: readonly PathSection[],
  anomalies: readonly TraceAnomaly[],
): (node: SpanNode) => number {
  const critical = criticalTimes(path);
  const totalUs = 1 + sumBy(path, durationUs);
  const named = new Set(anomalies.flatMap(({ span_ids }) => span_ids));
  return (node) =>
    (10 * (critical.get(node) ?? 0)) / totalUs +
    (named.has(node.span.spanId) ? 1 : 0) +
    (node.span.error ? 0.5 : 0) +
    2 / (1 + node.depth) ** 2;
}
