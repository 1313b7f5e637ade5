/** The node on which the errors of an episode begin, as a suspect. */

import { soleItem } from '../../common/collections.ts';
import type { Difference } from '../../requests/difference.ts';
import { firstRow, isError } from '../changes/change.ts';
import type { Episode } from '../changes/episodes.ts';
import { isAboutPeer } from '../run/form-signals.ts';
import { type Run, writersOf } from '../run/run.ts';

/** Less than a node that stopped or was lost, since the first to complain may only be the first to notice. */
const HARM = 0.2;

/** Undefined if the first error is about a peer, since its writer then only reports it, or if several nodes log it. */
export function errorOrigin(run: Run, { lead, period }: Episode): Difference | undefined {
  const row = firstRow(lead);
  const node = soleItem(writersOf(run, lead.rows));
  const isReport = run.signals.of(row).some(isAboutPeer);
  if (node === undefined || isReport || !isError(lead)) return undefined;
  return {
    measure: 'errors',
    component: node,
    service: run.loaded.inputs.map.serviceOf(node),
    harm: HARM,
    scope: 'inclusive',
    period,
    why: 'the errors begin here',
    ...run.placeOf(row),
  };
}
