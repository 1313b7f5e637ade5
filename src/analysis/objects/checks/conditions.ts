/**
 * Checks that apply to any kind of Kubernetes object, including custom resources. They rely only on the API's
 * conventions: status conditions, `observedGeneration` and events. An object's `form` is the output that it was read
 * from: `api` (JSON or YAML), `describe`, `table` (`kubectl get`) or `events` alone.
 */

import { maxBy } from '#common/collections';
import { type ApiObject, type Condition, timeOf } from '#formats/objects/api-object';
import { quote } from '#formats/objects/quote';
import { WORKLOADS } from '#telemetry/system/objects/cluster';
import {
  conditionOf,
  FIRST_START_MS,
  hasLaterSuccess,
  isDown,
  isReady,
  isRetired,
} from '#telemetry/system/objects/pods';
import { brief, type Check, clauses, type ObjectProblem, RECENT_MS } from '../problem.ts';
import { ofWorkload } from './workloads.ts';

/** The API does not say whether True is good or bad, so the condition's name decides. Other names are ignored. */
const BAD_IF_TRUE =
  /^(?!No[A-Z]).{0,300}(?:Failed|Failing|Failure|Error|Degraded|Stalled|Conflicted|Invalid|Unavailable|Unhealthy|Not(?:Ready|Available|Healthy))$/;
const BAD_IF_FALSE =
  /(?<!Not|Updates?|Upgrade)(?:Ready|Available|Healthy|Synced)$|^(?:Succeeded|Reconciled|Established|Accepted|Programmed|ResolvedRefs|AbleToScale|ScalingActive)$/;

function conditionsOf({ status }: ApiObject): Condition[] {
  const { parents = [], listeners = [], ancestors = [] } = status ?? {};
  return [status, ...parents, ...listeners, ...ancestors].flatMap((part) => part?.conditions ?? []);
}

/** The condition by which an object reports a failure. `Ready` is preferred, since it sums up the others. */
function failureOf(object: ApiObject): Condition | undefined {
  const failures = conditionsOf(object).filter(({ type, status, reason }) => {
    // `podsNotCreated` checks for missing pods. For kinds other than Deployment, Progressing=False is normal.
    if (object.kind === 'Deployment') return type === 'Progressing' && status === 'False';
    // An autoscaler rests while its target is scaled to zero.
    if (type === 'ReplicaFailure' || reason === 'ScalingDisabled') return false;
    if (type === 'ScalingLimited') return reason === 'TooManyReplicas';
    if (status === 'Unknown') return !!reason && BAD_IF_FALSE.test(type);
    return status === 'True' ? BAD_IF_TRUE.test(type) : status === 'False' && BAD_IF_FALSE.test(type);
  });
  return maxBy(failures, ({ type, status }) =>
    status === 'Unknown' || type === 'ScalingLimited' ? -1 : Number(type === 'Ready'),
  );
}

/** Says that an object's status was written for an earlier version of its spec. Undefined if the status is current. */
function staleness(object: ApiObject, failure: Condition | undefined): string | undefined {
  const { generation = 0 } = object.metadata;
  const latest = maxBy([object.status, ...conditionsOf(object)], (part) => part?.observedGeneration ?? -1);
  const observed = failure?.observedGeneration ?? latest?.observedGeneration ?? generation;
  return observed < generation
    ? `its status is of generation ${observed}, and its spec of ${generation}`
    : undefined;
}

/**
 * Reports an object with a failing condition, or whose controller has not seen its last change. The object is skipped
 * if one of its pods is down, because the checks of pods give more detail.
 */
export const failedCondition: Check = ({ cluster, errors }) =>
  cluster.objects.flatMap((object): ObjectProblem | [] => {
    if (['Pod', 'Container', 'Node', 'Unit'].includes(object.kind) || isRetired(object)) return [];
    const failed = failureOf(object);
    const stale = staleness(object, failed);
    if (!(failed || stale) || cluster.podsOf(cluster.ownerOf(object)).some(isDown)) return [];
    const sinceMs = failed && (timeOf(failed.lastTransitionTime) ?? cluster.createdMs(object));
    const isOld = cluster.clock.nowMs - (sinceMs ?? Infinity) > RECENT_MS && cluster.pods.length > 0;
    const isOver = object.kind === 'Job' && (isOld || hasLaterSuccess(object, cluster));
    // A failure that began over an hour ago is unlikely to explain current errors.
    const isAside = isOld && (errors.length > 0 || object.kind === 'Deployment');
    const stillWorks = failed?.type === 'ScalingLimited' || conditionOf(object, 'Ready')?.status === 'True';
    const isDoubtful = stale || isAside || stillWorks || failed?.status === 'Unknown';
    const text =
      failed && clauses(': ', `has ${failed.type}=${failed.status}`, failed.reason, brief(failed.message));
    return {
      ...ofWorkload(object, cluster),
      depth: 'other',
      pattern: 'program-error',
      text: clauses('; ', text ?? 'has a change that its controller has not handled', stale),
      evidence: [quote(object, failed?.message?.slice(0, 40), failed?.reason, 'observedGeneration')],
      certainty: isOver ? 'leftover' : isDoubtful ? 'weak' : 'likely',
      sinceMs,
    };
  });

/**
 * Reports an autoscaler whose table row shows `<unknown>` for a metric. This is weak evidence: the table gives no
 * reason, and the other metrics may still work.
 */
export const unknownTargets: Check = ({ cluster }) =>
  cluster.all('HorizontalPodAutoscaler').flatMap((object): ObjectProblem | [] => {
    if (object.form !== 'table' || !object.status?.message?.includes('<unknown>')) return [];
    return {
      ...ofWorkload(object, cluster),
      depth: 'other',
      pattern: 'program-error',
      text: `shows the targets ${brief(object.status.message)}`,
      evidence: [quote(object, '<unknown>')],
      certainty: 'weak',
    };
  });

/** A warning last seen at most this long before the state was saved counts as ongoing. */
const LASTING_MS = 300_000;
/** The kinds whose health is judged by their status, and not by their events. */
const WITH_STATUS = new Set(['Pod', 'Node', 'PersistentVolumeClaim', 'ReplicaSet', 'Job', ...WORKLOADS]);

/** Reports an object whose last event is a recent warning, if the object has no status that shows its health. */
export const lastingWarning: Check = ({ cluster }) =>
  cluster.objects.flatMap((object): ObjectProblem | [] => {
    const { kind, form, status } = object;
    const hasStatus =
      form === 'events'
        ? isDown(object) || isRetired(object) || status?.conditions || status?.phase === 'Pending'
        : WITH_STATUS.has(kind) ||
          (kind === 'Container' && !isReady(object)) ||
          conditionOf(object, 'Ready') ||
          failureOf(object);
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
