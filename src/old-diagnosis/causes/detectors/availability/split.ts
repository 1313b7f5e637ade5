import { sumBy } from '../../../../common/counting.ts';
import type { Node } from '../../../../system/node.ts';

/** For each node, the nodes that it lost or that lost it. */
type Graph = ReadonlyMap<Node, ReadonlyMap<Node, unknown>>;

/** The fewest links per node for a split, because almost any sparser graph falls into two sides. */
const MIN_LINKS_PER_NODE = 1.5;
/** This share of the links must run between the sides. The others are unrelated failures. */
const MIN_CROSSING_SHARE = 0.95;
const CORRECTION_PASSES = 3;

/**
 * The two sides of a split around a node, its own first; undefined if the broken links do not form two sides. In a
 * large cluster each member talks to only a few others, so two members of one side may have lost no partner in common.
 */
export function splitAround(center: Node, links: Graph): [Node[], Node[]] | undefined {
  const partnersOf = (node: Node): Node[] => [...(links.get(node)?.keys() ?? [])];
  const sideOf = new Map([[center, true]]);
  for (const [node, side] of sideOf)
    for (const partner of partnersOf(node)) if (!sideOf.has(partner)) sideOf.set(partner, !side);
  const crossingAt = (node: Node): number =>
    partnersOf(node).filter((partner) => sideOf.get(partner) !== sideOf.get(node)).length;
  const linksAt = (node: Node): number => links.get(node)?.size ?? 0;
  const nodes = [...sideOf.keys()];
  const total = (count: (node: Node) => number): number => sumBy(nodes, count) / 2;
  if (total(linksAt) < nodes.length * MIN_LINKS_PER_NODE) return undefined;
  // An unrelated link puts the nodes that were reached through it on the wrong side.
  for (let pass = 0; pass < CORRECTION_PASSES; pass++)
    for (const node of nodes) if (2 * crossingAt(node) < linksAt(node)) sideOf.set(node, !sideOf.get(node));
  if (total(crossingAt) < total(linksAt) * MIN_CROSSING_SHARE) return undefined;
  const isWithCenter = (node: Node): boolean => sideOf.get(node) === sideOf.get(center);
  return [nodes.filter(isWithCenter), nodes.filter((node) => !isWithCenter(node))];
}
