/**
 * Makes the rows (`difference.ts`) for replicas that have diverged from their peers in the value of a request
 * attribute, such as a replica that still reports `config.version=7` while the others report 8. The input is a survey,
 * and `request-table.ts` collects the rows.
 */

import { distinct, firstOfEach, soleItem } from '#common/collections';
import { oddOne } from '#common/statistics/peers';
import type { Request } from '#telemetry/requests/request';
import { isServed } from '#telemetry/requests/request';
import { instanceOf } from '../context.ts';
import type { Difference } from '../difference.ts';
import type { RequestSurvey } from '../survey.ts';
import { quote } from './excess.ts';

/**
 * The first value is read from this number of each replica's requests. A replica needs twice as many, 10, to be
 * compared.
 */
const MIN_REQUESTS = 5;
/** The present value is read from this number of each replica's last requests, or from the last half: 6 of 12. */
const LATEST = 20;
/**
 * The harm of a replica that kept the old value; a replica that changed gets 0.4. A different value does no harm by
 * itself, so the row is only a contributing factor.
 */
const REPLICA_HARM = 0.5;

/**
 * Looks for attributes on which the replicas of a service agreed at first, and for which each has a constant value at
 * the end.
 */
export function replicaRows({ byOperation }: RequestSurvey): Difference[] {
  const rows = [...byOperation].flatMap(([{ service }, all]) => {
    const served = all.filter((request) => isServed(request) && !request.trace.isBaseline);
    const replicas = [...Map.groupBy(served, instanceOf)].flatMap(([instance, instanceRequests]) =>
      instance !== undefined && instanceRequests.length >= 2 * MIN_REQUESTS
        ? { instance, instanceRequests }
        : [],
    );
    const attributes =
      replicas.length > 1 ? served.slice(-LATEST).flatMap((request) => request.attributes) : [];
    return distinct(attributes.flatMap(({ name, role }) => (role === 'request' ? name : []))).flatMap(
      (name) => {
        const read = ({ attributes }: Request): string | undefined =>
          attributes.find((attribute) => attribute.name === name)?.value;
        const constantIn = (some: readonly Request[]): string | undefined =>
          soleItem(distinct(some.flatMap((request) => read(request) ?? [])));
        const first = constantIn(
          replicas.flatMap(({ instanceRequests }) => instanceRequests.slice(0, MIN_REQUESTS)),
        );
        if (first === undefined) return [];
        const latest = replicas.map(({ instanceRequests }) =>
          constantIn(instanceRequests.slice(-Math.min(LATEST, instanceRequests.length >> 1))),
        );
        if (latest.includes(undefined) || soleItem(latest) !== undefined) return [];
        const period = {
          startMs: served.find((request) => (read(request) ?? first) !== first)?.timeMs ?? 0,
          endMs: undefined,
        };
        const odd = oddOne([...latest.keys()], (i) => latest[i]);
        return replicas.flatMap(({ instance, instanceRequests }, i): Difference | [] => {
          const theirValue = latest[i === 0 ? 1 : 0];
          const { file = '', line = 0 } = instanceRequests.at(-1) ?? {};
          if (replicas.length > 2 ? i !== odd : latest[i] === theirValue) return [];
          const [ours, theirs] = [latest[i], theirValue].map((value) => quote(`${name}=${value}`));
          // Of two replicas that differ, the one that missed a change is more likely at fault.
          const why = `it ${latest[i] === first ? 'still ' : ''}reports ${ours}, its peers ${theirs}`;
          return {
            measure: 'replica',
            component: instance,
            service,
            harm: REPLICA_HARM * (latest[i] === first ? 1 : 0.8),
            scope: 'contributing',
            period,
            why,
            file,
            line,
          };
        });
      },
    );
  });
  return firstOfEach(rows, ({ component, why }) => `${component} ${why}`);
}
