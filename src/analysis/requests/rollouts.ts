/**
 * Finds rollouts: versions of a service that began to serve requests during the input, from the version attribute of
 * each request's process. `table/request-table.ts` uses them to discount the changes that any release brings.
 */

import { limitFor } from '#common/statistics/change-test';
import type { Attribute } from '#telemetry/requests/attributes';
import { inOrder, type Request } from '#telemetry/requests/request';
import { countOf, largestFirst } from './weights.ts';

export interface Rollout {
  /** The first request of the new version. */
  readonly first: Request;
  readonly version: Attribute;
  /** The most common version before the rollout. */
  readonly previous: string;
  readonly count: number;
}

/**
 * A version is new if so many requests precede its first one that, at its later share, chance cannot explain its
 * absence. With one service and two versions, 10 requests of v2 in a row are a rollout after 7 of v1, but not after 6.
 */
export function findRollouts(requests: readonly Request[]): Rollout[] {
  const services = Map.groupBy(
    requests.filter((request) => !request.trace.isBaseline && versionOf(request)),
    ({ operation }) => operation.service,
  );
  return [...services.values()].flatMap((all) => {
    const versions = Map.groupBy(all.sort(inOrder), versionOf);
    return [...versions].flatMap(([version, versionRequests]): Rollout | [] => {
      const [first] = versionRequests;
      if (first === undefined || version === undefined) return [];
      const [from, to] = [all.indexOf(first), all.lastIndexOf(versionRequests.at(-1) ?? first) + 1];
      // A few requests that happen to be close give no share, so one more gap is assumed.
      const share = (versionRequests.length - 1) / (to - from + 1);
      const isAbsentFrom = (count: number): boolean =>
        -versionRequests.length * Math.log(1 - count / (count + to - from)) >=
          limitFor(services.size * versions.size) && count * share >= limitFor(services.size);
      const [previous] = largestFirst(all.slice(0, from), versionOf)[0] ?? [];
      if (previous === undefined || !isAbsentFrom(from)) return [];
      return {
        first,
        version,
        previous: previous.value,
        count: countOf(versionRequests),
      };
    });
  });
}

function versionOf({ resource }: Request): Attribute | undefined {
  return resource.find(({ role }) => role === 'version');
}
