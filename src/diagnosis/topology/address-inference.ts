import { append, groupBy, tally } from '../../common/collections.ts';
import { hostOf, networkOf } from './address.ts';
import { ACCEPTING, type IdentityHints } from './identity-hints.ts';
import type { Node } from './node.ts';
import type { NodeDirectory } from './node-directory.ts';
import { products } from './products.ts';
import type { HintedStream } from './streams.ts';
import { Unaddressed } from './unaddressed.ts';

/**
 * Assigns an unclaimed `address:port` to the node that listens on that port and has no address yet. Several such nodes
 * are paired with as many addresses by their numbers. If no node reports the port, the members of a cluster are paired
 * that way. A node does not get an address that its own log mentions.
 */
export function addServedAddresses(
  directory: NodeDirectory,
  members: ReadonlyMap<Node, readonly { hints: IdentityHints }[]>,
): void {
  const byPort = new Map<number, Node[]>();
  for (const node of members.keys()) for (const port of node.ports) append(byPort, port, node);
  const companions = companionsByName(directory.nodes);
  const lacking = new Unaddressed(members.keys());
  const { withUnloggedPeer, withPortless } = incompleteClusters(directory.nodes);
  const claim = (node: Node, host: string): void => {
    lacking.remove(node);
    directory.addAlias(node, host);
  };
  const sizes = tally(directory.nodes.map(({ cluster }) => cluster));
  for (const [port, hosts] of hostsByPort(members)) {
    const listening = byPort.get(port) ?? [];
    for (const node of listening) {
      const host = node.hosts.size === 0 ? companionHost(companions.get(node.name) ?? [], hosts) : undefined;
      if (host !== undefined) claim(node, host);
    }
    const free = [...hosts].filter((host) => directory.nodesAt(host).length === 0);
    const servers = listening.filter((node) => node.hosts.size === 0);
    if (servers.length === 0) {
      for (const [node, host] of pairByNumber(lacking.onlyClusterOfSize(free.length), free))
        claim(node, host);
    }
    if (servers.some(({ cluster }) => withUnloggedPeer.has(cluster))) continue;
    if (free.length !== servers.length || (servers.length > 1 && lacking.mayShareThePortOf(servers)))
      continue;
    // If all of a node's peers listen on other ports, the port identifies it, even if it logs its own address.
    const onPort = tally(listening.map(({ cluster }) => cluster));
    const isOwnPort = ({ cluster }: Node): boolean =>
      (sizes.get(cluster) ?? 0) > 1 && onPort.get(cluster) === 1 && !withPortless.has(cluster);
    for (const [node, host] of pairByNumber(servers, free))
      if (isOwnPort(node) || !namesAddress(members.get(node) ?? [], host)) claim(node, host);
  }
}

/** For each name, the nodes that are named after it: `sentinel-ash` runs next to `ash`. */
function companionsByName(nodes: readonly Node[]): Map<string, Node[]> {
  const companions = new Map<string, Node[]>();
  for (const node of nodes) {
    const parts = node.name.split('-');
    const names = parts.flatMap((_, i) =>
      i === 0 ? [] : [parts.slice(0, i).join('-'), parts.slice(i).join('-')],
    );
    for (const name of new Set(names)) append(companions, name, node);
  }
  return companions;
}

/** The only one of the `called` hosts that belongs to a companion. */
function companionHost(companions: readonly Node[], called: ReadonlySet<string>): string | undefined {
  const [host, other] = companions.flatMap(({ hosts }) => [...hosts].filter((each) => called.has(each)));
  return other === undefined ? host : undefined;
}

/**
 * The clusters with a member that reports no port, and those with one that has neither a log nor an address. Such a
 * member listens on the same port as its peers.
 */
function incompleteClusters(
  nodes: readonly Node[],
): Record<'withPortless' | 'withUnloggedPeer', Set<string>> {
  const clustersWith = (test: (node: Node) => boolean): Set<string> =>
    new Set(nodes.filter(test).map(({ cluster }) => cluster));
  return {
    withPortless: clustersWith(({ ports }) => ports.size === 0),
    withUnloggedPeer: clustersWith(({ streams, hosts }) => streams.length === 0 && hosts.size === 0),
  };
}

/** Pairs nodes with addresses. If there are several, their numbers must all differ from the addresses by one offset. */
function pairByNumber(nodes: readonly Node[], hosts: readonly string[]): [Node, string][] {
  if (nodes.length !== hosts.length) return [];
  const byNumber = [...nodes].sort((a, b) => trailingNumber(a.name) - trailingNumber(b.name));
  const byAddress = [...hosts].sort((a, b) => trailingNumber(a) - trailingNumber(b));
  const steps = byNumber.map(({ name }, i) => trailingNumber(byAddress[i] ?? '') - trailingNumber(name));
  const networks = new Set(hosts.map(networkOf));
  if (nodes.length > 1 && (networks.size > 1 || steps.some((step) => step !== steps[0]))) return [];
  return byNumber.map((node, i) => [node, byAddress[i] ?? '']);
}

/** The number at the end of a name, or `NaN`. */
function trailingNumber(name: string): number {
  return Number.parseInt(/\d+$/.exec(name)?.[0] ?? '', 10);
}

/** The hosts that the logs mention with each port. */
function hostsByPort(
  members: ReadonlyMap<Node, readonly { hints: IdentityHints }[]>,
): Map<number, Set<string>> {
  const endpoints = new Map<number, Set<string>>();
  for (const streams of members.values()) {
    for (const { hints } of streams) {
      for (const endpoint of hints.endpoints) {
        const [host, port] = [hostOf(endpoint), endpoint.slice(endpoint.lastIndexOf(':') + 1)];
        endpoints.set(Number(port), (endpoints.get(Number(port)) ?? new Set<string>()).add(host));
      }
    }
  }
  return endpoints;
}

function namesAddress(streams: readonly { hints: IdentityHints }[], host: string): boolean {
  return streams.some(({ hints }) => hints.addresses.has(host));
}

/** Elimination needs a node and two peers. */
const MIN_PEERS = 3;

/** Assigns to a member the address that all its peers mention and it never does, if there is exactly one. */
export function addAddressesByElimination(
  directory: NodeDirectory,
  members: ReadonlyMap<Node, HintedStream[]>,
): void {
  const named = new Map<Node, Set<string>>();
  for (const [node, streams] of members) {
    const addresses = new Set<string>();
    for (const { hints } of streams) for (const address of hints.addresses.keys()) addresses.add(address);
    named.set(node, addresses);
  }
  const claimed = new Set(directory.nodes.flatMap((node) => [...node.hosts]));
  const unclaimedIn = (node: Node): string[] =>
    [...(named.get(node) ?? [])].filter((host) => !claimed.has(host));
  for (const peers of groupBy(members.keys(), ({ cluster }) => cluster).values()) {
    if (peers.length < MIN_PEERS || peers.every(({ hosts }) => hosts.size > 0)) continue;
    const mentions = tally(peers.flatMap(unclaimedIn));
    // Servers that log accepted connections mention their clients, and one that has no client does not.
    const accepting = peers.filter((node) =>
      members.get(node)?.some(({ hints }) => hints.self.has(ACCEPTING)),
    );
    for (const node of peers) {
      if (node.hosts.size > 0 || accepting.some((other) => other !== node)) continue;
      if (unclaimedIn(node).length !== mentions.size - 1) continue;
      const [only, count] = [...mentions].find(([address]) => !named.get(node)?.has(address)) ?? [];
      if (only !== undefined && count === peers.length - 1) directory.addAlias(node, only);
    }
  }
  for (const [node, address] of solveMesh(directory, named)) directory.addAlias(node, address);
}

/** Two servers that mention themselves and a client that mentions both look like a mesh of three. */
const MIN_MESH_SIZE = 4;

/**
 * Elimination for a full mesh, regardless of clusters. There must be as many nodes as unclaimed addresses, each node
 * must mention most of them, and there must be just one way to give each node an address that it does not mention.
 */
function solveMesh(
  directory: NodeDirectory,
  named: ReadonlyMap<Node, ReadonlySet<string>>,
): Map<Node, string> {
  const lacking = [...named].filter(([{ hosts }]) => hosts.size === 0);
  const mentions = tally(lacking.flatMap(([, own]) => [...own]));
  const free = [...mentions.keys()].filter(
    (address) => (mentions.get(address) ?? 0) > 1 && directory.nodesAt(address).length === 0,
  );
  const mesh = new Map<Node, string>();
  if (free.length > lacking.length) return mesh;
  const placed = [...named].filter(
    ([{ hosts }, own]) =>
      [...hosts].some((host) => mentions.has(host)) && free.every((address) => own.has(address)),
  );
  const open = lacking
    .filter(([, own]) => own.size > free.length / 2)
    .map(([node, own]) => ({ node, unmentioned: new Set(free.filter((address) => !own.has(address))) }))
    .filter(({ unmentioned }) => unmentioned.size > 0 && unmentioned.size < free.length / 2);
  if (open.length + placed.length < MIN_MESH_SIZE || open.length !== free.length) return mesh;
  while (mesh.size < open.length) {
    const next = open.find(({ unmentioned }) => unmentioned.size === 1);
    const [address] = next?.unmentioned ?? [];
    if (next === undefined || address === undefined) return new Map();
    mesh.set(next.node, address);
    for (const { unmentioned } of open) unmentioned.delete(address);
  }
  return mesh;
}

/** Gives a server without an address that of the companion named after it: `cache1` and `sentinel-cache1`. */
export function addCompanionAddresses(directory: NodeDirectory): void {
  const companions = companionsByName(directory.nodes);
  for (const server of directory.nodes.filter(({ hosts }) => hosts.size === 0)) {
    const isCompanion = ({ name }: Node): boolean =>
      products().companions.some(
        ([word]) => name === `${word}-${server.name}` || name === `${server.name}-${word}`,
      );
    for (const host of companions.get(server.name)?.find(isCompanion)?.hosts ?? [])
      directory.addAlias(server, host);
  }
}
