/** Ranks what all sources have against the components. */

import type { Period } from '../../common/interval.ts';
import type { Difference } from '../../requests/difference.ts';
import { rankSuspects, type Suspect } from '../../requests/suspects.ts';
import type { Run } from '../run/run.ts';

const MAX_SUSPECTS = 3;

/** @param incident the period of what the verdict tells */
export function findSuspects(
  run: Run,
  differences: readonly Difference[],
  incident: Period | undefined,
): Suspect[] {
  const focus = { endMs: run.period?.endMs ?? Infinity, episode: incident };
  return rankSuspects(differences, run.loaded.inputs.map, focus).slice(0, MAX_SUSPECTS);
}
