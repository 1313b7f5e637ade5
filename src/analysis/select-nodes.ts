import { UserError } from '../logs/user-error.ts';
import type { Node } from '../topology/node.ts';
import type { FrozenDirectory } from '../topology/node-directory.ts';

/**
 * The names under which an analysis knows the nodes that a caller means: by name in any case, host name, member id,
 * address, or file. `unknown` are the names that stand for none.
 * @throws UserError that lists the nodes there are, where no name is known
 */
export function selectNodes(
  given: readonly string[],
  directory: FrozenDirectory,
): { names: string[]; unknown: string[] } {
  const names = new Set<string>();
  const unknown: string[] = [];
  for (const name of given) {
    const found = nodesNamed(name, directory);
    for (const each of found) names.add(each);
    if (found.length === 0) unknown.push(name.trim());
  }
  if (names.size === 0) throw new UserError(unknownNodes(unknown, directory));
  return { names: [...names], unknown };
}

/** The names in the analysis of what a caller calls by some name; none where that is unknown. */
export function nodesNamed(given: string, directory: FrozenDirectory): string[] {
  const asked = given.trim();
  const lower = asked.toLowerCase();
  const exact = directory.nodes.filter(
    (node) =>
      [node, node.colocated?.machine].some((one) => one?.name.toLowerCase() === lower) ||
      speaksIn(node, asked),
  );
  if (exact.length > 0) return exact.map((node) => node.name);
  const atSites = directory.nodes.filter((node) => node.name.toLowerCase().endsWith(`/${lower}`));
  if (atSites.length > 0) return atSites.map((node) => node.name);
  const resolved = directory.resolve(asked);
  return resolved !== undefined ? [resolved.name] : [];
}

/** Whether a node's records come from a file: streams are named by their file, and by a name within it. */
function speaksIn(node: Node, file: string): boolean {
  return node.streams.some((key) => key.split('\0')[0] === file);
}

/** Says that names stand for no node, and which nodes there are. */
export function unknownNodes(unknown: readonly string[], directory: FrozenDirectory): string {
  const names = directory.nodes.filter((node) => node.streams.length > 0).map((node) => node.name);
  const more = names.length > 12 ? `, ${names.length - 12} more` : '';
  const asked = unknown.slice(0, 6).map((name) => `"${name.slice(0, 60)}"`);
  return `"nodes": no node is named ${asked.join(', ')}; the nodes are ${names.slice(0, 12).join(', ')}${more}`;
}
