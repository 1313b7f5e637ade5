import { UserError } from '../../common/user-error.ts';
import { workloadOf } from '../../system/names.ts';
import type { Node } from '../../system/node.ts';
import { componentName } from '../../system/node.ts';
import type { FrozenDirectory } from '../../system/node-directory.ts';

/**
 * Resolves the caller's names to node names. A node is found by its name in any case, service, host name,
 * member id, address or file. `unknown` holds the names that match none.
 * @throws UserError that lists the nodes, if no name matches.
 */
export function selectNodes(
  given: readonly string[],
  directory: FrozenDirectory,
  services: readonly string[] = [],
): { names: string[]; unknown: string[] } {
  const names = new Set<string>();
  const unknown: string[] = [];
  for (const name of given) {
    const isNamed = (service: string): boolean => service.toLowerCase() === name.trim().toLowerCase();
    const found = [...nodesNamed(name, directory), ...services.filter(isNamed)];
    for (const each of found) names.add(each);
    if (found.length === 0) unknown.push(name.trim());
  }
  if (names.size === 0) throw new UserError(unknownNodes(unknown, directory, services));
  return { names: [...names], unknown };
}

/** The names of the nodes that a name refers to. Empty if it is unknown. */
function nodesNamed(given: string, directory: FrozenDirectory): string[] {
  const trimmed = given.trim();
  const lower = trimmed.toLowerCase();
  const exact = directory.nodes.filter(
    (node) =>
      [node, node.colocated?.machine].some((one) => one?.name.toLowerCase() === lower) ||
      node.partOf?.some((name) => name.toLowerCase() === lower) ||
      componentName(node) === lower ||
      logsTo(node, trimmed),
  );
  if (exact.length > 0) return exact.map((node) => node.name);
  const atSites = directory.nodes.filter((node) => node.name.toLowerCase().endsWith(`/${lower}`));
  if (atSites.length > 0) return atSites.map((node) => node.name);
  const resolved = directory.resolve(trimmed);
  if (resolved !== undefined && resolved.streams.length > 0) return [resolved.name];
  const pods = directory.nodes.filter(({ name }) => workloadOf(name.toLowerCase()) === lower);
  return [...new Set([resolved ?? [], pods].flat())].map(({ name }) => name);
}

/** Whether a node has records in a file. A stream key starts with its file name. */
function logsTo(node: Node, file: string): boolean {
  return node.streams.some((key) => key.split('\0')[0] === file);
}

/** The message for unknown node names. It lists the known nodes. */
export function unknownNodes(
  unknown: readonly string[],
  directory: FrozenDirectory,
  services: readonly string[] = [],
): string {
  const names = [
    ...services,
    ...directory.nodes.filter((node) => node.streams.length > 0).map((node) => node.name),
  ];
  const more = names.length > 12 ? `, ${names.length - 12} more` : '';
  const trimmed = unknown.slice(0, 6).map((name) => `"${name.slice(0, 60)}"`);
  return `"nodes": no node is named ${trimmed.join(', ')}; the nodes are ${names.slice(0, 12).join(', ')}${more}`;
}
