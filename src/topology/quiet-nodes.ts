import { familyOf } from './family-of.ts';
import { serverCalled } from './known-servers.ts';
import type { NodeDirectory } from './node-directory.ts';
import type { KindSigns } from './node-kinds.ts';

/**
 * Adds the owners of empty logs that are named as one of several or after a server (`db2`, `db/postgresql.log`; not `error`):
 * a quiet server has no line in the time that was fetched, and others speak of it all the same. Returns what tells their kinds.
 */
export function addQuietNodes(
  directory: NodeDirectory,
  logs: readonly { owner: string; file: string }[],
): KindSigns[] {
  return logs.flatMap(({ owner, file }) => {
    const family = familyOf(owner);
    const isServer = serverCalled(file) !== undefined;
    if (family === owner.toLowerCase() && !isServer) return [];
    if (directory.resolve(owner)?.streams.length) return [];
    const fellow = directory.nodes.find(({ name }) => familyOf(name) === family);
    const node = directory.byHostName(owner);
    node.cluster = fellow?.cluster ?? family;
    return isServer ? { node, signs: file.split('/') } : [];
  });
}
