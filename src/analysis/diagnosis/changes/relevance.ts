/**
 * Orders the changes (one per kind of log line) for the answer, so that the most useful lines come first.
 * `answer/record-rows.ts` and `answer/fields.ts` use the order.
 *
 * Each change gets a score. The changes are then picked one at a time, with a penalty for resembling an
 * earlier pick, so that the first rows do not all say the same.
 */

import { maxBy } from '#common/collections';
import type { KindLog } from '../run/run.ts';
import type { ChangeContext } from './behavior.ts';
import { type Behavior, type Change, firstRow, isBackground, isComplaint, isError } from './change.ts';
import { likeness, stemsOf } from './wording.ts';

/** What the order depends on besides the changes. */
export interface Interest {
  /** The change that leads the incident, which always comes first. */
  readonly lead: Change | undefined;
  readonly onsetMs: number | undefined;
  /** The nodes of the first suspect. */
  readonly suspected: ReadonlySet<string | undefined>;
  fit(log: KindLog): number;
}

/**
 * What each behavior adds to a score. All terms are on the scale of the error score, where an error has 2.5.
 */
const NOVELTY: Partial<Record<Behavior, number>> = {
  new: 3,
  failing: 3,
  surge: 2,
  untimed: 1.5,
  early: 0.5,
  usual: -2,
};
const SCORE_TERMS = {
  /** The line states a problem that the catalog knows. */
  knownProblem: 1,
  /** The first record is from a node of the first suspect. */
  suspect: 1,
  /** In full at the onset of the incident, half at 2 buckets from the onset, and a quarter at 6. */
  nearOnset: 2,
  /** Multiplied by the fit to the user's symptom, from 0 to 1. */
  symptom: 2.5,
  /** The line has fewer than 2 words. */
  wordless: -3,
  /** Multiplied by the square of the greatest likeness to an earlier pick: a likeness of 0.5 costs 1.5. */
  sameWords: -6,
  /** For each earlier pick that began on the same node and in the same bucket. */
  sameNodeAndBucket: -0.4,
  /** The limit on the sum of the `sameNodeAndBucket` penalties, which 5 picks reach. */
  crowdPenalty: -2,
};
/**
 * Only the first 40 places are picked with penalties, since no page shows more. The rest are in order of
 * score.
 */
const MAX_VARIED = 40;
/** The picks are made among the 300 changes with the best scores. */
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
  const nodeAndBucketOf = (change: Change): string =>
    `${run.nodeOf(firstRow(change)).name} ${axis.bucketAt(change.period?.startMs ?? 0)}`;
  const pool = new Set(
    scored.slice(0, MAX_COMPARED).map((entry) => ({
      ...entry,
      nodeAndBucket: nodeAndBucketOf(entry.change),
      likeness: 0,
      crowdPenalty: 0,
    })),
  );
  const chosen = new Set<Change>();
  while (chosen.size < MAX_VARIED) {
    const best = maxBy(
      pool,
      (entry) =>
        entry.score +
        SCORE_TERMS.sameWords * entry.likeness ** 2 +
        Math.max(SCORE_TERMS.crowdPenalty, entry.crowdPenalty),
    );
    if (best === undefined) break;
    pool.delete(best);
    chosen.add(best.change);
    for (const other of pool) {
      other.likeness = Math.max(other.likeness, likeness(best.change.log, other.change.log));
      if (other.nodeAndBucket === best.nodeAndBucket) other.crowdPenalty += SCORE_TERMS.sameNodeAndBucket;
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
    (log.isKnownProblem ? SCORE_TERMS.knownProblem : 0) +
    (NOVELTY[behavior] ?? 0) +
    (suspected.has(run.nodeOf(firstRow(change)).name) ? SCORE_TERMS.suspect : 0) +
    SCORE_TERMS.symptom * fit(log) +
    (isBackground(change) ? 0 : SCORE_TERMS.nearOnset / (1 + buckets / 2)) +
    // A frequent complaint tells more, above all a frequent error. An ordinary line tells more if it is rare.
    (isComplaint(change) ? (isError(change) ? 3 : 1) * frequency : -frequency / 2) +
    (stemsOf(log).size < 2 ? SCORE_TERMS.wordless : 0)
  );
}
