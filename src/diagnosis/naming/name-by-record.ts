import { type Case, observationsOf, placeOf } from '../case.ts';
import { CLOSED } from '../signal-groups.ts';

/** A closed connection whose wording names nobody is that to the peer of whom the same record says that it is lost. */
export function nameByRecord(input: Case): Case {
  const lost = new Map(
    observationsOf(input, ['peer-unreachable'])
      .filter(({ subjects }) => subjects.length === 1)
      .map((seen) => [placeOf(seen), seen.subjects]),
  );
  if (lost.size === 0) return input;
  const observations = input.observations.map((seen) => {
    const subjects = CLOSED.includes(seen.signal) && seen.subjects.length === 0 && lost.get(placeOf(seen));
    return subjects ? { ...seen, subjects } : seen;
  });
  return { ...input, observations };
}
