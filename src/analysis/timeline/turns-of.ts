import type { Observation } from '../../evidence/observation.ts';
import type { Incarnation } from '../../timeline/incarnations.ts';
import { isInMaintenance } from '../../timeline/maintenance.ts';
import type { ClusterTimeline } from '../../timeline/timeline.ts';
import type { Node } from '../../topology/node.ts';

/** A change in what a node is or does, with the line that tells of it. */
export interface Turn {
  timeMs: number;
  node: string;
  event: string;
  file: string;
  line: number;
}

/** The event of a stop that was asked for. */
export const ORDERLY_STOP = 'shuts down gracefully';
/** How the event of a new leader begins. */
export const TAKES_LEAD = 'becomes leader';

/** What signals mean. Source and replica tell of replication in like words: those that both say leave open which it is. */
const EVENTS: Readonly<Record<string, string>> = {
  'leader-stepped-down': 'steps down',
  'leadership-transferred': 'reports a leadership transfer',
  'quorum-lost': 'has no quorum',
  'quorum-regained': 'regains quorum',
  'partition-detected': 'reports a network partition',
  'failover-started': 'starts a failover',
  'read-only-rejected': 'write rejected as read-only',
  'copy-begun': 'full resync starts',
  'replication-broken': 'replication stops',
  'replication-resumed': 'replication resumes',
};

/** What a cluster that forms goes through by itself. */
const OF_FORMING = new Set([
  'partition-detected',
  'quorum-lost',
  'quorum-regained',
  'copy-begun',
  'replication-broken',
  'replication-resumed',
]);
/** Good news is a turn after trouble only: much software repeats it all day. */
const RETURNS = new Set(['quorum-regained', 'replication-resumed']);
const TROUBLES = ['quorum-lost', 'leader-lost', 'replication-broken', 'replication-lag'];

/** Starts, ends, leaders, and losses and returns of quorum and replication; in no order. */
export function turnsOf(timeline: ClusterTimeline): Turn[] {
  const lives = [...timeline.incarnations.values()].flatMap((own) =>
    own.flatMap((life, i) => [
      ...turnAt(
        life.startLine,
        life.node,
        `${i === 0 ? 'starts' : 'restarts'}${life.newVersion ? ` with version ${life.newVersion.to} (was ${life.newVersion.from})` : ''}`,
        life.startMs,
      ),
      ...endOf(timeline, life),
    ]),
  );
  const leaders = timeline.leadership.terms
    .filter(({ isIncumbent }) => !isIncumbent)
    .flatMap(({ leader, term, lines }) =>
      turnAt(lines[0], leader, term === undefined ? TAKES_LEAD : `${TAKES_LEAD}, term ${term}`),
    );
  return [...leaders, ...lives, ...timeline.nodes.flatMap((node) => statedBy(timeline, node))];
}

function turnAt(seen: Observation | undefined, { name }: Node, event: string, timeMs?: number): Turn[] {
  if (seen === undefined || seen.untimed) return [];
  const { file } = seen;
  const { line } = seen.quoted ?? seen;
  return [{ timeMs: timeMs ?? seen.timeMs, node: name, event, file, line }];
}

function endOf({ activity }: ClusterTimeline, life: Incarnation): Turn[] {
  const { node, ending, endLine, endMs, lastLine } = life;
  if (ending === 'running' || endMs < (activity.get(node)?.firstMs ?? 0)) return [];
  if (ending !== 'abrupt' && endLine)
    return turnAt(endLine, node, ending === 'graceful' ? ORDERLY_STOP : 'crashes');
  if (lastLine === undefined) return [];
  const next = life.next && life.next.node !== node ? 'it is replaced' : 'it restarts';
  const event =
    ending === 'graceful' ? `${ORDERLY_STOP} (inferred; its last record)` : `last record before ${next}`;
  return [{ timeMs: endMs, node: node.name, event, file: lastLine.file, line: lastLine.line }];
}

function statedBy({ observations, incarnations, maintenance }: ClusterTimeline, observer: Node): Turn[] {
  const isForming = (timeMs: number): boolean => isInMaintenance(maintenance, observer, timeMs, ['startup']);
  const troubleTimes = [
    ...observations.find(TROUBLES, { observer }).map(({ timeMs }) => timeMs),
    ...(incarnations.get(observer) ?? []).slice(1).map(({ startMs }) => startMs),
  ];
  const returnedMs = new Map<string, number>();
  return observations.find(Object.keys(EVENTS), { observer }).flatMap((seen) => {
    const { signal, timeMs } = seen;
    if (RETURNS.has(signal)) {
      const sinceMs = returnedMs.get(signal) ?? Number.NEGATIVE_INFINITY;
      returnedMs.set(signal, timeMs);
      if (!troubleTimes.some((ms) => ms > sinceMs && ms <= timeMs && !isForming(ms))) return [];
    }
    if (OF_FORMING.has(signal) && isForming(timeMs)) return [];
    return turnAt(seen, observer, EVENTS[signal] ?? signal);
  });
}
