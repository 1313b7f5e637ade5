import { groupBy } from '../statistics/collections.ts';
import { hostOf, isAddress, networkOf } from './address.ts';
import { ACCEPTING, type IdentityHints } from './identity-hints.ts';
import { baseName } from './names.ts';
import type { Node } from './node.ts';
import type { NodeDirectory } from './node-directory.ts';
import { products } from './products.ts';
import type { HintedStream } from './streams.ts';

/**
 * Assigns an unclaimed `address:port` to the node that listens on that port and has no address yet. Several such nodes
 * are paired with as many addresses by their numbers. If no node reports the port, the members of a cluster are paired
 * that way. A node does not get an address that its own log mentions.
 */
export function addServedAddresses(
  directory: NodeDirectory,
  members: ReadonlyMap<Node, readonly { hints: IdentityHints }[]>,
): void {
  const claimed = new Set(directory.nodes.flatMap((node) => [...node.hosts]));
  const claim = (node: Node, host: string): void => {
    directory.addAlias(node, host);
    claimed.add(host);
  };
  for (const [port, hosts] of hostsByPort(members)) {
    for (const node of members.keys()) {
      const host =
        node.hosts.size === 0 && node.ports.has(port) ? companionHost(directory, node, hosts) : undefined;
      if (host !== undefined) claim(node, host);
    }
    const free = [...hosts].filter((host) => !claimed.has(host));
    const servers = [...members.keys()].filter((node) => node.hosts.size === 0 && node.ports.has(port));
    if (servers.length === 0) {
      for (const [node, host] of pairByNumber(onlyClusterOfSize(members.keys(), free.length), free))
        claim(node, host);
    }
    if (servers.some((node) => hasUnloggedPeer(directory, node))) continue;
    if (free.length !== servers.length || (servers.length > 1 && isCommonPort(members, servers))) continue;
    for (const [node, host] of pairByNumber(servers, free))
      if (isOwnPort(directory, node, port) || !namesAddress(members.get(node) ?? [], host)) claim(node, host);
  }
}

/**
 * The only one of the `called` hosts that belongs to a node named after this one: `sentinel-ash` runs next to `ash`.
 */
function companionHost(
  { nodes }: NodeDirectory,
  { name }: Node,
  called: ReadonlySet<string>,
): string | undefined {
  const [host, ...more] = nodes
    .filter((other) => other.name.endsWith(`-${name}`) || other.name.startsWith(`${name}-`))
    .flatMap(({ hosts }) => [...hosts].filter((each) => called.has(each)));
  return more.length === 0 ? host : undefined;
}

/**
 * Whether all of a node's peers listen on other ports. The port then identifies it, even if it logs its own address.
 */
function isOwnPort({ nodes }: NodeDirectory, node: Node, port: number): boolean {
  const peers = nodes.filter((other) => other !== node && other.cluster === node.cluster);
  return peers.length > 0 && peers.every(({ ports }) => ports.size > 0 && !ports.has(port));
}

/** Whether a peer has neither a log nor an address. Such a peer listens on the same port. */
function hasUnloggedPeer({ nodes }: NodeDirectory, { cluster }: Node): boolean {
  return nodes.some((node) => node.cluster === cluster && node.streams.length === 0 && node.hosts.size === 0);
}

/** This many servers on one port are almost always one cluster. */
const MIN_CLUSTER_SIZE = 3;

/**
 * Whether more nodes may listen on a port than report it. Services that each have their own machine often use the same
 * port. That is likely if several other clusters report neither address nor port, unless `servers` is one cluster.
 */
function isCommonPort(members: ReadonlyMap<Node, unknown>, servers: readonly Node[]): boolean {
  const clusters = new Set(servers.map(({ cluster }) => cluster));
  if (clusters.size === 1 && servers.length >= MIN_CLUSTER_SIZE) return false;
  const others = [...members.keys()].filter(
    ({ hosts, ports, cluster }) => hosts.size === 0 && ports.size === 0 && !clusters.has(cluster),
  );
  return new Set(others.map(({ cluster }) => cluster)).size > 1;
}

/**
 * The nodes without an address in the only cluster that has exactly `size` of them. Empty if there is no such cluster.
 */
function onlyClusterOfSize(nodes: Iterable<Node>, size: number): Node[] {
  if (size < MIN_CLUSTER_SIZE) return [];
  const lacking = [...nodes].filter(({ hosts }) => hosts.size === 0);
  const clusters = groupBy(lacking, ({ cluster }) => cluster);
  const [only, ...others] = [...clusters.values()].filter((cluster) => cluster.length === size);
  return only !== undefined && others.length === 0 ? only : [];
}

/** Pairs nodes with addresses. If there are several, their numbers must all differ from the addresses by one offset. */
function pairByNumber(nodes: readonly Node[], hosts: readonly string[]): [Node, string][] {
  const byNumber = [...nodes].sort((a, b) => trailingNumber(a.name) - trailingNumber(b.name));
  const byAddress = [...hosts].sort((a, b) => trailingNumber(a) - trailingNumber(b));
  if (nodes.length !== hosts.length) return [];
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

/** Assigns to a member the address that all its peers mention and it never does, if there is exactly one. */
export function addAddressesByElimination(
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
    // Servers that log accepted connections mention their clients, and one that has no client does not.
    if (others.some(([other]) => members.get(other)?.some(({ hints }) => hints.self.has(ACCEPTING))))
      continue;
    const unmentionedOf = (addresses: Set<string> | undefined): string[] =>
      [...(addresses ?? [])].filter((address) => !own.has(address) && !claimed.has(address));
    const [only] = unmentionedOf(others[0]?.[1]);
    if (
      only !== undefined &&
      others.every(([, addresses]) => addresses.has(only) && unmentionedOf(addresses).length === 1)
    )
      directory.addAlias(node, only);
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
  { nodes }: NodeDirectory,
  named: ReadonlyMap<Node, ReadonlySet<string>>,
): Map<Node, string> {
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

/**
 * Assigns addresses by number (`db2` gets `10.0.0.2`) to numbered members that never log their own. This is a
 * heuristic, used only if the numbers of members and addresses agree.
 */
export function addNumberedAddresses(directory: NodeDirectory, streams: readonly HintedStream[]): void {
  const addresses = new Map<string, number>();
  for (const stream of streams) {
    for (const pair of stream.hints.pairs.keys()) for (const name of pair.split('\0')) note(addresses, name);
    for (const values of stream.hints.self.values()) for (const name of values.keys()) note(addresses, name);
    for (const host of stream.hints.addresses.keys()) note(addresses, host);
  }
  const groups = groupBy(
    directory.nodes.filter((node) => /\d$/.test(shortName(node))),
    (node) => baseName(shortName(node)),
  );
  const unlogged = directory.nodes.filter(({ streams }) => streams.length === 0);
  const free = [...addresses.keys()].filter((address) => !unlogged.some(({ hosts }) => hosts.has(address)));
  const claimed = new Set(directory.nodes.flatMap(({ hosts }) => [...hosts]));
  for (const group of groups.values())
    alignByNumber(directory, group, candidateAddresses(free, networksNamedBy(group, streams), claimed));
}

/** The addresses in the networks that a group mentions, or the unclaimed addresses if it mentions none. */
function candidateAddresses(
  addresses: readonly string[],
  networks: ReadonlySet<string>,
  claimed: ReadonlySet<string>,
): string[] {
  return addresses.filter((address) =>
    networks.size > 0 ? networks.has(networkOf(address)) : !claimed.has(address),
  );
}

function networksNamedBy(group: readonly Node[], streams: readonly HintedStream[]): Set<string> {
  const keys = new Set(group.flatMap((node) => node.streams));
  const own = streams.filter(({ key }) => keys.has(key));
  return new Set(own.flatMap(({ hints }) => [...hints.addresses.keys()].map(networkOf)));
}

const shortName = ({ service, name }: Node): string => service ?? name;

function note(addresses: Map<string, number>, name: string): void {
  if (isAddress(name)) addresses.set(name, 1);
}

/** One address may be a client's. With more, the numbers may belong to other machines. */
const MAX_SPARE_ADDRESSES = 1;

/** Whether only this group fits the addresses: the counts agree, and no group of another size lacks addresses. */
function isOnlyCandidate(directory: NodeDirectory, group: readonly Node[], addresses: number): boolean {
  if (addresses > group.length + MAX_SPARE_ADDRESSES) return false;
  const sizes = new Map<string, number>();
  for (const node of directory.nodes) {
    const name = baseName(shortName(node));
    if (node.hosts.size === 0 && name !== shortName(node).toLowerCase())
      sizes.set(name, (sizes.get(name) ?? 0) + 1);
  }
  return [...sizes.values()].every((size) => size === group.length || size < 2);
}

function alignByNumber(directory: NodeDirectory, group: readonly Node[], addresses: readonly string[]): void {
  const lacking = group.filter((node) => node.hosts.size === 0);
  if (lacking.length === 0 || group.length < 2 || group.some((node) => sharesNumber(directory, node))) return;
  for (const [network, here] of groupByNetwork(addresses)) {
    const offsets = new Set(
      group.flatMap((node) =>
        [...node.hosts]
          .filter((host) => networkOf(host) === network)
          .map((host) => lastOctet(host) - memberNumber(node)),
      ),
    );
    const [offset = 0] = offsets;
    if (offsets.size > 1 || (offsets.size === 0 && !isOnlyCandidate(directory, group, here.size))) continue;
    const wantedBy = (by: number): string[] => lacking.map((node) => `${network}${memberNumber(node) + by}`);
    const fits = (by: number): boolean => wantedBy(by).every((address) => here.has(address));
    const wanted = wantedBy(offset);
    // The numbers prove nothing if they also fit when shifted by one.
    if (!fits(offset) || (offsets.size === 0 && (fits(offset - 1) || fits(offset + 1)))) continue;
    if (
      offsets.size === 0 &&
      lacking.some((node, i) => belongsToOtherNumber(directory, wanted[i] ?? '', node))
    )
      continue;
    lacking.forEach((node, i) => {
      directory.addAlias(node, wanted[i] ?? '');
    });
    return;
  }
}

const memberNumber = (node: Node): number => Number(/\d+$/.exec(shortName(node))?.[0]);

/**
 * Whether a similarly named peer has the same number (`shard-a1`, `shard-b1`). Such numbers are not those of machines.
 */
function sharesNumber({ nodes }: NodeDirectory, node: Node): boolean {
  return nodes.some(
    (other) =>
      other !== node &&
      other.cluster === node.cluster &&
      memberNumber(other) === memberNumber(node) &&
      namePrefix(other) === namePrefix(node),
  );
}

const namePrefix = (node: Node): string => shortName(node).split('-', 1)[0] ?? '';

/** Programs on one machine have the same number: `redis2` and `sentinel2`. */
function belongsToOtherNumber({ nodes }: NodeDirectory, address: string, node: Node): boolean {
  return nodes.some(
    (other) =>
      other.hosts.has(address) && memberNumber(other) >= 0 && memberNumber(other) !== memberNumber(node),
  );
}

function groupByNetwork(addresses: readonly string[]): Map<string, Set<string>> {
  const networks = new Map<string, Set<string>>();
  for (const address of addresses) {
    const network = networkOf(address);
    networks.set(network, (networks.get(network) ?? new Set<string>()).add(address));
  }
  return networks;
}

function lastOctet(address: string): number {
  return Number(address.slice(networkOf(address).length));
}

/** Gives a server without an address that of the companion named after it: `cache1` and `sentinel-cache1`. */
export function addCompanionAddresses(directory: NodeDirectory): void {
  for (const server of directory.nodes.filter(({ hosts }) => hosts.size === 0)) {
    const names = products().companions.flatMap(([word]) => [
      `${word}-${server.name}`,
      `${server.name}-${word}`,
    ]);
    const companion = directory.nodes.find(({ name }) => names.includes(name));
    for (const host of companion?.hosts ?? []) directory.addAlias(server, host);
  }
}
