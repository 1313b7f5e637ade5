import type { ClusterTimeline } from '../../timeline/timeline.ts';
import type { Candidate } from '../detector.ts';

export function pauseCandidates(_timeline: ClusterTimeline): Candidate[] {
  return [];
}
