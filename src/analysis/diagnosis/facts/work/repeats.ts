/**
 * Finds ids, such as orders, that take a step twice which other ids take once (a double charge), and ids that
 * are stuck in a loop. A step is a type of log line, and the closing step is the one that usually finishes an
 * id.
 */

import { maxBy, memoize, tally } from '#common/collections';
import type { CasePair, IdAnomaly } from './anomaly.ts';
import { MIN_IDS, rowsAt, type WorkItem } from './items.ts';
import { does, type Lines, type WorkStep } from './lines.ts';
import { EXCEPTIONAL, earliest, isCrowded, positionsOf, type Routine, USUAL } from './routine.ts';

/**
 * If more than this share of the ids repeat a step, and have from the start, then that is how the system
 * works.
 */
const MAX_SCATTERED = 0.2;
/**
 * Schedulers run a task again now and then, as when its result is lost with a node, so one or two reruns are
 * not enough.
 */
const MIN_RERUNS = 3;
/** Ordinary retries give up after three to five attempts. */
const MIN_ROUNDS = 8;
/** A loop has this many times the rounds of any usual id. */
const LOOP_FACTOR = 4;

/**
 * Only steps with an effect count, such as `charged`, `completed` or the one that closes a routine. Any retry repeats the
 * steps before them.
 */
export function findRepeated(lines: Lines, { family, closing }: Routine): IdAnomaly[] {
  const having = new Map<WorkStep, WorkItem[]>();
  for (const item of family.items)
    for (const step of new Set(item.steps))
      if (step === closing || isDoneOnce(step)) having.getOrInsert(step, []).push(item);
  const found = [...having].flatMap(([step, items]): IdAnomaly | [] => {
    if (items.length < MIN_IDS) return [];
    const rowLists = items.map((item) => rowsAt(item, step));
    const positions = positionsOf(rowLists, ({ length }) => length > 1);
    const hasOnset = isCrowded(positions, items.length);
    if (positions.length > MAX_SCATTERED * items.length && !hasOnset) return [];
    const cases = items.flatMap((item, i): CasePair | [] => {
      const [earlier, row] = rowLists[i] ?? [];
      if (earlier === undefined || row === undefined) return [];
      return isSameWork(lines, item, earlier, row) ? { item, earlier, row } : [];
    });
    // If over a fifth of the repeats prove harmless, such as those for different parts of a task, the rest
    // may be harmless too.
    if (cases.length === 0 || cases.length < USUAL * positions.length) return [];
    const isFailure = family.isWork && (hasOnset || does(step, 'effect'));
    const isRerun = family.isWork && cases.length >= MIN_RERUNS && isDoneOnce(step);
    if (!isFailure && !isRerun && positions.length > EXCEPTIONAL * items.length) return [];
    return { type: 'repeated', family, step, cases, among: items.length, isFailure };
  });
  // Work that is done again repeats several steps, and only one is reported. A step with an effect counts
  // double.
  const rank = ({ step, cases }: IdAnomaly): number => cases.length * (does(step, 'effect') ? 2 : 1);
  return [maxBy(found, rank) ?? []].flat();
}

function isDoneOnce(step: WorkStep): boolean {
  return !step.isSetback && (does(step, 'effect') || (does(step, 'finish') && !does(step, 'write', 'read')));
}

/** False for a line that is written twice, for different parts of a task, and for work that was reopened in between. */
function isSameWork(lines: Lines, item: WorkItem, earlier: number, row: number): boolean {
  const { table } = lines.run;
  if (table.timeOf(earlier) === table.timeOf(row) && table.stream[earlier] === table.stream[row])
    return false;
  const between = item.steps.slice(item.rows.indexOf(earlier), item.rows.indexOf(row));
  return !between.some((step) => does(step, 'reset')) && partOf(lines, earlier) === partOf(lines, row);
}

/** What a row says about the part of a task that it is about. */
export function partOf(lines: Lines, row: number): string {
  return `${lines.layoutOf(row).wording} ${lines.keyOf(row, 'part', 'task', 'step', 'progress', 'percent')}`;
}

/** Ids that take a step far more often than the finished ones, and do not finish. A long job that ends is no loop. */
export function findLooping(lines: Lines, { family, closing }: Routine): IdAnomaly[] {
  if (closing === undefined) return [];
  const { items } = family;
  const finished = earliest(items.filter(({ steps }) => steps.includes(closing)));
  const usualOf = memoize((step: WorkStep) =>
    finished.reduce((most, item) => Math.max(most, rowsAt(item, step).length), 0),
  );
  const loops = items.flatMap((item) => {
    if (item.rows.length < MIN_ROUNDS || item.steps.includes(closing)) return [];
    const [step = closing, times = 0] = maxBy(tally(item.steps), ([, count]) => count) ?? [];
    if (times < Math.max(MIN_ROUNDS, LOOP_FACTOR * usualOf(step))) return [];
    // A step that finished ids lack, or one that counts parts or progress, may be a long job at work.
    const rows = rowsAt(item, step);
    const rounds = new Set(rows.map((row) => partOf(lines, row)));
    const isStuck = rounds.size * 2 < times && (usualOf(step) > 0 || step.isSetback);
    return isStuck && !step.actions.has('negate') ? { item, row: rows[1] ?? 0, step, times } : [];
  });
  const [first] = loops;
  if (first === undefined) return [];
  const { step, times } = first;
  const cases = loops.filter((loop) => loop.step === step);
  const among = items.length;
  return [{ type: 'looping', family, step, cases, among, times, usual: usualOf(step), isFailure: true }];
}
