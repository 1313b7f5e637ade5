import type { Node } from '../../nodes/node-directory.ts';
import type { Observation } from '../case.ts';

/** A record that names nobody, as one about the node to which its circumstances point; as it is where they point to none. */
export function takenToMean(seen: Observation, node: Node | undefined): Observation {
  if (node === undefined) return seen;
  return { ...seen, subjects: [node], named: [seen.observer, node], inferredSubject: node };
}
