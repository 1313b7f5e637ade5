/**
 * Reads the Kubernetes events of the selected pods, of the objects that they depend on, and of their machines
 * (Kubernetes nodes). The events also reveal deleted pods, whose logs are then reported as missing.
 */

import { z } from 'zod';
import { distinct } from '#common/collections';
import type { Missing } from '#formats/captures/entry';
import type { FetchRequest } from '../../source.ts';
import { asRefusal, type Program } from '../containers/program.ts';
import { getItems, namespaceFlags, type Pod, podsIn, timeOf, workloadOf } from './pods.ts';

/** The default of the API server's `--event-ttl`, which a client cannot read, plus a minute for "the last hour". */
const EVENT_TTL_MS = 3_660_000;
const ROLLOUT_KIND = /^(?:Deployment|ReplicaSet|StatefulSet|DaemonSet|HorizontalPodAutoscaler)$/;
const DEPENDENCY_KIND = /^(?:Deployment|ReplicaSet|StatefulSet|DaemonSet|Job|PersistentVolumeClaim)$/;

/** The events of machines are kept in the namespace `default`. */
const MACHINE_FLAGS = ['--namespace=default', '--field-selector=involvedObject.kind=Node'];

const time = z.string().nullish();
const eventSchema = z
  .object({
    metadata: z.object({ namespace: z.string(), creationTimestamp: time }),
    involvedObject: z.object({
      kind: z.string().default(''),
      name: z.string().default(''),
      uid: z.string().optional(),
    }),
    type: z.string().optional(),
    reason: z.string().optional(),
    message: z.string().default(''),
    count: z.number().optional(),
    firstTimestamp: time,
    lastTimestamp: time,
    eventTime: time,
    series: z.object({ count: z.number().optional(), lastObservedTime: time }).nullish(),
  })
  // The two generations of the events API put times and counts in different fields.
  .transform(({ metadata, involvedObject, type, reason, message, series, ...event }) => {
    const first =
      event.firstTimestamp ?? event.eventTime ?? event.lastTimestamp ?? metadata.creationTimestamp;
    return {
      involvedObject: { ...involvedObject, namespace: metadata.namespace },
      type,
      reason,
      message,
      count: series?.count ?? event.count,
      firstTimestamp: first,
      lastTimestamp: series?.lastObservedTime ?? event.lastTimestamp ?? first,
    };
  });

type ClusterEvent = z.infer<typeof eventSchema>;

/** The events of a window, and what is known to be absent from them. */
interface EventReport {
  events: ClusterEvent[];
  missing: Missing[];
  warnings: string[];
}

/**
 * Reads the events of the selection's namespaces, of those that it calls, and of its machines.
 * @param pods the selected pods
 */
export async function readEvents(
  kubectl: Program,
  namespaces: readonly string[],
  { saved, outside }: { saved: readonly string[]; outside: readonly string[] },
  pods: readonly Pod[],
  request: FetchRequest,
): Promise<EventReport> {
  const report: EventReport = { events: [], missing: [], warnings: [] };
  const list = (what: string, flags: string[]): Promise<ClusterEvent[] | undefined> =>
    getItems(kubectl, ['events', ...flags], eventSchema).catch((error: unknown) => {
      report.missing.push({ what, why: asRefusal(error).reason });
      return undefined;
    });
  const keep = (events: ClusterEvent[] = []): void => {
    report.events = report.events.concat(inWindow(events, request));
  };
  const { sinceMs } = request;
  let isAnyPodGone = false;
  for (const namespace of namespaces) {
    const all = await list('events', namespaceFlags(namespace));
    if (all === undefined) continue;
    const selected = await ofSelection(kubectl, namespace, all, podsIn(namespace, pods), request);
    const around = all.filter(
      (event) => saved.includes(event.involvedObject.namespace) && isOfDependency(event),
    );
    keep(distinct(selected.events, around));
    report.missing.push(...selected.missing);
    isAnyPodGone ||= selected.hasGonePod;
    if (sinceMs < Date.now() - EVENT_TTL_MS && !all.some((event) => lastMs(event) <= sinceMs))
      report.warnings = [
        'Kubernetes keeps events for an hour by default, so those of the start of the window may be gone.',
      ];
  }
  for (const namespace of outside)
    keep((await list(`events in namespace ${namespace}`, namespaceFlags(namespace)))?.filter(isOfDependency));
  // The machine of a deleted pod is unknown, so in that case the events of all machines are kept.
  const machines = new Set(isAnyPodGone ? [] : pods.flatMap(({ spec }) => spec.nodeName ?? []));
  const ofMachines = (await list('events of nodes', MACHINE_FLAGS))?.filter(isOfMachine);
  keep(ofMachines?.filter(({ involvedObject }) => machines.size === 0 || machines.has(involvedObject.name)));
  return report;
}

/**
 * Those events of a namespace that are about the selection (without a selector: all but those of machines), and the
 * logs of its deleted pods.
 * @param namespace as for `namespaceFlags`
 * @param pods the selected pods of that namespace
 */
async function ofSelection(
  kubectl: Program,
  namespace: string,
  all: readonly ClusterEvent[],
  pods: readonly Pod[],
  request: FetchRequest,
): Promise<{ events: ClusterEvent[]; missing: Missing[]; hasGonePod: boolean }> {
  const { sinceMs, untilMs, selector } = request;
  const selected = new Set(pods.map(({ metadata }) => metadata.uid));
  const related = all.filter(selector === '' ? (event) => !isOfMachine(event) : relatedTo(pods));
  const isOfOtherPod = ({ involvedObject: { kind, uid } }: ClusterEvent): boolean =>
    kind === 'Pod' && uid !== undefined && !selected.has(uid);
  // Another pod of the same workload either was deleted or exists and does not match the selector.
  const existing = related.some(isOfOtherPod) ? await podIds(kubectl, namespace) : new Set();
  const wanted = related.filter((event) => !(isOfOtherPod(event) && existing.has(event.involvedObject.uid)));
  // Pods of finished jobs are removed without this event.
  const deleted = wanted
    .filter((event) => isOfOtherPod(event) && event.reason === 'Killing' && lastMs(event) >= sinceMs)
    .map(({ involvedObject }) => involvedObject);
  const later = new Set(
    wanted.flatMap((event) =>
      event.reason === 'Scheduled' && firstMs(event) >= untilMs ? event.involvedObject.uid : [],
    ),
  );
  const lost = new Set(deleted.flatMap((pod) => (later.has(pod.uid) ? [] : `${pod.namespace}/${pod.name}`)));
  return {
    events: wanted,
    hasGonePod: inWindow(wanted, request).some(isOfOtherPod),
    missing: [...lost].map((pod) => ({
      what: `logs of the deleted pod ${pod}`,
      why: 'Kubernetes removes logs with their pod. Only a log store has them.',
    })),
  };
}

/**
 * Whether an event may explain the state of a saved object: any event of a workload or claim, or a warning about
 * anything but a machine.
 */
function isOfDependency(event: ClusterEvent): boolean {
  return DEPENDENCY_KIND.test(event.involvedObject.kind) || (event.type === 'Warning' && !isOfMachine(event));
}

function isOfMachine({ involvedObject }: ClusterEvent): boolean {
  return involvedObject.kind === 'Node';
}

function inWindow(events: readonly ClusterEvent[], { sinceMs, untilMs }: FetchRequest): ClusterEvent[] {
  // Events often have whole seconds, so the true time may be up to a second later.
  return events
    .filter((event) => lastMs(event) + 1000 > sinceMs && firstMs(event) < untilMs)
    .sort((a, b) => firstMs(a) - firstMs(b));
}

/**
 * Returns a test for whether an event concerns some pods. Events have no labels, so they are matched by the pods'
 * owners and by the name of their workload, which includes sibling pods. If no pod is left, every event of a rollout or
 * a pod matches, since it may be the reason.
 */
function relatedTo(pods: readonly Pod[]): (event: ClusterEvent) => boolean {
  const owners = new Set(pods.flatMap(({ metadata }) => metadata.ownerReferences.map(({ uid }) => uid)));
  const workloads = Map.groupBy(pods, ({ metadata }) => workloadOf(metadata.name));
  return ({ involvedObject: { kind, name, namespace, uid = '' } }) => {
    if (kind !== 'Pod' && !ROLLOUT_KIND.test(kind)) return owners.has(uid);
    const isNamed = ([workload, workloadPods]: [string, Pod[]]): boolean =>
      (kind === 'Pod' ? workloadOf(name) === workload : `-${name}-`.includes(`-${workload}-`)) &&
      workloadPods.some(({ metadata }) => metadata.namespace === namespace);
    return pods.length === 0 || owners.has(uid) || [...workloads].some(isNamed);
  };
}

async function podIds(kubectl: Program, namespace: string): Promise<Set<string | undefined>> {
  const output = '--output=jsonpath={.items[*].metadata.uid}';
  return new Set((await kubectl.text(['get', 'pods', ...namespaceFlags(namespace), output])).split(/\s+/));
}

function firstMs(event: ClusterEvent): number {
  return timeOf(event.firstTimestamp) ?? 0;
}

function lastMs(event: ClusterEvent): number {
  return timeOf(event.lastTimestamp) ?? 0;
}
