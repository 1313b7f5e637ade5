/**
 * Lists the selected Kubernetes pods, and finds which runs of their containers have a log in a time window. A run lasts
 * from one start of a container to its exit.
 */

import { z } from 'zod';
import { counted } from '#common/plural';
import type { Missing } from '#formats/captures/entry';
import type { FetchRequest } from '../../source.ts';
import type { Program } from '../containers/program.ts';

type TimeWindow = Pick<FetchRequest, 'sinceMs' | 'untilMs'>;

/** A status has times in whole seconds, and a container's output may be stamped shortly after it ended. */
export const STATUS_TOLERANCE_MS = 5000;

const times = z.object({
  startedAt: z.string().nullish(),
  finishedAt: z.string().nullish(),
  containerID: z.string().optional(),
});
const state = z.object({ running: times.optional(), terminated: times.optional() }).default({});
const containers = z
  .array(
    z.object({
      name: z.string(),
      ready: z.boolean().optional(),
      restartCount: z.number().default(0),
      state,
      lastState: state,
    }),
  )
  .default([]);
const words = z.array(z.string()).default([]);
const settings = z
  .array(
    z.object({
      env: z.array(z.object({ value: z.string().default('') })).default([]),
      command: words,
      args: words,
    }),
  )
  .default([]);
const podSchema = z.object({
  metadata: z.object({
    name: z.string(),
    namespace: z.string(),
    uid: z.string(),
    creationTimestamp: z.string().nullish(),
    labels: z.record(z.string(), z.string()).default({}),
    ownerReferences: z.array(z.object({ uid: z.string() })).default([]),
  }),
  spec: z.object({ nodeName: z.string().optional(), initContainers: settings, containers: settings }),
  status: z.object({
    phase: z.string().optional(),
    startTime: z.string().nullish(),
    initContainerStatuses: containers,
    containerStatuses: containers,
    ephemeralContainerStatuses: containers,
  }),
});

export type Pod = z.infer<typeof podSchema>;
type ContainerStatus = z.infer<typeof containers>[number];

/** One run of a container. The kubelet serves the logs of the last two. */
export interface ContainerRun {
  pod: Pod;
  container: string;
  /** The number of restarts before it. Unlike "previous", this does not change when the container restarts. */
  number: number;
  isPrevious: boolean;
  startedMs: number | undefined;
  finishedMs: number | undefined;
}

/** The flags that select a namespace: a name, `*` for all, or empty for that of the context. */
export function namespaceFlags(namespace: string): string[] {
  if (namespace === '') return [];
  return [namespace === '*' ? '--all-namespaces' : `--namespace=${namespace}`];
}

export async function getItems<Item>(
  kubectl: Program,
  args: string[],
  item: z.ZodType<Item>,
): Promise<Item[]> {
  const text = await kubectl.text(['get', ...args, '--output=json']);
  return kubectl.parse(text, z.object({ items: z.array(item) })).items;
}

export async function listPods(
  kubectl: Program,
  namespaces: readonly string[],
  selector: string,
): Promise<Pod[]> {
  const lists: Pod[][] = [];
  for (const namespace of namespaces) {
    const flags = [...namespaceFlags(namespace), `--selector=${selector}`];
    lists.push(await getItems(kubectl, ['pods', ...flags], podSchema));
  }
  return lists.flat();
}

/** The pods that were listed for a namespace, which is a name, `*` or empty as for `namespaceFlags`. */
export function podsIn(namespace: string, pods: readonly Pod[]): Pod[] {
  return pods.filter(({ metadata }) => ['', '*', metadata.namespace].includes(namespace));
}

/** Whether the pod was there before the window ended. */
export function existedBy(pod: Pod, window: TimeWindow): boolean {
  const sinceMs = timeOf(pod.status.startTime) ?? timeOf(pod.metadata.creationTimestamp) ?? -Infinity;
  return sinceMs < window.untilMs || runsIn(pod, window).length > 0;
}

/** The runs that may have logged in the window. */
export function runsIn(pod: Pod, { sinceMs, untilMs }: TimeWindow): ContainerRun[] {
  return containersOf(pod)
    .flatMap((container) => runsOf(pod, container))
    .filter(
      ({ startedMs = -Infinity, finishedMs = Infinity }) =>
        startedMs - STATUS_TOLERANCE_MS < untilMs && finishedMs + STATUS_TOLERANCE_MS >= sinceMs,
    );
}

/** Runs that may have been in the window and are older than those that the kubelet keeps. */
export function lostRuns(pod: Pod, { sinceMs, untilMs }: TimeWindow): Missing[] {
  if ((timeOf(pod.status.startTime) ?? -Infinity) >= untilMs) return [];
  return containersOf(pod).flatMap((container) => {
    const [oldest] = runsOf(pod, container);
    const startedMs = oldest?.startedMs ?? oldest?.finishedMs;
    if (!oldest?.number || startedMs === undefined || startedMs <= sinceMs) return [];
    return {
      what: `logs of ${containerName(oldest)} before ${new Date(startedMs).toISOString()}`,
      why: `It restarted ${counted(container.restartCount, 'time')}, and Kubernetes keeps only the logs of the last two runs.`,
    };
  });
}

/** Whether a container of the pod ended after the window, which its saved status then shows. */
export function hasExitAfter(pod: Pod, untilMs: number): boolean {
  return containersOf(pod)
    .flatMap((container) => runsOf(pod, container))
    .some(({ finishedMs = -Infinity }) => finishedMs >= untilMs);
}

/** `shop/web-0 container app` */
export function containerName({ pod, container }: ContainerRun): string {
  return `${podName(pod)} container ${container}`;
}

/** `shop/web-0` */
export function podName({ metadata }: Pod): string {
  return `${metadata.namespace}/${metadata.name}`;
}

/** The ordinal of a StatefulSet's pod, or a random suffix, which in a Deployment follows the hash of the release. */
const POD_SUFFIX = /-\d{1,6}$|(?:-[bcdfghjklmnpqrstvwxz2456789]{6,10})?-[bcdfghjklmnpqrstvwxz2456789]{5}$/;

export function workloadOf(pod: string): string {
  return pod.replace(POD_SUFFIX, '');
}

/** Milliseconds since the epoch. A container that failed to start has the epoch as its start, which counts as no time. */
export function timeOf(text: string | null | undefined): number | undefined {
  const ms = Date.parse(text ?? '');
  return ms > 0 ? ms : undefined;
}

export function containersOf({ status }: Pod): ContainerStatus[] {
  return [...status.initContainerStatuses, ...status.containerStatuses, ...status.ephemeralContainerStatuses];
}

/** Oldest first. While a container waits to restart, its current and its previous log are the same one. */
function runsOf(pod: Pod, { name, restartCount, state, lastState }: ContainerStatus): ContainerRun[] {
  const current = state.running ?? state.terminated;
  const last = lastState.terminated;
  const run = (of: z.infer<typeof times>, number: number, isPrevious: boolean): ContainerRun => ({
    pod,
    container: name,
    number,
    isPrevious,
    startedMs: timeOf(of.startedAt),
    finishedMs: timeOf(of.finishedAt),
  });
  // An ended run without an id stands for a container that the kubelet has lost, as after an eviction.
  if (current === undefined || (current === state.terminated && !current.containerID && last?.containerID))
    return last ? [run(last, restartCount, true)] : [];
  const hasPrevious = last !== undefined && restartCount > 0;
  return [...(hasPrevious ? [run(last, restartCount - 1, true)] : []), run(current, restartCount, false)];
}
