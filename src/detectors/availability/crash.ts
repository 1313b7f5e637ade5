import type { ClusterTimeline } from '../../timeline/timeline.ts';
import type { Candidate } from '../detector.ts';

export function crashCandidates(_timeline: ClusterTimeline): Candidate[] {
  return [];
}
