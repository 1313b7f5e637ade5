import type { Signal } from '../../../../catalog/patterns/names.ts';
import { distinct } from '../../../../common/collections.ts';
import { contains, type Interval, overlap } from '../../../../common/interval.ts';
import { hasOwnLog, type Node } from '../../../../system/node.ts';
import { isInMaintenance, type MaintenanceWindow } from '../../../lifecycle/maintenance.ts';
import {
  LONG_TIMEOUT_MS,
  MIN_OUTAGE_MS,
  QUIET_GAP_MS,
  REACTION_MS,
  SAME_MOMENT_MS,
  SETTLE_MS,
  SLOW_START_MS,
  TIMEOUT_MS,
} from '../../../read/time-scales.ts';
import { placeOf, placesOf } from '../../../records/nodes/evidence.ts';
import type { Observation } from '../../../records/observations/observation.ts';
import { LEADERLESS } from '../../../records/observations/signal-groups.ts';
import { endOf, lastOf, lineCount, type Spell, spellsOf } from '../../../records/observations/spells.ts';
import { termAt } from '../../timeline/leadership.ts';
import type { ClusterTimeline } from '../../timeline/timeline.ts';
import { type Candidate, citeAll, type Detector, ramp, WEIGHT } from '../detector.ts';
import { isExcerpt } from '../stated-fault.ts';
import { type Absence, type Cluster, clustersOf } from './members.ts';

/** Too few members are left to elect a leader or accept writes. */
export const quorumLoss: Detector = {
  id: 'quorum-loss',
  patterns: ['quorum-loss'],
  detect: (timeline) => clustersOf(timeline).flatMap((cluster) => candidatesOf(timeline, cluster)),
};

/** Candidates for members that are absent together, and for the reports of no leader that those do not explain. */
function candidatesOf(timeline: ClusterTimeline, cluster: Cluster): Candidate[] {
  const counted = overlappingAbsences(cluster.absences).flatMap((group) =>
    membersDown(timeline, cluster, group),
  );
  const quoted = placesOf(counted.flatMap(({ evidence }) => evidence));
  const reported = leaderlessPeriods(timeline, cluster)
    .filter(({ reports }) => !quoted.has(placeOf(reports[0])))
    .flatMap((period) => leaderless(timeline, cluster, period));
  return [...counted, ...reported];
}

/** The smallest cluster whose majority survives a failure. */
const MIN_MEMBERS = 3;
/** The signals that show that a member has a leader or a majority. */
const HAS_LEADER: readonly Signal[] = ['leader-elected', 'role-primary', 'quorum-regained'];

/** Absences of different members that overlap. */
interface AbsentTogether extends Interval {
  readonly absences: readonly Absence[];
}

/** The periods in which the number of absent members peaks at two or more. Peaks shorter than an outage are skipped. */
function overlappingAbsences(absences: readonly Absence[]): AbsentTogether[] {
  const groups: AbsentTogether[] = [];
  let current: Absence[] = [];
  for (const absence of absences) {
    const { node, startMs } = absence;
    current = current.filter(({ endMs = Infinity }) => endMs >= startMs + MIN_OUTAGE_MS);
    if ((absence.endMs ?? Infinity) < startMs + MIN_OUTAGE_MS || current.some((one) => one.node === node))
      continue;
    current.push(absence);
    const endMs = Math.min(...current.map((one) => one.endMs ?? Infinity));
    // If one more member goes before any comes back, the larger group replaces this one.
    if (current.length > 1 && groups.at(-1)?.absences.every((one, i) => one === current[i])) groups.pop();
    if (current.length > 1)
      groups.push({ absences: [...current], startMs, endMs: endMs === Infinity ? undefined : endMs });
  }
  return groups;
}

function membersDown(timeline: ClusterTimeline, cluster: Cluster, group: AbsentTogether): Candidate[] {
  const { absences, startMs, endMs } = group;
  const absent = absences.map(({ node }) => node);
  const isAbsent = new Set(absent);
  const survivors = new Set(cluster.members.filter((node) => !isAbsent.has(node)));
  // With no survivor it is an outage or a restart of the whole cluster.
  if (cluster.members.length < MIN_MEMBERS || survivors.size === 0) return [];
  const latest = absences.filter((one) => one.startMs >= startMs - SETTLE_MS);
  const firstMs = latest[0]?.startMs ?? startMs;
  const untilMs = endMs ?? timeline.endMs;
  const loggedBySurvivors = (signals: readonly Signal[], fromMs: number, toMs: number): Observation[] =>
    timeline.observations.find(signals, { fromMs, toMs }).filter(({ observer }) => survivors.has(observer));
  // The election that chose the current leader is not a sign of this loss.
  const electedMs = termAt(timeline.leadership, cluster.name, startMs + REACTION_MS)?.startMs ?? -Infinity;
  const reports = loggedBySurvivors(
    LEADERLESS,
    Math.max(firstMs - TIMEOUT_MS, electedMs + SAME_MOMENT_MS),
    untilMs,
  );
  const elections = loggedBySurvivors(HAS_LEADER, startMs + REACTION_MS, untilMs - MIN_OUTAGE_MS);
  const isMajority = absent.length >= survivors.size;
  const isPlanned = absences.every(({ kind }) => kind === 'stopped');
  const failed = absences.filter((one) => isPlanned || one.kind !== 'stopped');
  return [
    {
      pattern: 'quorum-loss',
      message: {
        id: 'members-down',
        data: { absent, left: survivors.size, total: isMajority ? cluster.members.length : undefined },
      },
      culprits: failed.map(({ node }) => node),
      affected: cluster.members,
      interval: { startMs: firstMs, endMs },
      evidence: [...citeReports(reports), ...absences.flatMap(({ evidence }) => evidence)],
      features: {
        majority: isMajority,
        stated: reports.some(isStated),
        leaderless: reports.length > 0,
        votes: cluster.voters.size > 0,
        leaderElected: elections.some(({ timeMs }) => timeMs >= (reports.at(-1)?.timeMs ?? 0)),
        planned: isPlanned,
        duringStartup: isDuring(timeline, cluster, untilMs, ['startup']),
        sustained: ramp(untilMs - startMs, MIN_OUTAGE_MS, QUIET_GAP_MS),
      },
      caveats: { ambiguous: cluster.voters.size === 0 },
    },
  ];
}

/** Reports of members that they have no leader or quorum, up to the first sign of a leader. */
interface LeaderlessPeriod {
  readonly reports: Spell;
  readonly recovery: Observation | undefined;
}

function leaderlessPeriods({ observations }: ClusterTimeline, { name }: Cluster): LeaderlessPeriod[] {
  const lines = observations
    .find([...LEADERLESS, ...HAS_LEADER], { steady: true })
    .filter(({ observer }) => observer.cluster === name);
  const periods: LeaderlessPeriod[] = [];
  let reports: Observation[] = [];
  const close = (recovery?: Observation): void => {
    const spells = spellsOf(reports, LONG_TIMEOUT_MS);
    for (const one of spells)
      periods.push({ reports: one, recovery: one === spells.at(-1) ? recovery : undefined });
    reports = [];
  };
  for (const line of lines) {
    if (HAS_LEADER.includes(line.signal)) close(line);
    else reports.push(line);
  }
  close();
  return periods;
}

/** The candidate for a period without a leader. It is `no-majority` if running members also lost each other. */
function leaderless(
  timeline: ClusterTimeline,
  cluster: Cluster,
  { reports, recovery }: LeaderlessPeriod,
): Candidate[] {
  const startMs = reports[0].timeMs;
  const untilMs = recovery?.timeMs ?? lastOf(reports).timeMs;
  const stated = reports.some(isStated);
  const mayBeOngoing = recovery === undefined && (stated || isExcerpt(timeline));
  if (untilMs - startMs < MIN_OUTAGE_MS && !mayBeOngoing) return [];
  const absences = cluster.absences.filter((one) => contains(one, (startMs + untilMs) / 2, REACTION_MS));
  const absent = distinct(absences.map(({ node }) => node));
  const running = electorateOf(cluster).filter((node) => hasOwnLog(node) && !absent.includes(node));
  if (running.length === 0) return [];
  const reporters = distinct(reports.map(({ observer }) => observer));
  const everyMember = areAllLeaderless(running, reports, untilMs);
  const lost = lostBy(timeline, reporters, { startMs, endMs: untilMs });
  const unreachable = distinct(lost.flatMap(({ subjects }) => subjects.slice(0, 1)));
  // A member that loses its peers while they notice nothing is the one that is isolated.
  const suspects = everyMember ? unreachable : reporters;
  const isPartitioned =
    everyMember && running.length > 1 && unreachable.some((node) => running.includes(node));
  return [
    {
      pattern: 'quorum-loss',
      message: {
        id: isPartitioned ? 'no-majority' : 'reported',
        data: { reporters, missing: distinct(absent, unreachable) },
      },
      culprits: absent.length > 0 && !isPartitioned ? absent : distinct(absent, suspects),
      affected: cluster.members,
      interval: { startMs, endMs: recovery?.timeMs ?? endOf(timeline, reports) },
      evidence: [
        ...citeReports(reports),
        ...citeAll(lost, WEIGHT.supporting),
        ...absences.flatMap(({ evidence }) => evidence),
      ],
      features: {
        stated,
        everyMember,
        sustained: reports[0].untimed ? 0 : ramp(untilMs - startMs, MIN_OUTAGE_MS, SLOW_START_MS),
        repeats: ramp(lineCount(reports), 1, 10),
        duringStartup: isDuring(timeline, cluster, recovery ? startMs : untilMs, ['startup']),
        briefRestart:
          isDuring(timeline, cluster, untilMs, ['restart', 'shutdown']) && untilMs - startMs < SETTLE_MS,
      },
    },
  ];
}

/** The members that vote. Where enough of them log elections, the others are agents or observers without a vote. */
function electorateOf({ members, voters }: Cluster): readonly Node[] {
  return voters.size >= MIN_MEMBERS ? [...voters] : members;
}

/** Whether all members report in the first half of a period. An isolated one disturbs the rest only on its return. */
function areAllLeaderless(members: readonly Node[], reports: Spell, untilMs: number): boolean {
  // Without timestamps, nothing shows that the reports coincide.
  if (members.length > 1 && reports[0].untimed) return false;
  const middleMs = (reports[0].timeMs + untilMs) / 2;
  const early = new Set(reports.filter(({ timeMs }) => timeMs <= middleMs).map(({ observer }) => observer));
  return members.every((node) => early.has(node));
}

/** The records in which some members report that they cannot reach a peer during a period. */
function lostBy({ outages }: ClusterTimeline, members: readonly Node[], period: Interval): Observation[] {
  return outages
    .filter((outage) => overlap(outage, period, TIMEOUT_MS))
    .flatMap(({ losses }) => losses)
    .filter(({ observer, timeMs }) => members.includes(observer) && contains(period, timeMs, TIMEOUT_MS))
    .filter(({ observer, subject }) => subject.cluster === observer.cluster || subject.streams.length === 0)
    .map(({ line }) => line);
}

/** Whether any member is in some kind of maintenance at a time. */
function isDuring(
  { maintenance }: ClusterTimeline,
  { members }: Cluster,
  timeMs: number,
  kinds: readonly MaintenanceWindow['kind'][],
): boolean {
  return members.some((node) => isInMaintenance(maintenance, node, timeMs, kinds));
}

function isStated({ signal }: Observation): boolean {
  return signal === 'quorum-lost';
}

function citeReports(reports: readonly Observation[]): Candidate['evidence'] {
  const others = reports.filter((line) => !isStated(line));
  return [...citeAll(reports.filter(isStated), WEIGHT.cause), ...citeAll(others, WEIGHT.key)];
}
