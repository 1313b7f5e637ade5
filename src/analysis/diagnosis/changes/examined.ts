/**
 * Chooses the kinds whose numbers are named and tested for shifts, growth and differences between peers. Naming them
 * takes the text of a record, so among many kinds the table's bare values decide which are worth it.
 */

import { memoizeWeakly } from '#common/collections';
import type { Rows } from '#common/time-order';
import type { KindLog, Run } from '../run/run.ts';

export interface Examined {
  /** The rows of each form, by kind. */
  readonly forms: ReadonlyMap<KindLog, readonly Rows[]>;
  /** The number of kinds that they were chosen from, each of which had its chance to stand out. */
  readonly candidates: number;
}

/** Fewer records show no trend. */
export const MIN_RECORDS = 12;
/** Each side of a shift has at least this many records. */
export const MIN_SIDE = 4;
/** A test reads this many evenly chosen records of a kind. */
export const TESTED_RECORDS = 400;
/** The variance of the logarithms that is assumed of a number that has not varied so far. */
export const MIN_VARIANCE = 0.05;
/** Up to this many kinds, all are examined, in their most frequent forms. */
const FEW_KINDS = 400;
const MAX_FORMS = 2_000;
/** Of more, those whose values differ most, and the most frequent of the others. */
const MOST_FORMS = { differing: 200, frequent: 100, ofKind: 50 };
/** A larger value of a slot that holds no number is the hash of a text, and not an amount. */
const MAX_AMOUNT = 2 ** 40;

export const examinedIn: (run: Run) => Examined = memoizeWeakly((run: Run) => {
  const all = regularForms(run, Infinity);
  if (all.size <= FEW_KINDS) {
    const frequent = regularForms(run);
    return { forms: frequent, candidates: frequent.size };
  }
  const forms = new Map<KindLog, Rows[]>();
  const take = (most: number, scoreOf: (log: KindLog, lists: readonly Rows[]) => number): void => {
    const ranked = [...all]
      .flatMap(([log, lists]) => (forms.has(log) ? [] : { log, lists, score: scoreOf(log, lists) }))
      .sort((a, b) => b.score - a.score);
    let taken = 0;
    for (const { log, lists } of ranked) {
      if (taken >= most) break;
      forms.set(log, lists.slice(0, MOST_FORMS.ofKind));
      taken += Math.min(lists.length, MOST_FORMS.ofKind);
    }
  };
  take(MOST_FORMS.differing, ({ rows }) => unevenness(run, rows));
  take(MOST_FORMS.frequent, ({ rows }, lists) => rows.length / lists.length);
  return { forms, candidates: all.size };
});

/** The rows of the most frequent forms, by kind, of the kinds that have enough records to show a trend. */
export function regularForms(run: Run, maxForms: number = MAX_FORMS): Map<KindLog, Rows[]> {
  const forms = run.rowsByVariant
    .filter((rows) => rows.length > 0 && run.kindOf(rows[0] ?? 0).rows.length >= MIN_RECORDS)
    .sort((a, b) => b.length - a.length)
    .slice(0, maxForms);
  return Map.groupBy(forms, (rows) => run.kindOf(rows[0] ?? 0));
}

/** How clearly some number of a kind has another size for a time or on one node. It only ranks, and proves nothing. */
function unevenness(run: Run, rows: Rows): number {
  const { table } = run;
  // A position has the same meaning in the forms of a kind that have equally many slots, as a rule.
  const bySlots = new Map<number, number[]>();
  const stride = Math.ceil(rows.length / TESTED_RECORDS);
  for (let i = 0; i < rows.length; i += stride)
    bySlots.getOrInsertComputed(table.formOf(rows[i] ?? 0).slots.length, () => []).push(rows[i] ?? 0);
  let most = 0;
  for (const tested of bySlots.values()) {
    if (tested.length < 2 * MIN_SIDE) continue;
    const byNode = [...Map.groupBy(tested.keys(), (i) => run.nodeOf(tested[i] ?? 0)).values()];
    const sizes = new Float64Array(tested.length);
    for (const [position, { isNumber }] of table.formOf(tested[0] ?? 0).slots.entries()) {
      if (!isNumber && table.valueAt(tested[0] ?? 0, position) > MAX_AMOUNT) continue;
      for (let i = 0; i < sizes.length; i++)
        sizes[i] = Math.log1p(Math.abs(table.valueAt(tested[i] ?? 0, position)));
      most = Math.max(most, contrastIn(sizes, byNode) || 0);
    }
  }
  return most;
}

/**
 * The variance that one part of some values explains, against the variance that is left. The parts that are tried are
 * the groups, and the stretch between the extremes of the cumulative sum.
 * @param groups indexes of the values
 */
function contrastIn(values: Float64Array, groups: readonly (readonly number[])[]): number {
  const all = values.length;
  let mean = 0;
  for (let i = 0; i < all; i++) mean += (values[i] ?? 0) / all;
  const explainedBy = (excess: number, count: number): number =>
    Math.min(count, all - count) < MIN_SIDE ? 0 : (excess ** 2 * all) / (count * (all - count));
  const [low, high] = [
    { sum: 0, at: 0 },
    { sum: 0, at: 0 },
  ];
  let sum = 0;
  let squares = 0;
  for (let i = 0; i < all; i++) {
    const excess = (values[i] ?? 0) - mean;
    sum += excess;
    squares += excess * excess;
    const extreme = sum < low.sum ? low : sum > high.sum ? high : undefined;
    if (extreme === undefined) continue;
    extreme.sum = sum;
    extreme.at = i + 1;
  }
  let explained = explainedBy(high.sum - low.sum, Math.abs(high.at - low.at));
  for (const group of groups) {
    let excess = 0;
    for (const i of group) excess += (values[i] ?? 0) - mean;
    explained = Math.max(explained, explainedBy(excess, group.length));
  }
  return explained / ((squares - explained) / all + MIN_VARIANCE);
}
