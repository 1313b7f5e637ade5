import { type Case, type Observation, observationsOf, placeOf, placesOf } from '../case.ts';
import { takenToMean } from './taken-to-mean.ts';

/** What is only ever said of a fellow member. */
const OF_A_FELLOW = ['member-suspected', 'member-joined'];

/** Of a pair, one that loses or finds a member and names none means the other. */
export function nameOnlyFellow(input: Case): Case {
  const places = placesOf(observationsOf(input, OF_A_FELLOW).filter(({ named }) => named.length === 0));
  if (places.size === 0) return input;
  const name = (seen: Observation): Observation => {
    if (seen.named.length > 0 || !places.has(placeOf(seen))) return seen;
    const fellows = input.directory.nodes.filter(
      (node) => node !== seen.observer && node.cluster === seen.observer.cluster,
    );
    return fellows.length === 1 && !missesUnheard(input, seen)
      ? { ...takenToMean(seen, fellows[0]), named: fellows }
      : seen;
  };
  return { ...input, observations: input.observations.map(name) };
}

const SAME_LOSS_MS = 10_000;

/** Whether its stream misses one without a log just then: the two are no pair, but what is left of more. */
function missesUnheard(input: Case, { observer, timeMs }: Observation): boolean {
  const near = { observer, fromMs: timeMs - SAME_LOSS_MS, toMs: timeMs + SAME_LOSS_MS };
  return observationsOf(input, ['peer-unreachable', 'member-removed'], near).some(({ subjects }) =>
    subjects.some(({ streams }) => streams.length === 0),
  );
}
