import { groupBy, tally } from '../../common/collections.ts';
import { increment } from '../../common/counting.ts';
import { isAddress, networkOf } from './address.ts';
import { baseName } from './names.ts';
import type { Node } from './node.ts';
import type { NodeDirectory } from './node-directory.ts';
import type { HintedStream } from './streams.ts';

/** One address may be a client's. With more, the numbers may belong to other machines. */
const MAX_SPARE_ADDRESSES = 1;

/** Networks, each with the addresses in it. */
type Networks = ReadonlyMap<string, ReadonlySet<string>>;

/**
 * Assigns addresses by number (`db2` gets `10.0.0.2`) to numbered members that never log their own. This is a
 * heuristic, used only if the numbers of members and addresses agree.
 */
export function addNumberedAddresses(directory: NodeDirectory, streams: readonly HintedStream[]): void {
  const numbered = directory.nodes.filter((node) => /\d$/.test(shortName(node)));
  const places = tally(numbered.map(placeOf));
  const groups = [...groupBy(numbered, (node) => baseName(shortName(node)))].filter(
    ([, group]) =>
      group.length >= 2 && group.some(lacksAddress) && group.every((node) => places.get(placeOf(node)) === 1),
  );
  if (groups.length === 0) return;
  const networksFor = networkFinder(directory, streams);
  const waiting = new WaitingGroups(directory.nodes);
  for (const [base, group] of groups) {
    const assigned = alignByNumber(directory, group, networksFor(group), waiting.allHaveSize(group.length));
    for (const [node, address] of assigned) directory.addAlias(node, address);
    waiting.shrink(base, assigned.length);
  }
}

const shortName = ({ service, name }: Node): string => service ?? name;
const memberNumber = (node: Node): number => Number(/\d+$/.exec(shortName(node))?.[0]);
const lacksAddress = ({ hosts }: Node): boolean => hosts.size === 0;

/**
 * Similarly named peers with the same number (`shard-a1`, `shard-b1`) have the same place. Such numbers are not those of
 * machines.
 */
function placeOf(node: Node): string {
  return `${node.cluster}\0${shortName(node).split('-', 1)[0]}\0${memberNumber(node)}`;
}

/** The sizes of the groups of similarly named nodes that have no address. */
class WaitingGroups {
  readonly #sizes: Map<string, number>;
  /** The number of groups of each size. Single nodes are not groups. */
  readonly #counts: Map<number, number>;

  constructor(nodes: readonly Node[]) {
    const names = nodes.filter(lacksAddress).map(shortName);
    this.#sizes = tally(names.filter((name) => baseName(name) !== name.toLowerCase()).map(baseName));
    this.#counts = tally([...this.#sizes.values()].filter((size) => size >= 2));
  }

  allHaveSize(size: number): boolean {
    return [...this.#counts].every(([other, groups]) => other === size || groups === 0);
  }

  shrink(base: string, by: number): void {
    const size = this.#sizes.get(base) ?? 0;
    this.#sizes.set(base, size - by);
    if (size >= 2) this.#counts.set(size, (this.#counts.get(size) ?? 0) - 1);
    if (size - by >= 2) increment(this.#counts, size - by);
  }
}

/**
 * Returns a function for the addresses in the networks that a group mentions, or the unclaimed addresses if it mentions
 * none. The networks are in order of first appearance.
 */
function networkFinder(
  directory: NodeDirectory,
  streams: readonly HintedStream[],
): (group: readonly Node[]) => Networks {
  const free = addressesIn(streams).filter((host) =>
    directory.nodesAt(host).every((node) => node.streams.length > 0),
  );
  const all = groupByNetwork(free);
  const ranks = new Map([...all.keys()].map((network, i) => [network, i]));
  const unclaimed = groupByNetwork(free.filter((host) => directory.nodesAt(host).length === 0));
  const mentioned = new Map(streams.map(({ key, hints }) => [key, hints.addresses]));
  return (group) => {
    const hosts = group
      .flatMap((node) => node.streams)
      .flatMap((key) => [...(mentioned.get(key)?.keys() ?? [])]);
    if (hosts.length === 0) return unclaimed;
    const networks = [...new Set(hosts.map(networkOf))].sort(
      (a, b) => (ranks.get(a) ?? 0) - (ranks.get(b) ?? 0),
    );
    return new Map(networks.map((network) => [network, all.get(network) ?? new Set()]));
  };
}

/** The distinct addresses in the hints of some streams. */
function addressesIn(streams: readonly HintedStream[]): string[] {
  const names = new Set<string>();
  for (const { hints } of streams) {
    for (const pair of hints.pairs.keys()) for (const name of pair.split('\0')) names.add(name);
    for (const values of hints.self.values()) for (const name of values.keys()) names.add(name);
    for (const host of hints.addresses.keys()) names.add(host);
  }
  return [...names].filter(isAddress);
}

function groupByNetwork(addresses: readonly string[]): Networks {
  return new Map([...groupBy(addresses, networkOf)].map(([network, hosts]) => [network, new Set(hosts)]));
}

/**
 * The addresses for those members of a group that have none, from the first network that fits.
 * @param isOnlySize no group of another size lacks addresses
 */
function alignByNumber(
  directory: NodeDirectory,
  group: readonly Node[],
  networks: Networks,
  isOnlySize: boolean,
): [Node, string][] {
  const lacking = group.filter(lacksAddress).map((node) => ({ node, number: memberNumber(node) }));
  const known = offsetsByNetwork(group);
  for (const [network, here] of networks) {
    const [offset, other] = known.get(network) ?? [];
    const fits = (by: number): boolean => lacking.every(({ number }) => here.has(`${network}${number + by}`));
    if (other !== undefined || !fits(offset ?? 0)) continue;
    const wanted = lacking.map(({ node, number }): [Node, string] => [
      node,
      `${network}${number + (offset ?? 0)}`,
    ]);
    if (offset !== undefined) return wanted;
    // The numbers prove nothing if they also fit when shifted by one.
    if (!isOnlySize || here.size > group.length + MAX_SPARE_ADDRESSES || fits(-1) || fits(1)) continue;
    if (!wanted.some(([node, address]) => belongsToOtherNumber(directory, address, node))) return wanted;
  }
  return [];
}

/** For each network, the differences between the last numbers of known addresses and those of their nodes. */
function offsetsByNetwork(group: readonly Node[]): Map<string, Set<number>> {
  const offsets = new Map<string, Set<number>>();
  for (const node of group) {
    for (const host of node.hosts) {
      const network = networkOf(host);
      const offset = Number(host.slice(network.length)) - memberNumber(node);
      offsets.set(network, (offsets.get(network) ?? new Set<number>()).add(offset));
    }
  }
  return offsets;
}

/** Programs on one machine have the same number: `redis2` and `sentinel2`. */
function belongsToOtherNumber(directory: NodeDirectory, address: string, node: Node): boolean {
  return directory
    .nodesAt(address)
    .some((other) => memberNumber(other) >= 0 && memberNumber(other) !== memberNumber(node));
}
