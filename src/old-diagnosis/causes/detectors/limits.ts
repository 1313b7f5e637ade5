import type { Signal } from '../../../catalog/patterns/names.ts';
import { contains } from '../../../common/interval.ts';
import { factsOf } from '../../read/fact.ts';
import { AFTERMATH_MS, QUIET_GAP_MS, SETTLE_MS } from '../../read/time-scales.ts';
import type { Observation } from '../../records/observations/observation.ts';
import type { ClusterTimeline } from '../timeline/timeline.ts';
import type { Detector } from './detector.ts';
import { exitsDuring, type StatedFault, type StatedSpell, statedFaults } from './stated-fault.ts';

/** A server or a machine has no connections, descriptors or workers left. */
const CONNECTIONS: StatedFault = {
  pattern: 'connection-exhaustion',
  message: 'no-connections',
  signals: ['connections-exhausted'],
  recovery: ['overload-relieved'],
  culprit: 'origin',
  features: (stated, timeline) => ({ exited: exitsDuring(stated, timeline) }),
};

/** A client cannot get a connection from its own pool. */
const POOL: StatedFault = {
  pattern: 'connection-exhaustion',
  message: 'pool-empty',
  signals: ['pool-exhausted'],
  recovery: ['overload-relieved'],
  culprit: 'origin',
  features: (stated, timeline) => ({ serverUnreachable: cannotConnect(stated, timeline) }),
};

const FIXED_LIMIT: StatedFault = {
  pattern: 'limit-reached',
  message: 'fixed-limit',
  signals: ['limit-reached'],
  culprit: 'origin',
  gapMs: AFTERMATH_MS,
};

/** Rate-limited calls. The callers of one server share a spell, because a limit belongs to an account. */
const RATE_LIMIT: StatedFault = {
  pattern: 'limit-reached',
  message: 'rate-limit',
  signals: ['rate-limited'],
  culprit: ({ subjects }) => subjects[0],
  minLines: 8,
  features: (stated, timeline) => ({ backlog: fallsBehind(stated, timeline) }),
};

const CONNECT_FAILED: readonly Signal[] = [
  'connection-timeout',
  'connection-refused',
  'no-route',
  'dns-failure',
];

/** Connections, pools, quotas and rate limits that are used up. */
export const limits: Detector = {
  id: 'limits',
  patterns: ['connection-exhaustion', 'limit-reached'],
  detect: (timeline) => [
    ...statedFaults(timeline, CONNECTIONS),
    ...statedFaults(timeline, POOL),
    ...statedFaults(timeline, FIXED_LIMIT),
    ...statedFaults(timeline, RATE_LIMIT),
  ],
};

/** Whether connections to a pool's server fail, which also exhausts it. An unnamed server is taken to be a database. */
function cannotConnect({ spell: [first] }: StatedSpell, { observations }: ClusterTimeline): boolean {
  const isSameServer = ({ observer, subjects }: Observation): boolean =>
    first.subjects.length > 0
      ? observer === first.observer && subjects.some((node) => first.subjects.includes(node))
      : observer.kind === undefined && subjects.some(({ kind }) => kind === 'database');
  return observations
    .find(CONNECT_FAILED, { fromMs: first.timeMs - QUIET_GAP_MS, toMs: first.timeMs + SETTLE_MS })
    .some(isSameServer);
}

/** Whether work queues up at a caller while it is throttled. */
function fallsBehind({ spell }: StatedSpell, timeline: ClusterTimeline): boolean {
  return factsOf(timeline, 'queue').some((queue) =>
    spell.some(
      ({ observer, timeMs }) =>
        contains(queue, timeMs) && queue.paces.some(({ stream }) => stream === observer.name),
    ),
  );
}
