import { isAddress } from '../../nodes/address.ts';
import type { Node } from '../../nodes/node-directory.ts';
import { UNREACHABLE } from '../absences/absences.ts';
import { type Case, type Observation, observationsAbout, observationsOf } from '../case.ts';
import { distinct } from '../hypothesis.ts';

const WITNESSES = 2;
const MOSTLY = 0.5;

/**
 * An address that no log claims, which several who miss it name beside one and the same node, is a second address of that
 * node: of an overlay, a pod, a service. It is no member that was lost with it.
 */
export function nameSecondAddresses(input: Case): Case {
  const unheard = distinct(observationsOf(input, UNREACHABLE).flatMap(({ subjects }) => subjects)).filter(
    ({ name, speakers }) => speakers.length === 0 && isAddress(name),
  );
  const owners = new Map<Node, Node>();
  for (const address of unheard) {
    const owner = ownerIn(
      observationsAbout(input, address).filter(({ signal }) => UNREACHABLE.includes(signal)),
    );
    if (owner !== undefined) owners.set(address, owner);
  }
  if (owners.size === 0) return input;
  const rename = (seen: Observation): Observation => {
    if (!seen.subjects.some((node) => owners.has(node))) return seen;
    const named = distinct(seen.named.map((node) => owners.get(node) ?? node));
    return { ...seen, named, subjects: named.filter((node) => node !== seen.observer) };
  };
  return { ...input, observations: input.observations.map(rename) };
}

function ownerIn(records: readonly Observation[]): Node | undefined {
  const [owner, ...others] = distinct(
    records.flatMap(({ subjects }) => subjects.filter(({ speakers }) => speakers.length > 0)),
  );
  if (owner === undefined || others.length > 0) return undefined;
  const beside = records.filter(({ subjects }) => subjects.includes(owner));
  const witnesses = new Set(beside.map(({ observer }) => observer));
  return witnesses.size >= WITNESSES && beside.length >= records.length * MOSTLY ? owner : undefined;
}
