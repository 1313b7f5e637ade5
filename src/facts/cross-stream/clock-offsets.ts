import { median, quantile } from '../../statistics/quantile.ts';
import type { ClockOffsetFact } from '../fact.ts';
import type { IdEntry } from '../fields/id-set.ts';
import { excerptsOfIds } from '../fields/id-set.ts';
import type { IdSource } from './id-sources.ts';
import { contrastsBetween, pairIds } from './id-sources.ts';

const MIN_OFFSET_MS = 1000;
const MIN_PAIRS = 8;
const MIN_USUAL_PAIRS = 10;
/** A clock that is off is off by the same amount all the time. */
const MAX_SPREAD = 0.1;
const MAX_SPREAD_MS = 500;

/** Where so many records agree while others disagree, no clock is off: ids were given out anew. */
const MAX_AGREEING = 0.5;

/** How far the records of one stream moved against those of another, for a time. */
interface Disagreement {
  a: IdSource;
  b: IdSource;
  offsetMs: number;
  pairs: { a: IdEntry; b: IdEntry }[];
}

/** Times of the records of two streams that agree, by stream. */
type Agreeing = ReadonlyMap<string, number[]>;

/**
 * Times in which the records of two streams about the same ids stand constantly further apart than usual.
 * The clock at fault is that of the stream who disagrees with most others.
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

/** How far two records of one id usually stand apart. Where enough bear one time, those are right, however many others do not. */
function baselineDelay(apartMs: readonly number[]): number {
  const agreeing = apartMs.filter((ms) => Math.abs(ms) < MIN_OFFSET_MS / 2);
  return median(agreeing.length >= MIN_PAIRS ? agreeing : apartMs);
}

/** Whether an id was not used again later (a count begun anew): which of its records belong together is unknown then. */
function isUsedOnce({ firstMs, lastMs }: IdEntry): boolean {
  return lastMs - firstMs < MIN_OFFSET_MS;
}

const MIN_DURATION_MS = 3000;

/** Whether one side took in all of them at once, when it caught up on what it had missed: its clock may well be right. */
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
