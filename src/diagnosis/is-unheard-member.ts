import type { Node } from '../nodes/node-directory.ts';
import type { Case } from './case.ts';

/** Whether a node has no log here and is known to be a fellow of some that have: no client, no stranger. */
export function isUnheardMember({ nodes }: Pick<Case, 'nodes'>, { streams, cluster: family }: Node): boolean {
  return streams.length === 0 && nodes.some((node) => node.cluster === family);
}
