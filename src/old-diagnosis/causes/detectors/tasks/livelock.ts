import { isFailureName } from '../../../../logs/fields/names.ts';
import { factsOf } from '../../../read/fact.ts';
import { MAX_BACKOFF_MS } from '../../../read/time-scales.ts';
import type { ClusterTimeline, FactOf } from '../../timeline/timeline.ts';
import { asNonspecific, type Candidate } from '../detector.ts';
import { fromFact } from '../fact-candidate.ts';
import { type StatedFault, statedFaults } from '../stated-fault.ts';

/** Nodes that stay busy and finish nothing. */
export function livelockCandidates(timeline: ClusterTimeline): Candidate[] {
  return [
    ...factsOf(timeline, 'no-progress').flatMap(stalledCounter),
    ...statedFaults(timeline, PROCESSING_TIMEOUT),
    // Work also stalls whenever something that it needs is unavailable.
    ...statedFaults(timeline, NO_PROGRESS).map(asNonspecific),
  ];
}

const NO_PROGRESS: StatedFault = {
  pattern: 'livelock',
  message: 'reported',
  signals: ['no-progress'],
  culprit: 'observer',
  minLines: 3,
};
/** Work that keeps exceeding its processing timeout. The gap is long because each round often takes minutes. */
const PROCESSING_TIMEOUT: StatedFault = {
  pattern: 'livelock',
  message: 'processing-timeout',
  signals: ['handled-too-slowly'],
  culprit: 'observer',
  minLines: 2,
  gapMs: MAX_BACKOFF_MS,
};

const ATTEMPTS = /attempt|try|trie[sd]|round|iter|loop|cycle|turn|step|pass|spin|conflict|abort/i;
const MIN_ATTEMPTS = 5;

/** The livelock candidate for a counter that grows while the counter of completed work does not. */
function stalledCounter(fact: FactOf<'no-progress'>): Candidate[] {
  const { field: growing, stuck, grownBy } = fact;
  if (grownBy < MIN_ATTEMPTS) return [];
  // Failures, waiting work and allocations add up without a loop.
  const countsAttempts = ATTEMPTS.test(growing) && !isFailureName(growing);
  return [
    {
      ...fromFact(fact, 'no-progress'),
      pattern: 'livelock',
      message: { id: 'stalled-counter', data: { growing, stuck, grownBy } },
      features: { countsAttempts },
      caveats: { nonspecific: !countsAttempts },
    },
  ];
}
