import type { Node } from '../../nodes/node-directory.ts';
import { observationsOf } from '../case.ts';
import type { ClusterModel } from '../hypothesis.ts';

/**
 * Whether a member runs software that is known to write nothing when it is stopped on purpose, and has fellows to carry on
 * meanwhile: then the lack of a goodbye tells no crash from maintenance.
 */
export function stopsUnannounced({ input }: ClusterModel, node: Node): boolean {
  const mute = observationsOf(input, ['stops-unannounced']).map(({ observer }) => observer);
  return mute.includes(node) && input.nodes.some((other) => other !== node && other.cluster === node.cluster);
}
