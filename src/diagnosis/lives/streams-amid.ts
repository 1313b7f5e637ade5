import { isRequest } from '../../logs/is-request.ts';
import { FIRST_LINES } from '../../scan/unworded-excerpt.ts';
import { type Observation, observationsOf, placeOf, placesOf } from '../case.ts';
import { SURE_FIRST } from './first-lines-again.ts';
import { HAS_RUN } from './has-run.ts';

/** The streams whose log is cut out of a life or is one of requests, or that speak up amid their node's log: that their first lines come again says nothing. */
export function streamsAmid(own: readonly Observation[]): Set<string> {
  const amid = placesOf(observationsOf({ observations: own }, ['peer-unreachable', ...HAS_RUN]));
  const firsts = observationsOf({ observations: own }, [FIRST_LINES])
    .filter(({ untimed }) => !untimed)
    .toReversed();
  const first = new Map(firsts.map((seen) => [seen.stream, seen]));
  const isAmid = (seen: Observation): boolean =>
    amid.has(placeOf(seen)) ||
    isRequest(seen) ||
    [...first.values()].some(
      ({ file, position }) => file === seen.file && position + SURE_FIRST < seen.position,
    );
  return new Set([...first].flatMap(([stream, seen]) => (isAmid(seen) ? stream : [])));
}
