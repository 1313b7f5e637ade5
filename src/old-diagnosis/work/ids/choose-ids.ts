/**
 * Chooses the ids whose steps are compared. Ids with the same kinds of records form a class. Every id is put in its
 * class, and only large classes are sampled.
 */

import { groupBy } from '../../../common/collections.ts';
import { sumBy } from '../../../common/counting.ts';
import { ShapeTable } from '../../../logs/templates/record-shape.ts';
import { LIMITS } from '../../read/limits.ts';
import { fairLevel } from '../../records/table/choose-rows.ts';
import type { Choice, ChosenRow } from '../entries.ts';
import type { IdRecord, IdRows, Mentions } from './id-records.ts';

/** The records of a chosen id. */
export interface ChosenId {
  readonly records: readonly IdRecord[];
  /** The number of ids that it stands for. */
  readonly weight: number;
}

/** At least this many are chosen of the ids with the same form and first template. */
const MIN_CHOSEN = 500;
/** Rare classes enlarge the sample by at most this share, which is too small to change what counts as usual. */
const RARE_SHARE = 0.04;

/** Ids whose records are of the same kinds, in the order in which they began. */
type IdClass = number[];

/** All ids if `rate` is 1 or more, or else about that share of them, with rare classes whole. */
export function chooseIds(mentions: Mentions, idRows: IdRows, rate: number): ChosenId[] {
  const { ids, count, classes } = classify(mentions);
  const weights = new Float64Array(count).fill(rate < 1 ? 0 : 1);
  for (const alike of rate < 1 ? classes() : []) sample(alike, rate, weights);
  const chosen = new Map<number, { records: IdRecord[]; weight: number }>();
  for (const [i, field] of mentions.fields.entries()) {
    const id = ids[i] ?? 0;
    const weight = weights[id] ?? 0;
    if (weight === 0) continue;
    if (!chosen.has(id)) chosen.set(id, { records: [], weight });
    chosen.get(id)?.records.push(idRows.recordOf(mentions.rows[i] ?? 0, field));
  }
  return [...chosen.values()];
}

/** A class with at most this share of the ids is rare. */
const MAX_RARE_CLASS = 0.05;
/** For each rare id this many usual ones are chosen, so that the rare ones remain the exception. */
const USUAL_PER_RARE = 4;

/** The rows of all ids in rare classes if they are few enough to parse, and those of some other ids. */
export function rowsOfRareIds(mentions: Mentions): Choice {
  const { ids, count, classes } = classify(mentions);
  const all = classes().flat();
  const isRare = ({ length }: IdClass): boolean => length <= count * MAX_RARE_CLASS;
  const rare = all.filter(isRare).flat();
  const rareRate = (rare.length / count) * USUAL_PER_RARE;
  const hasAllUnusual = rareRate * ids.length <= LIMITS.followed;
  const weights = new Float64Array(count);
  const usualRate = LIMITS.usual / ids.length;
  if (hasAllUnusual) {
    sample(
      all.filter((own) => !isRare(own)),
      Math.max(rareRate, usualRate),
      weights,
    );
    for (const id of rare) weights[id] = 1;
  } else sample(all, usualRate, weights);
  const rows = new Map<number, ChosenRow>();
  for (const [i, { source }] of mentions.fields.entries()) {
    const [row = 0, weight = 0] = [mentions.rows[i], weights[ids[i] ?? 0]];
    if (weight > 0) rows.set(row, { source, row, weight });
  }
  return { rows: [...rows.values()], hasAllUnusual };
}

/** Numbers the ids. `ids` has that of each mention, and `classes` gives the classes for each first template. */
function classify({ rows, fields }: Mentions): { ids: number[]; count: number; classes: () => IdClass[][] } {
  const numbers = new ShapeTable<number>();
  const [sums, openings, firstMs]: [number[], number[], number[]] = [[], [], []];
  const ids = fields.map(({ source, kind, at }, i) => {
    const { table } = source.stats;
    const row = rows[i] ?? 0;
    const hash = table.valueAt(row, at);
    const id = numbers.get(hash) ?? numbers.size;
    if (id === numbers.size) numbers.add(hash, id);
    sums[id] = ((sums[id] ?? 0) + kind.hash) | 0;
    if (table.clockOf(row) < (firstMs[id] ?? Infinity)) {
      firstMs[id] = table.clockOf(row);
      openings[id] = kind.templateId;
    }
    return id;
  });
  const classes = (): IdClass[][] => {
    const inOrder = [...sums.keys()].sort((a, b) => (firstMs[a] ?? 0) - (firstMs[b] ?? 0));
    return [...groupBy(inOrder, (id) => openings[id]).values()].map((alike) => [
      ...groupBy(alike, (id) => sums[id]).values(),
    ]);
  };
  return { ids, count: numbers.size, classes };
}

/** Sets the weights of evenly spaced ids of each class, beginning with its first. */
function sample(classes: readonly IdClass[], leastRate: number, weights: Float64Array): void {
  const sizes = classes.map(({ length }) => length);
  const total = sumBy(sizes, (size) => size);
  const rate = Math.min(1, Math.max(leastRate, MIN_CHOSEN / total));
  const level = fairLevel(sizes, total * rate * RARE_SHARE);
  // Classes whose share of the sample is below one id take turns: their fractions add up until one is chosen.
  let carry = 0;
  for (const ids of classes) {
    const share = Math.max(ids.length * rate, Math.min(ids.length, level));
    const count = share >= 1 ? Math.round(share) : Math.floor(carry + share);
    if (share < 1) carry += share - count;
    for (let i = 0; i < count; i++)
      weights[ids[Math.floor((i * ids.length) / count)] ?? 0] = ids.length / (share < 1 ? share : count);
  }
}
