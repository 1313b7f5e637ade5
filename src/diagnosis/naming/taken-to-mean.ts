import type { Node } from '../../nodes/node-directory.ts';
import type { Observation } from '../case.ts';

/** A record that names nobody, as one about the node to which its time points; as it is where that points to none. */
export function takenToMean(seen: Observation, node: Node | undefined): Observation {
  if (node === undefined) return seen;
  return { ...seen, subjects: [node], named: [seen.observer, node], meantByTime: node };
}
