import { groupBy } from '../statistics/collections.ts';
import { hostOf, networkOf } from './address.ts';
import type { IdentityHints } from './identity-hints.ts';
import type { Node } from './node.ts';
import type { NodeDirectory } from './node-directory.ts';

/**
 * An address that nobody claims, named with a port, is that of the node that says it serves this port and has no
 * address yet. Several such nodes and as many addresses go by their numbers; so do the members of a family where no node
 * says that it serves the port. A node does not speak of its own address as another's.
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
  for (const [port, hosts] of endpointsOf(members)) {
    for (const node of members.keys()) {
      const host =
        node.hosts.size === 0 && node.ports.has(port) ? neighbourOf(directory, node, hosts) : undefined;
      if (host !== undefined) claim(node, host);
    }
    const free = [...hosts].filter((host) => !claimed.has(host));
    const servers = [...members.keys()].filter((node) => node.hosts.size === 0 && node.ports.has(port));
    if (servers.length === 0) {
      for (const [node, host] of inOrder(onlyFamilyOf(members.keys(), free.length), free)) claim(node, host);
    }
    if (servers.some((node) => hasUnheardFellow(directory, node))) continue;
    if (free.length !== servers.length || (servers.length > 1 && isCommon(members, servers))) continue;
    for (const [node, host] of inOrder(servers, free))
      if (isOwnPort(directory, node, port) || !namesAddress(members.get(node) ?? [], host)) claim(node, host);
  }
}

/** Of the machines at which its port is called, that of the one node that is named after it: `sentinel-ash` runs beside `ash`. */
function neighbourOf(
  { nodes }: NodeDirectory,
  { name }: Node,
  called: ReadonlySet<string>,
): string | undefined {
  const [host, ...more] = nodes
    .filter((other) => other.name.endsWith(`-${name}`) || other.name.startsWith(`${name}-`))
    .flatMap(({ hosts }) => [...hosts].filter((each) => called.has(each)));
  return more.length === 0 ? host : undefined;
}

/** Whether each of its fellows says that it serves other ports: the port tells them apart, and it may call itself as it does them. */
function isOwnPort({ nodes }: NodeDirectory, node: Node, port: number): boolean {
  const fellows = nodes.filter((other) => other !== node && other.cluster === node.cluster);
  return fellows.length > 0 && fellows.every(({ ports }) => ports.size > 0 && !ports.has(port));
}

/** Whether one of its kind has neither a log nor an address: that one serves the same port. */
function hasUnheardFellow({ nodes }: NodeDirectory, { cluster: family }: Node): boolean {
  return nodes.some((node) => node.cluster === family && node.streams.length === 0 && node.hosts.size === 0);
}

/** So many servers of one port are seldom anything else than a family of as many members. */
const FAMILY = 3;

/**
 * Whether a port may be that of more nodes than say so: where each service has a machine for itself, most serve the same
 * one. That is likely where others without an address, of more than one kind, name no port of theirs, unless those who
 * do are a whole family.
 */
function isCommon(members: ReadonlyMap<Node, unknown>, servers: readonly Node[]): boolean {
  const families = new Set(servers.map(({ cluster: family }) => family));
  if (families.size === 1 && servers.length >= FAMILY) return false;
  const others = [...members.keys()].filter(
    ({ hosts, ports, cluster: family }) => hosts.size === 0 && ports.size === 0 && !families.has(family),
  );
  return new Set(others.map(({ cluster: family }) => family)).size > 1;
}

/** The members without an address of the only family that has so many of them; none where there is no such family or several. */
function onlyFamilyOf(nodes: Iterable<Node>, size: number): Node[] {
  if (size < FAMILY) return [];
  const lacking = [...nodes].filter(({ hosts }) => hosts.size === 0);
  const families = groupBy(lacking, ({ cluster: family }) => family);
  const [only, ...others] = [...families.values()].filter((family) => family.length === size);
  return only !== undefined && others.length === 0 ? only : [];
}

/** Each node with its address: where there are several, both must be numbered with the same steps between them. */
function inOrder(nodes: readonly Node[], hosts: readonly string[]): [Node, string][] {
  const byNumber = [...nodes].sort((a, b) => numberOf(a.name) - numberOf(b.name));
  const byAddress = [...hosts].sort((a, b) => numberOf(a) - numberOf(b));
  if (nodes.length !== hosts.length) return [];
  const steps = byNumber.map(({ name }, i) => numberOf(byAddress[i] ?? '') - numberOf(name));
  const networks = new Set(hosts.map(networkOf));
  if (nodes.length > 1 && (networks.size > 1 || steps.some((step) => step !== steps[0]))) return [];
  return byNumber.map((node, i) => [node, byAddress[i] ?? '']);
}

/** The number at the end of a name; not a number where there is none. */
function numberOf(name: string): number {
  return Number.parseInt(/\d+$/.exec(name)?.[0] ?? '', 10);
}

/** The hosts that lines name with each port. */
function endpointsOf(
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
