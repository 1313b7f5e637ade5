import type { Signal } from '../../../catalog/patterns/names.ts';
import { groupBy } from '../../../common/collections.ts';
import { contains } from '../../../common/interval.ts';
import { arePeers, type Node } from '../../../system/node.ts';
import { isInMaintenance } from '../../lifecycle/maintenance.ts';
import { factsOf } from '../../read/fact.ts';
import { MAX_BACKOFF_MS, MIN_OUTAGE_MS, QUIET_GAP_MS, TIMEOUT_MS } from '../../read/time-scales.ts';
import { placesOf } from '../../records/nodes/evidence.ts';
import type { Observation } from '../../records/observations/observation.ts';
import { endOf, lastOf, rangeOf, type Spell, spellsOf } from '../../records/observations/spells.ts';
import type { ClusterTimeline, FactOf } from '../timeline/timeline.ts';
import { asNonspecific, type Candidate, citeAll, type Detector, ramp, WEIGHT } from './detector.ts';
import { fromFact } from './fact-candidate.ts';
import { type StatedFault, type StatedSpell, statedFaults } from './stated-fault.ts';

/** Replicas that fall behind or differ, writes that are discarded, and reads that return outdated data. */
export const replication: Detector = {
  id: 'replication',
  patterns: ['replication-lag', 'snapshot-loop', 'state-divergence', 'lost-update', 'stale-read'],
  detect: (timeline) => [
    // Any fault of a replica, its source or the link between them delays replication.
    ...statedFaults(timeline, LAG).map(asNonspecific),
    ...[LOG_PURGED, REPLAY_STOPPED, DIVERGED, DISCARDED_WRITES, STALE_READS].flatMap((fault) =>
      statedFaults(timeline, fault),
    ),
    ...resyncLoops(timeline),
    ...factsOf(timeline, 'stale-version').map(staleVersions),
  ],
};

const LAG: StatedFault = {
  pattern: 'replication-lag',
  message: 'behind',
  signals: ['replication-lag', 'replication-broken'],
  recovery: ['replication-resumed'],
  culprit: 'subject',
  minLines: 2,
  features: ({ spell }, timeline) => ({
    lagReported: spell.some(({ signal }) => signal === 'replication-lag'),
    peerRestarting: isPeerRestarting(timeline, spell),
  }),
};

const LOG_PURGED: StatedFault = {
  pattern: 'replication-lag',
  message: 'log-purged',
  signals: ['log-removed'],
  culprit: 'observer',
  features: (stated, timeline) => ({ caughtUp: resumesAtOnce(timeline, stated) }),
};

/** A replica that stopped applying changes. It still receives them, so its source may notice nothing. */
const REPLAY_STOPPED: StatedFault = {
  pattern: 'replication-lag',
  message: 'replay-stopped',
  signals: ['replay-stopped', 'writes-locked'],
  recovery: ['replication-resumed'],
  culprit: 'observer',
};

const DIVERGED: StatedFault = {
  pattern: 'state-divergence',
  message: 'diverged',
  signals: ['replication-diverged'],
  culprit: divergedNode,
  features: (stated, timeline) => ({
    stopsReplica: stopsReplica(timeline, stated),
    afterOutage: followsOutage(timeline, stated),
  }),
};

const DISCARDED_WRITES: StatedFault = {
  pattern: 'lost-update',
  message: 'writes-discarded',
  signals: ['writes-discarded'],
  culprit: 'observer',
};

const STALE_READS: StatedFault = {
  pattern: 'stale-read',
  message: 'reported',
  signals: ['stale-read'],
  culprit: 'subject',
  minLines: 2,
};

/** Whether a spell begins and ends during planned work on any node, since not every line says whose copy is missing. */
function isPeerRestarting({ nodes, maintenance }: ClusterTimeline, spell: Spell): boolean {
  const restarts = nodes
    .flatMap((node) => maintenance.get(node) ?? [])
    .filter(({ kind }) => kind !== 'startup');
  return [spell[0], lastOf(spell)].every(({ timeMs }) => restarts.some((window) => contains(window, timeMs)));
}

/** Whether the next attempt succeeded, from an archive or another source. */
function resumesAtOnce({ observations }: ClusterTimeline, { spell }: StatedSpell): boolean {
  const [{ observer, timeMs }] = spell;
  const soon = { observer, fromMs: timeMs, toMs: timeMs + TIMEOUT_MS };
  return placesOf(spell).size === 1 && observations.has(['replication-resumed'], soon);
}

const REPLICATION_STOPPED: readonly Signal[] = ['replication-broken', 'replay-stopped'];

/** The node that differs: the observer if its replication stops at that line, otherwise the node that it names. */
function divergedNode({ observer, subjects, timeMs }: Observation, { observations }: ClusterTimeline): Node {
  const stops = observations.has(REPLICATION_STOPPED, { observer, fromMs: timeMs, toMs: timeMs });
  return stops ? observer : (subjects[0] ?? observer);
}

/** Whether a healthy replica stopped at the difference. One that had lost its source before only needs a new copy. */
function stopsReplica({ observations }: ClusterTimeline, { spell, culprit }: StatedSpell): boolean {
  const [{ timeMs }] = spell;
  const around = { observer: culprit, fromMs: timeMs - QUIET_GAP_MS, toMs: timeMs + MIN_OUTAGE_MS };
  const [first] = observations.find(REPLICATION_STOPPED, around);
  return first !== undefined && first.timeMs >= timeMs;
}

/** Whether a spell begins during or soon after an outage of its culprit, when copies are expected to differ. */
function followsOutage({ outages }: ClusterTimeline, { spell: [{ timeMs }], culprit }: StatedSpell): boolean {
  return outages.some(
    (outage) =>
      contains({ startMs: outage.startMs, endMs: outage.endMs + QUIET_GAP_MS }, timeMs) &&
      outage.losses.some(({ observer, subject }) => observer === culprit || subject === culprit),
  );
}

const MIN_RESYNCS = 4;
const LINK_BROKEN: readonly Signal[] = [
  'replication-broken',
  'peer-unreachable',
  'message-dropped',
  'connection-reset',
];

/** Replicas that take a full copy again and again, although nothing restarted and the source is the same. */
function resyncLoops(timeline: ClusterTimeline): Candidate[] {
  const copies = timeline.observations
    .find(['copy-begun'], { steady: true })
    .filter(({ observer, timeMs }) => !isInMaintenance(timeline.maintenance, observer, timeMs));
  return [...groupBy(copies, ({ observer, templateId }) => `${observer.name} ${templateId}`).values()]
    .flatMap((own) => spellsOf(own, MAX_BACKOFF_MS))
    .filter((spell) => spell.length >= MIN_RESYNCS && !hasReasonToResync(timeline, spell))
    .map((spell) => resyncLoop(timeline, spell));
}

/** Whether a member restarted or the leader changed between the copies. Either can require a full copy. */
function hasReasonToResync({ incarnations, leadership }: ClusterTimeline, copies: Spell): boolean {
  const [{ observer, timeMs }] = copies;
  const starts = [...incarnations].flatMap(([node, own]) =>
    node === observer || arePeers(node, observer) ? own : [],
  );
  const terms = leadership.terms.filter(({ leader }) => leader.cluster === observer.cluster);
  return [...starts, ...terms].some(({ startMs }) => startMs > timeMs && startMs < lastOf(copies).timeMs);
}

function resyncLoop(timeline: ClusterTimeline, copies: Spell): Candidate {
  const [{ observer: replica, timeMs }] = copies;
  const breaks = timeline.observations
    .find(LINK_BROKEN, rangeOf(copies))
    .filter(({ observer, subjects }) => observer === replica || subjects.includes(replica));
  return {
    pattern: 'snapshot-loop',
    message: { id: 'repeated-resyncs', data: { count: copies.length } },
    culprits: [replica],
    affected: breaks.map(({ observer }) => observer),
    interval: { startMs: timeMs, endMs: endOf(timeline, copies) },
    evidence: [...citeAll(copies, WEIGHT.cause), ...citeAll(breaks, WEIGHT.supporting)],
    features: {
      repeats: ramp(copies.length, MIN_RESYNCS, 2 * MIN_RESYNCS),
      // Some software takes full copies as a matter of routine.
      breaksEachTime: placesOf(breaks).size >= copies.length - 1,
    },
  };
}

function staleVersions(fact: FactOf<'stale-version'>): Candidate {
  const { stale, among, field } = fact;
  return {
    pattern: 'stale-read',
    message: { id: 'older-versions', data: { stale, among, field } },
    ...fromFact(fact, 'stale-version'),
    support: stale,
    features: { repeats: ramp(stale, 2, 20) },
  };
}
