import { byTime, type Observation } from '../evidence/observation.ts';
import { resolveAliases } from './aliases.ts';
import { classifyLookups } from './failed-lookups.ts';
import type { Incarnations } from './incarnations.ts';
import { logGapsOf } from './log-gaps.ts';
import { memberListChanges } from './member-lists.ts';
import { type Observed, revised } from './observed.ts';
import { inferSubjects } from './subjects.ts';

/** The observations in time order, with subjects inferred for the records that name no known node. */
export function attributeObservations(observed: Observed, incarnations: Incarnations): Observation[] {
  const gaps = logGapsOf(observed, incarnations);
  const resolved = revised(observed, resolveAliases(observed, gaps));
  const classified = revised(resolved, classifyLookups(resolved, gaps));
  return [...inferSubjects(classified, gaps), ...memberListChanges(classified.observations)].sort(byTime);
}
