import type { ClusterEvidence } from '../evidence/evidence.ts';
import type { ObservationIndex } from '../evidence/observation.ts';

/** The evidence once subjects are inferred and baseline noise is marked: the input of every part of the timeline. */
export interface Observed extends Omit<ClusterEvidence, 'observations'> {
  readonly observations: ObservationIndex;
}
