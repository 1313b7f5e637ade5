/**
 * Folds several kinds of log line into one row of the answer, to save room. The row quotes one kind and only
 * counts the others. `answer/record-rows.ts` and `answer/whole-input.ts` pass in the changes that they list.
 *
 * Two things are folded: kinds with nearly the same words, and a banner, which is the ordinary lines that a
 * node logs only as it starts.
 */

import { distinct } from '#common/collections';
import type { KindLog } from '../run/run.ts';
import type { ChangeContext } from './behavior.ts';
import { byStart, type Change, firstRow, isBackground, isComplaint, isError } from './change.ts';
import type { Interest } from './relevance.ts';
import { likeness, wordsBeyond } from './wording.ts';

/** The kind that a row quotes, and the other kinds that the row only counts. */
export interface Fold {
  readonly change: Change;
  readonly others: readonly Change[];
  readonly isBanner?: boolean;
}

/** Kinds are near-duplicates from this `likeness` on: two kinds of 4 words each must share 3. */
const MIN_LIKENESS = 0.75;
/**
 * A fold needs 3 kinds. Two similar kinds take little room and keep their own rows, unless the second kind
 * has no word that the first lacks.
 */
const MIN_FOLDED = 3;
/** A leader is a kind that later kinds can be folded into. No page has room for more than 100 rows. */
const MAX_LEADERS = 100;
/** Kinds after the first 2,000 are not folded, which bounds the time. */
const MAX_COMPARED = 2_000;

/** Folds each kind into the first earlier kind that it resembles, and keeps the order. */
export function foldAlike(changes: readonly Change[]): Fold[] {
  const families = new Map<Change, Change[]>();
  const leaders: Change[] = [];
  for (const [i, change] of changes.entries()) {
    const leader = i < MAX_COMPARED ? leaders.find((other) => isNearDuplicate(other, change)) : undefined;
    families.set(change, []);
    if (leader !== undefined) families.get(leader)?.push(change);
    else if (leaders.length < MAX_LEADERS) leaders.push(change);
  }
  const folded = new Set<Change>();
  return [...families].flatMap(([change, alike]): Fold | [] => {
    if (folded.has(change)) return [];
    const others =
      alike.length + 1 >= MIN_FOLDED
        ? alike
        : alike.filter(({ log }) => wordsBeyond(log, change.log).length === 0);
    for (const other of others) folded.add(other);
    return { change, others };
  });
}

/** A different cause or status is a different failure, however long the message that they share. */
function isNearDuplicate(a: Change, b: Change): boolean {
  return (
    a.log.kind.status === b.log.kind.status &&
    isError(a) === isError(b) &&
    isBackground(a) === isBackground(b) &&
    a.log.isKnownProblem === b.log.isKnownProblem &&
    likeness(a.log, b.log) >= MIN_LIKENESS &&
    causeOf(a.log) === causeOf(b.log)
  );
}

/**
 * The words of a kind's cause, without repeats, since an aggregate error may repeat a cause any number of
 * times.
 */
function causeOf({ kind }: KindLog): string {
  return distinct((kind.cause ?? kind.exception ?? '').split(/\W+/).filter(Boolean)).join(' ');
}

/** Folds the lines of each node's start-up banner into the earliest line, and keeps the order. */
export function foldBanners(
  { run, phaseOf }: ChangeContext,
  changes: readonly Change[],
  { fit }: Interest,
): Fold[] {
  const isBanner = (change: Change): boolean =>
    !isComplaint(change) && fit(change.log) === 0 && change.rows.every((row) => phaseOf(row) === 'start-up');
  const groups = Map.groupBy(changes, (change) => (isBanner(change) ? run.nodeOf(firstRow(change)) : change));
  return [...groups.values()].flatMap((group): Fold[] => {
    const [change, ...others] = group.toSorted(byStart);
    return change !== undefined && group.length >= MIN_FOLDED
      ? [{ change, others, isBanner: true }]
      : group.map((member) => ({ change: member, others: [] }));
  });
}
