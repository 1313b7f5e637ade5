import { type Case, type Observation, observationsOf } from '../case.ts';
import { UNREACHABLE } from '../signal-groups.ts';

const BESIDE_MS = 100;

/** Whether a record beside one that names nobody says whom its stream just lost: then there is nothing to guess. */
export function isNamedBeside(input: Case, { observer, timeMs }: Observation): boolean {
  const beside = { observer, fromMs: timeMs - BESIDE_MS, toMs: timeMs + BESIDE_MS };
  return observationsOf(input, UNREACHABLE, beside).some(({ subjects }) => subjects.length > 0);
}
