/**
 * Interprets the status of Kubernetes pods and workloads: whether they are ready, down or still starting. A workload is
 * the Deployment or other object that owns some pods.
 */

import { memoize, memoizeWeakly } from '#common/collections';
import {
  type ApiObject,
  type Condition,
  type Container,
  type ContainerStatus,
  type PodSpec,
  timeOf,
} from '#formats/objects/api-object';
import type { SystemMap } from '../map.ts';
import type { Cluster } from './cluster.ts';

export function conditionOf({ status }: ApiObject, type: string): Condition | undefined {
  return status?.conditions?.find((condition) => condition.type === type);
}

/** Init containers come first, as they run. */
export function statusesOf({ status }: ApiObject): ContainerStatus[] {
  return [...(status?.initContainerStatuses ?? []), ...(status?.containerStatuses ?? [])];
}

/** The specification of a pod, or of the pods of a workload. */
export function podSpecOf({ spec }: ApiObject): PodSpec {
  return spec?.template?.spec ?? spec ?? {};
}

export function containersOf(object: ApiObject): Container[] {
  const { initContainers = [], containers = [] } = podSpecOf(object);
  return [...initContainers, ...containers];
}

/** Whether a pod has finished its work or is being removed, so that it is not meant to run. */
export function isRetired({ status, metadata }: ApiObject): boolean {
  return status?.phase === 'Succeeded' || metadata.deletionTimestamp !== undefined;
}

export function isReady(pod: ApiObject): boolean {
  const { phase, containerStatuses = [] } = pod.status ?? {};
  const stated = conditionOf(pod, 'Ready')?.status;
  return stated === undefined
    ? phase === 'Running' && containerStatuses.every(({ ready, state }) => ready ?? state?.running)
    : stated === 'True';
}

/** Whether a pod should be ready and is not. */
export function isDown(pod: ApiObject): boolean {
  return !isRetired(pod) && !isReady(pod) && (pod.status?.phase ?? statusesOf(pod)[0]) !== undefined;
}

/** Whether a pod is down before any of its programs could fail. */
export function isUnstarted(pod: ApiObject): boolean {
  return (
    isDown(pod) &&
    pod.status?.phase !== 'Failed' &&
    (pod.status?.phase === 'Pending' ||
      statusesOf(pod).some(({ state }) => state?.waiting && state.waiting.reason !== 'CrashLoopBackOff'))
  );
}

/** How many pods a workload wants, and how many are ready. Undefined if its status does not say. */
export function replicasOf({
  kind,
  spec,
  status,
  form,
}: ApiObject): { wanted: number; ready: number } | undefined {
  const [wanted, ready] =
    kind === 'DaemonSet'
      ? [status?.desiredNumberScheduled, status?.numberReady]
      : [spec?.replicas, status?.readyReplicas];
  // The API omits a count of zero.
  const known = ready ?? (form === 'api' && status !== undefined ? 0 : undefined);
  return wanted === undefined || known === undefined ? undefined : { wanted, ready: known };
}

const completedJobs = memoizeWeakly((cluster: Cluster) =>
  Map.groupBy(
    cluster.all('Job').filter((job) => conditionOf(job, 'Complete')?.status === 'True'),
    cluster.ownerOf,
  ),
);

/** Whether a Job or a pod belongs to a CronJob of which a later run has succeeded. Without times, names give the order. */
export function hasLaterSuccess(run: ApiObject, cluster: Cluster): boolean {
  const owner = cluster.ownerOf(run);
  if (owner.kind !== 'CronJob') return false;
  const createdMs = cluster.createdMs(run);
  const isLater = (job: ApiObject): boolean =>
    createdMs === undefined
      ? job.metadata.name > run.metadata.name
      : (cluster.createdMs(job) ?? -Infinity) > createdMs;
  return (
    (timeOf(owner.status?.lastSuccessfulTime) ?? -Infinity) > (createdMs ?? Infinity) ||
    (completedJobs(cluster).get(owner) ?? []).some(isLater)
  );
}

/** Exits within this time of a pod's creation belong to its start: what it needs may not be up yet. */
export const FIRST_START_MS = 180_000;
/** The time that a container may take to become ready, after the delay of its probe. */
const READY_MS = 60_000;

/** By when the containers of a pod should be ready, counted from their last start. */
export function readyByMs(pod: ApiObject, cluster: Cluster): number | undefined {
  const starts = statusesOf(pod).flatMap(({ state }) => timeOf(state?.running?.startedAt) ?? []);
  const delays = containersOf(pod).map(
    ({ readinessProbe }) => (readinessProbe?.initialDelaySeconds ?? 0) * 1000,
  );
  const startMs = starts.length > 0 ? Math.max(...starts) : cluster.createdMs(pod);
  return startMs === undefined ? undefined : startMs + Math.max(0, ...delays) + READY_MS;
}

/** When a pod that is ready now finished its first start. Undefined if it has restarted since, or that is unknown. */
function firstReadyMs(pod: ApiObject, cluster: Cluster): number | undefined {
  const [createdMs, byMs] = [cluster.createdMs(pod), readyByMs(pod, cluster)];
  if (!isReady(pod) || createdMs === undefined || byMs === undefined) return undefined;
  // Without a stated time, the pod is taken to have become ready halfway through the time allowed.
  const readyMs =
    timeOf(conditionOf(pod, 'Ready')?.lastTransitionTime) ??
    Math.min(byMs - READY_MS / 2, cluster.clock.nowMs);
  // A pod that has restarted must have stayed ready for two minutes, or it may be between two crashes.
  const isSettled =
    statusesOf(pod).every(({ restartCount }) => !restartCount) ||
    cluster.clock.nowMs - readyMs > READY_MS * 2;
  return isSettled && readyMs - createdMs <= FIRST_START_MS + READY_MS ? readyMs : undefined;
}

/** Returns a function that gives the time at which the pods of a node, all ready now, had finished their first start. */
export function firstReadyTimes(cluster: Cluster, map: SystemMap): (node: string) => number | undefined {
  const pods = new Map(cluster.pods.map((pod) => [cluster.nameOf(pod), pod]));
  return memoize((node: string) => {
    const nodePods = [node, ...(map.get(node)?.kind === 'service' ? map.instancesOf(node) : [])].flatMap(
      (name) => pods.get(name) ?? [],
    );
    const times = nodePods.map((pod) => firstReadyMs(pod, cluster));
    return nodePods.length > 0 && times.every((ms) => ms !== undefined) ? Math.max(...times) : undefined;
  });
}
