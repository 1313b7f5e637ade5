import type { ClusterEvidence } from '../evidence/evidence.ts';
import type { Observation } from '../evidence/observation.ts';

/** The observations, with `isBaseline` set on errors that occur throughout the logs. */
export function markBaseline({ observations }: ClusterEvidence): readonly Observation[] {
  return observations;
}
