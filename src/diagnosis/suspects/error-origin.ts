/** The node on which the errors of an episode begin, as a suspect. */

import type { Signal } from '../../catalog/patterns/names.ts';
import { soleItem } from '../../common/collections.ts';
import type { Difference } from '../../requests/difference.ts';
import { firstRow, isError } from '../changes/change.ts';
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

/**
 * Undefined if the first error is about a peer, since its writer then only reports it, or if several nodes log it.
 * @param others what the facts have against components
 */
export function errorOrigin(
  run: Run,
  { lead, period }: Episode,
  others: readonly Difference[],
): Difference | undefined {
  const row = firstRow(lead);
  const node = soleItem(writersOf(run, lead.rows));
  const signals = run.signals.of(row);
  if (node === undefined || signals.some(isAboutPeer) || !isError(lead)) return undefined;
  const service = run.loaded.inputs.map.serviceOf(node);
  const found = { component: node, service, period, why: 'the errors begin here', ...run.placeOf(row) };
  // A client quotes the faults of its server, which are not its own.
  if (signals.some((signal) => OWN_FAULTS.includes(signal)) && !signals.includes('server-answer'))
    return { ...found, measure: 'state', scope: 'own', harm: HARM.own };
  // The ranking would add the row to those of the replica that is already suspected.
  const isOtherReplica = others.some(
    (other) => other.measure === 'state' && other.service === service && other.component !== node,
  );
  return isOtherReplica ? undefined : { ...found, measure: 'errors', scope: 'inclusive', harm: HARM.first };
}
