/**
 * Chooses the kinds of log line whose numbers `shifts.ts`, `growth.ts` and `peers.ts` test. Finding the name
 * of a number means reading the text of a record, which is slow. So in a run with many kinds, the unnamed
 * values in the table decide which kinds are worth reading.
 *
 * A slot is a variable part of a line, such as a number or an id. A form is the records that differ only in
 * their slots, and a kind (one message template) has one or more forms.
 */

import { memoizeWeakly } from '#common/collections';
import type { Rows } from '#common/time-order';
import type { KindLog, Run } from '../run/run.ts';

export interface Examined {
  /** The rows of each form, by kind. */
  readonly forms: ReadonlyMap<KindLog, readonly Rows[]>;
  /** The number of kinds that were considered. The tests use it to correct for multiple comparisons. */
  readonly candidates: number;
}

/** A kind with 11 records or fewer shows no trend, and is not examined. */
export const MIN_RECORDS = 12;
/** A shift needs at least 4 records at the old level and 4 at the new level. */
export const MIN_SIDE = 4;
/** A test reads at most this many evenly chosen records of a kind: every 10th of 4,000. */
export const TESTED_RECORDS = 400;
/**
 * The variance that is assumed for the logarithms of a number that has not varied. It equals a spread of
 * about 25%, so a step from a constant 100 to 101 is not significant.
 */
export const MIN_VARIANCE = 0.05;
/** With up to 400 kinds, no kinds are ranked, and the `MAX_FORMS` most frequent forms are examined. */
const MAX_KINDS_UNRANKED = 400;
const MAX_FORMS = 2_000;
/**
 * With more kinds, about 200 forms are taken from the kinds whose values differ most, and about 100 from the
 * most frequent other kinds. One kind gives at most 50 forms.
 */
const FORM_BUDGET = { differing: 200, frequent: 100, ofKind: 50 };
/**
 * In a slot that is not a plain number, a value above this limit is the hash of a text, and not an amount.
 */
const MAX_AMOUNT = 2 ** 40;

export const examinedIn: (run: Run) => Examined = memoizeWeakly((run: Run) => {
  const all = regularForms(run, Infinity);
  if (all.size <= MAX_KINDS_UNRANKED) {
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
      forms.set(log, lists.slice(0, FORM_BUDGET.ofKind));
      taken += Math.min(lists.length, FORM_BUDGET.ofKind);
    }
  };
  take(FORM_BUDGET.differing, ({ rows }) => unevenness(run, rows));
  take(FORM_BUDGET.frequent, ({ rows }, lists) => rows.length / lists.length);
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

/**
 * Scores how clearly some number of a kind has a different size for a time or on one node. The score only
 * ranks kinds, and is not a test of significance.
 */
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
 * Splits the values into one part and the rest, and returns the variance that the best split explains,
 * divided by the variance that remains. The parts that are tried are each group, and the stretch between the
 * lowest and the highest point of the cumulative sum of deviations from the mean.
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
