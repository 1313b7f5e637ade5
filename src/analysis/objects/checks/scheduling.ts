/**
 * Finds Kubernetes pods that have not been scheduled on a node, and explains why. See `ObjectProblem` in ../problem.ts
 * for the certainty of a result.
 */

import { memoizeWeakly } from '#common/collections';
import { listAndCount } from '#common/shorten';
import type { ApiObject } from '#formats/objects/api-object';
import { quote } from '#formats/objects/quote';
import type { Cluster } from '#telemetry/system/objects/cluster';
import { conditionOf, containersOf, isDown, statusesOf } from '#telemetry/system/objects/pods';
import { brief, clauses, describeLabels, lastWarning, lines } from '../problem.ts';
import { isStarting, ofPods } from './containers.ts';

function hostPortsOf(pod: ApiObject): string[] {
  return containersOf(pod)
    .flatMap(({ ports = [] }) => ports)
    .flatMap(({ hostPort, protocol = 'TCP' }) => (hostPort ? `${hostPort}/${protocol}` : []));
}

/** The pods that hold each host port: they have a node, and have not ended. */
const holdersByPort = memoizeWeakly((cluster: Cluster) =>
  Map.groupBy(
    cluster
      .all('Pod')
      .filter(
        ({ spec, status }) => spec?.nodeName && status?.phase !== 'Succeeded' && status?.phase !== 'Failed',
      )
      .flatMap((pod) => hostPortsOf(pod).map((port) => ({ pod, port }))),
    ({ port }) => port,
  ),
);

function describeHostPort(port: string, cluster: Cluster): string {
  const holders = listAndCount(
    holdersByPort(cluster).get(port) ?? [],
    2,
    ({ pod: { metadata, spec } }) => `${metadata.namespace}/${metadata.name} on ${spec?.nodeName}`,
  );
  return clauses(', held by ', `it needs host port ${port}`, holders);
}

/**
 * Reports a pending pod without a node, with the scheduler's message and the pod's settings that the message refers to.
 */
export const unscheduled = ofPods((pod, { cluster }) => {
  if (!isDown(pod) || pod.status?.phase !== 'Pending' || pod.spec?.nodeName || statusesOf(pod).length > 0)
    return undefined;
  const event = lastWarning(cluster.eventsOf(pod), 'FailedScheduling');
  const condition = conditionOf(pod, 'PodScheduled');
  const gates = pod.spec?.schedulingGates?.flatMap(({ name }) => name ?? []) ?? [];
  if (gates.length > 0 || condition?.reason === 'SchedulingGated')
    return {
      pattern: 'unschedulable-workload',
      text: clauses(': ', 'is held back on purpose by a scheduling gate', listAndCount(gates, 3)),
      evidence: [quote(pod, gates[0], 'SchedulingGated')],
      certainty: 'weak',
    };
  const message = brief(condition?.message ?? event?.message);
  const requests = containersOf(pod).flatMap(({ resources }) => Object.entries(resources?.requests ?? {}));
  const lacking = requests.filter(([resource]) => message.includes(`Insufficient ${resource}`));
  const selector = message.includes('selector') && describeLabels(pod.spec?.nodeSelector);
  const cordoned = cluster
    .all('Node')
    .flatMap(({ spec, metadata }) => (spec?.unschedulable ? metadata.name : []));
  const scheduler = pod.spec?.schedulerName ?? 'default-scheduler';
  const silence =
    pod.form === 'table' || condition
      ? 'is Pending'
      : `is Pending, and ${scheduler === 'default-scheduler' ? 'the scheduler' : `its scheduler ${scheduler}`} has reported nothing`;
  return {
    pattern: 'unschedulable-workload',
    text: clauses(
      '; ',
      message ? `cannot be scheduled: ${message}` : silence,
      lacking.length > 0 && `it requests ${lacking.map((pair) => pair.join(': ')).join(', ')}`,
      selector && `it selects nodes with ${selector}`,
      ...(message.includes('free ports') ? hostPortsOf(pod).slice(0, 3) : []).map((port) =>
        describeHostPort(port, cluster),
      ),
      message.includes('unschedulable') && cordoned.length > 0 && `cordoned: ${listAndCount(cordoned, 3)}`,
    ),
    evidence: lines(
      event?.place ?? quote(pod, condition?.message?.slice(0, 40), 'Pending'),
      lacking[0] && quote(pod, ` ${lacking[0][1]}`, lacking[0][1]),
    ),
    // `kubectl describe` omits scheduling gates, so a gated pod looks unscheduled there, without an event.
    certainty: message
      ? 'stated'
      : isStarting(pod, cluster) || (condition && pod.form === 'describe')
        ? 'weak'
        : 'likely',
    sinceMs: event?.firstMs ?? cluster.createdMs(pod),
  };
});
