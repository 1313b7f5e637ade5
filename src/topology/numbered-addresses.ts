import { groupBy } from '../statistics/collections.ts';
import { isAddress, networkOf } from './address.ts';
import { familyOf } from './family-of.ts';
import type { HintedStream } from './group-streams.ts';
import type { Node } from './node.ts';
import type { NodeDirectory } from './node-directory.ts';

/**
 * Members numbered 1..n whose own address no line gives, and n addresses that lines name and nobody claims: numbered
 * in the same order. An inference, made only where the counts agree exactly.
 */
export function addNumberedAddresses(directory: NodeDirectory, streams: readonly HintedStream[]): void {
  const addresses = new Map<string, number>();
  for (const stream of streams) {
    for (const pair of stream.hints.pairs.keys()) for (const name of pair.split('\0')) note(addresses, name);
    for (const values of stream.hints.self.values()) for (const name of values.keys()) note(addresses, name);
    for (const host of stream.hints.addresses.keys()) note(addresses, host);
  }
  const families = groupBy(
    directory.nodes.filter((node) => /\d$/.test(calledOf(node))),
    (node) => familyOf(calledOf(node)),
  );
  const mute = directory.nodes.filter(({ streams }) => streams.length === 0);
  const free = [...addresses.keys()].filter((address) => !mute.some(({ hosts }) => hosts.has(address)));
  const claimed = new Set(directory.nodes.flatMap(({ hosts }) => [...hosts]));
  for (const family of families.values())
    alignByNumber(directory, family, withinReach(free, networksNamedBy(family, streams), claimed));
}

/** The addresses that may be a family's: in the networks that it names itself; where it names none, those that are nobody's yet. */
function withinReach(
  addresses: readonly string[],
  networks: ReadonlySet<string>,
  claimed: ReadonlySet<string>,
): string[] {
  return addresses.filter((address) =>
    networks.size > 0 ? networks.has(networkOf(address)) : !claimed.has(address),
  );
}

function networksNamedBy(family: readonly Node[], streams: readonly HintedStream[]): Set<string> {
  const keys = new Set(family.flatMap((node) => node.streams));
  const own = streams.filter(({ key }) => keys.has(key));
  return new Set(own.flatMap(({ hints }) => [...hints.addresses.keys()].map(networkOf)));
}

const calledOf = ({ service, name }: Node): string => service ?? name;

function note(addresses: Map<string, number>, name: string): void {
  if (isAddress(name)) addresses.set(name, 1);
}

/** An address beside those of the members, a client's; where there are more, the numbers may be others'. */
const MAX_SPARE = 1;

/** Whether the addresses can be those of a family alone: as many as it has members, and no family of another size lacks its own. */
function isAlone(directory: NodeDirectory, family: readonly Node[], addresses: number): boolean {
  if (addresses > family.length + MAX_SPARE) return false;
  const sizes = new Map<string, number>();
  for (const node of directory.nodes) {
    const name = familyOf(calledOf(node));
    if (node.hosts.size === 0 && name !== calledOf(node).toLowerCase())
      sizes.set(name, (sizes.get(name) ?? 0) + 1);
  }
  return [...sizes.values()].every((size) => size === family.length || size < 2);
}

function alignByNumber(
  directory: NodeDirectory,
  family: readonly Node[],
  addresses: readonly string[],
): void {
  const lacking = family.filter((node) => node.hosts.size === 0);
  if (lacking.length === 0 || family.length < 2 || family.some((node) => hasTwin(directory, node))) return;
  for (const [network, here] of networksOf(addresses)) {
    const offsets = new Set(
      family.flatMap((node) =>
        [...node.hosts]
          .filter((host) => networkOf(host) === network)
          .map((host) => lastOf(host) - numberOf(node)),
      ),
    );
    const [offset = 0] = offsets;
    if (offsets.size > 1 || (offsets.size === 0 && !isAlone(directory, family, here.size))) continue;
    const wantedBy = (by: number): string[] => lacking.map((node) => `${network}${numberOf(node) + by}`);
    const fits = (by: number): boolean => wantedBy(by).every((address) => here.has(address));
    const wanted = wantedBy(offset);
    // Where each may as well have the address after its own, the numbers tell nothing.
    if (!fits(offset) || (offsets.size === 0 && (fits(offset - 1) || fits(offset + 1)))) continue;
    if (offsets.size === 0 && lacking.some((node, i) => isOfOtherNumber(directory, wanted[i] ?? '', node)))
      continue;
    lacking.forEach((node, i) => {
      directory.addAlias(node, wanted[i] ?? '');
    });
    return;
  }
}

const numberOf = (node: Node): number => Number(/\d+$/.exec(calledOf(node))?.[0]);

/** Members of one software that are named alike and bear one number (`shard-a1`, `shard-b1`) are not numbered by machine. */
function hasTwin({ nodes }: NodeDirectory, node: Node): boolean {
  return nodes.some(
    (other) =>
      other !== node &&
      other.cluster === node.cluster &&
      numberOf(other) === numberOf(node) &&
      stemOf(other) === stemOf(node),
  );
}

const stemOf = (node: Node): string => calledOf(node).split('-', 1)[0] ?? '';

/** Programs that share a machine share its number: `redis2` and `sentinel2`. */
function isOfOtherNumber({ nodes }: NodeDirectory, address: string, node: Node): boolean {
  return nodes.some(
    (other) => other.hosts.has(address) && numberOf(other) >= 0 && numberOf(other) !== numberOf(node),
  );
}

function networksOf(addresses: readonly string[]): Map<string, Set<string>> {
  const networks = new Map<string, Set<string>>();
  for (const address of addresses) {
    const network = networkOf(address);
    networks.set(network, (networks.get(network) ?? new Set<string>()).add(address));
  }
  return networks;
}

function lastOf(address: string): number {
  return Number(address.slice(networkOf(address).length));
}
