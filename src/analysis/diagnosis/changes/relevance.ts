/** Orders changes by how much a reader needs them, and so that the first few differ from each other. */

import { maxBy } from '#common/collections';
import type { KindLog } from '../run/run.ts';
import type { ChangeContext } from './behavior.ts';
import { type Behavior, type Change, firstRow, isBackground, isComplaint, isError } from './change.ts';
import { likeness, stemsOf } from './wording.ts';

/** What the order depends on besides the changes. */
export interface Interest {
  readonly lead: Change | undefined;
  readonly onsetMs: number | undefined;
  /** The nodes of the first suspect. */
  readonly suspected: ReadonlySet<string | undefined>;
  fit(log: KindLog): number;
}

/** The terms of a score are on the scale of error score, where an error has 2.5. */
const NOVELTY: Partial<Record<Behavior, number>> = {
  new: 3,
  failing: 3,
  surge: 2,
  untimed: 1.5,
  early: 0.5,
  usual: -2,
};
const WORTH = {
  knownProblem: 1,
  suspect: 1,
  nearOnset: 2,
  symptom: 2.5,
  wordless: -3,
  sameWords: -6,
  sameMoment: -0.4,
  crowd: -2,
};
/** No page has room for more. The others keep the order of their scores. */
const MAX_VARIED = 40;
const MAX_COMPARED = 300;

export function byRelevance(
  context: ChangeContext,
  changes: readonly Change[],
  interest: Interest,
): Change[] {
  const { run, axis } = context;
  const scored = changes
    .map((change) => ({ change, score: scoreOf(context, change, interest) }))
    .sort((a, b) => b.score - a.score);
  const momentOf = (change: Change): string =>
    `${run.nodeOf(firstRow(change)).name} ${axis.bucketAt(change.period?.startMs ?? 0)}`;
  const pool = new Set(
    scored
      .slice(0, MAX_COMPARED)
      .map((entry) => ({ ...entry, moment: momentOf(entry.change), likeness: 0, crowd: 0 })),
  );
  const chosen = new Set<Change>();
  while (chosen.size < MAX_VARIED) {
    const best = maxBy(
      pool,
      (entry) => entry.score + WORTH.sameWords * entry.likeness ** 2 + Math.max(WORTH.crowd, entry.crowd),
    );
    if (best === undefined) break;
    pool.delete(best);
    chosen.add(best.change);
    for (const other of pool) {
      other.likeness = Math.max(other.likeness, likeness(best.change.log, other.change.log));
      if (other.moment === best.moment) other.crowd += WORTH.sameMoment;
    }
  }
  return [...chosen, ...scored.flatMap(({ change }) => (chosen.has(change) ? [] : change))];
}

function scoreOf(
  { run, axis }: ChangeContext,
  change: Change,
  { lead, onsetMs, suspected, fit }: Interest,
): number {
  if (change === lead) return Infinity;
  const { behavior, log, rows, period } = change;
  const buckets =
    period && onsetMs !== undefined ? Math.abs(period.startMs - onsetMs) / (axis.widthMs || 1) : Infinity;
  const frequency = Math.min(1, Math.log10(rows.length) / 2);
  return (
    log.errorScore +
    (log.isKnownProblem ? WORTH.knownProblem : 0) +
    (NOVELTY[behavior] ?? 0) +
    (suspected.has(run.nodeOf(firstRow(change)).name) ? WORTH.suspect : 0) +
    WORTH.symptom * fit(log) +
    (isBackground(change) ? 0 : WORTH.nearOnset / (1 + buckets / 2)) +
    // A complaint tells more if it is frequent, above all an error, and an ordinary line if it is rare.
    (isComplaint(change) ? (isError(change) ? 3 : 1) * frequency : -frequency / 2) +
    (stemsOf(log).size < 2 ? WORTH.wordless : 0)
  );
}
