import { contains, type Period } from '../../../common/interval.ts';
import type { Node } from '../../../system/node.ts';
import { isInMaintenance } from '../../lifecycle/maintenance.ts';
import { excerptOf } from '../../read/excerpt.ts';
import { CLOCK_TOLERANCE_MS, QUIET_GAP_MS } from '../../read/time-scales.ts';
import { type Attempt, countAttempts, type WorkerPool } from '../../work/claims/pool.ts';
import type { ClusterTimeline } from '../timeline/timeline.ts';
import { type Candidate, citeLine, type Detector, type EvidenceLine, WEIGHT } from './detector.ts';
import { nodesNamed } from './fact-candidate.ts';
import type { Note } from './note.ts';

/** A worker that is up and logs no error, but takes no part in the work while its peers do all of it. */
export const idleWorker: Detector = {
  id: 'idle-worker',
  patterns: ['byzantine-silent-failure'],
  detect: (timeline) =>
    timeline.pools.flatMap((pool) =>
      nodesNamed(timeline, pool.workers).flatMap((node) =>
        idlePeriods(timeline, pool, node).flatMap((idle) => candidateOf(timeline, pool, node, idle)),
      ),
    ),
};

/** An idle period lasts at least this many times as long as a typical task. */
const MIN_TASK_LENGTHS = 10;
/** At its earlier share of the work, the worker would have completed at least this many tasks meanwhile. */
const MIN_MISSED_TASKS = 8;
/** It logs at least this many other records meanwhile. */
const MIN_RECORDS = 2;

/** The long periods in which a worker mentions no task of its pool. */
function idlePeriods(
  timeline: ClusterTimeline,
  { timesIn, usualMs, untilMs = -Infinity }: WorkerPool,
  { name }: Node,
): Period[] {
  const endMs = Math.min(timeline.endMs, untilMs);
  const times = timesIn(name);
  return times
    .map((startMs, i) => ({ startMs, endMs: times[i + 1] ?? endMs }))
    .filter((period) => period.endMs - period.startMs >= Math.max(QUIET_GAP_MS, MIN_TASK_LENGTHS * usualMs));
}

function candidateOf(timeline: ClusterTimeline, pool: WorkerPool, node: Node, idle: Period): Candidate[] {
  const done = pool.attempts.filter(({ outcome }) => outcome === 'done');
  const before = done.filter(({ last }) => last.timeMs <= idle.startMs);
  const meanwhile = done.filter(({ worker, last }) => worker !== node.name && contains(idle, last.timeMs));
  const share = before.filter(({ worker }) => worker === node.name).length / Math.max(1, before.length);
  // A worker that did all the work before has handed over to a standby.
  if (
    share === 1 ||
    share * countAttempts(meanwhile) < MIN_MISSED_TASKS ||
    !looksHealthy(timeline, node, idle)
  )
    return [];
  const last = pool.attempts.findLast(
    ({ worker, taken }) => worker === node.name && taken.timeMs <= idle.startMs,
  );
  const holdsTask = last !== undefined && (last.outcome === 'open' || last.last.timeMs >= idle.endMs);
  const peers = nodesNamed(
    timeline,
    meanwhile.map(({ worker }) => worker),
  );
  const peer = peers.find(({ name }) => name === meanwhile.at(-1)?.worker);
  return [
    {
      pattern: 'byzantine-silent-failure',
      message: { id: 'idle-worker', data: { count: countAttempts(meanwhile), task: holdsTask && last.id } },
      culprits: [node],
      affected: peers,
      interval: { startMs: idle.startMs, endMs: idle.endMs < timeline.endMs ? idle.endMs : undefined },
      evidence: [
        ...citeAttempt(last, node, 'last-task'),
        ...(peer ? citeAttempt(meanwhile.at(-1), peer, 'peer-works') : []),
      ],
      support: meanwhile.length,
      features: { holdsTask },
    },
  ];
}

/** Whether a node keeps logging during a period, with no error from or about it and no planned work. */
function looksHealthy(
  { activity, observations, maintenance }: ClusterTimeline,
  node: Node,
  idle: Period,
): boolean {
  const range = { fromMs: idle.startMs - CLOCK_TOLERANCE_MS, toMs: idle.endMs - CLOCK_TOLERANCE_MS };
  const lines = [
    ...observations.find('any', { ...range, observer: node }),
    ...observations.find('any', { ...range, subject: node }),
  ];
  return (
    (activity.get(node)?.count(idle.startMs + CLOCK_TOLERANCE_MS, range.toMs) ?? 0) >= MIN_RECORDS &&
    !isInMaintenance(maintenance, node, (idle.startMs + idle.endMs) / 2) &&
    !lines.some(
      ({ tone, signal }) => (tone === 'bad' && signal !== 'no-progress') || signal === 'planned-maintenance',
    )
  );
}

function citeAttempt(attempt: Attempt | undefined, node: Node, note: Note): EvidenceLine[] {
  const record = attempt?.last.record;
  return citeLine(record && excerptOf(record.file, record.event), node, WEIGHT.key, note);
}
