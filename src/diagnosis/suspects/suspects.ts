/** Ranks what all sources have against the components. */

import type { Period } from '../../common/interval.ts';
import type { Difference } from '../../requests/difference.ts';
import { rankSuspects, type Suspect } from '../../requests/suspects.ts';
import type { Incident } from '../changes/incident.ts';
import type { Run } from '../run/run.ts';

const MAX_SUSPECTS = 3;
/** Every run has differences below this score, such as a little more memory. They do not explain an incident. */
const MIN_SCORE = 0.1;
/** A suspect with less than this share of the first one's score is left out. */
const MIN_SHARE_OF_FIRST = 0.25;
/** A suspect with this share of the first one's score is as likely. */
const TIE = 0.95;

/** Of equally likely suspects, the one that the verdict is about comes first. */
export function findSuspects(
  run: Run,
  differences: readonly Difference[],
  { period, failure }: Incident,
): Suspect[] {
  const focus = { endMs: lastTime(run, differences, period), episode: period };
  const ranked = rankSuspects(differences, run.loaded.inputs.map, focus);
  const told = ranked.findIndex(
    ({ component, score }) => component === failure?.nodes[0] && score >= TIE * (ranked[0]?.score ?? 0),
  );
  // A request is told by the node that answers it, which is the last to be suspected.
  if (told > 0 && failure?.topic !== 'requests') ranked.unshift(...ranked.splice(told, 1));
  const minScore = Math.max(MIN_SCORE, MIN_SHARE_OF_FIRST * (ranked[0]?.score ?? 0));
  // A fault that several components share names them all, separated by commas.
  const isNamedBefore = ({ component }: Suspect, i: number): boolean =>
    ranked
      .slice(0, i)
      .some((earlier) => [earlier.component, ...earlier.component.split(', ')].includes(component));
  return ranked
    .filter((suspect, i) => suspect.score >= minScore && !isNamedBefore(suspect, i))
    .slice(0, MAX_SUSPECTS);
}

/** The latest time that is known of the input. Spans and metrics may go on after the logs, or come without any. */
function lastTime(run: Run, differences: readonly Difference[], incident: Period | undefined): number {
  return differences.reduce(
    (latestMs, { period }) => Math.max(latestMs, period?.endMs ?? period?.startMs ?? latestMs),
    Math.max(run.period?.endMs ?? 0, incident?.endMs ?? 0),
  );
}
