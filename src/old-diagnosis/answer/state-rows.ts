/** The rows of an answer that are about the state: broken objects, what is fine, and the last changes. */

import { groupBy } from '../../common/collections.ts';
import { iso } from '../../common/iso.ts';
import { counted } from '../../common/plural.ts';
import { listAndCount } from '../../common/shorten.ts';
import type { ApiObject } from '../../input/objects/api-object.ts';
import { PROCESS } from '../../system/dumps/processes.ts';
import { WORKLOADS } from '../../system/objects/cluster.ts';
import { describeObject } from '../../system/objects/find-problems.ts';
import { isDown, isRetired, replicasOf } from '../../system/objects/pods.ts';
import type { StateDiagnosis } from '../causes/ranking/faults.ts';
import type { Analysis } from './types.ts';

const NAMES_SHOWN = 8;

/** The fields about objects. None if no object was observed. */
export function stateRows(
  state: StateDiagnosis | undefined,
): Pick<Analysis, 'objects' | 'objects_fine' | 'rollouts'> {
  if (!state?.cluster.objects.length) return {};
  const { faults, rollouts, cluster } = state;
  const fine = describeFine(state);
  return {
    objects: faults
      .filter(({ object }) => object.kind !== PROCESS)
      .map((fault) => {
        const {
          text,
          evidence: [{ file, line }],
          members,
          culprits,
        } = fault;
        const isMany = members.length > 1 && culprits.length > 1;
        return {
          object: describeObject(fault),
          problem: isMany ? `${text} (the same for ${listAndCount(culprits.slice(1), NAMES_SHOWN)})` : text,
          file,
          line,
        };
      }),
    ...(fine && { objects_fine: fine }),
    rollouts: rollouts.map((one) => ({
      object: describeObject(one),
      ...(one.timeMs !== undefined && cluster.clock.basis !== 'none' && { time: iso(one.timeMs) }),
      change: one.text,
      file: one.place.file,
      line: one.place.line,
    })),
  };
}

/** The noun under which each kind that has a check is counted. */
const NOUNS: Readonly<Record<string, string>> = {
  Pod: 'pod',
  Container: 'container',
  ...Object.fromEntries(WORKLOADS.map((kind) => [kind, 'workload'])),
  Service: 'Service',
  PersistentVolumeClaim: 'claim',
  Node: 'node',
  Unit: 'unit',
};

/** `10 of 11 pods, 12 Services, 4 nodes`. Events show only some objects, and not that these are fine. */
function describeFine({ cluster, faults }: StateDiagnosis): string {
  const broken = new Set(faults.flatMap(({ members }) => members.map(({ object }) => object)));
  const observed = cluster.all(...Object.keys(NOUNS)).filter(({ form }) => form !== 'events');
  const idle = new Set(
    cluster.pods.filter(
      (pod) => pod.form !== 'events' && !broken.has(pod) && (isRetired(pod) || isDown(pod)),
    ),
  );
  const isFine = (one: ApiObject): boolean => {
    const { wanted = 0, ready = 0 } = replicasOf(one) ?? {};
    return (
      !broken.has(one) &&
      ready >= wanted &&
      !cluster.podsOf(one).some((pod) => broken.has(pod) && isDown(pod))
    );
  };
  const counts = [
    ...groupBy(
      observed.filter((one) => !idle.has(one)),
      ({ kind }) => NOUNS[kind] ?? kind,
    ),
  ].flatMap(([noun, all]) => {
    const fine = all.filter(isFine).length;
    return fine === 0 ? [] : `${fine < all.length ? `${fine} of ` : ''}${counted(all.length, noun)}`;
  });
  const aside =
    counts.length > 0 && idle.size > 0 ? ` (${idle.size} ended or just starting, not counted)` : '';
  return counts.join(', ') + aside;
}
