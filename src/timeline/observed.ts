import type { ClusterEvidence } from '../evidence/evidence.ts';
import { type Observation, ObservationIndex } from '../evidence/observation.ts';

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
