/** Checks of controllers: pods that they do not create, and conditions that they report. */

import { groupBy } from '../../../common/collections.ts';
import { type ApiObject, timeOf } from '../../../input/objects/api-object.ts';
import { kindNamed } from '../../../input/objects/kinds.ts';
import { quote } from '../../../input/objects/quote.ts';
import { callsOf, serviceOf } from '../calls.ts';
import { type Cluster, matches, WORKLOADS } from '../cluster.ts';
import { conditionOf, FIRST_START_MS, isDown, isReady, isRetired, replicasOf } from '../pods.ts';
import { brief, type Check, clauses, lastWarning, type Problem, RECENT_MS } from '../problem.ts';
import { usedUp } from './references.ts';

function ofWorkload(
  workload: ApiObject,
  cluster: Cluster,
): Pick<Problem, 'depth' | 'object' | 'culprits' | 'affects'> {
  return { depth: 'workload', object: workload, culprits: [cluster.nameOf(workload)], affects: [] };
}

/** A workload that lacks ready pods although none of its pods is down: they were refused, or were not read. */
export const podsNotCreated: Check = ({ cluster }) => {
  const controllers = groupBy(cluster.all(...WORKLOADS, 'ReplicaSet', 'Job'), cluster.ownerOf);
  return [...controllers].flatMap(([workload, own]): Problem | [] => {
    const { wanted, ready = 0 } = replicasOf(workload) ?? {};
    const pods = cluster.podsOf(workload).filter((pod) => !isRetired(pod) && pod.status?.phase !== 'Failed');
    // An event is outdated if the workload has all its pods.
    const failure = own
      .filter(({ form }) => form !== 'events' || wanted === undefined || ready < wanted)
      .map((one) => conditionOf(one, 'ReplicaFailure'))
      .find((one) => one?.status === 'True');
    const isShort = wanted !== undefined && ready < wanted && pods.length < wanted;
    if (!failure && !isShort) return [];
    const events = own
      .flatMap((one) => cluster.eventsOf(one))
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

/** A workload without replicas that is the only one behind a Service. Unless that is called, it may be parked. */
export const scaledToZero: Check = ({ cluster }) =>
  cluster.all(...WORKLOADS).flatMap((workload): Problem | [] => {
    if (workload.spec?.replicas !== 0) return [];
    const { name, namespace } = workload.metadata;
    const service = cluster
      .all('Service')
      .find(
        ({ metadata, spec: { selector } = {} }) =>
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

/** The conditions by which a Job, a Deployment and most custom resources say that they have failed. */
const FAILURES = [
  ['Failed', 'True'],
  ['Progressing', 'False'],
  ['Ready', 'False'],
] as const;

/** An object that reports a failure in its conditions, unless a pod of its own shows more. */
export const failedCondition: Check = ({ cluster }) =>
  cluster.objects.flatMap((object): Problem | [] => {
    const { kind } = object;
    if (['Pod', 'Container', 'Node'].includes(kind)) return [];
    const failed = FAILURES.flatMap(([type, status]) => {
      const condition = conditionOf(object, type);
      // For other kinds, not progressing is the normal state.
      return condition?.status === status && (type !== 'Progressing' || kind === 'Deployment')
        ? condition
        : [];
    })[0];
    if (failed === undefined || cluster.podsOf(cluster.ownerOf(object)).some(isDown)) return [];
    const sinceMs = timeOf(failed.lastTransitionTime) ?? cluster.createdMs(object);
    return {
      ...ofWorkload(object, cluster),
      depth: 'other',
      pattern: 'program-error',
      text: clauses(': ', `has ${failed.type}=${failed.status}`, failed.reason, brief(failed.message)),
      evidence: [quote(object, failed.message?.slice(0, 40), failed.reason)],
      certainty:
        cluster.clock.nowMs - (sinceMs ?? Infinity) > RECENT_MS && cluster.pods.length > 0
          ? 'leftover'
          : 'likely',
      sinceMs,
    };
  });

/** A warning that was seen this shortly before the state was saved still goes on. */
const LASTING_MS = 300_000;
/** The kinds whose status says whether they are healthy, so that their events need not. */
const WITH_STATUS = new Set(['Pod', 'Node', 'PersistentVolumeClaim', 'ReplicaSet', 'Job', ...WORKLOADS]);

/** An object without a status that shows its health, whose last event is a recent warning . */
export const lastingWarning: Check = ({ cluster }) =>
  cluster.objects.flatMap((object): Problem | [] => {
    const { kind, form, status } = object;
    const hasStatus =
      form === 'events'
        ? isDown(object) || isRetired(object) || status?.conditions || status?.phase === 'Pending'
        : WITH_STATUS.has(kind) || (kind === 'Container' && !isReady(object)) || conditionOf(object, 'Ready');
    const event = hasStatus || !object.metadata.name ? undefined : cluster.eventsOf(object).at(-1);
    const { firstMs = 0, lastMs = -Infinity } = event ?? {};
    // A pod's probes also fail while it starts.
    const isPastStart = kind !== 'Pod' || lastMs - firstMs > FIRST_START_MS;
    if (!event?.isWarning || cluster.clock.nowMs - lastMs > LASTING_MS || !isPastStart) return [];
    return {
      ...ofWorkload(object, cluster),
      depth: 'other',
      pattern: 'program-error',
      text: `last reported ${clauses(': ', event.reason, brief(event.message))}`,
      evidence: [event.place],
      certainty: 'weak',
      sinceMs: event.firstMs,
    };
  });
