import { median, quantile } from '../../../common/statistics/quantile.ts';
import type { ClockOffsetFact } from '../fact.ts';
import type { IdEntry } from '../fields/id-set.ts';
import { excerptsOfIds } from '../fields/id-set.ts';
import type { IdSource } from './id-sources.ts';
import { contrastsBetween, pairIds } from './id-sources.ts';

const MIN_OFFSET_MS = 1000;
const MIN_PAIRS = 8;
const MIN_USUAL_PAIRS = 10;
/** A wrong clock has a nearly constant offset. */
const MAX_SPREAD = 0.1;
const MAX_SPREAD_MS = 500;

/** If this many records agree for each one that disagrees, the ids were reused and no clock is wrong. */
const MAX_AGREEING = 0.5;

/** A temporary shift of one stream's records against another's. */
interface Disagreement {
  a: IdSource;
  b: IdSource;
  offsetMs: number;
  pairs: { a: IdEntry; b: IdEntry }[];
}

/** The timestamps of the records on which two streams agree, by stream. */
type Agreeing = ReadonlyMap<string, number[]>;

/**
 * Finds intervals in which two streams' records of the same ids are shifted by a constant against their baseline
 * delay. The stream that disagrees with the most others has the wrong clock.
 */
export function clockOffsets(sources: readonly IdSource[]): ClockOffsetFact[] {
  const found = new Map<string, Disagreement>();
  const agreeing = new Map<string, Agreeing>();
  const partners = new Map<string, Set<string>>();
  for (let i = 0; i < sources.length; i++) {
    for (let j = i + 1; j < sources.length; j++) {
      const a = sources[i];
      const b = sources[j];
      if (a === undefined || b === undefined || a.collector === b.collector) continue;
      const names = [a.collector.stream, b.collector.stream];
      const key = names.slice().sort().join('\n');
      const times = agreeing.get(key) ?? new Map(names.map((name): [string, number[]] => [name, []]));
      agreeing.set(key, times);
      const disagreement = compare(a, b, times);
      if (disagreement === undefined) continue;
      const best = found.get(key);
      if (best === undefined || best.pairs.length < disagreement.pairs.length) found.set(key, disagreement);
      for (const name of names) {
        const others = partners.get(name) ?? new Set<string>();
        for (const other of names) if (other !== name) others.add(other);
        partners.set(name, others);
      }
    }
  }
  const facts: ClockOffsetFact[] = [];
  for (const [key, disagreement] of found) {
    const { a, b } = disagreement;
    const disputesA = partners.get(a.collector.stream)?.size ?? 0;
    const disputesB = partners.get(b.collector.stream)?.size ?? 0;
    const fact = toFact(disagreement, disputesA > disputesB);
    const times = agreeing.get(key)?.get(fact.other) ?? [];
    const during = times.filter((timeMs) => timeMs >= fact.startMs && timeMs <= fact.endMs);
    if (during.length < fact.pairs * MAX_AGREEING) facts.push(fact);
  }
  return facts;
}

function compare(a: IdSource, b: IdSource, agreeing: Agreeing): Disagreement | undefined {
  const pairs = pairIds(a, b);
  if (pairs === undefined || pairs.matched.length < MIN_PAIRS + MIN_USUAL_PAIRS) return undefined;
  const rows = pairs.matched.filter((row) => isUsedOnce(row.a) && isUsedOnce(row.b));
  if (rows.length < MIN_PAIRS + MIN_USUAL_PAIRS) return undefined;
  const usual = baselineDelay(rows.map((row) => row.b.firstMs - row.a.firstMs));
  const near = rows.filter((row) => Math.abs(row.b.firstMs - row.a.firstMs - usual) < MIN_OFFSET_MS / 2);
  const far = rows.filter((row) => Math.abs(row.b.firstMs - row.a.firstMs - usual) >= MIN_OFFSET_MS);
  for (const row of near) {
    agreeing.get(a.collector.stream)?.push(row.a.firstMs);
    agreeing.get(b.collector.stream)?.push(row.b.firstMs);
  }
  if (near.length < MIN_USUAL_PAIRS || far.length < MIN_PAIRS) return undefined;
  const shifts = far.map((row) => row.b.firstMs - row.a.firstMs - usual);
  const offsetMs = median(shifts);
  const spread = quantile(shifts, 0.9) - quantile(shifts, 0.1);
  if (isCatchUpBatch(far)) return undefined;
  if (spread > Math.min(MAX_SPREAD_MS, Math.abs(offsetMs) * MAX_SPREAD)) return undefined;
  return { a, b, offsetMs, pairs: far };
}

/**
 * The normal delay between the two records of an id. If enough pairs have nearly equal timestamps, they are the
 * baseline even as a minority.
 */
function baselineDelay(apartMs: readonly number[]): number {
  const agreeing = apartMs.filter((ms) => Math.abs(ms) < MIN_OFFSET_MS / 2);
  return median(agreeing.length >= MIN_PAIRS ? agreeing : apartMs);
}

/** If an id is reused later, as after a counter reset, its records cannot be paired reliably. */
function isUsedOnce({ firstMs, lastMs }: IdEntry): boolean {
  return lastMs - firstMs < MIN_OFFSET_MS;
}

const MIN_DURATION_MS = 3000;

/** Whether one side logged all the ids at once while catching up, which does not imply a wrong clock. */
function isCatchUpBatch(pairs: readonly { a: IdEntry; b: IdEntry }[]): boolean {
  const lasted = (times: readonly number[]): number => quantile(times, 0.9) - quantile(times, 0.1);
  return (
    lasted(pairs.map(({ a }) => a.firstMs)) < MIN_DURATION_MS ||
    lasted(pairs.map(({ b }) => b.firstMs)) < MIN_DURATION_MS
  );
}

function toFact(disagreement: Disagreement, aIsOff: boolean): ClockOffsetFact {
  const { a, b, offsetMs, pairs } = disagreement;
  const [off, right] = aIsOff ? [a, b] : [b, a];
  const rightTimes = pairs.map((pair) => (aIsOff ? pair.b : pair.a).firstMs);
  return {
    kind: 'clock-offset',
    stream: off.collector.stream,
    other: right.collector.stream,
    startMs: Math.min(...rightTimes),
    endMs: Math.max(...rightTimes),
    excerpts: [
      ...excerptsOfIds(
        pairs.map((pair) => pair.a),
        4,
      ),
      ...excerptsOfIds(
        pairs.map((pair) => pair.b),
        4,
      ),
    ],
    contrasts: contrastsBetween(a, b, pairs),
    offsetMs: aIsOff ? -offsetMs : offsetMs,
    pairs: pairs.length,
  };
}
