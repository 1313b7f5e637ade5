import { groupBy } from '../statistics/collections.ts';
import type { Stream } from './display-names.ts';
import type { Node } from './node.ts';
import type { NodeDirectory } from './node-directory.ts';
import { isOpaqueId } from './opaque-ids.ts';

/**
 * A process that keeps its logs in a folder called after its id (`node2/832405f0bf85/manager.log`) goes by that id in the
 * logs of others. An id in the folders of several nodes is that of a run or a job.
 */
export function addFolderIds(directory: NodeDirectory, members: ReadonlyMap<Node, readonly Stream[]>): void {
  const claims = [...members].flatMap(([node, streams]) =>
    [...new Set(streams.flatMap(({ source }) => source.split('/').filter(isOpaqueId)))].map((id) => ({
      id,
      node,
    })),
  );
  for (const [id, [only, ...others]] of groupBy(claims, (claim) => claim.id))
    if (only !== undefined && others.length === 0) directory.addAlias(only.node, id);
}
