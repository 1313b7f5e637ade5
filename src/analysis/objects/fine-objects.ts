/** Counts the cluster objects that were checked and have no problem, so that an answer can say what was ruled out. */

import { counted } from '#common/plural';
import type { ApiObject } from '#formats/objects/api-object';
import { type Cluster, WORKLOADS } from '#telemetry/system/objects/cluster';
import { isDown, isRetired, replicasOf } from '#telemetry/system/objects/pods';
import type { ProblemGroup } from './find-problems.ts';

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

/** For example `10 of 11 pods, 12 Services, 4 nodes`. Objects known only from events are not counted. */
export function describeFine(cluster: Cluster, problems: readonly ProblemGroup[]): string {
  const broken = new Set(problems.flatMap(({ members }) => members.map(({ object }) => object)));
  const observed = cluster.all(...Object.keys(NOUNS)).filter(({ form }) => form !== 'events');
  const idle = new Set(
    cluster.pods.filter(
      (pod) => pod.form !== 'events' && !broken.has(pod) && (isRetired(pod) || isDown(pod)),
    ),
  );
  const isFine = (object: ApiObject): boolean => {
    const { wanted = 0, ready = 0 } = replicasOf(object) ?? {};
    return (
      !broken.has(object) &&
      ready >= wanted &&
      !cluster.podsOf(object).some((pod) => broken.has(pod) && isDown(pod))
    );
  };
  const counts = [
    ...Map.groupBy(
      observed.filter((object) => !idle.has(object)),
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
