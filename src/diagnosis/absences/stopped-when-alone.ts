import { type Case, observationsOf } from '../case.ts';
import type { Absence } from './absences.ts';
import { lostOthersBefore } from './lost-others-before.ts';

const JUST_BEFORE_MS = 2_000;

/**
 * Whether a process ended just after it had waited in vain for fellows who missed it too: it was cut off first, and fenced
 * itself, as a minority does that must not serve. Its end then does not explain that it was missed.
 */
export function stoppedWhenAlone(input: Case, { node, fromMs }: Absence): boolean {
  const lastWords = { observer: node, fromMs: fromMs - JUST_BEFORE_MS, toMs: fromMs };
  return (
    observationsOf(input, ['connection-timeout'], lastWords).length > 0 &&
    lostOthersBefore(input, node, { fromMs, toMs: fromMs })
  );
}
