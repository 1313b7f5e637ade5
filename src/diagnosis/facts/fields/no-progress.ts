import { memoize } from '../../../common/collections.ts';
import { isIdName, isProgressName } from '../../../logs/fields/names.ts';
import { firstAndLast } from '../excerpt.ts';
import type { NoProgressFact } from '../fact.ts';
import type { Column } from './column.ts';
import type { SeriesBin } from './series.ts';

const MIN_STEPS = 6;
const MIN_GROWTH = 6;
/** A new process has completed nothing yet. Zero completions count as a stall only after this many attempts. */
const MIN_FIRST_ATTEMPTS = 20;
const MIN_DURATION_MS = 5000;
/** The number of bins outside the stall that must show both counters growing together. */
const MIN_IN_STEP = 15;

/**
 * Finds the largest stall in which one counter of a template grows while another, which should grow with it, stays
 * constant.
 */
export function findNoProgress(
  stream: string,
  templateId: number,
  columns: readonly Column[],
): NoProgressFact[] {
  const counters = columns.filter((column) => column.series !== undefined && column.role !== 'duration');
  let best: NoProgressFact | undefined;
  if (counters.length < 2) return [];
  const binsOf = memoize(({ series }: Column) => (series && series.size >= MIN_STEPS ? series.bins() : []));
  // An unnamed number could mean anything.
  const holding = counters.filter((column) => column.label !== '' && mayHold(binsOf(column)));
  for (const growing of holding.length > 0 ? counters : []) {
    if (isProgressName(growing.name) || growing.series === undefined) continue;
    const bins = binsOf(growing);
    if (bins.length < MIN_STEPS) continue;
    for (const stuck of holding) {
      if (stuck === growing) continue;
      const others = new Map(binsOf(stuck).map((bin) => [bin.startMs, bin]));
      // Task ids also rise, and a code next to them stays constant: `task 17 is done (5)`.
      const mayCountTries = growing.label !== '' && !isIdName(growing.name);
      const fact = longestStall(bins, others, mayCountTries && isProgressName(stuck.name));
      if (fact === undefined || (best !== undefined && best.grownBy >= fact.grownBy)) continue;
      const excerpts = growing.series.linesBetween(fact.startMs, fact.endMs, 6);
      const shared = {
        stream,
        templateId,
        growing: growing.label,
        stuck: stuck.label,
        excerpts,
        contrasts: firstAndLast(excerpts, stream),
      };
      best = { kind: 'no-progress', ...shared, ...fact };
    }
  }
  return best === undefined ? [] : [best];
}

/** Whether enough bins have one and the same value for a stall. This rules out most pairs of columns cheaply. */
function mayHold(bins: readonly SeriesBin[]): boolean {
  const counts = new Map<number, number>();
  return bins.some(({ min, max }) => {
    if (min !== max) return false;
    const count = (counts.get(max) ?? 0) + 1;
    counts.set(max, count);
    return count >= MIN_STEPS;
  });
}

type Stall = Pick<NoProgressFact, 'startMs' | 'endMs' | 'grownBy'>;

/** The longest run of bins in which `growing` rises while the other counter keeps one value. */
function longestStall(
  growing: readonly SeriesBin[],
  others: ReadonlyMap<number, SeriesBin>,
  isProgress: boolean,
): Stall | undefined {
  let best: SeriesBin[] = [];
  let run: SeriesBin[] = [];
  let held: number | undefined;
  let together = 0;
  let outside = 0;
  let previous: { bin: SeriesBin; other: SeriesBin } | undefined;
  // If only one counter resets, because its owner restarted, the other is ahead until it catches up.
  let caughtUpAt = Number.NEGATIVE_INFINITY;
  /** The other value rises and falls on its own, so it is an amount per step and not a total. */
  let isAmount = false;
  for (const bin of growing) {
    const other = others.get(bin.startMs);
    if (other === undefined) continue;
    const rises = previous === undefined || bin.last > previous.bin.last;
    if (previous !== undefined && rises) {
      outside++;
      if (other.last > previous.other.last) together++;
    }
    const falls = previous !== undefined && bin.min < previous.bin.max;
    const otherFalls = previous !== undefined && other.min < previous.other.max;
    if (otherFalls && !falls) isAmount = true;
    if (previous !== undefined && falls)
      caughtUpAt =
        otherFalls && !isAmount ? Number.NEGATIVE_INFINITY : Math.max(caughtUpAt, previous.bin.max);
    const isBehind = bin.last < caughtUpAt;
    if (other.min !== other.max || other.max !== held || falls || !rises || isBehind) {
      if (run.length > best.length) best = run;
      run = [];
    }
    held = other.min === other.max ? other.max : undefined;
    if (held !== undefined && !isBehind) run.push(bin);
    previous = { bin, other };
  }
  if (run.length > best.length) best = run;
  const first = best[0];
  const last = best.at(-1);
  if (first === undefined || last === undefined || best.length < MIN_STEPS) return undefined;
  const grownBy = last.last - first.first;
  const inStep = together >= MIN_IN_STEP && together >= 0.8 * (outside - best.length);
  const hasBegun = (others.get(first.startMs)?.max ?? 0) > 0 || grownBy >= MIN_FIRST_ATTEMPTS;
  if (grownBy < MIN_GROWTH || last.lastMs - first.firstMs < MIN_DURATION_MS) return undefined;
  if (!(isProgress && hasBegun) && !inStep) return undefined;
  return { startMs: first.firstMs, endMs: last.lastMs, grownBy };
}
