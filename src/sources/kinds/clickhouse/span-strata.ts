/** Divides each kind of span into periods, so that one example from each tells what happened. Times are buckets. */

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

/** A smaller step in a rate needs no phase of its own. */
const MIN_STEP = 1.25;
/** A share that grows less is no rise. */
const MIN_RISE = 2;
const MAX_DEPTH = 4;
/** Errors, rises and the rest of an operation with a rise get this many times more examples. */
const FAVOR = { problem: 2, rise: 8, besideRise: 3 };
/** The fewest examples of a rise: a statistical test needs about this many. */
const RISE_EXAMPLES = 12;
/** Bounds the contrasts of each sort, since each costs a query. */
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

/** The ends of the phases. It cuts out the interval that differs most (circular binary segmentation; Olshen 2004). */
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

/** The starts of about `strata` periods. The cube root keeps a busy kind from taking all. */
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
  const scale = Math.max(strata / 2, strata - parts.length) / sumBy(parts, ({ claim }) => claim);
  const room = Math.min(1, strata / 3 / sumBy(parts, ({ least }) => least - 1));
  return parts.flatMap(({ kind, from, to, count, claim, least }) => {
    const length = 1 + Math.min(2 * count, Math.round(Math.max(claim * scale, (least - 1) * room)));
    return Array.from({ length }, (_, i) => ({ kind, at: from + ((to - from) * i) / length }));
  });
}

/** Some spans whose attributes may differ from those of `others`: of their operation then, or of their kind at other times. */
interface SpanContrast {
  phase: RatePhase;
  others: number;
  isOverTime: boolean;
}

/** The rises in a share, the commonest steady errors, and the rises in traffic. */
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
