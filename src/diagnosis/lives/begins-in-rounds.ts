import { FIRST_LINES, FIRST_LINES_AGAIN } from '../../scan/unworded-excerpt.ts';
import { LONGEST_TRY_MS } from '../../scan/words-before.ts';
import type { Observation } from '../case.ts';
import { GAP_MS, SURE_FIRST } from './first-lines-again.ts';

/** Two starts may be somebody's restarts. */
const FAILED_TRIES = 2;
/** A program that is run by a timer begins anew at that pace from its first line on. */
const TIMES_LONGER = 3;

/**
 * Whether a record is the first of one of the starts of a crash loop, in whatever words: a log that had run for long begins
 * anew several times, writes as many lines each time, the last of them of trouble, and falls silent until the next.
 */
export function beginsInRounds(own: readonly Observation[], seen: Observation | undefined): boolean {
  if (seen?.signal !== FIRST_LINES_AGAIN) return false;
  const ofKind = own.filter(({ file, templateId }) => file === seen.file && templateId === seen.templateId);
  const opening = ofKind.find(({ signal }) => signal === FIRST_LINES);
  const tries = ofKind.filter(({ signal }) => signal === FIRST_LINES_AGAIN);
  const [first, second] = tries;
  if (opening === undefined || first === undefined || second === undefined) return false;
  if (first.timeMs - opening.timeMs < (second.timeMs - first.timeMs) * TIMES_LONGER) return false;
  const failed = tries.filter((one, i) => hasFailed(one, tries[i + 1], second.position - first.position));
  return failed.length >= FAILED_TRIES && failed.length >= tries.length - FAILED_TRIES;
}

function hasFailed(one: Observation, next: Observation | undefined, lines: number): boolean {
  const lastMs = next?.previous?.timeMs;
  if (next === undefined || lastMs === undefined) return false;
  return (
    lines > SURE_FIRST &&
    next.position - one.position === lines &&
    next.before === undefined &&
    lastMs - one.timeMs <= LONGEST_TRY_MS &&
    next.timeMs - lastMs >= GAP_MS
  );
}
