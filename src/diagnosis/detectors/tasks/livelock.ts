import { distinct } from '../../../common/collections.ts';
import { isFailureName } from '../../../logs/fields/names.ts';
import { type FactOf, factsOf } from '../../evidence/evidence.ts';
import { MAX_BACKOFF_MS, overlap } from '../../evidence/time.ts';
import { lineCount } from '../../timeline/spells.ts';
import type { ClusterTimeline } from '../../timeline/timeline.ts';
import { arePeers } from '../../topology/node.ts';
import { asNonspecific, type Candidate, citeLine, ramp, WEIGHT } from '../detector.ts';
import { fromFact, nodesNamed } from '../fact-candidate.ts';
import { type StatedFault, statedFaults } from '../stated-fault.ts';

/** Nodes that stay busy and finish nothing. */
export function livelockCandidates(timeline: ClusterTimeline): Candidate[] {
  return [
    ...factsOf(timeline, 'no-progress').flatMap(stalledCounter),
    ...factsOf(timeline, 'handed-back').flatMap((fact) => handoffLoop(timeline, fact)),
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
/** Each round lasts as long as the processing timeout, which is often minutes. */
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
/** The number of handoffs that may be ordinary routing, and the number that leaves no doubt. */
const HANDOFFS = { few: 10, many: 100 };
/** Work that moves between services was retried, not handed back, if this share of its lines are retries. */
const RETRY_SHARE = 0.1;

/** A counter of attempts grows while the counter of completed work does not. */
function stalledCounter(fact: FactOf<'no-progress'>): Candidate[] {
  const { growing, stuck, grownBy } = fact;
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

/** Two nodes or services pass the same work items back and forth. */
function handoffLoop(timeline: ClusterTimeline, fact: FactOf<'handed-back'>): Candidate[] {
  const { node, ids, times, sides, startMs, endMs } = fact;
  const evidence = sides
    .flat()
    .flatMap(({ stream, excerpts }) =>
      nodesNamed(timeline, [stream]).flatMap((writer) =>
        excerpts.flatMap((line) => citeLine(line, writer, WEIGHT.key)),
      ),
    );
  const culprits = distinct(evidence.map((line) => line.node));
  if (culprits.length < 2) return [];
  const retries = timeline.observations
    .find(['retry', 'retries-exhausted', 'redelivery'], { fromMs: startMs, toMs: endMs })
    .filter(({ observer }) => culprits.includes(observer));
  const areInterchangeable = culprits.every((other) => other === node || arePeers(other, node));
  return [
    {
      pattern: 'livelock',
      message: { id: 'handoff-loop', data: { ids, times } },
      culprits,
      affected: [],
      interval: { startMs, endMs },
      evidence,
      support: times,
      features: {
        many: ramp(times, HANDOFFS.few, HANDOFFS.many),
        severalItems: ids > 1,
        retried: lineCount(retries) > (areInterchangeable ? 0 : times * RETRY_SHARE),
        duringDowntime: timeline.downtime.some((down) => down.kind === 'exit' && overlap(down, fact)),
      },
      caveats: { nonspecific: true },
    },
  ];
}
