/**
 * Measures *clock skew*, the offset between the clocks of two services, from the times of their spans. Each call bounds
 * the offset, since an effect cannot precede its cause. Only skew that these bounds prove is reported or corrected.
 */

import { grouped } from '#common/format-numbers';
import { roundingOf, roundingOfEnd } from '#telemetry/spans/precision';
import { callerOf, durationUs, isAsyncChild, type SpanNode, type TraceTree } from '#telemetry/spans/tree';
import type { SkewRow } from './answer-schema.ts';

/** Smaller offsets are measurement noise. */
export const TOLERANCE_US = 1000;
/**
 * Allows for client spans that end early. With the Node.js SDK, a server's span can start 3 ms after its client's span
 * ends, on the same clock.
 */
const EARLY_END_US = 10_000;

/** How far one clock is ahead of another at least and at most, in microseconds. Infinite where nothing is known. */
interface OffsetBounds {
  low: number;
  high: number;
}

/**
 * The bounds that causality sets on the offset of a span's clock from its parent's, allowing for rounded times.
 *
 * A child starts after its parent starts. A consumer may already be polling by then, so only its end must come later. A
 * server starts before its client has a successful answer. Nothing else is certain: any other child may wait in a
 * queue, and any child may go on working after its parent has ended.
 */
export function offsetBounds(node: SpanNode, parent: SpanNode): OffsetBounds {
  const [child, caller] = [node.span, parent.span];
  const afterUs = child.startUs - caller.startUs;
  // Log lines show when something was logged, not when it started.
  if (child.fromLog || caller.fromLog || Number.isNaN(afterUs)) return { low: -Infinity, high: Infinity };
  const isAnswered =
    caller.kind === 'client' && child.kind === 'server' && !caller.error && caller.durationUs > 0;
  const answerUs = caller.durationUs + Math.max(EARLY_END_US, roundingOfEnd(parent));
  return {
    low: isAnswered && !isAsyncChild(node) ? afterUs - answerUs : -Infinity,
    high:
      afterUs +
      (child.kind === 'consumer' ? durationUs(node) + roundingOfEnd(node) : roundingOf(child.startUs)),
  };
}

/** Measures clock skew between services, by the bounds that all their calls have in common. */
export class SkewMeter {
  readonly #pairs = new Map<string, OffsetBounds & { calls: number }>();

  add(tree: TraceTree): void {
    for (const node of tree.nodes) {
      const caller = callerOf(node);
      if (caller === undefined) continue;
      const { low, high } = offsetBounds(node, caller);
      if (high === Infinity) continue;
      const key = `${caller.span.service}\n${node.span.service}`;
      const pair = this.#pairs.getOrInsertComputed(key, () => ({ calls: 0, low, high }));
      pair.calls += 1;
      pair.low = Math.max(pair.low, low);
      pair.high = Math.min(pair.high, high);
    }
  }

  /** All pairs, largest skew first. */
  rows(): SkewRow[] {
    const rows = [...this.#pairs].map(([key, pair]) => toSkewRow(key, pair));
    return rows.sort((a, b) => provedMs(b) - provedMs(a) || b.calls - a.calls);
  }
}

/** The upper bound serves as the estimate, since its error is only the transit time of the quickest call. */
function toSkewRow(key: string, { calls, low, high }: OffsetBounds & { calls: number }): SkewRow {
  const [caller = '', callee = ''] = key.split('\n');
  // A queue between the services may explain one late start, or several late starts that no single offset fits.
  const hasLow = low > -Infinity && low <= high && (low <= 0 || calls > 1);
  const isProved = high < -TOLERANCE_US || (hasLow && low > TOLERANCE_US);
  return {
    caller,
    callee,
    calls,
    ...(hasLow && { min_ms: toMs(low) }),
    max_ms: toMs(high),
    ...(isProved && { skew_ms: toMs(high) }),
    ...(isProved && low > high && { varies: true }),
  };
}

/** The least by which the two clocks of a row differ. 0 if they may agree. */
function provedMs({ skew_ms = 0, min_ms = skew_ms }: SkewRow): number {
  return skew_ms > 0 ? min_ms : Math.abs(skew_ms);
}

/** What is proved about one clock of a skewed pair: `at least 47,000 ms behind orders`. */
export function describeSkew(row: SkewRow, service = row.callee): string {
  const isCallee = service === row.callee;
  const way = (row.skew_ms ?? 0) > 0 === isCallee ? 'ahead of' : 'behind';
  const amount = `at least ${grouped(Math.floor(provedMs(row)))} ms`;
  return `${row.varies ? 'at times ' : ''}${amount} ${way} ${isCallee ? row.caller : row.callee}`;
}

function toMs(us: number): number {
  return Math.round(us) / 1000;
}

/** The skew and the number of calls needed to make a service a suspect. */
const SUSPICIOUS_MS = 10;
const SUSPICIOUS_CALLS = 3;

/** A skew below this share of a trace's duration does not change how the trace reads. */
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
    return isAdjusted || provedMs(row) >= Math.min(SUSPICIOUS_MS, ...limits);
  });
  const example = rows.find((row) => row.skew_ms !== undefined || tracesOf(row).length > 0) ?? rows[0];
  return significant.length > 0 || example === undefined ? significant : [{ ...example, pairs: rows.length }];
}

/**
 * The services with a skewed clock. Of each skewed pair, it blames the one that disagrees with a larger share of
 * its peers.
 */
export function skewedServices(rows: readonly SkewRow[]): { service: string; description: string }[] {
  const off = rows.filter((row) => row.calls >= SUSPICIOUS_CALLS && provedMs(row) >= SUSPICIOUS_MS);
  const share = (service: string): number => {
    const touches = (row: SkewRow): boolean => row.caller === service || row.callee === service;
    return off.filter(touches).length / rows.filter(touches).length;
  };
  const found = new Map<string, string>();
  for (const row of off) {
    const culprit = share(row.caller) > share(row.callee) ? row.caller : row.callee;
    found.getOrInsert(culprit, `its clock is ${describeSkew(row, culprit)}`);
  }
  return [...found].map(([service, description]) => ({ service, description }));
}

/** The microseconds to add to the start of each span that moves, or the reason why they cannot be computed. */
type SkewAdjustment = { shifts?: Map<SpanNode, number>; refused?: string };

/**
 * Moves the spans whose times prove a skew into their parent's time range. As in Jaeger and Zipkin, one that is longer
 * than its parent starts with the parent, and any other is centered. Descendants on the same host move by the same
 * amount. Traces with a missing root or several roots are refused.
 */
export function adjustSkew({ nodes, roots }: TraceTree): SkewAdjustment {
  if (roots.length !== 1) return { refused: `the trace has ${roots.length} roots` };
  if (roots[0]?.isOrphan) return { refused: 'its root is missing' };
  const shifts = new Map<SpanNode, number>();
  for (const node of nodes) {
    const { parent } = node;
    if (parent === undefined) continue;
    const inherited = shifts.get(parent) ?? 0;
    const shift = isSameMachine(node, parent) ? inherited : requiredShift(node, parent, inherited);
    if (shift !== 0) shifts.set(node, shift);
  }
  return { shifts };
}

function isSameMachine({ span: a }: SpanNode, { span: b }: SpanNode): boolean {
  return a.host !== undefined && b.host !== undefined ? a.host === b.host : a.service === b.service;
}

/** The shift that puts a span inside its parent, which has moved by `parentShiftUs`. 0 if its clock may be right. */
function requiredShift(node: SpanNode, parent: SpanNode, parentShiftUs: number): number {
  const { low, high } = offsetBounds(node, parent);
  if (low - TOLERANCE_US <= parentShiftUs && parentShiftUs <= high + TOLERANCE_US) return 0;
  const marginUs = Math.max(0, Math.floor((durationUs(parent) - durationUs(node)) / 2));
  return parent.startUs + parentShiftUs + marginUs - node.startUs;
}
