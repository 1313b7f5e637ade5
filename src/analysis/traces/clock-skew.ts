import { median } from '#common/statistics/quantile';
import { callerOf, durationUs, isAsyncChild, type SpanNode, type TraceTree } from '#telemetry/spans/tree';
import type { SkewRow } from './answer-schema.ts';
import { Reservoir } from './reservoir.ts';

/** Smaller offsets are measurement noise. */
const TOLERANCE_US = 1000;
/** Servers end their spans shortly after the response is sent. */
const LATE_END_US = 10_000;

interface OffsetBounds {
  calls: number;
  /** The largest lower bound and the smallest upper bound, in microseconds. */
  low: number;
  high: number;
  /** The smallest lower bound: every callee span ended at least this long after its caller's. */
  lowest: number;
  /** The midpoint estimates of the calls that each show skew on their own. */
  estimates: Reservoir;
}

/**
 * Measures clock skew between services. A callee's span lies within its caller's, so
 * `callee.end - caller.end <= skew <= callee.start - caller.start`. Asynchronous work, and work that outlasts its
 * caller, gives only the upper bound.
 */
export class SkewMeter {
  readonly #pairs = new Map<string, OffsetBounds>();

  add(tree: TraceTree): void {
    for (const node of tree.nodes) {
      const [{ span }, caller] = [node, callerOf(node)];
      // Log lines show when something was logged, not when it started.
      if (caller === undefined || span.fromLog || Number.isNaN(span.startUs + caller.span.startUs)) continue;
      const [low, high] = [node.endUs - caller.endUs, node.startUs - caller.startUs];
      const fits = low <= high && !isAsyncChild(node) && !(caller.span.error && !span.error);
      this.#addBounds(`${caller.span.service}\n${span.service}`, fits ? low : -Infinity, high);
    }
  }

  #addBounds(key: string, low: number, high: number): void {
    const bounds = this.#pairs.getOrInsertComputed(key, () => ({
      calls: 0,
      low,
      high,
      lowest: low,
      estimates: new Reservoir(),
    }));
    bounds.calls += 1;
    bounds.low = Math.max(bounds.low, low);
    bounds.high = Math.min(bounds.high, high);
    bounds.lowest = Math.min(bounds.lowest, low);
    const middle = low === Number.NEGATIVE_INFINITY ? high : (low + high) / 2;
    // A late end can be real. Only an early start shows skew on its own.
    if (high < -TOLERANCE_US) bounds.estimates.add(middle);
  }

  /** All pairs, largest skew first. */
  rows(): SkewRow[] {
    const rows = [...this.#pairs].map(([key, bounds]) => toSkewRow(key, bounds));
    return rows.sort((a, b) => Math.abs(b.skew_ms ?? 0) - Math.abs(a.skew_ms ?? 0) || b.calls - a.calls);
  }
}

function toSkewRow(key: string, bounds: OffsetBounds): SkewRow {
  const [caller = '', callee = ''] = key.split('\n');
  const low = Number.isFinite(bounds.low) ? bounds.low : bounds.high;
  const row: SkewRow = {
    caller,
    callee,
    calls: bounds.calls,
    min_ms: toMs(Math.min(low, bounds.high)),
    max_ms: toMs(Math.max(low, bounds.high)),
  };
  if (bounds.low <= bounds.high) {
    const differ = bounds.high < -TOLERANCE_US || bounds.lowest > LATE_END_US;
    if (differ)
      row.skew_ms = toMs(Number.isFinite(bounds.low) ? (bounds.low + bounds.high) / 2 : bounds.high);
  } else if (bounds.estimates.values.length > 0) {
    row.varies = true;
    row.skew_ms = toMs(median(bounds.estimates.values));
  }
  return row;
}

function toMs(us: number): number {
  return Math.round(us) / 1000;
}

/** The skew and the number of calls needed to make a service a suspect. */
const SUSPICIOUS_MS = 10;
const SUSPICIOUS_CALLS = 3;

/** A smaller skew does not change how a trace of that duration reads. */
const SIGNIFICANT_SHARE = 0.05;

/**
 * The pairs whose skew is large, or large for one of the listed traces. If there is none, one row stands for all.
 * @param rows largest skew first
 * @param isAdjusted times are being corrected, so any skew counts
 */
export function significantSkew(
  rows: readonly SkewRow[],
  listed: readonly { services: readonly string[]; duration_ms: number }[],
  isAdjusted: boolean,
): SkewRow[] {
  const tracesOf = ({ caller, callee }: SkewRow): typeof listed =>
    listed.filter(({ services }) => services.includes(caller) && services.includes(callee));
  const significant = rows.filter((row) => {
    if (row.skew_ms === undefined) return false;
    const limits = tracesOf(row).map(({ duration_ms }) => duration_ms * SIGNIFICANT_SHARE);
    return isAdjusted || Math.abs(row.skew_ms) >= Math.min(SUSPICIOUS_MS, ...limits);
  });
  const example = rows.find((row) => row.skew_ms !== undefined || tracesOf(row).length > 0) ?? rows[0];
  return significant.length > 0 || example === undefined ? significant : [{ ...example, pairs: rows.length }];
}

/**
 * The services with a skewed clock. Of each skewed pair, it blames the one that disagrees with a larger share of
 * its peers.
 */
export function skewedServices(rows: readonly SkewRow[]): { service: string; description: string }[] {
  const off = rows.filter(
    (row) => row.calls >= SUSPICIOUS_CALLS && Math.abs(row.skew_ms ?? 0) >= SUSPICIOUS_MS,
  );
  const share = (service: string): number => {
    const touches = (row: SkewRow): boolean => row.caller === service || row.callee === service;
    return off.filter(touches).length / rows.filter(touches).length;
  };
  const found = new Map<string, string>();
  for (const row of off) {
    const culprit = share(row.caller) > share(row.callee) ? row.caller : row.callee;
    const skewMs = culprit === row.callee ? (row.skew_ms ?? 0) : -(row.skew_ms ?? 0);
    const other = culprit === row.callee ? row.caller : row.callee;
    const way = skewMs > 0 ? 'ahead of' : 'behind';
    if (!found.has(culprit))
      found.set(
        culprit,
        `its clock is ${Math.abs(skewMs)} ms ${way} ${other}${row.varies === true ? ' (not constant)' : ''}`,
      );
  }
  return [...found].map(([service, description]) => ({ service, description }));
}

/** The microseconds to add to the start of each span that moves, or the reason why they cannot be computed. */
type SkewAdjustment = { shifts?: Map<SpanNode, number>; refused?: string };

/**
 * Moves spans from other hosts into their parent's time range, as Jaeger and Zipkin do. A span that fits stays.
 * One that is longer than its parent starts no earlier than the parent. Any other is centered. Descendants on the
 * same host move by the same amount. Traces with a missing root or several roots are refused.
 */
export function adjustSkew({ nodes, roots }: TraceTree): SkewAdjustment {
  if (roots.length !== 1) return { refused: `the trace has ${roots.length} roots` };
  if (roots[0]?.isOrphan) return { refused: 'its root is missing' };
  const shifts = new Map<SpanNode, number>();
  for (const node of nodes) {
    const { parent } = node;
    if (parent === undefined) continue;
    const inherited = shifts.get(parent) ?? 0;
    const shift = isSameMachine(node, parent)
      ? inherited
      : requiredShift(node, parent, parent.startUs + inherited);
    if (shift !== 0) shifts.set(node, shift);
  }
  return { shifts };
}

function isSameMachine({ span: a }: SpanNode, { span: b }: SpanNode): boolean {
  return a.host !== undefined && b.host !== undefined ? a.host === b.host : a.service === b.service;
}

/** The shift that puts a span inside its parent, whose adjusted start is `from`. */
function requiredShift(node: SpanNode, parent: SpanNode, from: number): number {
  const [start, length, parentLength] = [node.startUs, durationUs(node), durationUs(parent)];
  const isCall = parent.span.kind === 'client' && node.span.kind === 'server';
  // A client span without a duration is a one-way send, which arrives just afterward.
  if (length > parentLength || (isCall && parentLength === 0))
    return start >= from ? 0 : from - start + (isCall ? 1 : 0);
  if (start >= from && start + length <= from + parentLength) return 0;
  // A server that ends late responded late. Only an early start shows skew.
  if (isCall && start >= from) return 0;
  return from + Math.floor((parentLength - length) / 2) - start;
}
