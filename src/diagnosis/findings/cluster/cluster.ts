/** Names the facts about a cluster. */

import type { Observed } from '../../observed.ts';
import type { Finding } from '../finding.ts';
import { nameDowntimes } from './downtimes.ts';
import { nameLeaderships } from './leaderships.ts';
import { nameLosses } from './losses.ts';

export function clusterFaults(observed: Observed): Finding[] {
  const absences = [...nameDowntimes(observed), ...nameLosses(observed)];
  return [...absences, ...nameLeaderships(observed, absences)];
}
