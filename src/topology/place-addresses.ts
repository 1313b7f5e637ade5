import { hostOf, isAddress } from './address.ts';
import { clientIn, withoutWord } from './client-in.ts';
import type { Node } from './node.ts';
import type { NodeDirectory } from './node-directory.ts';

/** A line of one stream that may name others. */
export interface NamingLine {
  observer: Node;
  text: string;
}

const AT_LEAST = 2;
const CLEAR_SHARE = 0.8;

/**
 * Finds whose an address is that no log claims: lines that name exactly one known node and exactly that one unknown
 * address (`payment: connect ECONNREFUSED 10.0.0.4:8080`) agree on it. Nodes that have an address already are left out, and those that
 * speak of the address as another's.
 */
export function placeAddresses(directory: NodeDirectory, lines: Iterable<NamingLine>): void {
  const votes = new Map<Node, Map<Node, number>>();
  const speakOf = new Map<Node, Set<Node>>();
  for (const { observer, text } of lines) {
    // Who asked is named beside whom the answer came from, and is not that one.
    const client = clientIn(text);
    const told = client === undefined ? text : withoutWord(text, client);
    const named = directory.mentionedIn(told, observer).filter((node) => node !== observer);
    const ghosts = named.filter(isMereAddress);
    const known = named.filter((node) => !isMereAddress(node));
    for (const ghost of ghosts) speakOf.set(ghost, (speakOf.get(ghost) ?? new Set<Node>()).add(observer));
    const [ghost] = ghosts;
    const [node] = known;
    if (ghosts.length !== 1 || known.length !== 1 || !ghost || !node || node.hosts.size > 0) continue;
    const tally = votes.get(ghost) ?? new Map<Node, number>();
    votes.set(ghost, tally.set(node, (tally.get(node) ?? 0) + 1));
  }
  for (const [ghost, tally] of votes) {
    const possible = [...tally].filter(([node]) => !speakOf.get(ghost)?.has(node));
    const total = possible.reduce((sum, [, n]) => sum + n, 0);
    const [best] = possible.sort((a, b) => b[1] - a[1]);
    if (best && best[1] >= AT_LEAST && best[1] / total >= CLEAR_SHARE) directory.absorb(ghost, best[0]);
  }
}

function isMereAddress({ name, streams }: Node): boolean {
  return streams.length === 0 && isAddress(hostOf(name));
}
