import type { Node } from './node.ts';
import { isClientTool, products, protocolServedBy } from './products.ts';

/** The texts that show a node's kind: its name, log formats and startup banners. */
export interface KindSigns {
  node: Node;
  signs: readonly string[];
}

/**
 * Sets the kind and protocol of each node.
 * @returns a function that finds the node which a text refers to by its kind ("the database"), if only one has that
 * kind
 */
export function assignKinds(nodeSigns: readonly KindSigns[]): (text: string) => Node | undefined {
  const all = nodeSigns.map(({ node, signs }) => ({ node, signs: signs.map(withoutUsedServers) }));
  for (const { node, signs } of all) node.protocol ??= protocolServedBy(signs);
  const unique: { node: Node; isMentionedIn(text: string): boolean }[] = [];
  for (const { name, isProduct, isMentionedIn } of products().kinds) {
    const nodes = all.filter(({ signs }) => signs.some(isProduct));
    for (const { node } of nodes) node.kind ??= name;
    const [first] = nodes;
    if (nodes.length === 1 && first) unique.push({ node: first.node, isMentionedIn });
  }
  return (text) => unique.find(({ isMentionedIn }) => isMentionedIn(text))?.node;
}

/** Removes the servers that a node only uses: `kafka-consumer`, `Kafka Connect`, `starting with postgres://db/shop`. */
function withoutUsedServers(sign: string): string {
  return sign.replace(/[^\s",]+(?: Connect\b)?/g, (word) =>
    word.includes('://') || isClientTool(word) ? '' : word,
  );
}
