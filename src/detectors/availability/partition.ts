import type { ClusterTimeline } from '../../timeline/timeline.ts';
import type { Candidate } from '../detector.ts';

export function partitionCandidates(_timeline: ClusterTimeline): Candidate[] {
  return [];
}
