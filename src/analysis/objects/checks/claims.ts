/**
 * Finds Kubernetes PersistentVolumeClaims that have no volume, since the pods that use them cannot start. See
 * `ObjectProblem` in ../problem.ts for the depth and the certainty of a result.
 */

import { memoizeWeakly } from '#common/collections';
import { listAndCount } from '#common/shorten';
import type { ApiObject } from '#formats/objects/api-object';
import { quote } from '#formats/objects/quote';
import { type Cluster, matches } from '#telemetry/system/objects/cluster';
import { conditionOf, containersOf, isUnstarted } from '#telemetry/system/objects/pods';
import {
  brief,
  type Check,
  clauses,
  describeLabels,
  lastWarning,
  lines,
  type ObjectProblem,
} from '../problem.ts';
import { ownersOf, usesIn } from './references.ts';

const volumesByClass = memoizeWeakly((cluster: Cluster) =>
  Map.groupBy(cluster.all('PersistentVolume'), ({ spec }) => spec?.storageClassName ?? ''),
);

/** If no volume that a claim names or could use is free, says which claims hold them. A released volume is not free. */
function takenVolumes({ metadata, spec }: ApiObject, cluster: Cluster): string | undefined {
  const volumes = spec?.volumeName
    ? [cluster.get('PersistentVolume', undefined, spec.volumeName) ?? []].flat()
    : (volumesByClass(cluster).get(spec?.storageClassName ?? '') ?? []).filter(
        ({ metadata: { labels } }) => !labels || matches(spec?.selector ?? {}, labels),
      );
  const isTaken = ({ spec: { claimRef } = {}, status }: ApiObject): boolean =>
    status?.phase === 'Released' ||
    (claimRef !== undefined &&
      (claimRef.name !== metadata.name || claimRef.namespace !== metadata.namespace));
  if (volumes.length === 0 || !volumes.every(isTaken)) return undefined;
  return listAndCount(
    volumes,
    2,
    ({ metadata: { name }, spec: { claimRef } = {}, status }) =>
      `volume ${name} is ${status?.phase ?? 'reserved'} (claim ${claimRef?.namespace}/${claimRef?.name})`,
  );
}

/** Reports a claim that is Pending or Lost. A claim that waits for its first pod to be scheduled is normal. */
export const unboundClaim: Check = ({ cluster }) => {
  const claims = cluster
    .all('PersistentVolumeClaim')
    .filter(({ status }) => status?.phase === 'Pending' || status?.phase === 'Lost');
  const uses =
    claims.length === 0
      ? []
      : usesIn(cluster)
          .flat()
          .filter(({ kind }) => kind === 'PersistentVolumeClaim');
  // A pod with a scheduling gate waits for that gate, whatever the state of its claims.
  const unstarted = cluster
    .all('Pod')
    .filter((pod) => isUnstarted(pod) && conditionOf(pod, 'PodScheduled')?.reason !== 'SchedulingGated');
  return claims.flatMap((claim): ObjectProblem | [] => {
    const {
      metadata: { name, namespace },
      spec,
      status,
    } = claim;
    const events = cluster.eventsOf(claim);
    const event = lastWarning(events) ?? events.at(-1);
    const storageClass = spec?.storageClassName;
    const lacksClass = !!storageClass && cluster.isMissing('StorageClass', undefined, storageClass);
    const isWaiting = event
      ? event.reason === 'WaitForFirstConsumer' || event.reason === 'WaitForPodScheduled'
      : cluster.get('StorageClass', undefined, storageClass)?.volumeBindingMode === 'WaitForFirstConsumer';
    if (isWaiting && status?.phase === 'Pending' && !lacksClass) return [];
    // If a provisioner is at work, it would create a new volume, so taken volumes do not explain the wait.
    const taken = !event?.reason.includes('Provision') && takenVolumes(claim, cluster);
    const users = uses.flatMap(({ user, name: used }) =>
      used === name && user.metadata.namespace === namespace ? user : [],
    );
    // A `kubectl get` table does not show a pod's claims, so look for the workload's name in the claim's name.
    const waiting = unstarted.filter((pod) =>
      users.length > 0
        ? users.includes(pod)
        : !pod.spec?.nodeName && name.includes(cluster.ownerOf(pod).metadata.name),
    );
    // With no event and no waiting pod, the claim's storage class may simply bind on first use.
    const isUnexplained =
      !event && !lacksClass && !spec?.volumeName && status?.phase === 'Pending' && waiting.length === 0;
    const selecting = [claim, cluster.getIntended(claim.kind, namespace, name)].find(
      (object) => object?.spec?.selector?.matchLabels,
    );
    const labels = selecting?.spec?.selector?.matchLabels;
    const owners = ownersOf(users, cluster);
    const isUnused = users.length === 0 && cluster.all('Pod').some((pod) => containersOf(pod).length > 0);
    return {
      depth: 'reference',
      pattern: 'unschedulable-workload',
      object: claim,
      text: clauses(
        '; ',
        clauses(
          ': ',
          `is ${status?.phase}`,
          event ? brief(event.message) : lacksClass && `StorageClass ${storageClass} does not exist`,
        ),
        labels && `it selects volumes with ${describeLabels(labels)}`,
        taken,
        owners.length > 0 && `needed by ${listAndCount(owners, 3)}`,
      ),
      culprits: owners.length > 0 ? owners : [name],
      evidence: lines(
        event?.place ?? quote(claim, status?.phase),
        selecting &&
          quote(selecting, ...Object.entries(labels ?? {}).map(([key, value]) => `${key}: ${value}`)),
      ),
      affects: users.length > 0 ? users : waiting,
      certainty: isUnused ? 'leftover' : isUnexplained ? 'weak' : 'stated',
      sinceMs: cluster.createdMs(claim),
    };
  });
};
