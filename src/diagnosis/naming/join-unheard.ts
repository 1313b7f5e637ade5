import { isAddress } from '../../nodes/address.ts';
import type { Node } from '../../nodes/node-directory.ts';
import { isOpaqueId } from '../../nodes/opaque-ids.ts';
import { groupBy } from '../../statistics/group-by.ts';
import { type Case, type Observation, observationsOf } from '../case.ts';
import { distinct } from '../hypothesis.ts';
import { UNREACHABLE } from '../signal-groups.ts';
import { episodesOf } from '../stated-fault.ts';
import { withOwners } from './with-owners.ts';

const CALM_MS = 30_000;

/**
 * A node without a log is missed by its name in some records and by its address in others. Where one such name and one such
 * address are missed, in the same spells and by some of the same nodes, they are one: else who misses both seems cut off.
 */
export function joinUnheard(input: Case): Case {
  const missed = observationsOf(input, UNREACHABLE).filter(({ subjects }) => subjects.length > 0);
  const pairs = episodesOf(missed, CALM_MS).flatMap((spell) => {
    const pair = pairIn(spell);
    return pair === undefined ? [] : [pair];
  });
  const owners = new Map<Node, Node>();
  for (const [address, own] of groupBy(pairs, ({ address }) => address)) {
    const [name, ...others] = distinct(own.map((pair) => pair.name));
    if (name !== undefined && others.length === 0) owners.set(address, name);
  }
  for (const [address, name] of owners) if (isOpaqueId(name.name)) name.name = address.name;
  return withOwners(input, owners);
}

function unheardIn({ subjects }: Observation): Node[] {
  return subjects.filter(({ streams }) => streams.length === 0);
}

function pairIn(spell: readonly Observation[]): { name: Node; address: Node } | undefined {
  const unheard = distinct(spell.flatMap(unheardIn));
  const name = unheard.find(({ hosts }) => hosts.size === 0);
  const address = unheard.find((node) => isAddress(node.name));
  if (unheard.length !== 2 || name === undefined || address === undefined) return undefined;
  // The address may be that of a fellow with a log that tells none.
  const mayOwnIt = (node: Node): boolean =>
    node !== name && node.cluster === name.cluster && node.hosts.size === 0;
  if (spell.some(({ subjects }) => subjects.some(mayOwnIt))) return undefined;
  const witnessesOf = (node: Node): Node[] =>
    spell.flatMap(({ observer, subjects }) => (subjects.includes(node) ? observer : []));
  const ofAddress = new Set(witnessesOf(address));
  // Its fellows miss the address, or one that misses the name does.
  const isSame =
    [...ofAddress].some(({ cluster: family }) => family === name.cluster) ||
    witnessesOf(name).some((node) => ofAddress.has(node));
  return isSame ? { name, address } : undefined;
}
