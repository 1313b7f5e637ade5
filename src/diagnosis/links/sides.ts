import type { Node } from '../../nodes/node-directory.ts';
import { groupBy } from '../../statistics/group-by.ts';
import { partnersIn } from './cover.ts';
import type { Edge } from './reachability.ts';

/** Among fewer, a side is a node or a pair, and told as such. */
const MEMBERS = 4;
/** Of those whom either of two on one side lost, both lost so many (the index of Jaccard 1901). */
const ALIKE = 0.5;
/** Not every member tells of each that it lost, and gossip suspects a few that are there. */
const MOST_PAIRS = 0.75;

/**
 * The groups into which the members of one kind fell apart, the largest first: those of one side lost the same others and
 * not each other. Empty where the losses show no such groups, or single members against the rest.
 */
export function sidesOf(edges: readonly Edge[]): Node[][] {
  const among = edges.filter(({ observer, subject }) => observer.cluster === subject.cluster);
  const [links = []] = [...groupBy(among, ({ observer }) => observer.cluster).values()].sort(
    (a, b) => b.length - a.length,
  );
  const partners = partnersIn(links);
  if (partners.size < MEMBERS) return [];
  const lostBy = (node: Node): ReadonlySet<Node> => partners.get(node) ?? new Set();
  const sides: Node[][] = [];
  for (const node of [...partners.keys()].sort((a, b) =>
    a.name.localeCompare(b.name, 'en', { numeric: true }),
  )) {
    const lost = lostBy(node);
    const isBeside = (other: Node): boolean => !lost.has(other) && likeness(lost, lostBy(other)) >= ALIKE;
    const side = sides.find((members) => members.filter(isBeside).length * 2 >= members.length);
    if (side === undefined) sides.push([node]);
    else side.push(node);
  }
  const isApart = (side: readonly Node[]): boolean =>
    side.flatMap((node) => [...lostBy(node)].filter((other) => !side.includes(other))).length >=
    side.length * (partners.size - side.length) * MOST_PAIRS;
  const [, second = []] = sides.sort((a, b) => b.length - a.length);
  return second.length > 1 && sides.every(isApart) ? sides : [];
}

function likeness(a: ReadonlySet<Node>, b: ReadonlySet<Node>): number {
  const shared = [...a].filter((node) => b.has(node)).length;
  return shared / (a.size + b.size - shared);
}
