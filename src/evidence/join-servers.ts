import type { StreamScan } from '../scan/stream-scan.ts';
import { groupBy } from '../statistics/collections.ts';
import type { Node } from '../topology/node.ts';
import { serverOf } from './kind-signs.ts';

/**
 * Gives one family to the nodes that run one known server. Without their starts a primary and its standby have no record in
 * common, and their names need not be alike.
 */
export function joinServers(
  nodes: readonly Node[],
  streamsOf: ReadonlyMap<Node, readonly StreamScan[]>,
): void {
  const alone = [...streamsOf].filter(([{ colocated: housed }]) => housed === undefined);
  const runs = groupBy(alone, ([, own]) => serverOf(own));
  for (const [server, fellows] of runs) {
    // Most of Consul's agents are clients, and have no vote.
    if (server === undefined || server === 'consul') continue;
    const families = fellows.map(([{ cluster: family }]) => family);
    for (const node of nodes) if (families.includes(node.cluster)) node.cluster = families[0] ?? node.cluster;
  }
}
