import type { Node } from '../../nodes/node-directory.ts';
import { groupBy } from '../../statistics/group-by.ts';
import type { Life } from '../lives/lives.ts';
import type { Edge } from './reachability.ts';

/** A pool keeps a connection that it does not use for about so long. */
const IDLE_MS = 120_000;
/** The connections of one caller to one peer are all tried within so long. */
const FOUND_OUT_MS = 10_000;

/**
 * A connection from before a peer's planned restart is found closed only when it is next used, perhaps much later. Leaves out
 * those testimonies, where they are all that the caller says of the peer's new life in that time.
 */
export function withoutStaleConnections(
  edges: readonly Edge[],
  lives: ReadonlyMap<Node, readonly Life[]>,
): Edge[] {
  const lifeAt = (node: Node, timeMs: number): Life | undefined =>
    lives.get(node)?.findLast(({ startMs }) => startMs <= timeMs);
  const stale = new Set<Edge>();
  for (const [life, about] of groupBy(edges, ({ subject, timeMs }) => lifeAt(subject, timeMs))) {
    if (life === undefined || lifeAt(life.node, life.startMs - 1)?.ending !== 'orderly') continue;
    const soon = about.filter(({ timeMs }) => timeMs <= life.startMs + IDLE_MS);
    for (const [observer, own] of groupBy(soon, (edge) => edge.observer)) {
      const ranBefore = (lifeAt(observer, own[0]?.timeMs ?? 0)?.startMs ?? 0) < life.startMs;
      if (ranBefore && isOnlyClosed(own)) for (const edge of own) stale.add(edge);
    }
  }
  return edges.filter((edge) => !stale.has(edge));
}

/** A request that was sent over such a connection is given up a little later. */
function isOnlyClosed(own: readonly Edge[]): boolean {
  return (
    (own.at(-1)?.timeMs ?? 0) - (own[0]?.timeMs ?? 0) <= FOUND_OUT_MS &&
    own[0]?.seen.signal === 'connection-reset' &&
    own.every(({ seen }) => seen.signal === 'connection-reset' || seen.signal === 'request-timeout')
  );
}
