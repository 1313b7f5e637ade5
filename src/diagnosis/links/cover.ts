import type { Node } from '../../nodes/node-directory.ts';
import type { Edge, Outage } from './reachability.ts';

/** Fewer of the testimonies than this are noise beside what is explained already. */
const RESIDUAL_SHARE = 0.2;
/** What a pair counts more for the end of which the other complains. */
const ACCUSED = 0.1;
/** The same for a member without a log, whose own complaints are missing. */
const UNHEARD = 0.4;

/**
 * The fewest nodes that explain all pairs of an outage: a greedy vertex cover. Ties go to the node that more others
 * complain of, then to the one in more records. A pair that nobody else is involved in has both ends as its cover when both complain.
 */
export function coverOf({ edges }: Outage): Node[] {
  const links = edges.filter(({ seen }) => seen.signal !== 'request-timeout');
  const told = links.length > 0 ? links : edges;
  const partners = partnersIn(told);
  if (partners.size === 2 && lossesIn(told).size === 2) return [...partners.keys()];
  const losses = lossesIn(edges);
  const unheard = unheardIn(losses);
  const cover: Node[] = [];
  let shares = sharesOf(links, cover, unheard);
  const shareOf = (node: Node): number => shares.get(node) ?? 0;
  do {
    const [best] = [...partners]
      .filter(([, others]) => others.size > 0)
      .map(([node, others]) => {
        const accusers = [...others].filter((other) => losses.get(other)?.has(node));
        return {
          node,
          others,
          degree: others.size + (unheard.has(node) ? UNHEARD : ACCUSED) * accusers.length,
        };
      })
      .sort((a, b) => b.degree - a.degree || shareOf(b.node) - shareOf(a.node));
    if (best === undefined) break;
    partners.delete(best.node);
    for (const other of best.others) partners.get(other)?.delete(best.node);
    if (cover.length > 0 && shareOf(best.node) < RESIDUAL_SHARE) continue;
    cover.push(best.node);
    shares = sharesOf(links, cover, unheard);
  } while ([...partners.keys()].some((node) => shareOf(node) >= RESIDUAL_SHARE));
  return cover;
}

/** Those without a log that several have lost. An address that one alone misses may be of any caller. */
function unheardIn(losses: ReadonlyMap<Node, ReadonlySet<Node>>): Set<Node> {
  const lost = [...losses.values()].flatMap((nodes) => [...nodes]);
  return new Set(lost.filter((node, i) => node.streams.length === 0 && lost.indexOf(node) < i));
}

/** Whom each node lost. */
function lossesIn(edges: readonly Edge[]): Map<Node, Set<Node>> {
  const losses = new Map<Node, Set<Node>>();
  for (const { observer, subject } of edges)
    losses.set(observer, (losses.get(observer) ?? new Set()).add(subject));
  return losses;
}

/** Whom each node lost or was lost by. */
export function partnersIn(edges: readonly Edge[]): Map<Node, Set<Node>> {
  return lossesIn(
    edges.flatMap((edge) => [edge, { ...edge, observer: edge.subject, subject: edge.observer }]),
  );
}

/** The share of each node in the testimonies, without those that a node of the cover has a part in. */
function sharesOf(
  links: readonly Edge[],
  cover: readonly Node[],
  unheard: ReadonlySet<Node>,
): Map<Node, number> {
  const counts = new Map<Node, number>();
  for (const { observer, subject } of links) {
    if (cover.includes(observer) || cover.includes(subject)) continue;
    for (const node of [observer, subject]) counts.set(node, (counts.get(node) ?? 0) + 1);
  }
  const untold = links.filter(({ subject }) => cover.includes(subject) && unheard.has(subject)).length;
  return new Map([...counts].map(([node, count]) => [node, count / (links.length + untold)]));
}
