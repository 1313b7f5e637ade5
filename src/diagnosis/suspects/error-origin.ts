/** The node on which the errors of an episode begin, as a suspect. */

import type { Signal } from '../../catalog/patterns/names.ts';
import { distinct, soleItem } from '../../common/collections.ts';
import type { Difference } from '../../requests/difference.ts';
import { type Change, firstRow, isError } from '../changes/change.ts';
import type { Episode } from '../changes/episodes.ts';
import { isAboutPeer } from '../run/form-signals.ts';
import { type Run, writersOf } from '../run/run.ts';

/**
 * `first`: less than a node that stopped or was lost, since the first to complain may only be the first to notice. `own`:
 * more than its peers' loss of it or its loss of them, which such a fault explains.
 */
const HARM = { first: 0.2, own: 0.9 };
/** What nothing outside a node can have done to it. */
const OWN_FAULTS: readonly Signal[] = [
  'no-space',
  'disk-error',
  'device-failed',
  'data-corruption',
  'out-of-memory',
];
/** What a node warns of before its clients fail. */
const SHORTAGES: readonly Signal[] = [...OWN_FAULTS, 'slow-disk', 'memory-pressure', 'connections-exhausted'];
/** A client may log the effect this long before the server logs the cause. */
const SAME_MOMENT_MS = 2_000;
const MAX_NAMED = 3;

/**
 * Undefined if the first complaint is about a peer, since its writer then only reports it, if several services or all
 * nodes log it, or if it is a warning of no known fault.
 * @param others what the facts have against components
 */
export function errorOrigin(
  run: Run,
  { lead, changes, period }: Episode,
  others: readonly Difference[],
): Difference | undefined {
  const { map } = run.loaded.inputs;
  const latestMs = (lead.period?.startMs ?? -Infinity) + SAME_MOMENT_MS;
  const isShortage = (change: Change): boolean =>
    (change.period?.startMs ?? Infinity) <= latestMs &&
    states(run, change, SHORTAGES) &&
    writersOf(run, change.rows).length === 1;
  const first = states(run, lead, OWN_FAULTS) ? lead : (changes.find(isShortage) ?? lead);
  const row = firstRow(first);
  const nodes = writersOf(run, first.rows);
  const service = soleItem(distinct(nodes.map((node) => map.serviceOf(node))));
  if (service === undefined || run.signals.of(row).some(isAboutPeer)) return undefined;
  const isCommon = nodes.length > 1 && nodes.length === run.nodes.length;
  if (isCommon || !(isError(first) || first.log.isKnownFault || first.log.isFailedWork)) return undefined;
  const areFew = nodes.length <= MAX_NAMED && nodes.length < map.instancesOf(service).length;
  const component = soleItem(nodes) ?? (areFew ? nodes.join(', ') : service);
  const why = `the ${isError(first) ? 'errors' : 'warnings'} begin here`;
  const found = { component, service, period, why, ...run.placeOf(row) };
  if (isError(first) && states(run, first, OWN_FAULTS))
    return { ...found, measure: 'state', scope: 'own', harm: HARM.own };
  // The ranking would add the row to those of the replica that is already suspected.
  const isOtherReplica = others.some(
    (other) =>
      other.service === service &&
      other.component !== component &&
      (other.measure === 'state' || nodes.length > 1),
  );
  return isOtherReplica ? undefined : { ...found, measure: 'errors', scope: 'inclusive', harm: HARM.first };
}

/** A client quotes the faults of its server, which are not its own. */
function states(run: Run, change: Change, faults: readonly Signal[]): boolean {
  const signals = run.signals.of(firstRow(change));
  return signals.some((signal) => faults.includes(signal)) && !signals.includes('server-answer');
}
