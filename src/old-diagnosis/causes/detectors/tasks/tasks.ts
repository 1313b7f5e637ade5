import type { Detector } from '../detector.ts';
import { livelockCandidates } from './livelock.ts';
import { ownershipCandidates } from './ownership.ts';
import { poisonCandidates } from './poison.ts';

/** Work that workers or agents share: done twice, abandoned, impossible to finish, or going in circles. */
export const tasks: Detector = {
  id: 'tasks',
  patterns: ['task-double-claim', 'orphaned-task', 'poison-message', 'livelock'],
  detect: (timeline) => [
    ...ownershipCandidates(timeline),
    ...poisonCandidates(timeline),
    ...livelockCandidates(timeline),
  ],
};
