import { isAddress } from './address.ts';
import type { HintedStream } from './group-streams.ts';
import type { Node } from './node.ts';
import type { NodeDirectory } from './node-directory.ts';
import { ownNames } from './own-names.ts';

/** `pods(2)`: the second of several logs in one file, whose name tells no node. */
export const JOINED = /\(\d+\)$/;

const ID = /^#|^(?:0x)?[0-9a-f-]{8,}$/;

/** Calls the nodes whose logs share a file by what they call themselves: a name, else an address. */
export function nameJoinedLogs(
  directory: NodeDirectory,
  members: ReadonlyMap<Node, readonly HintedStream[]>,
): void {
  const joined = [...members].filter(([{ name }]) => JOINED.test(name));
  const own = joined.map(([node, streams]) => [node, ownNames(streams, node.name)] as const);
  for (const [node, names] of own) {
    const isFree = (name: string): boolean =>
      !ID.test(name) &&
      directory.resolve(name) === node &&
      own.every(([other, others]) => other === node || !others.has(name));
    const free = [...names].filter(isFree);
    node.name = free.find((name) => !isAddress(name)) ?? free[0] ?? node.name;
  }
}
