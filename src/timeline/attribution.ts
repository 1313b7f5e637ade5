import type { ClusterEvidence } from '../evidence/evidence.ts';
import { byTime, type Observation, ObservationIndex } from '../evidence/observation.ts';
import { resolveAliases } from './aliases.ts';
import { placeBanners } from './banner-times.ts';
import { classifyLookups } from './failed-lookups.ts';
import { logGapsOf } from './log-gaps.ts';
import { memberListChanges } from './member-lists.ts';
import type { Observed } from './observed.ts';
import { inferSubjects } from './subjects.ts';

/** The observations in time order, with subjects inferred for the records that name no known node. */
export function attributeObservations(evidence: ClusterEvidence): readonly Observation[] {
  const indexed = (observations: readonly Observation[]): Observed => ({
    ...evidence,
    observations: new ObservationIndex(observations),
  });
  const timed = indexed(placeBanners(indexed(evidence.observations)));
  const gaps = logGapsOf(timed);
  const resolved = indexed(resolveAliases(timed, gaps));
  const classified = indexed(classifyLookups(resolved, gaps));
  return [...inferSubjects(classified, gaps), ...memberListChanges(classified.observations)].sort(byTime);
}
