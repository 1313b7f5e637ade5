/** What the ids that begin with the same step usually go on to do. */

import { groupBy, maxBy, tally } from '../../../common/collections.ts';
import type { Step } from './lines.ts';
import { type Family, MIN_IDS, type Story } from './stories.ts';

export interface Cohort {
  readonly family: Family;
  /** The ids that begin alike, in the order in which they begin. */
  readonly stories: readonly Story[];
  /** The steps that nearly all of the first ids take, in their usual order. */
  readonly path: readonly Step[];
}

export interface Routine extends Cohort {
  /** The last step of the path that an id takes only once. */
  readonly closing: Step;
}

/** A step is usual if this share of the ids takes it. */
export const USUAL = 0.8;
/** Chance alone gives a run that is this unlikely in one of a thousand sorts of id. */
const SIGNIFICANT = 0.001;

export function cohortsOf(family: Family): Cohort[] {
  const cohorts = [...groupBy(family.stories, ({ steps }) => steps[0] && openingOf(steps[0])).values()];
  return cohorts.flatMap((stories): Cohort | [] => {
    if (stories.length < MIN_IDS) return [];
    const first = earliest(stories);
    const having = tally(first.flatMap(({ steps }) => [...new Set(steps)]));
    const isUsual = (step: Step): boolean => (having.get(step) ?? 0) >= USUAL * first.length;
    const paths = first.map(({ steps }) => [...new Set(steps)].filter(isUsual));
    const model = maxBy(paths, ({ length }) => length) ?? [];
    const byEnd = groupBy(
      paths.filter(({ length }) => length === model.length),
      (own) => own.at(-1),
    );
    const path = maxBy(byEnd.values(), ({ length }) => length)?.[0] ?? [];
    // An id that begins several times names a user or an object, and not a piece of work.
    return isTakenOnce(first, ({ steps }) => steps[0]) ? { family, stories, path } : [];
  });
}

/** Undefined if the ids of a cohort have no usual end. */
export function routineOf(cohort: Cohort): Routine | undefined {
  const first = earliest(cohort.stories);
  const closing = cohort.path.findLast((step) => isTakenOnce(first, () => step));
  if (!closing || closing.isSetback || first.some(({ steps }) => steps[0] === closing)) return undefined;
  return { ...cohort, closing };
}

/** Whether it is usual for some ids not to repeat a step. */
function isTakenOnce(stories: readonly Story[], stepOf: (story: Story) => Step | undefined): boolean {
  const repeats = (story: Story): boolean => story.steps.filter((step) => step === stepOf(story)).length > 1;
  return stories.filter(repeats).length <= (1 - USUAL) * stories.length;
}

/** The first two words of a step, which `New ticket from chat` and `New ticket from email` share. */
function openingOf({ text }: Step): string {
  return text.split(' ', 2).join(' ');
}

/** The first ids. They show what is usual, since a fault may hit all later ones. */
export function earliest<Item>(items: readonly Item[]): readonly Item[] {
  return items.slice(0, Math.max(MIN_IDS / 2, items.length / 4));
}

/**
 * Whether some ids crowd in one period, and are not scattered over all: the chance that as many positions drawn at
 * random lie as close together is negligible. Ids from the very start do not count, since nothing before shows the usual.
 * @param positions ascending, among `total` ids in the order in which they begin
 */
export function isCrowded(positions: readonly number[], total: number): boolean {
  const [first = 0, last = 0] = [positions[0], positions.at(-1)];
  if (first < MIN_IDS / 2) return false;
  const width = last - first + 1;
  let chance = total - width + 1;
  for (let i = 0; i < positions.length && chance > 0; i++) chance *= (width - i) / (total - i);
  return positions.length >= 3 && chance < SIGNIFICANT;
}

/** The positions of the items that pass a test. */
export function positionsOf<Item>(items: readonly Item[], test: (item: Item) => boolean): number[] {
  return items.flatMap((item, position) => (test(item) ? position : []));
}
