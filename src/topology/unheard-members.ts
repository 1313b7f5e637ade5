import { isAddress } from './address.ts';
import type { HintedStream } from './group-streams.ts';
import type { Node } from './node.ts';
import type { NodeDirectory } from './node-directory.ts';
import { ownNames } from './own-names.ts';

/** `23fdbc6e96a1b56c`, `#3`: an id that software gives its members. */
const ID = /^(?:(?=.*\d)[0-9a-f]{8,64}|#\d{1,4})$/;

/**
 * Members whose log is missing: an id that others tell beside one address is a member there, where those who speak bear
 * ids of the same kind.
 */
export function addUnheardMembers(
  directory: NodeDirectory,
  members: ReadonlyMap<Node, readonly HintedStream[]>,
  pairs: readonly (readonly [id: string, address: string])[],
): void {
  const families = new Map<number, string>();
  for (const [node, streams] of members)
    for (const name of ownNames(streams, node.name))
      if (ID.test(name)) families.set(name.length, node.cluster);
  for (const [id, address] of pairs) {
    const family = families.get(id.length);
    if (family === undefined || !ID.test(id) || directory.resolve(id) !== undefined) continue;
    if (!isAddress(address) || directory.nodes.some(({ hosts }) => hosts.has(address))) continue;
    const node = directory.atAddress(address, undefined);
    node.cluster = family;
    directory.addAlias(node, id);
  }
}
