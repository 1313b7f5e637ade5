import { isProblem } from '../../../logs/event.ts';
import type { Node } from '../../../system/node.ts';
import type { ClusterEvidence } from '../nodes/evidence.ts';
import { type Observation, ObservationIndex } from './observation.ts';

/** The evidence with its observations indexed: the input of every part of the timeline. */
export interface Observed extends Omit<ClusterEvidence, 'observations'> {
  readonly observations: ObservationIndex;
}

/** The same evidence with other observations, given in time order. */
export function withObservations(
  evidence: Omit<ClusterEvidence, 'observations'>,
  observations: readonly Observation[],
): Observed {
  return { ...evidence, observations: new ObservationIndex(observations) };
}

/** Like `withObservations`, but keeps the index if the observations are the same. */
export function revised(observed: Observed, observations: readonly Observation[]): Observed {
  const { all } = observed.observations;
  const isSame = observations.length === all.length && observations.every((one, i) => one === all[i]);
  return isSame ? observed : withObservations(observed, observations);
}

/** Whether a line is an error or fatal. */
export function isError({ level }: Observation): boolean {
  return level === 'error' || level === 'fatal';
}

/** Whether a line is a record's first and at info level or below. Later lines may be unrelated runtime output. */
export function isInfo({ level, head }: Observation): boolean {
  return level !== undefined && !isProblem(level) && head === undefined;
}

/** The node that wrote a line and the first node that it names. */
export function endsOf({ observer, subjects }: Observation): Node[] {
  return [observer, ...subjects.slice(0, 1)];
}
