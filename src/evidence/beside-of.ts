import type { StreamScan } from '../scan/stream-scan.ts';
import { serverCalled } from '../topology/known-servers.ts';
import type { Node } from '../topology/node.ts';

/** The other servers of a node's machine. */
export interface Beside {
  /** Their logs: what systemd and the kernel say of the node may stand in any. */
  logs: readonly StreamScan[];
  /** Whose a unit or a process is by its name; undefined where that tells nothing. */
  whose(name: string): 'own' | 'other' | undefined;
}

export const ALONE: Beside = { logs: [], whose: () => undefined };

/** What runs beside a node on its machine. */
export function besideOf(node: Node, streamsOf: ReadonlyMap<Node, readonly StreamScan[]>): Beside {
  const others = node.colocated?.servers.filter((other) => other !== node);
  if (others === undefined) return ALONE;
  return {
    logs: others.flatMap((other) => streamsOf.get(other) ?? []),
    whose: (name) => {
      const known = serverCalled(name);
      const isIt = ({ server }: Node): boolean =>
        known ? server === known : server?.called.test(name) === true;
      return others.some(isIt) ? 'other' : isIt(node) ? 'own' : undefined;
    },
  };
}
