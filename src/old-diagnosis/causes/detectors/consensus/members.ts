import type { Signal } from '../../../../catalog/patterns/names.ts';
import { groupBy } from '../../../../common/collections.ts';
import type { Interval } from '../../../../common/interval.ts';
import { arePeers, type Node } from '../../../../system/node.ts';
import type { Downtime } from '../../../lifecycle/downtime.ts';
import type { Incarnation } from '../../../lifecycle/incarnations.ts';
import { MIN_OUTAGE_MS } from '../../../read/time-scales.ts';
import { LEADERLESS } from '../../../records/observations/signal-groups.ts';
import type { ContactLoss } from '../../timeline/reachability.ts';
import type { ClusterTimeline } from '../../timeline/timeline.ts';
import { cite, citeAll, citeLine, type EvidenceLine, WEIGHT } from '../detector.ts';

/** The members of one cluster, and when each of them was unavailable. */
export interface Cluster {
  readonly name: string;
  /** Those with a log, and those without one that a peer lost contact with. */
  readonly members: readonly Node[];
  /** The members that log elections or roles. */
  readonly voters: ReadonlySet<Node>;
  /** In time order. */
  readonly absences: readonly Absence[];
}

/** A period in which a member could not vote, for whatever reason. */
export interface Absence extends Interval {
  readonly node: Node;
  /** `stopped`: shut down gracefully. `unresponsive`: it logs nothing, and others cannot reach it. */
  readonly kind: 'down' | 'stopped' | 'unresponsive';
  readonly evidence: readonly EvidenceLine[];
}

const VOTING: readonly Signal[] = [
  ...LEADERLESS,
  'vote-granted',
  'vote-refused',
  'role-primary',
  'role-replica',
  'leader-elected',
];

/** Groups the nodes that have a log into clusters. */
export function clustersOf(timeline: ClusterTimeline): Cluster[] {
  const absences = groupBy(absencesOf(timeline), ({ node }) => node.cluster);
  return [...groupBy(timeline.nodes, ({ cluster }) => cluster)].map(([name, logged]) => {
    const own = absences.get(name) ?? [];
    const votes = (observer: Node): boolean => timeline.observations.has(VOTING, { observer, steady: true });
    return {
      name,
      members: [...new Set([...logged, ...own.map(({ node }) => node)])],
      voters: new Set(logged.filter(votes)),
      absences: own,
    };
  });
}

function absencesOf(timeline: ClusterTimeline): Absence[] {
  const losses = timeline.outages.flatMap((outage) => outage.losses);
  const lossesDuring = groupBy(
    losses.filter(({ during, subject }) => during?.node === subject),
    ({ during }) => during,
  );
  return [
    ...timeline.downtime.flatMap((downtime) => ofDowntime(downtime, lossesDuring.get(downtime) ?? [])),
    ...[...timeline.incarnations.values()].flat().flatMap(ofShutdown),
    ...timeline.outages.flatMap((outage) => ofUnreachable(timeline, outage.losses)),
  ]
    .filter(({ startMs, endMs = Infinity }) => startMs < endMs)
    .sort((a, b) => a.startMs - b.startMs);
}

/** The absence for a downtime. It starts at a peer's first report, as a quiet process may outlive its last record. */
function ofDowntime(downtime: Downtime, losses: readonly ContactLoss[]): Absence[] {
  const { node, endMs } = downtime;
  const reports = losses.map(({ line }) => line);
  const first = reports.find(
    ({ timeMs }) => timeMs >= downtime.startMs && timeMs < (endMs ?? Infinity) - MIN_OUTAGE_MS,
  );
  const startMs = first?.timeMs ?? downtime.startMs;
  const evidence = citeAll(reports, WEIGHT.supporting);
  // A gap in a log counts only if another node reported this one unreachable.
  if (downtime.kind === 'silence')
    return first ? [{ node, kind: 'unresponsive', startMs, endMs, evidence }] : [];
  const { endLine, lastLine } = downtime.incarnation;
  const last = endLine
    ? [cite(endLine, WEIGHT.key)]
    : citeLine(lastLine, node, WEIGHT.supporting, 'last-line');
  return [{ node, kind: 'down', startMs, endMs, evidence: [...last, ...evidence] }];
}

function ofShutdown({ node, ending, endLine, endMs, next }: Incarnation): Absence[] {
  if (ending !== 'graceful') return [];
  const evidence = endLine ? [cite(endLine, WEIGHT.key)] : [];
  return [{ node, kind: 'stopped', startMs: endMs, endMs: next?.startMs, evidence }];
}

/**
 * The absences of nodes that their peers cannot reach and that log nothing meanwhile. A quiet node may be healthy and
 * its peer isolated, so one that has a log counts only if its host refuses connections.
 */
function ofUnreachable({ activity }: ClusterTimeline, losses: readonly ContactLoss[]): Absence[] {
  const unexplained = losses.filter(
    ({ during, observer, subject }) => during?.node !== subject && arePeers(observer, subject),
  );
  return [...groupBy(unexplained, ({ subject }) => subject)].flatMap(([node, about]): Absence[] => {
    const reports = about.map(({ line }) => line);
    const log = activity.get(node);
    const first = log ? reports.find(({ signal }) => signal === 'connection-refused') : reports[0];
    if (first === undefined) return [];
    const endMs = log ? log.firstAfter(first.timeMs) : reports.at(-1)?.timeMs;
    return [
      {
        node,
        kind: 'unresponsive',
        startMs: first.timeMs,
        endMs,
        evidence: citeAll(reports, WEIGHT.supporting),
      },
    ];
  });
}
