import type { Observation } from '../../evidence/observation.ts';
import { LEADERLESS } from '../../evidence/signal-groups.ts';
import {
  AFTERMATH_MS,
  contains,
  type Interval,
  MIN_OUTAGE_MS,
  overlap,
  QUIET_GAP_MS,
  REACTION_MS,
  SETTLE_MS,
  STARTUP_MS,
  TIMEOUT_MS,
} from '../../evidence/time.ts';
import { distinct } from '../../statistics/collections.ts';
import { type Episode, endOf, episodesOf, lastOf, lineCount } from '../../timeline/episodes.ts';
import { isInMaintenance } from '../../timeline/maintenance.ts';
import type { ClusterTimeline } from '../../timeline/timeline.ts';
import type { Node } from '../../topology/node.ts';
import { type Candidate, citeAll, type Detector, ramp, WEIGHT } from '../detector.ts';
import { isExcerpt } from '../stated-fault.ts';
import { type Absence, type Cluster, clustersOf } from './members.ts';

/** Too few members are left to elect a leader or accept writes: counted from who was unavailable, or reported by the rest. */
export const quorumLoss: Detector = {
  id: 'quorum-loss',
  patterns: ['quorum-loss'],
  detect: (timeline) =>
    clustersOf(timeline).flatMap((cluster) => [
      ...overlappingAbsences(cluster.absences).flatMap((group) => membersDown(timeline, cluster, group)),
      ...leaderlessPeriods(timeline, cluster).flatMap((period) => leaderless(timeline, cluster, period)),
    ]),
};

/** A smaller cluster has no majority that survives a failure. */
const MIN_MEMBERS = 3;
/** A member has a leader or a majority. */
const HAS_LEADER = ['leader-elected', 'role-primary', 'quorum-regained'];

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
    if (current.length > 1 && groups.at(-1)?.absences.every((one) => current.includes(one))) groups.pop();
    if (current.length > 1)
      groups.push({ absences: [...current], startMs, endMs: endMs === Infinity ? undefined : endMs });
  }
  return groups;
}

function membersDown(timeline: ClusterTimeline, cluster: Cluster, group: AbsentTogether): Candidate[] {
  const { absences, startMs, endMs } = group;
  const absent = absences.map(({ node }) => node);
  const survivors = cluster.members.filter((node) => !absent.includes(node));
  // With no survivor it is an outage or a restart of the whole cluster.
  if (cluster.members.length < MIN_MEMBERS || survivors.length === 0) return [];
  const latest = absences.filter((one) => one.startMs >= startMs - SETTLE_MS);
  const firstMs = latest[0]?.startMs ?? startMs;
  const untilMs = endMs ?? timeline.endMs;
  const loggedBySurvivors = (signals: readonly string[], fromMs: number, toMs: number): Observation[] =>
    timeline.observations
      .find(signals, { fromMs, toMs })
      .filter(({ observer }) => survivors.includes(observer));
  const reports = loggedBySurvivors(LEADERLESS, firstMs - TIMEOUT_MS, untilMs);
  const elections = loggedBySurvivors(HAS_LEADER, startMs + REACTION_MS, untilMs - MIN_OUTAGE_MS);
  const isMajority = absent.length >= survivors.length;
  const isPlanned = absences.every(({ kind }) => kind === 'stopped');
  const failed = absences.filter((one) => isPlanned || one.kind !== 'stopped');
  return [
    {
      pattern: 'quorum-loss',
      message: {
        id: 'members-down',
        data: { absent, left: survivors.length, total: isMajority ? cluster.members.length : undefined },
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
        duration: ramp(untilMs - startMs, MIN_OUTAGE_MS, QUIET_GAP_MS),
      },
      caveats: { ambiguous: cluster.voters.size === 0 },
    },
  ];
}

/** Reports of members that they have no leader or quorum, up to the first sign of a leader. */
interface LeaderlessPeriod {
  readonly reports: Episode;
  readonly recovery: Observation | undefined;
}

function leaderlessPeriods({ observations }: ClusterTimeline, { name }: Cluster): LeaderlessPeriod[] {
  const lines = observations
    .find([...LEADERLESS, ...HAS_LEADER], { baseline: true })
    .filter(({ observer }) => observer.cluster === name);
  const periods: LeaderlessPeriod[] = [];
  let reports: Observation[] = [];
  const close = (recovery?: Observation): void => {
    const episodes = episodesOf(reports, AFTERMATH_MS);
    for (const one of episodes)
      periods.push({ reports: one, recovery: one === episodes.at(-1) ? recovery : undefined });
    reports = [];
  };
  for (const line of lines) {
    if (HAS_LEADER.includes(line.signal)) close(line);
    else reports.push(line);
  }
  close();
  return periods;
}

function leaderless(
  timeline: ClusterTimeline,
  cluster: Cluster,
  { reports, recovery }: LeaderlessPeriod,
): Candidate[] {
  const startMs = reports[0].timeMs;
  const untilMs = recovery?.timeMs ?? lastOf(reports).timeMs;
  const isSaid = reports.some(isStated);
  if (untilMs - startMs < MIN_OUTAGE_MS && (recovery !== undefined || !(isSaid || isExcerpt(timeline))))
    return [];
  const period = { startMs, endMs: untilMs };
  const reporters = distinct(reports.map(({ observer }) => observer));
  const absences = cluster.absences.filter((one) => contains(one, (startMs + untilMs) / 2, REACTION_MS));
  const absent = distinct(absences.map(({ node }) => node));
  const running = [...cluster.voters].filter((node) => !absent.includes(node));
  const isEveryMember = running.every((node) => reporters.includes(node));
  const lost = lostBy(timeline, reporters, period);
  const unreachable = distinct(lost.flatMap(({ subjects }) => subjects.slice(0, 1)));
  const isPartitioned = isEveryMember && running.length >= MIN_MEMBERS && unreachable.length > 0;
  const isPlanned = (line: Observation): boolean =>
    cluster.members.some((node) => isInMaintenance(timeline.maintenance, node, line.timeMs));
  return [
    {
      pattern: 'quorum-loss',
      message: { id: isPartitioned ? 'no-majority' : 'reported', data: { reporters } },
      culprits: absent.length > 0 ? absent : unreachable,
      affected: distinct(reporters, cluster.members),
      interval: { startMs, endMs: recovery?.timeMs ?? endOf(timeline, reports) },
      evidence: [
        ...citeReports(reports),
        ...citeAll(lost, WEIGHT.supporting),
        ...absences.flatMap(({ evidence }) => evidence),
      ],
      features: {
        stated: isSaid,
        everyMember: isEveryMember,
        duration: ramp(untilMs - startMs, MIN_OUTAGE_MS, STARTUP_MS),
        repeats: ramp(lineCount(reports), 1, 10),
        duringMaintenance: reports.every(isPlanned),
      },
    },
  ];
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

function isStated({ signal }: Observation): boolean {
  return signal === 'quorum-lost';
}

function citeReports(reports: readonly Observation[]): Candidate['evidence'] {
  const others = reports.filter((line) => !isStated(line));
  return [...citeAll(reports.filter(isStated), WEIGHT.cause), ...citeAll(others, WEIGHT.key)];
}
