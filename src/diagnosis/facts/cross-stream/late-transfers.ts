import { median, quantile } from '../../../common/statistics/quantile.ts';
import type { LateTransferFact } from '../fact.ts';
import type { IdEntry } from '../fields/id-set.ts';
import { excerptsOfIds } from '../fields/id-set.ts';
import { groupSpells } from '../time-bins.ts';
import type { IdSource } from './id-sources.ts';
import { contrastsBetween, pairIds } from './id-sources.ts';

const MIN_LATE_MS = 1000;
const TIMES_USUAL = 5;
const MIN_LATE = 6;
const MIN_USUAL = 12;
/** The share of a spell's messages that must be late. */
const MIN_SHARE = 0.4;
const MAX_FACTS = 8;

interface Transfer {
  from: IdSource;
  to: IdSource;
  usualMs: number;
  /** The late ids, one list per spell. */
  late: { a: IdEntry; b: IdEntry }[][];
  /** The send times of the ids that arrived on time. */
  inTimeMs: number[];
}

/**
 * Finds spells in which ids take much longer than usual to get from one stream to the next. Their delays vary,
 * whereas a wrong clock shifts them all equally.
 */
export function lateTransfers(sources: readonly IdSource[]): LateTransferFact[] {
  const all = sources.flatMap((to) =>
    sources.flatMap((from) => (from.collector === to.collector ? [] : (compare(from, to) ?? []))),
  );
  const facts: LateTransferFact[] = [];
  for (const to of sources) {
    const nearest = all.reduce<Transfer | undefined>(
      (best, transfer) =>
        transfer.to === to && (best === undefined || transfer.usualMs < best.usualMs) ? transfer : best,
      undefined,
    );
    if (nearest !== undefined) facts.push(...toFacts(nearest, all));
  }
  return facts.sort((a, b) => b.count - a.count).slice(0, MAX_FACTS);
}

function compare(from: IdSource, to: IdSource): Transfer | undefined {
  const pairs = pairIds(from, to);
  if (pairs === undefined) return undefined;
  const rows = pairs.matched;
  const delays = rows.map(({ a, b }) => b.firstMs - a.firstMs);
  const usualMs = quantile(delays, 0.4);
  if (usualMs < 0 || quantile(delays, 0.05) < -MIN_LATE_MS / 10) return undefined;
  const limitMs = Math.max(MIN_LATE_MS, TIMES_USUAL * usualMs);
  const isLate = (_: unknown, i: number): boolean => (delays[i] ?? 0) > limitMs;
  const late = rows.filter(isLate);
  const spells = groupSpells(late, ({ a }) => a.firstMs).filter((spell) => {
    const startMs = spell[0]?.a.firstMs ?? 0;
    const endMs = spell.at(-1)?.a.firstMs ?? 0;
    const within = rows.filter(({ a }) => a.firstMs >= startMs && a.firstMs <= endMs).length;
    return spell.length >= MIN_LATE && spell.length >= within * MIN_SHARE && delaysVary(spell);
  });
  if (rows.length - late.length < MIN_USUAL) return undefined;
  const inTimeMs = rows.filter((row, i) => !isLate(row, i)).map(({ a }) => a.firstMs);
  return { from, to, usualMs, late: spells, inTimeMs };
}

function delaysVary(pairs: readonly { a: IdEntry; b: IdEntry }[]): boolean {
  const delays = pairs.map(({ a, b }) => b.firstMs - a.firstMs);
  return quantile(delays, 0.9) - quantile(delays, 0.1) > median(delays) * 0.1;
}

/**
 * Whether another sender's messages reached the same receiver on time during the spell. If so, the receiver is
 * not at fault.
 */
function isSenderSpecific(
  late: readonly { a: IdEntry }[],
  { from, to }: Transfer,
  all: readonly Transfer[],
): boolean {
  const startMs = late[0]?.a.firstMs ?? 0;
  const endMs = late.at(-1)?.a.firstMs ?? 0;
  const isDuring = (timeMs: number): boolean => timeMs >= startMs && timeMs <= endMs;
  // Senders that run the same software use the same template.
  return all.some(
    (other) =>
      other.from.templateId === from.templateId &&
      other.from.collector !== from.collector &&
      other.to.collector === to.collector &&
      other.inTimeMs.filter(isDuring).length >= MIN_LATE &&
      !other.late.some((pairs) => pairs.some(({ a }) => isDuring(a.firstMs))),
  );
}

function toFacts(transfer: Transfer, all: readonly Transfer[]): LateTransferFact[] {
  const { from, to, usualMs, late } = transfer;
  const scale = (from.set.mask | to.set.mask) + 1;
  return late.map((pairs) => ({
    kind: 'late-transfer',
    stream: to.collector.stream,
    from: from.collector.stream,
    field: to.field,
    startMs: pairs[0]?.a.firstMs ?? 0,
    endMs: Math.max(...pairs.map(({ b }) => b.firstMs)),
    excerpts: [
      ...excerptsOfIds(
        pairs.map(({ a }) => a),
        4,
      ),
      ...excerptsOfIds(
        pairs.map(({ b }) => b),
        4,
      ),
    ],
    contrasts: contrastsBetween(from, to, pairs),
    usualMs,
    lateMs: median(pairs.map(({ a, b }) => b.firstMs - a.firstMs)),
    count: pairs.length * scale,
    isSenderSpecific: isSenderSpecific(pairs, transfer, all),
  }));
}
