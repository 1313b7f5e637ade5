import { type Observation, observationsOf } from '../../diagnosis/case.ts';
import { type ClusterModel, proofOf } from '../../diagnosis/hypothesis.ts';
import type { Life } from '../../diagnosis/lives/lives.ts';
import { versionsTold } from '../../diagnosis/lives/rollouts.ts';
import type { Node } from '../../nodes/node-directory.ts';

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
export function turnsOf(model: ClusterModel): Turn[] {
  const lives = [...model.lives.values()].flatMap((own) =>
    own.flatMap((life, i) => [
      ...turnAt(
        life.startBy,
        life.node,
        `${i === 0 ? 'starts' : 'restarts'}${versionsTold([life])}`,
        life.startMs,
      ),
      ...endOf(model, life),
    ]),
  );
  const leaders = model.leadership.reigns
    .filter(({ isIncumbent }) => !isIncumbent)
    .flatMap(({ leader, term, seen }) =>
      turnAt(seen[0], leader, term === undefined ? TAKES_LEAD : `${TAKES_LEAD}, term ${term}`),
    );
  return [...leaders, ...lives, ...model.input.nodes.flatMap((node) => statedBy(model, node))];
}

function turnAt(seen: Observation | undefined, { name }: Node, event: string, timeMs?: number): Turn[] {
  if (seen === undefined || seen.untimed) return [];
  const { file, line } = proofOf(seen);
  return [{ timeMs: timeMs ?? seen.timeMs, node: name, event, file, line }];
}

function endOf({ input }: ClusterModel, life: Life): Turn[] {
  const { node, ending, endBy, endMs, lastLine, successor } = life;
  if (ending === 'running' || endMs < (input.activity.get(node)?.firstMs ?? 0)) return [];
  if (ending !== 'unclean' && endBy)
    return turnAt(endBy, node, ending === 'orderly' ? ORDERLY_STOP : 'crashes');
  if (lastLine === undefined) return [];
  const next = successor ? 'it is replaced' : 'it restarts';
  const event =
    ending === 'orderly' ? `${ORDERLY_STOP} (inferred; its last record)` : `last record before ${next}`;
  return [{ timeMs: endMs, node: node.name, event, file: lastLine.file, line: lastLine.line }];
}

function statedBy({ input, lives, isForming }: ClusterModel, observer: Node): Turn[] {
  const troubleTimes = [
    ...observationsOf(input, TROUBLES, { observer }).map(({ timeMs }) => timeMs),
    ...(lives.get(observer) ?? []).slice(1).map(({ startMs }) => startMs),
  ];
  const returnedMs = new Map<string, number>();
  return observationsOf(input, Object.keys(EVENTS), { observer }).flatMap((seen) => {
    const { signal, timeMs } = seen;
    if (RETURNS.has(signal)) {
      const sinceMs = returnedMs.get(signal) ?? Number.NEGATIVE_INFINITY;
      returnedMs.set(signal, timeMs);
      if (!troubleTimes.some((ms) => ms > sinceMs && ms <= timeMs && !isForming(observer, ms))) return [];
    }
    if (OF_FORMING.has(signal) && isForming(observer, timeMs)) return [];
    return turnAt(seen, observer, EVENTS[signal] ?? signal);
  });
}
