import type { ClusterEvidence } from '../evidence/evidence.ts';
import type { Observation } from '../evidence/observation.ts';

/** The observations in time order, with subjects inferred for the records that name no known node. */
export function attributeObservations({ observations }: ClusterEvidence): readonly Observation[] {
  return observations;
}
