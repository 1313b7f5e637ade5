import { type Case, observationsOf, placeOf, placesOf } from '../case.ts';
import { UNREACHABLE } from '../signal-groups.ts';

/** Who finds no address for a peer has not tried to reach it: whatever else such a record says, it is no testimony of that peer. */
export function withoutFailedLookups(input: Case): Case {
  const lookups = placesOf(observationsOf(input, ['dns-failure']));
  if (lookups.size === 0) return input;
  const observations = input.observations.filter(
    (seen) => !(UNREACHABLE.includes(seen.signal) && lookups.has(placeOf(seen))),
  );
  return { ...input, observations };
}
