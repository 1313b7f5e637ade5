/** Kinds that take one row together: near-duplicates, and the lines of a start-up banner. */

import { distinct } from '#common/collections';
import type { KindLog } from '../run/run.ts';
import type { ChangeContext } from './behavior.ts';
import { byStart, type Change, firstRow, isBackground, isComplaint, isError } from './change.ts';
import type { Interest } from './relevance.ts';
import { likeness, wordsBeyond } from './wording.ts';

/** A kind that is quoted, and those that its row only counts. */
export interface Fold {
  readonly change: Change;
  readonly others: readonly Change[];
  readonly isBanner?: boolean;
}

/** Kinds are near-duplicates from this likeness of their words. */
const MIN_LIKENESS = 0.75;
/** Fewer kinds than this take little room, and the words that set them apart are best read in place. */
const MIN_FOLDED = 3;
/** No page has room for more rows, so later kinds are only compared with these. */
const MAX_LEADERS = 100;
const MAX_COMPARED = 2_000;

/** Folds each kind into the first one that it resembles. The order stays. */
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

/** The words of a kind's cause, each once, since an error that joins several may repeat one any number of times. */
function causeOf({ kind }: KindLog): string {
  return distinct((kind.cause ?? kind.exception ?? '').split(/\W+/).filter(Boolean)).join(' ');
}

/** Folds the ordinary lines that a node logs only as it starts into the first of them. The order stays. */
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
