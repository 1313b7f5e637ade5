/**
 * The significance test for all features. A feature has a value in each unit (a run, a stretch of time or a
 * request), and each unit is bad or good. A flag is a feature with the values 0 and 1.
 *
 * A cut is a threshold on a feature's values, and gives a 2×2 table: bad or good, above or below. Each
 * feature is scored at its best cut, by how improbable that table is (as in Fisher's exact test). A feature
 * passes if shuffling the bad and good labels seldom gives any feature such a score. This corrects for the
 * search among many features and cuts.
 */

import { memoize } from '#common/collections';
import { sumBy } from '#common/counting';
import { seededRandom } from '#common/random';

/** The value of a feature in each unit, the bad ones first. NaN where it does not apply. */
export interface Column {
  readonly values: Float64Array;
  readonly family: Family;
}

export interface Cut {
  /** The negative logarithm of the probability of the table. */
  readonly score: number;
  /** The highest value below the cut and the lowest above it. */
  readonly below: number;
  readonly above: number;
  /** The share of the bad units that are above the cut, less that of the good ones. */
  readonly gap: number;
}

export interface TestResult {
  /** The best cut of each column. Undefined if the column has one value, or values in one group only. */
  readonly cuts: readonly (Cut | undefined)[];
  passes(column: number): boolean;
  /** The fewest bad units in which a flag that no good unit has would pass. Undefined if not even all would do. */
  readonly detectable: number | undefined;
}

/**
 * The chance of a false result in each family. Each is tested apart, since the many cuts of amounts and the many
 * interleavings would hide a flag that only a few failures have.
 */
const ALPHA = { flag: 0.015, amount: 0.015, interleaving: 0.005 };
export type Family = keyof typeof ALPHA;
const SHUFFLES = 400;
/** Beyond this many steps of shuffling, Bonferroni's bound is used. It is stricter, by little where there are many units. */
const MAX_STEPS = 150_000_000;
const EPSILON = 1e-9;

/** The units that have a value, from the lowest to the highest, and the positions at which the value changes. */
interface Ranking {
  readonly units: Uint16Array;
  readonly steps: Uint16Array;
}

export function testColumns(columns: readonly Column[], bad: number, good: number): TestResult {
  const scorer = new Scorer(bad + good);
  const isBad = Uint8Array.from({ length: bad + good }, (_, unit) => Number(unit < bad));
  const rankings = columns.map(({ values }) => rank(values));
  const limitOf = memoize((family: Family) =>
    limitFor(
      rankings.filter((_, i) => columns[i]?.family === family),
      ALPHA[family],
      isBad,
      scorer,
    ),
  );
  const cuts = rankings.map((ranking, i): Cut | undefined => {
    const score = scorer.best(ranking, isBad);
    const [below = 0, above = 0] = [scorer.step - 1, scorer.step].map(
      (at) => columns[i]?.values[ranking.units[at] ?? 0],
    );
    return score > EPSILON ? { score, below, above, gap: scorer.gap } : undefined;
  });
  const sizes = Array.from({ length: bad }, (_, i) => i + 1);
  return {
    cuts,
    passes: (i) => (cuts[i]?.score ?? 0) > limitOf(columns[i]?.family ?? 'flag') + EPSILON,
    detectable: sizes.find((size) => scorer.score(bad + good, bad, size, size) > limitOf('flag') + EPSILON),
  };
}

function rank(values: Float64Array): Ranking {
  const units = Uint16Array.from(values.keys())
    .filter((unit) => !Number.isNaN(values[unit]))
    .sort((a, b) => (values[a] ?? 0) - (values[b] ?? 0) || a - b);
  const steps = Uint16Array.from(units.keys()).filter(
    (i) => i > 0 && values[units[i] ?? 0] !== values[units[i - 1] ?? 0],
  );
  return { units, steps };
}

/** The score that chance exceeds with the probability `alpha`. */
function limitFor(all: readonly Ranking[], alpha: number, isBad: Uint8Array, scorer: Scorer): number {
  const alike = Map.groupBy(
    all,
    ({ units, steps }) => `${String.fromCharCode(...units)} ${String.fromCharCode(...steps)}`,
  );
  const rankings = [...alike.values()].flatMap((group) => (group[0]?.steps.length ? group[0] : []));
  const cuts = Math.max(
    1,
    sumBy(rankings, ({ steps }) => steps.length),
  );
  // The 2 is for the two tails. The 1 is a factor of e, since a tail is a few times as probable as its first
  // table.
  const bonferroni = Math.log((2 * cuts) / alpha) + 1;
  if (SHUFFLES * sumBy(rankings, ({ units }) => units.length) > MAX_STEPS) return bonferroni;
  // The seed is fixed, so that the same input gives the same answer.
  const [labels, random] = [isBad.slice(), seededRandom(0)];
  const maxima = Float64Array.from({ length: SHUFFLES }, () => {
    for (let i = labels.length - 1; i > 0; i--) {
      const j = Math.floor(random() * (i + 1));
      [labels[i], labels[j]] = [labels[j] ?? 0, labels[i] ?? 0];
    }
    return rankings.reduce((most, ranking) => Math.max(most, scorer.best(ranking, labels)), 0);
  }).sort();
  return Math.max(-Math.log(alpha), maxima[SHUFFLES - Math.floor(alpha * SHUFFLES)] ?? bonferroni);
}

class Scorer {
  /** The position and the gap of the cut that `best` found last. */
  step = 0;
  gap = 0;
  readonly #logFactorials: Float64Array;

  constructor(units: number) {
    this.#logFactorials = new Float64Array(units + 1);
    for (let i = 1; i <= units; i++) this.#logFactorials[i] = (this.#logFactorials[i - 1] ?? 0) + Math.log(i);
  }

  /**
   * The negative log of the chance that `inside` units, drawn from `all` of which `bad` are bad, include
   * exactly `badInside` bad ones.
   */
  score(all: number, bad: number, inside: number, badInside: number): number {
    return (
      this.#logChoose(all, inside) -
      this.#logChoose(bad, badInside) -
      this.#logChoose(all - bad, inside - badInside)
    );
  }

  best({ units, steps }: Ranking, isBad: Uint8Array): number {
    let [bad, badBelow, at, best] = [0, 0, 0, 0];
    for (let i = 0; i < units.length; i++) bad += isBad[units[i] ?? 0] ?? 0;
    for (let i = 0; i < steps.length; i++) {
      const step = steps[i] ?? 0;
      for (; at < step; at++) badBelow += isBad[units[at] ?? 0] ?? 0;
      const score = this.score(units.length, bad, step, badBelow);
      if (score <= best + EPSILON) continue;
      best = score;
      this.step = step;
      this.gap = (step - badBelow) / (units.length - bad) - badBelow / bad;
    }
    return best;
  }

  #logChoose(n: number, k: number): number {
    const logs = this.#logFactorials;
    return (logs[n] ?? 0) - (logs[k] ?? 0) - (logs[n - k] ?? 0);
  }
}
