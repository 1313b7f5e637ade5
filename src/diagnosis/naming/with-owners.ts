import type { Node } from '../../nodes/node-directory.ts';
import type { Case } from '../case.ts';
import { distinct } from '../hypothesis.ts';

/** A case in which what is said of some addresses is said of the nodes that own them; its directory learns that too. */
export function withOwners(input: Case, owners: ReadonlyMap<Node, Node>): Case {
  if (owners.size === 0) return input;
  for (const [address, owner] of owners) input.directory.absorb(address, owner);
  const place = (nodes: readonly Node[]): Node[] => distinct(nodes.map((node) => owners.get(node) ?? node));
  const observations = input.observations.map((seen) =>
    [...seen.named, ...seen.subjects].some((node) => owners.has(node))
      ? { ...seen, named: place(seen.named), subjects: place(seen.subjects) }
      : seen,
  );
  return { ...input, observations };
}

/**
 * The same with the owners that an earlier model of this case has found. They would not be found again: their nodes have an
 * address now, and its records would stay with a node that is no more.
 */
export function withKnownOwners(input: Case): Case {
  return withOwners(input, input.directory.owners);
}
