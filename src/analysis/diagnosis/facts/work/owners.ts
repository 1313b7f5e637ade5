/**
 * Finds tasks that two workers hold at once, as when a lock or a lease fails. A claim is a log line in which
 * a worker claims, takes or starts a task. A step is a type of line, and a family is all ids of one type.
 */

import { maxBy } from '#common/collections';
import { once } from '#common/once';
import { isClockName } from '#formats/logs/fields/names';
import type { DoubleClaim, IdAnomaly } from './anomaly.ts';
import { type Family, MIN_IDS, type WorkItem } from './items.ts';
import { does, type Lines, type WorkStep } from './lines.ts';
import { partOf } from './repeats.ts';
import { isCrowded, positionsOf } from './routine.ts';
import { type Action, means } from './vocabulary.ts';

/**
 * If more than this share of the tasks go to several workers, and have from the start, they are shared on
 * purpose.
 */
const MAX_SHARED = 0.5;
/** Hardly any lease is this short, so a second claim within this time is no takeover. */
const SHORTEST_LEASE_MS = 5_000;

export function findTwoOwners(lines: Lines, family: Family): IdAnomaly[] {
  const claimed = family.items.filter(({ steps }) => steps.some(isClaim));
  const all = claimed.flatMap((item) => doubleClaimOf(lines, item) ?? []);
  const byStep = Map.groupBy(all, ({ row }) => lines.layoutOf(row).step);
  const [step, cases = []] = maxBy(byStep, ([, stepCases]) => stepCases.length) ?? [];
  if (step === undefined) return [];
  const having = claimed.filter(({ steps }) => steps.includes(step));
  const contested = new Set(cases.map(({ item }) => item));
  const positions = positionsOf(having, (item) => contested.has(item));
  const isShared = cases.length > MAX_SHARED * having.length && !isCrowded(positions, having.length);
  // A claim excludes other workers however many tasks have two, unless each worker numbers its own tasks.
  const isOwnNumbering = having.length >= MIN_IDS && having[0]?.field.isNumber;
  if (isShared && (isOwnNumbering || !does(step, 'claim'))) return [];
  const isFailure = cases.some(({ isConcurrent }) => isConcurrent);
  return [{ type: 'two-owners', family, step, cases, among: having.length, isFailure }];
}

function isClaim(step: WorkStep): boolean {
  return does(step, 'claim', 'take', 'start') && !step.isSetback && !does(step, 'finish', 'release');
}

/**
 * Finds two workers that take the same step for the same part of a task, where nothing ends the first
 * worker's turn in between and neither is rejected. Two cases are weaker, and count only if both workers also
 * finish the task: the step is a mere start, or it takes a task whose id is a plain number, which two jobs
 * may share.
 */
function doubleClaimOf(lines: Lines, item: WorkItem): DoubleClaim | undefined {
  const { table } = lines.run;
  const { rows, steps } = item;
  if (steps.some((step) => step.actions.has('share'))) return undefined;
  const lastSteps = once(() => new Map(rows.map((row, i) => [ownerOf(lines, row), i])));
  const holders = new Map<WorkStep, number>();
  for (const [i, step] of steps.entries()) {
    if (does(step, 'finish', 'fail', 'release', 'expire', 'retry', 'reset')) holders.clear();
    if (!isClaim(step) || isReplicatedWrite(lines, item, rows[i] ?? 0)) continue;
    const [earlier, row = 0] = [holders.get(step), rows[i]];
    holders.set(step, row);
    if (earlier === undefined || partOf(lines, earlier) !== partOf(lines, row)) continue;
    const [first, second] = [ownerOf(lines, earlier), ownerOf(lines, row)];
    if (!first || !second || first === second) continue;
    const ends = [first, second].map((owner) => lastSteps().get(owner) ?? 0);
    const endsWith = (...anyOf: Action[]): number =>
      ends.filter((end) => end > i && does(steps[end] ?? step, ...anyOf)).length;
    const isExclusive = does(step, 'claim') || (does(step, 'take') && !item.field.isNumber);
    if (endsWith('reject') > 0 || (!isExclusive && endsWith('finish', 'effect') < 2)) continue;
    const isConcurrent = (ends[0] ?? 0) > i || table.timeOf(row) - table.timeOf(earlier) < SHORTEST_LEASE_MS;
    return { item, earlier, row, owners: [first, second], isConcurrent };
  }
  return undefined;
}

/** Replicas may write one value at once, even to assign it, if the writes carry vector clocks or are merged later. */
function isReplicatedWrite(lines: Lines, { steps }: WorkItem, row: number): boolean {
  const { step, wording, fields } = lines.layoutOf(row);
  if (!does(step, 'write') || does(step, 'claim')) return false;
  const names = [...wording.split(' '), ...fields.flatMap(({ label }) => label.split('.'))];
  return names.some(isClockName) || steps.some((other) => does(other, 'merge'));
}

/** The worker that a row names, or else its writer. */
function ownerOf(lines: Lines, row: number): string | undefined {
  const writer = lines.run.nodeOf(row).name;
  const workers = lines
    .layoutOf(row)
    .fields.filter((field) => means(field, 'worker') && !means(field, 'unrelated'));
  return workers.map((field) => lines.textOf(row, field)).findLast((name) => name !== writer) ?? writer;
}
