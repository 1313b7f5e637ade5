/**
 * Divides each kind of span (see `KindCounts`) into periods, called strata. One example trace is drawn from each
 * stratum, so periods in which something changed get more strata. An operation is a service and a span name. Times are
 * numbers of time buckets.
 */

import { distinct } from '#common/collections';
import { sumBy } from '#common/counting';
import { likelihoodRatio, limitFor } from '#common/statistics/change-test';

/** The spans of one operation with one outcome and band of duration. */
export interface KindCounts {
  hash: number;
  operation: number;
  isProblem: boolean;
  /** By time bucket. */
  counts: readonly number[];
}

/** A time in which a kind has one rate. It includes `from`, and not `to`. */
export interface RatePhase {
  kind: KindCounts;
  from: number;
  to: number;
  count: number;
  /** The log-likelihood ratio of its rise against the kind's share of its operation at other times, or 0. */
  rise: number;
}

/** A rate that changes by a smaller factor gets no phase of its own. */
const MIN_STEP = 1.25;
/** A kind has a rise only if its share of its operation is more than this many times its share at other times. */
const MIN_RISE = 2;
/** The most rounds of cutting. Each round can split a phase into three. */
const MAX_DEPTH = 4;
/** Errors, rises and the rest of an operation with a rise get this many times more examples. */
const FAVOR = { problem: 2, rise: 8, besideRise: 3 };
/** The fewest examples of a rise: a statistical test needs about this many. */
const RISE_EXAMPLES = 12;
/**
 * The most contrasts for rises in traffic, and half the most for each of the other two sorts. Each contrast costs a
 * query.
 */
const CONTRASTS = 3;

/** Cuts each kind where its rate changes, and scores the phases in which its share of its operation rose. */
export function phasesOf(kinds: readonly KindCounts[]): RatePhase[] {
  const totals = new Map<number, number[]>();
  for (const { operation, counts } of kinds)
    totals.set(
      operation,
      counts.map((count, i) => count + (totals.get(operation)?.[i] ?? 0)),
    );
  const limit = limitFor(kinds.length, kinds[0]?.counts.length);
  return kinds.flatMap((kind) => {
    const all = totals.get(kind.operation) ?? [];
    const ends = cut(kind.counts, 0, kind.counts.length, limit, MAX_DEPTH);
    return ends.map((to, i) => {
      const from = ends[i - 1] ?? 0;
      const count = sum(kind.counts, from, to);
      const [others, exposure] = [sum(kind.counts) - count, sum(all, from, to) / sum(all)];
      const hasRisen = count * (1 - exposure) > MIN_RISE * others * exposure;
      const rise = hasRisen ? likelihoodRatio(count, others, exposure) : 0;
      return { kind, from, to, count, rise: rise >= limitFor(kinds.length) ? rise : 0 };
    });
  });
}

function sum(counts: readonly number[], from = 0, to = counts.length): number {
  return sumBy(counts.slice(from, to), (count) => count);
}

/**
 * The ends of the phases between two buckets. Cuts out the interval whose rate differs most from the rest, and repeats
 * that in each part (circular binary segmentation; Olshen 2004).
 */
function cut(counts: readonly number[], from: number, to: number, limit: number, depth: number): number[] {
  const total = sum(counts, from, to);
  let best = { score: limit, start: from, end: to };
  for (let start = from; start < to && depth > 0 && total > 2; start++)
    for (let end = start + 1, inside = counts[start] ?? 0; end <= to; inside += counts[end++] ?? 0) {
      const exposure = (end - start) / (to - from);
      const ratio = (inside * (1 - exposure)) / ((total - inside) * exposure);
      const score =
        Math.max(ratio, 1 / ratio) >= MIN_STEP ? likelihoodRatio(inside, total - inside, exposure) : 0;
      if (score > best.score) best = { score, start, end };
    }
  const edges = [...new Set([from, best.start, best.end, to])];
  if (edges.length === 2) return [to];
  return edges.slice(1).flatMap((end, i) => cut(counts, edges[i] ?? from, end, limit, depth - 1));
}

/**
 * The starts of about `strata` periods. A phase gets periods by the cube root of its count, so that a busy kind does
 * not take all.
 */
export function divide(phases: readonly RatePhase[], strata: number): { kind: KindCounts; at: number }[] {
  const rises = Map.groupBy(mainRises(phases), ({ kind }) => kind.operation);
  // The other spans of an operation end where its rise does, so that the shares in and outside of it are exact.
  const parts = phases.flatMap(({ kind, from: start, to: end, rise }) => {
    const main = rises.get(kind.operation) ?? [];
    const inner = main.flatMap(({ from, to }) => [from, to]).filter((at) => at > start && at < end);
    const edges = distinct([start, end], inner).sort((a, b) => a - b);
    return edges.slice(1).flatMap((to, i) => {
      const from = edges[i] ?? start;
      const count = sum(kind.counts, from, to);
      const isBeside = main.some((phase) => from >= phase.from && to <= phase.to);
      const favor =
        (rise > 0 ? FAVOR.rise : isBeside ? FAVOR.besideRise : 1) * (kind.isProblem ? FAVOR.problem : 1);
      return { kind, from, to, count, claim: Math.cbrt(count) * favor, least: rise > 0 ? RISE_EXAMPLES : 1 };
    });
  });
  // Each part gets one period. The periods that are left, but at least half of `strata`, are shared out by claim. The
  // minimums of rises may add up to a third of `strata`.
  const scale = Math.max(strata / 2, strata - parts.length) / sumBy(parts, ({ claim }) => claim);
  const room = Math.min(1, strata / 3 / sumBy(parts, ({ least }) => least - 1));
  return parts.flatMap(({ kind, from, to, count, claim, least }) => {
    const length = 1 + Math.min(2 * count, Math.round(Math.max(claim * scale, (least - 1) * room)));
    return Array.from({ length }, (_, i) => ({ kind, at: from + ((to - from) * i) / length }));
  });
}

/**
 * A phase, and the number of `others` spans to compare its attributes with. Those are the rest of its operation in the
 * same period or, if `isOverTime`, its own kind at other times.
 */
interface SpanContrast {
  phase: RatePhase;
  others: number;
  isOverTime: boolean;
}

/** The contrasts for rises in a kind's share, for the commonest steady errors, and for rises in traffic. */
export function contrastsOf(phases: readonly RatePhase[]): SpanContrast[] {
  const kinds = distinct(phases.map(({ kind }) => kind));
  const largest = phases.filter(({ rise }) => rise === 0).sort((a, b) => b.count - a.count);
  const inOperation = (phase: RatePhase): SpanContrast => {
    const operationKinds = kinds.filter(({ operation }) => operation === phase.kind.operation);
    const others = sumBy(operationKinds, ({ counts }) => sum(counts, phase.from, phase.to)) - phase.count;
    return { phase, others, isOverTime: false };
  };
  const surges = largest.flatMap((phase) => {
    const others = sum(phase.kind.counts) - phase.count;
    const share = (phase.to - phase.from) / phase.kind.counts.length;
    return phase.count * (1 - share) > MIN_STEP * others * share ? { phase, others, isOverTime: true } : [];
  });
  return [
    ...mainRises(phases)
      .slice(0, 2 * CONTRASTS)
      .map(inOperation),
    ...largest
      .filter(({ kind }) => kind.isProblem)
      .slice(0, 2 * CONTRASTS)
      .map(inOperation),
    ...surges.slice(0, CONTRASTS),
  ].filter(({ others }) => others > 0);
}

/** The rises that overlap no stronger one of their operation, the strongest first. */
function mainRises(phases: readonly RatePhase[]): RatePhase[] {
  const rises = phases.filter(({ rise }) => rise > 0).sort((a, b) => b.rise - a.rise);
  const clash = (a: RatePhase, b: RatePhase): boolean =>
    a.kind.operation === b.kind.operation && a.from < b.to && b.from < a.to;
  return rises.filter((phase) => rises.find((other) => clash(phase, other)) === phase);
}
