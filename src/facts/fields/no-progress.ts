import { firstAndLast } from '../excerpt.ts';
import type { NoProgressFact } from '../fact.ts';
import type { Column } from './column.ts';
import { isIdName, isProgressName } from './names.ts';
import type { SeriesBin } from './series.ts';

const MIN_STEPS = 6;
const MIN_GROWTH = 6;
/** What begins has completed nothing yet: so many attempts without any completion before are too many for that. */
const MIN_FIRST_ATTEMPTS = 20;
const MIN_DURATION_MS = 5000;
/** Bins outside the stretch that show both counters growing together. */
const MIN_IN_STEP = 15;

/** Stretches in which one counter of a kind of record grows while another, that should grow with it, stands still. */
export function findNoProgress(
  stream: string,
  templateId: number,
  columns: readonly Column[],
): NoProgressFact[] {
  const counters = columns.filter((column) => column.series !== undefined && column.role !== 'duration');
  let best: NoProgressFact | undefined;
  for (const growing of counters) {
    const bins = growing.series?.bins() ?? [];
    if (bins.length < MIN_STEPS) continue;
    for (const stuck of counters) {
      if (stuck === growing || stuck.series === undefined || isProgressName(growing.name)) continue;
      // A number that nothing names may stand for anything.
      if (stuck.label === '') continue;
      const others = new Map(stuck.series.bins().map((bin) => [bin.startMs, bin]));
      // Numbers of tasks rise as well, and a code beside them stays: `task 17 is done (5)`.
      const mayCountTries = growing.label !== '' && !isIdName(growing.name);
      const fact = longestStall(bins, others, mayCountTries && isProgressName(stuck.name));
      if (fact === undefined || (best !== undefined && best.grownBy >= fact.grownBy)) continue;
      const excerpts = growing.series?.linesBetween(fact.startMs, fact.endMs, 6) ?? [];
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

type Stall = Pick<NoProgressFact, 'startMs' | 'endMs' | 'grownBy'>;

/** The longest run of bins over which `growing` never falls and mostly rises while the other keeps one value. */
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
  // Where one counter alone begins anew (its owner restarted), the other is ahead of it until it has caught up.
  let caughtUpAt = Number.NEGATIVE_INFINITY;
  /** The other goes up and down by itself: it counts what was done at each step. */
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
