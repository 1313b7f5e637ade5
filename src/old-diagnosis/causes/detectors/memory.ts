import { contains } from '../../../common/interval.ts';
import { factsOf } from '../../read/fact.ts';
import { AFTERMATH_MS, QUIET_GAP_MS } from '../../read/time-scales.ts';
import { isAboutChildProcess } from '../../records/observations/observation.ts';
import type { ClusterTimeline, FactOf } from '../timeline/timeline.ts';
import { type Candidate, cite, citeFact, type Detector, ramp, WEIGHT } from './detector.ts';
import { pairsOf } from './fact-candidate.ts';
import { exitsDuring, type StatedFault, statedFaults } from './stated-fault.ts';

type Growth = FactOf<'growth'>;

const EXHAUSTED: StatedFault = {
  pattern: 'memory-exhaustion',
  message: 'out-of-memory',
  signals: ['out-of-memory', 'oom-killed', 'memory-pressure'],
  recovery: ['memory-relieved'],
  culprit: 'origin',
  gapMs: AFTERMATH_MS,
  accepts: (line) => !isAboutChildProcess(line),
  features: (stated, timeline) => ({
    allocationFailed: stated.spell.some(({ signal }) => signal !== 'memory-pressure'),
    exited: exitsDuring(stated, timeline),
  }),
};

const MEMORY_FIELD = /heap|rss|mem|alloc|resident/i;
/** Matches the fields of a garbage-collected heap, which grows to several times its live size between collections. */
const HEAP_FIELD = /heap/i;
const MEGABYTES_FIELD = /mi?b$/i;
/** The least growth of a leak: its factor, its share of upward movement, and a size above that of a filling cache. */
const MIN_GROWTH = { factor: 1.5, monotone: 0.75, megabytes: 16 };
/** The growth factor that scores in full. */
const CLEAR_FACTOR = 12;
/** Growth below this factor and within this time of a start is warm-up, not a leak. */
const WARM_UP = { factor: 3, withinMs: 2 * AFTERMATH_MS };
/** The longest assumed time between garbage collections. Shorter growth of a heap may be garbage. */
const COLLECTION_INTERVAL_MS = 5 * AFTERMATH_MS;

/** Processes that ran out of memory, and memory use that only grows. */
export const memory: Detector = {
  id: 'memory',
  patterns: ['memory-exhaustion', 'memory-leak'],
  detect: (timeline) => [
    ...statedFaults(timeline, EXHAUSTED).map((candidate) => datedByPeers(candidate, timeline)),
    ...factsOf(timeline, 'growth')
      .filter((growth) => isMemoryGrowth(growth) && !isWarmUp(growth, timeline))
      .map((growth) => leakOf(growth, timeline)),
  ],
};

/** Dates an exit without timestamped evidence by the first loss of contact, as the record before it may be old. */
function datedByPeers(candidate: Candidate, { outages }: ClusterTimeline): Candidate {
  const { culprits, interval, evidence, features } = candidate;
  if (!features.exited || evidence.some(({ timeMs }) => timeMs !== undefined)) return candidate;
  const loss = outages
    .flatMap(({ losses }) => losses)
    .find(({ subject, timeMs }) => culprits.includes(subject) && contains(interval, timeMs));
  if (loss === undefined) return candidate;
  return {
    ...candidate,
    interval: { ...interval, startMs: loss.timeMs },
    evidence: [...evidence, cite(loss.line, WEIGHT.context)],
  };
}

function isMemoryGrowth({ field, from, to, monotone, inBytes }: Growth): boolean {
  const unitsPerMegabyte = inBytes ? 1e6 : Number(MEGABYTES_FIELD.test(field));
  return (
    MEMORY_FIELD.test(field) &&
    from > 0 &&
    to > from * MIN_GROWTH.factor &&
    monotone > MIN_GROWTH.monotone &&
    to - from >= MIN_GROWTH.megabytes * unitsPerMegabyte
  );
}

function isWarmUp({ node, from, to, startMs, endMs }: Growth, { incarnations }: ClusterTimeline): boolean {
  return (
    to < from * WARM_UP.factor &&
    (incarnations.get(node) ?? []).some(
      (run) => run.startLine && run.startMs <= startMs && endMs - run.startMs < WARM_UP.withinMs,
    )
  );
}

function leakOf(growth: Growth, timeline: ClusterTimeline): Candidate {
  const { node, field, from, to, perMinute, inBytes, monotone, startMs, endMs, fellBack } = growth;
  const exited = (timeline.incarnations.get(node) ?? []).some(
    (run) => run.ending !== 'running' && Math.abs(run.endMs - endMs) <= QUIET_GAP_MS,
  );
  const ranOut = timeline.observations.has(EXHAUSTED.signals, { observer: node, fromMs: startMs });
  const hasLeveledOff = timeline.endMs - endMs > 2 * AFTERMATH_MS;
  return {
    pattern: 'memory-leak',
    message: { id: 'growth', data: { field, from, to, perMinute, inBytes } },
    culprits: [node],
    affected: [],
    interval: { startMs, endMs: fellBack || hasLeveledOff ? endMs : undefined },
    evidence: citeFact(growth, WEIGHT.key),
    pairs: pairsOf(growth, 'growth'),
    features: {
      growth: ramp(to / from, MIN_GROWTH.factor, CLEAR_FACTOR),
      monotone: ramp(monotone, MIN_GROWTH.monotone, 1),
      betweenCollections: HEAP_FIELD.test(field) && endMs - startMs < COLLECTION_INTERVAL_MS,
      freed: fellBack && !exited,
    },
    caveats: { endUnconfirmed: hasLeveledOff && !fellBack, isRisk: !exited && !ranOut },
  };
}
