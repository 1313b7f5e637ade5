import type { Node } from './node.ts';

/** A record that states something of nodes, as far as it matters here. */
interface Statement {
  signal: string;
  observer: Node;
  /** All nodes that it names, the stream included. */
  named: readonly Node[];
}

const FELLOWS = 2;
const VOTES = ['vote-granted', 'vote-refused', 'higher-term-seen'];

/**
 * Gives one family to those whom a member of a group lists beside itself, or votes on: they run one software, whatever
 * their names, and however little their logs have in common while one of them is in trouble.
 */
export function joinFellows(nodes: readonly Node[], statements: readonly Statement[]): void {
  const isAlone = (node: Node): boolean =>
    !nodes.some((other) => other !== node && other.cluster === node.cluster);
  for (const { signal, observer, named } of statements) {
    const isList = signal === 'members-listed' && named.length >= FELLOWS && named.includes(observer);
    const isVote =
      VOTES.includes(signal) &&
      named.every(({ streams }) => streams.length > 0) &&
      [observer, ...named].some(isAlone);
    if (!isList && !isVote) continue;
    const families = new Set([observer, ...named].map(({ cluster: family }) => family));
    if (families.size < 2) continue;
    for (const node of nodes) if (families.has(node.cluster)) node.cluster = observer.cluster;
  }
}
