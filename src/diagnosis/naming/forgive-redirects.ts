import { type Case, type Observation, observationsOf, placeOf, placesOf } from '../case.ts';

/** Both ends of a connection that one of them closes tell of it so close together. */
const AT_ONCE_MS = 100;

/**
 * Without what a replica and its source say of their connection where the replica was given another source: it turns to
 * that one in the same moment, and the old one notices at once. One that is dead, stands still or is cut off could not.
 */
export function forgiveRedirects(input: Case): Case {
  const forgiven = placesOf(
    observationsOf(input, ['replication-broken']).flatMap((lost) => redirectOf(input, lost)),
  );
  if (forgiven.size === 0) return input;
  return { ...input, observations: input.observations.filter((seen) => !forgiven.has(placeOf(seen))) };
}

/** The records of both ends, if the loss is that of a redirect. */
function redirectOf(input: Case, lost: Observation): Observation[] {
  const { observer: replica, subjects, timeMs } = lost;
  const [source] = subjects;
  // Times to the second do not tell a moment.
  if (source === undefined || lost.untimed || timeMs % 1_000 === 0) return [];
  const moment = { fromMs: timeMs - AT_ONCE_MS, toMs: timeMs + AT_ONCE_MS };
  const turnsAway = observationsOf(input, ['connection-attempt'], { ...moment, observer: replica }).some(
    (seen) => seen.timeMs >= timeMs && seen.subjects.length > 0 && !seen.subjects.includes(source),
  );
  const noticed = observationsOf(input, ['peer-unreachable'], { ...moment, observer: source }).find((seen) =>
    seen.subjects.includes(replica),
  );
  const waited = observationsOf(input, ['connection-timeout'], moment).length > 0;
  return turnsAway && noticed && !waited ? [lost, noticed] : [];
}
