import { isAddress } from '../../nodes/address.ts';
import type { Node } from '../../nodes/node-directory.ts';
import { type Case, type Observation, observationsAbout, observationsOf } from '../case.ts';
import { distinct } from '../hypothesis.ts';
import { UNREACHABLE, WAITED } from '../signal-groups.ts';

const WITNESSES = 2;
const MOSTLY = 0.5;

/**
 * An address that no log claims, which those who miss it name beside one and the same node (a lone witness: always), is a
 * second address of that node: of an overlay, a pod, a service. It is no member that was lost with it.
 */
export function nameSecondAddresses(input: Case): Case {
  const unheard = distinct(observationsOf(input, UNREACHABLE).flatMap(({ subjects }) => subjects)).filter(
    ({ name, streams }) => streams.length === 0 && isAddress(name),
  );
  const owners = new Map<Node, Node>();
  for (const address of unheard) {
    const records = observationsAbout(input, address).filter(({ signal }) => UNREACHABLE.includes(signal));
    const owner = ownerIn(records) ?? awaitedMeanwhile(input, records);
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
    records.flatMap(({ subjects }) => subjects.filter(({ streams }) => streams.length > 0)),
  );
  if (owner === undefined || others.length > 0) return undefined;
  const beside = records.filter(({ subjects }) => subjects.includes(owner));
  const witnesses = new Set(beside.map(({ observer }) => observer));
  const share = witnesses.size >= WITNESSES ? MOSTLY : 1;
  return beside.length >= records.length * share ? owner : undefined;
}

const SAME_TROUBLE_MS = 15_000;

/**
 * The one node without a known address for which the same callers wait just then. A caller names its callee when it gives
 * up waiting, and only the address when the kernel finds no route.
 */
function awaitedMeanwhile(input: Case, records: readonly Observation[]): Node | undefined {
  const [first] = records;
  if (!records.some(({ signal }) => signal === 'no-route')) return undefined;
  const span = { fromMs: (first?.timeMs ?? 0) - SAME_TROUBLE_MS, toMs: records.at(-1)?.timeMs ?? 0 };
  const awaited = distinct(records.map(({ observer }) => observer)).map((observer) =>
    distinct(observationsOf(input, WAITED, { ...span, observer }).flatMap(({ subjects }) => subjects)).filter(
      ({ streams }) => streams.length > 0,
    ),
  );
  const [node, ...others] = distinct(...awaited);
  return others.length === 0 && node?.hosts.size === 0 && awaited.every((own) => own.length > 0)
    ? node
    : undefined;
}
