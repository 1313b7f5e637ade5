import { groupBy } from '../statistics/collections.ts';
import type { HintedStream } from './group-streams.ts';
import type { Node } from './node.ts';
import type { NodeDirectory } from './node-directory.ts';
import { ACCEPTING } from './own-addresses.ts';

/**
 * The one address that the other members of a kind name and a member itself never does is its own. An inference, made
 * only where exactly one address is left.
 */
export function addUnspokenAddresses(
  directory: NodeDirectory,
  members: ReadonlyMap<Node, HintedStream[]>,
): void {
  const named = new Map<Node, Set<string>>();
  for (const [node, streams] of members)
    named.set(node, new Set(streams.flatMap((stream) => [...stream.hints.addresses.keys()])));
  const claimed = new Set(directory.nodes.flatMap((node) => [...node.hosts]));
  for (const [node, own] of named) {
    const others = [...named].filter(([other]) => other !== node && other.cluster === node.cluster);
    if (node.hosts.size > 0 || others.length < 2) continue;
    // Servers that tell of the connections they accept name their clients; one that has no client names none.
    if (others.some(([other]) => members.get(other)?.some(({ hints }) => hints.self.has(ACCEPTING))))
      continue;
    const unspokenOf = (addresses: Set<string> | undefined): string[] =>
      [...(addresses ?? [])].filter((address) => !own.has(address) && !claimed.has(address));
    const [only] = unspokenOf(others[0]?.[1]);
    if (
      only !== undefined &&
      others.every(([, addresses]) => addresses.has(only) && unspokenOf(addresses).length === 1)
    )
      directory.addAlias(node, only);
  }
  for (const [node, address] of meshOf(directory, named)) directory.addAlias(node, address);
}

/** Two servers that name themselves and their client, which names both, look like a mesh of three. */
const MESH = 4;

/**
 * The same for members under any names: as many nodes as there are free addresses each name most of these, and just one way
 * is left to give each an address that it does not name.
 */
function meshOf({ nodes }: NodeDirectory, named: ReadonlyMap<Node, ReadonlySet<string>>): Map<Node, string> {
  const lacking = [...named].filter(([{ hosts }]) => hosts.size === 0);
  const mentions = groupBy(
    lacking.flatMap(([, own]) => [...own]),
    (address) => address,
  );
  const free = [...mentions].flatMap(([address, all]) =>
    all.length > 1 && !nodes.some(({ hosts }) => hosts.has(address)) ? address : [],
  );
  const mesh = new Map<Node, string>();
  if (free.length > lacking.length) return mesh;
  const placed = [...named].filter(
    ([{ hosts }, own]) =>
      [...hosts].some((host) => mentions.has(host)) && free.every((address) => own.has(address)),
  );
  const open = lacking
    .map(([node, own]) => ({ node, unspoken: new Set(free.filter((address) => !own.has(address))) }))
    .filter(({ unspoken }) => unspoken.size > 0 && unspoken.size < free.length / 2);
  if (open.length + placed.length < MESH || open.length !== free.length) return mesh;
  while (mesh.size < open.length) {
    const next = open.find(({ unspoken }) => unspoken.size === 1);
    const [address] = next?.unspoken ?? [];
    if (next === undefined || address === undefined) return new Map();
    mesh.set(next.node, address);
    for (const { unspoken } of open) unspoken.delete(address);
  }
  return mesh;
}
