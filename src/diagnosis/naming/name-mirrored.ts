import { isAddress } from '../../nodes/address.ts';
import type { Node } from '../../nodes/node-directory.ts';
import { type Case, type Observation, observationsOf } from '../case.ts';
import { distinct } from '../hypothesis.ts';
import { UNREACHABLE } from '../signal-groups.ts';
import { episodesOf } from '../stated-fault.ts';
import { withOwners } from './with-owners.ts';

const CALM_MS = 30_000;
const SERVERS = 2;

/**
 * A client calls its servers by name, and they know it by its address alone. Where several miss an address that no log
 * claims, and one node without a known address misses just these meanwhile, the address is that node's.
 */
export function nameMirrored(input: Case): Case {
  const missed = observationsOf(input, UNREACHABLE).filter(({ subjects }) => subjects.length > 0);
  return withOwners(
    input,
    new Map(
      episodesOf(missed, CALM_MS)
        .flatMap(mirroredIn)
        .filter(([address]) => !isDialled(input, address)),
    ),
  );
}

/** A server does not connect to its client: whom a service fails to connect to stands behind it. */
function isDialled(input: Case, address: Node): boolean {
  return observationsOf(input, ['connect-unanswered', 'connection-refused']).some(({ subjects }) =>
    subjects.includes(address),
  );
}

function mirroredIn(spell: readonly Observation[]): [Node, Node][] {
  const [address, ...more] = distinct(spell.flatMap(({ subjects }) => subjects)).filter(
    ({ name, streams }) => streams.length === 0 && isAddress(name),
  );
  if (address === undefined || more.length > 0) return [];
  const servers = distinct(
    spell.flatMap(({ observer, subjects }) => (subjects.includes(address) ? observer : [])),
  );
  const others = spell.filter(({ observer }) => !servers.includes(observer));
  const [client, ...further] = distinct(others.map(({ observer }) => observer));
  if (servers.length < SERVERS || client === undefined || further.length > 0 || client.hosts.size > 0)
    return [];
  const lost = distinct(others.flatMap(({ subjects }) => subjects));
  const isNamed = spell.some(({ subjects }) => subjects.includes(client));
  return !isNamed && servers.every((server) => lost.includes(server)) ? [[address, client]] : [];
}
