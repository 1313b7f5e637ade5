/**
 * Finds Kubernetes workloads, such as Deployments, that lack pods: the pods cannot be created, or the workload is
 * scaled to zero. The checks of pods cannot see either case, because there is no pod to check.
 */

import { type ApiObject, timeOf } from '#formats/objects/api-object';
import { kindNamed } from '#formats/objects/kinds';
import { quote } from '#formats/objects/quote';
import { callsOf, serviceOf } from '#telemetry/system/objects/calls';
import { type Cluster, matches, WORKLOADS } from '#telemetry/system/objects/cluster';
import { conditionOf, isDown, isRetired, replicasOf } from '#telemetry/system/objects/pods';
import { brief, type Check, clauses, lastWarning, type ObjectProblem } from '../problem.ts';
import { usedUp } from './references.ts';

export function ofWorkload(
  workload: ApiObject,
  cluster: Cluster,
): Pick<ObjectProblem, 'depth' | 'object' | 'culprits' | 'affects'> {
  return { depth: 'workload', object: workload, culprits: [cluster.nameOf(workload)], affects: [] };
}

/** Reports a workload with too few pods: their creation was refused, or they are missing from the input. */
export const podsNotCreated: Check = ({ cluster }) => {
  const controllers = Map.groupBy(cluster.all(...WORKLOADS, 'ReplicaSet', 'Job'), cluster.ownerOf);
  return [...controllers].flatMap(([workload, workloadControllers]): ObjectProblem | [] => {
    const { wanted, ready = 0 } = replicasOf(workload) ?? {};
    const pods = cluster.podsOf(workload).filter((pod) => !isRetired(pod) && pod.status?.phase !== 'Failed');
    // An event is outdated if the workload has all its pods.
    const failure = workloadControllers
      .filter(({ form }) => form !== 'events' || wanted === undefined || ready < wanted)
      .map((object) => conditionOf(object, 'ReplicaFailure'))
      .find((object) => object?.status === 'True');
    const isShort = wanted !== undefined && ready < wanted && pods.length < wanted;
    if (!failure && !isShort) return [];
    const events = workloadControllers
      .flatMap((object) => cluster.eventsOf(object))
      .sort((a, b) => (a.lastMs ?? 0) - (b.lastMs ?? 0));
    const event = lastWarning(events, 'FailedCreate');
    const reason = brief(event?.message ?? failure?.message) || failure?.reason;
    if (!reason && pods.some(isDown)) return [];
    const full = usedUp(workload.metadata.namespace, cluster).find(
      ({ resource }) => kindNamed(resource) !== 'Service',
    );
    const count =
      wanted === undefined || !isShort ? 'cannot create pods' : `has ${ready} of ${wanted} pods ready`;
    return {
      ...ofWorkload(workload, cluster),
      ...(!reason && { depth: 'readiness' }),
      pattern: !reason || /quota/.test(reason) ? 'unschedulable-workload' : 'misconfiguration',
      text: reason
        ? `${count}: ${reason}`
        : clauses('; ', count, full && `ResourceQuota ${full.quota.metadata.name} is used up (${full.text})`),
      evidence: [event?.place ?? quote(workload, failure?.reason, 'Replicas: ', 'unavailableReplicas')],
      certainty: reason ? 'stated' : ready === 0 ? 'likely' : 'weak',
      sinceMs: event?.firstMs ?? timeOf(failure?.lastTransitionTime),
    };
  });
};

/**
 * Reports a workload that is scaled to zero and so leaves a Service without pods. If nothing calls that Service, this
 * may be deliberate.
 */
export const scaledToZero: Check = ({ cluster }) =>
  cluster.all(...WORKLOADS).flatMap((workload): ObjectProblem | [] => {
    if (workload.spec?.replicas !== 0) return [];
    const { name, namespace } = workload.metadata;
    const service = cluster
      .all('Service')
      .find(
        ({ metadata, spec: { selector, type } = {} }) =>
          type !== 'ExternalName' &&
          metadata.namespace === namespace &&
          (selector
            ? matches(selector, cluster.labelsOf(workload)) &&
              cluster.select(namespace, selector).every(isRetired)
            : metadata.name === name),
      );
    if (service === undefined) return [];
    const isCalled = callsOf(cluster).some(
      (call) => serviceOf(call, cluster) === service && call.caller.spec?.replicas !== 0,
    );
    const event = cluster.eventsOf(workload).findLast(({ reason }) => reason === 'ScalingReplicaSet');
    return {
      ...ofWorkload(workload, cluster),
      pattern: 'misconfiguration',
      text: `is scaled to 0 replicas, so Service ${service.metadata.name} has no pod`,
      evidence: [
        quote(workload, 'Replicas: ', 'replicas: 0', '"replicas": 0'),
        ...(event ? [event.place] : []),
      ],
      certainty: isCalled ? 'stated' : event ? 'likely' : 'leftover',
      names: [service.metadata.name, service.spec?.clusterIP ?? []].flat(),
      sinceMs: event?.lastMs,
    };
  });
