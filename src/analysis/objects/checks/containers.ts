/**
 * Finds pods that cannot start, crash, were evicted, are not ready or have restarted. A Docker container (kind
 * `Container`) is checked like a pod. A pod's `form` is the output that it was read from, such as a `kubectl get`
 * table. See `ObjectProblem` in ../problem.ts for depths and for certainties such as `leftover`.
 */

import { distinct, maxBy } from '#common/collections';
import { duration } from '#common/format-numbers';
import { iso } from '#common/iso';
import { counted } from '#common/plural';
import {
  type ApiObject,
  type ContainerRun,
  type ContainerStatus,
  type ObjectPlace,
  timeOf,
} from '#formats/objects/api-object';
import { quote } from '#formats/objects/quote';
import type { Cluster, ClusterEvent } from '#telemetry/system/objects/cluster';
import {
  conditionOf,
  containersOf,
  FIRST_START_MS,
  hasLaterSuccess,
  isDown,
  isReady,
  readyByMs,
  statusesOf,
} from '#telemetry/system/objects/pods';
import { changedMs } from '#telemetry/system/objects/snapshot-time';
import {
  brief,
  type Check,
  clauses,
  lastWarning,
  lines,
  type ObjectProblem,
  RECENT_MS,
  type Scene,
} from '../problem.ts';
import { rebootsOf } from './hosts.ts';

type Finding = Pick<ObjectProblem, 'pattern' | 'text' | 'evidence'> & Partial<ObjectProblem>;

/** Makes a check that runs `inspect` on each pod, and fills in the fields that `inspect` leaves out. */
export function ofPods(inspect: (pod: ApiObject, scene: Scene) => Finding | undefined): Check {
  return (scene) =>
    scene.cluster.pods.flatMap((pod): ObjectProblem | [] => {
      const found = inspect(pod, scene);
      if (found === undefined) return [];
      const { cluster } = scene;
      const sinceMs =
        timeOf(conditionOf(pod, 'Ready')?.lastTransitionTime) ?? lastWarning(cluster.eventsOf(pod))?.firstMs;
      return {
        depth: 'pod',
        object: pod,
        culprits: [cluster.nameOf(pod)],
        affects: [],
        certainty: 'stated',
        sinceMs,
        ...found,
      };
    });
}

/** Whether a pod is so young that it need not be ready yet. */
export function isStarting(pod: ApiObject, cluster: Cluster): boolean {
  const { nowMs, basis } = cluster.clock;
  return (basis !== 'latest' || pod.form === 'table') && nowMs < (readyByMs(pod, cluster) ?? -Infinity);
}

/** The container that keeps a pod from being ready. Containers that only wait for an init container come last. */
function blockerOf(pod: ApiObject): ContainerStatus | undefined {
  const { containerStatuses: main = [] } = pod.status ?? {};
  // The kubelet stops native sidecars after the main containers, so their exit codes then mean nothing.
  const hasEnded = main.length > 0 && main.every(({ state }) => state?.terminated);
  const unready = (hasEnded ? main : statusesOf(pod)).filter(
    ({ ready, state }) =>
      !ready &&
      !(
        state?.terminated?.exitCode === 0 &&
        pod.status?.initContainerStatuses?.some((containerStatus) => containerStatus.state === state)
      ),
  );
  const started = unready.filter(({ state }) => state?.waiting?.reason !== 'PodInitializing');
  return started.find(({ state }) => state?.terminated?.exitCode !== 0) ?? started[0] ?? unready[0];
}

/** How a container's last run ended. Undefined if the container is down for another reason than an exit. */
function exitOf({ state, lastState }: ContainerStatus): ContainerRun | undefined {
  const { reason } = state?.waiting ?? {};
  if (reason === 'CrashLoopBackOff' || reason === 'restarting') return lastState?.terminated ?? {};
  return (
    state?.terminated ??
    (state?.running || reason === 'RunContainerError' ? lastState?.terminated : undefined)
  );
}

/** The container of a pod that ended or keeps ending, and how. */
function crashOf(pod: ApiObject): { container: ContainerStatus; exit: ContainerRun } | undefined {
  const container = isDown(pod) && !pod.status?.reason ? blockerOf(pod) : undefined;
  const exit = container && exitOf(container);
  // A container that runs again after a single exit, other than an OOM kill, is down for another reason.
  const isOld =
    container?.state?.running &&
    (container.restartCount ?? 0) < MIN_LOOP_RESTARTS &&
    exit?.reason !== 'OOMKilled';
  return container && exit && !isOld ? { container, exit } : undefined;
}

/** One restart may be an accident. From the second on, a container that is down counts as being in a crash loop. */
const MIN_LOOP_RESTARTS = 2;

/** A container that cannot be created, for lack of its image, a volume or its configuration. */
export const waiting = ofPods((pod, { cluster }) => {
  const container = isDown(pod) && !crashOf(pod) ? blockerOf(pod) : undefined;
  const { reason, message } = container?.state?.waiting ?? {};
  if (reason === undefined) return undefined;
  const event = lastWarning(
    cluster
      .eventsOf(pod)
      .filter((warning) => warning.reason !== 'FailedScheduling' && warning.reason !== 'Unhealthy'),
  );
  const why = maxBy([event?.message ?? '', message ?? ''], ({ length }) => length);
  const isNormal = /^(?:ContainerCreating|PodInitializing|Init:\d|created)/.test(reason) && !why;
  const image =
    reason.includes('Image') && !why && containersOf(pod).find(({ name }) => name === container?.name)?.image;
  const isOom = why?.includes('OOM-killed');
  const limit = isOom && memoryLimit(pod, container?.name);
  return {
    pattern: isOom ? 'memory-exhaustion' : 'misconfiguration',
    text: clauses(': ', `cannot start (${clauses(', ', reason, limit)})`, brief(why), image),
    evidence: event ? [event.place, quote(pod, reason)] : [quote(pod, reason)],
    ...(isNormal && {
      depth: 'readiness',
      text: `has not started (${reason})`,
      certainty: isStarting(pod, cluster) ? 'leftover' : 'weak',
    }),
  };
});

function memoryLimit(pod: ApiObject, container: string | undefined): string | undefined {
  const limit = containersOf(pod).find(({ name }) => name === container)?.resources?.limits?.memory;
  return limit && `memory limit ${limit}`;
}

const PROBES = { Liveness: 'livenessProbe', Readiness: 'readinessProbe', Startup: 'startupProbe' } as const;

/** The failure of a probe, with its settings as `kubectl describe` prints them. */
function probeFailure(
  pod: ApiObject,
  events: readonly ClusterEvent[],
  ...kinds: (keyof typeof PROBES)[]
): { text: string; evidence: ObjectPlace[] } | undefined {
  const event = events.findLast(
    ({ reason, message }) => reason === 'Unhealthy' && kinds.some((kind) => message.startsWith(kind)),
  );
  const kind = kinds.find((warning) => event?.message.startsWith(warning));
  if (event === undefined || kind === undefined) return undefined;
  const container =
    containersOf(pod).find((object) => object[PROBES[kind]] && object.name === blockerOf(pod)?.name) ??
    containersOf(pod).find((object) => object[PROBES[kind]]);
  const probe = container?.[PROBES[kind]];
  if (probe === undefined) return { text: brief(event.message), evidence: [event.place] };
  const {
    httpGet,
    tcpSocket,
    grpc,
    initialDelaySeconds = 0,
    timeoutSeconds = 1,
    periodSeconds = 10,
    successThreshold = 1,
    failureThreshold = 3,
  } = probe;
  const port = (httpGet ?? tcpSocket ?? grpc)?.port;
  const action = httpGet
    ? `http-get :${port}${httpGet.path ?? ''}`
    : tcpSocket
      ? `tcp-socket :${port}`
      : grpc
        ? `grpc :${port}`
        : 'exec';
  const declared = container?.ports?.map(({ containerPort }) => containerPort) ?? [];
  const isElsewhere = Number(port) > 0 && declared.length > 0 && !declared.includes(Number(port));
  const settings = `${action} delay=${initialDelaySeconds}s timeout=${timeoutSeconds}s period=${periodSeconds}s #success=${successThreshold} #failure=${failureThreshold}`;
  return {
    text: `${brief(event.message, 160)} (${clauses('; ', settings, isElsewhere && `the container declares port ${declared.join(', ')}`)})`,
    evidence: [event.place, quote(pod, `${kind}: `, PROBES[kind])],
  };
}

function probeKill(events: readonly ClusterEvent[]): ClusterEvent | undefined {
  return events.findLast(
    ({ reason, message }) => reason === 'Killing' && /failed (?:liveness|startup) probe/.test(message),
  );
}

/** How a container ended, and why: its memory limit, its probe, the runtime's message or its own last error. */
function describeExit(
  pod: ApiObject,
  { name }: ContainerStatus,
  exit: ContainerRun,
  { cluster, lastErrors }: Scene,
): Finding {
  const events = cluster.eventsOf(pod);
  const failure = lastWarning(events, 'Failed');
  const isOom = exit.reason === 'OOMKilled' || /OOM-killed/.test(exit.message ?? failure?.message ?? '');
  const limit = isOom && memoryLimit(pod, name);
  const kill = isOom ? undefined : probeKill(events);
  const probe =
    kill &&
    (probeFailure(pod, events, 'Liveness', 'Startup') ?? {
      text: brief(kill.message),
      evidence: [kill.place],
    });
  const neverRan = exit.reason === 'StartError' || exit.reason === 'ContainerCannotRun';
  const logged = isOom || kill || neverRan ? undefined : lastErrors.get(pod);
  const code = clauses(
    ', ',
    exit.reason !== 'Error' && exit.reason,
    exit.exitCode !== undefined && `exit code ${exit.exitCode}`,
    limit,
  );
  const why = probe
    ? `killed by its probe: ${probe.text}`
    : logged
      ? `its log: ${brief(logged.error, 200)}`
      : brief(exit.message || (neverRan ? failure?.message : undefined), 200);
  const stated = quote(
    pod,
    exit.reason === 'Error' ? undefined : exit.reason,
    `exitCode: ${exit.exitCode}`,
    `"exitCode": ${exit.exitCode}`,
    'Exit Code: ',
    '"ExitCode": ',
    'Error',
  );
  return {
    pattern: isOom ? 'memory-exhaustion' : 'node-crash',
    text: clauses('; ', code && ` (${code})`, why).replace(/^(?! )(?=.)/, '; '),
    evidence: logged
      ? [logged, stated]
      : probe?.evidence[0]
        ? lines(probe.evidence[0], ...probe.evidence.slice(1), stated)
        : lines(stated, neverRan && failure?.place),
  };
}

/** Exit codes for success and for a requested stop (128 plus SIGINT or SIGTERM). */
const CLEAN_EXITS = new Set([0, 130, 143]);

function endedMs(pod: ApiObject, exit: ContainerRun | undefined, { clock }: Cluster): number | undefined {
  return timeOf(exit?.finishedAt) ?? changedMs(pod, clock);
}

/** Reports a container that has exited or keeps exiting. An old exit without a restart is only a `leftover`. */
export const crashing = ofPods((pod, scene) => {
  const { container, exit } = crashOf(pod) ?? {};
  if (container === undefined || exit === undefined) return undefined;
  const { cluster } = scene;
  const { name, restartCount = 0, state } = container;
  const { pattern, text, evidence } = describeExit(pod, container, exit, scene);
  const isLoop = state?.waiting !== undefined || restartCount >= MIN_LOOP_RESTARTS;
  const subject = statusesOf(pod).length > 1 && ` in container ${name}`;
  const counts = clauses(', ', state?.waiting?.reason, restartCount > 0 && counted(restartCount, 'restart'));
  const atMs = endedMs(pod, exit, cluster);
  const owner = cluster.ownerOf(pod);
  const isSuperseded =
    conditionOf(owner, 'Complete')?.status === 'True' ||
    hasLaterSuccess(pod, cluster) ||
    cluster
      .podsOf(owner)
      .some(
        (other) =>
          other.status?.phase === 'Succeeded' &&
          (cluster.createdMs(other) ?? 0) >= (cluster.createdMs(pod) ?? 0),
      );
  const isOver =
    !isLoop &&
    (isSuperseded ||
      (cluster.pods.length > 1 &&
        cluster.clock.nowMs - (atMs ?? cluster.createdMs(pod) ?? Infinity) > RECENT_MS));
  const backOff = lastWarning(cluster.eventsOf(pod), 'BackOff');
  return {
    pattern: isLoop && pattern === 'node-crash' ? 'crash-loop' : pattern,
    text: clauses('', isLoop ? 'keeps exiting' : 'has exited', subject, counts && `: ${counts}`, text),
    evidence: lines(...evidence, backOff?.place ?? (state?.waiting && quote(pod, state.waiting.reason))),
    certainty: isOver ? 'leftover' : !isLoop && CLEAN_EXITS.has(exit.exitCode ?? 1) ? 'weak' : 'stated',
    // The last exit of a loop does not show when it began.
    sinceMs: isLoop ? (probeKill(cluster.eventsOf(pod)) ?? backOff)?.firstMs : atMs,
  };
});

/**
 * Reports a pod that the kubelet evicted or refused. Such a pod stays listed, so it counts as a past problem once
 * another pod of its workload is ready.
 */
export const evicted = ofPods((pod, { cluster }) => {
  const { phase, reason, message } = pod.status ?? {};
  if (phase !== 'Failed' || reason === undefined || !isDown(pod)) return undefined;
  const event = lastWarning(cluster.eventsOf(pod), reason);
  const why = brief(message ?? event?.message);
  const sinceMs =
    event?.lastMs ??
    timeOf(conditionOf(pod, 'Ready')?.lastTransitionTime) ??
    timeOf(statusesOf(pod).at(-1)?.state?.terminated?.finishedAt) ??
    cluster.createdMs(pod);
  const isReplaced = cluster.podsOf(cluster.ownerOf(pod)).some(isReady);
  return {
    pattern: /memory/i.test(why)
      ? 'memory-exhaustion'
      : /storage|volume|disk|inode/i.test(why)
        ? 'disk-full'
        : 'node-crash',
    text: clauses(': ', `was ended (${reason})`, why),
    evidence: [quote(pod, message?.slice(0, 40), reason)],
    sinceMs,
    ...(isReplaced && {
      depth: 'past',
      certainty: 'weak',
      endMs: sinceMs ?? cluster.clock.nowMs - RECENT_MS,
    }),
  };
});

/** A pod that runs and is not ready. */
export const notReady = ofPods((pod, { cluster }) => {
  const container = blockerOf(pod);
  if (
    !isDown(pod) ||
    crashOf(pod) ||
    container?.state?.waiting ||
    pod.status?.phase === 'Failed' ||
    (!container && pod.status?.phase === 'Pending')
  )
    return undefined;
  const probe = probeFailure(pod, cluster.eventsOf(pod), 'Readiness', 'Startup');
  const { reason, message } = conditionOf(pod, 'Ready') ?? {};
  const [first = quote(pod, reason, 'Ready:  ', 'ready: false', '"ready": false'), ...more] =
    probe?.evidence ?? [];
  const isDocker = pod.kind === 'Container';
  // A table does not show whether the completed container was meant to complete.
  if (reason === 'NotReady' && pod.form === 'table')
    return {
      depth: 'readiness',
      pattern: 'program-error',
      text: 'is NotReady: a container has completed while another runs',
      evidence: [first],
      certainty: 'weak',
    };
  return {
    depth: 'readiness',
    pattern: reason === 'paused' ? 'process-pause' : probe ? 'misconfiguration' : 'program-error',
    text: clauses(
      ': ',
      isDocker ? `is ${reason}` : 'is running but not ready',
      probe?.text ?? (isDocker ? brief(message) : reason !== 'ContainersNotReady' && reason),
    ),
    evidence: [first, ...more],
    certainty: isStarting(pod, cluster) && !isDocker ? 'weak' : probe || isDocker ? 'stated' : 'likely',
  };
});

/** The last failure in Docker's events. A container that was started again no longer shows how it ended. */
function reportedExit(events: readonly ClusterEvent[]): ContainerRun | undefined {
  const died = events.findLast(
    ({ kind, isWarning, message }) =>
      kind === 'Container' && isWarning && message.includes(' exited with code '),
  );
  if (died?.lastMs === undefined) return undefined;
  const { message, lastMs } = died;
  const isOom = events.some(
    (warning) =>
      warning.message.endsWith('OOMKilled') && Math.abs((warning.lastMs ?? 0) - lastMs) < STABLE_MS,
  );
  return {
    exitCode: Number(message.split(' ').at(-1)) || undefined,
    reason: isOom ? 'OOMKilled' : undefined,
    finishedAt: iso(lastMs),
  };
}

/** A container has recovered when it has run this long. */
const STABLE_MS = 120_000;

/**
 * Reports a ready pod whose container failed earlier. Restarts during its first start are ignored once it is stable.
 */
export const restarted = ofPods((pod, scene) => {
  const { cluster } = scene;
  const kill = probeKill(cluster.eventsOf(pod));
  const container = maxBy(
    statusesOf(pod),
    ({ restartCount = 0, lastState }) => restartCount && (timeOf(lastState?.terminated?.finishedAt) ?? 1),
  );
  const reported = reportedExit(cluster.eventsOf(pod));
  const { lastState, state } = container ?? {};
  const restartCount = container?.restartCount || ((kill && pod.form === 'events') || reported ? 1 : 0);
  if (container === undefined || restartCount === 0 || !isReady(pod)) return undefined;
  const exit = { ...lastState?.terminated, ...reported };
  const sinceMs = endedMs(pod, exit, cluster) ?? kill?.lastMs;
  if (sinceMs === undefined || (CLEAN_EXITS.has(exit.exitCode ?? 1) && !kill)) return undefined;
  const agoMs = cluster.clock.nowMs - sinceMs;
  if (sinceMs - (cluster.createdMs(pod) ?? -Infinity) < FIRST_START_MS && agoMs > STABLE_MS) return undefined;
  // After its node reboots, a pod may restart a few times, as it may during its first start.
  const reboot = rebootsOf(cluster).get(pod.spec?.nodeName);
  const followsReboot =
    reboot !== undefined && sinceMs >= reboot.firstMs && sinceMs - reboot.lastMs < FIRST_START_MS;
  if (followsReboot && exit.reason === 'Unknown') return undefined;
  const { pattern, text, evidence } = describeExit(pod, container, exit, scene);
  const wasShort = sinceMs - (timeOf(exit.startedAt) ?? -Infinity) < STABLE_MS;
  const isLoop =
    !followsReboot &&
    restartCount >= MIN_LOOP_RESTARTS &&
    agoMs < STABLE_MS &&
    (wasShort || kill !== undefined);
  const when = cluster.clock.basis !== 'latest' && `, last ${duration(agoMs)} before this state`;
  return {
    pattern: isLoop && pattern === 'node-crash' ? 'crash-loop' : pattern,
    text: clauses(
      '',
      `is ready now, after ${counted(restartCount, 'restart')}`,
      when,
      text,
      followsReboot && '; that was just after its node restarted',
    ),
    evidence,
    sinceMs,
    ...(!isLoop && {
      depth: 'past',
      certainty: 'weak',
      endMs: Math.max(sinceMs, timeOf(state?.running?.startedAt) ?? sinceMs),
    }),
  };
});

/** The fewest workloads that must crash with the same error before a common dependency is suspected. */
const MIN_SHARING = 3;

/**
 * If several workloads crash with the same error, reports a service that they all call. Of several such services, it
 * picks the one that the error names, or else the one with the fewest callers.
 */
export const sharedDependency: Check = ({ cluster, map, lastErrors }) => {
  const crashed = [...lastErrors].filter(([pod]) => crashOf(pod));
  return [...Map.groupBy(crashed, ([, { error }]) => error.replace(/\d+/g, '0')).values()].flatMap(
    (same): ObjectProblem | [] => {
      const workloads = distinct(same.map(([pod]) => cluster.nameOf(cluster.ownerOf(pod))));
      const common = map
        .calleesOf(workloads[0] ?? '')
        .filter((callee) => workloads.every((object) => map.calleesOf(object).includes(callee)));
      const line = same[0]?.[1];
      const callee =
        common.find((name) => line?.error.includes(name)) ??
        maxBy(common, (name) => -map.callersOf(name).length);
      if (workloads.length < MIN_SHARING || callee === undefined || line === undefined) return [];
      const object = [...cluster.pods.map(cluster.ownerOf), ...cluster.all('Service')].find(
        (candidate) => cluster.nameOf(candidate) === callee,
      );
      return object === undefined
        ? []
        : {
            depth: 'shared',
            pattern: 'cascading-failure',
            object,
            text: `is called by all ${workloads.length} workloads that crash with one error: ${brief(line.error, 200)}`,
            culprits: [callee],
            evidence: [line],
            affects: same.map(([pod]) => pod),
            certainty: 'likely',
          };
    },
  );
};
