import type { Node } from '../nodes/node-directory.ts';
import type { Case } from './case.ts';

/** Whether a node has no log here and is known to be a fellow of some that have: no client, no stranger. */
export function isUnheardMember({ nodes }: Pick<Case, 'nodes'>, { speakers, family }: Node): boolean {
  return speakers.length === 0 && nodes.some((node) => node.family === family);
}
