/** Tasks that two workers hold at once. */

import { groupBy, maxBy } from '../../../common/collections.ts';
import type { DoubleClaim, IdAnomaly } from './anomaly.ts';
import { does, type Lines, type Step } from './lines.ts';
import { partOf } from './repeats.ts';
import { isCrowded, positionsOf } from './routine.ts';
import type { Family, Story } from './stories.ts';
import { means } from './vocabulary.ts';

/** If more of the tasks go to several workers, and have from the start, then they are shared on purpose. */
const MAX_SHARED = 0.5;
/** The search for two claims is quadratic in the rows of a task. One with more is in a loop, or no task. */
const MAX_ROWS = 200;

export function findTwoOwners(lines: Lines, family: Family): IdAnomaly[] {
  if (!family.isWork) return [];
  const claimed = family.stories.filter(({ steps }) => steps.some(isClaim));
  const all = claimed.flatMap((story) => doubleClaimOf(lines, story) ?? []);
  const byStep = groupBy(all, ({ row }) => lines.stepOf(row));
  const [step, cases = []] = maxBy(byStep, ([, own]) => own.length) ?? [];
  if (step === undefined) return [];
  const having = claimed.filter(({ steps }) => steps.includes(step));
  const contested = new Set(cases.map(({ story }) => story));
  const positions = positionsOf(having, (story) => contested.has(story));
  const isShared = cases.length > MAX_SHARED * having.length && !isCrowded(positions, having.length);
  // A claim excludes other workers by its wording, however many tasks have two.
  if (isShared && !does(step, 'claim')) return [];
  return [{ type: 'two-owners', family, step, cases, among: having.length, isFailure: true }];
}

function isClaim(step: Step): boolean {
  return does(step, 'claim', 'take', 'start') && !step.isSetback && !does(step, 'finish', 'release');
}

/**
 * Two workers take the same step for the same part of a task, nothing ends the first one's turn in between, and both go
 * on to finish it. A worker that is refused, or that takes over from a dead one, is therefore no second owner.
 */
function doubleClaimOf(lines: Lines, story: Story): DoubleClaim | undefined {
  const { rows, steps } = story;
  if (rows.length > MAX_ROWS || steps.some((step) => step.actions.has('share'))) return undefined;
  const finishes = (owner: string, from: number): boolean =>
    steps.some((step, i) => i > from && isResult(step) && ownerOf(lines, rows[i] ?? 0) === owner);
  const holders = new Map<Step, number>();
  for (const [i, step] of steps.entries()) {
    if (does(step, 'finish', 'fail', 'release', 'expire', 'retry', 'reset')) holders.clear();
    if (!isClaim(step)) continue;
    const [earlier, row = 0] = [holders.get(step), rows[i]];
    holders.set(step, row);
    if (earlier === undefined || partOf(lines, earlier) !== partOf(lines, row)) continue;
    const [first, second] = [ownerOf(lines, earlier), ownerOf(lines, row)];
    if (first && second && first !== second && finishes(first, i) && finishes(second, i))
      return { story, earlier, row, owners: [first, second] };
  }
  return undefined;
}

function isResult(step: Step): boolean {
  return does(step, 'finish', 'effect') && !step.isSetback;
}

/** The worker that a row names, or else its writer. */
function ownerOf(lines: Lines, row: number): string | undefined {
  const writer = lines.run.nodeOf(row).name;
  const workers = lines
    .layoutOf(row)
    .fields.filter((field) => means(field, 'worker') && !means(field, 'unrelated'));
  return workers.map((field) => lines.textOf(row, field)).findLast((name) => name !== writer) ?? writer;
}
