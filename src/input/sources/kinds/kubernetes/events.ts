/** The events of the selected pods, of what they depend on and of their machines, and the deleted pods that they reveal. */

import { z } from 'zod';
import { distinct, groupBy } from '../../../../common/collections.ts';
import type { Missing } from '../../../captures/entry.ts';
import type { FetchRequest } from '../../source.ts';
import { asRefusal, type Program, Refusal } from '../containers/program.ts';
import { getItems, namespaceFlags, type Pod, timeOf, workloadOf } from './pods.ts';

/** The default of the API server's `--event-ttl`, which a client cannot read, plus a minute for "the last hour". */
const EVENT_TTL_MS = 3_660_000;
const ROLLOUT_KIND = /^(?:Deployment|ReplicaSet|StatefulSet|DaemonSet|HorizontalPodAutoscaler)$/;
const DEPENDENCY_KIND = /^(?:Deployment|ReplicaSet|StatefulSet|DaemonSet|Job|PersistentVolumeClaim)$/;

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

type Event = z.infer<typeof eventSchema>;

interface Events {
  events: Event[];
  /** Whether some are about a pod of the selection that no longer exists. */
  hasGonePod?: boolean;
  missing: Missing[];
  warnings: string[];
}

/**
 * The events of a namespace in the window. Without a selector these are all but those of machines.
 * @param namespace as for `namespaceFlags`
 * @param pods the selected pods of that namespace
 * @param saved the namespaces whose objects are saved
 */
export async function readEvents(
  kubectl: Program,
  namespace: string,
  pods: readonly Pod[],
  saved: readonly string[],
  request: FetchRequest,
): Promise<Events> {
  const { sinceMs, untilMs, selector } = request;
  const all = await getItems(kubectl, ['events', ...namespaceFlags(namespace)], eventSchema).catch(asRefusal);
  if (all instanceof Refusal)
    return { events: [], missing: [{ what: 'events', why: all.reason }], warnings: [] };
  const selected = new Set(pods.map(({ metadata }) => metadata.uid));
  const related = all.filter(selector === '' ? (event) => !isOfMachine(event) : relatedTo(pods));
  const isOfOtherPod = ({ involvedObject: { kind, uid } }: Event): boolean =>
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
  const mayHaveExpired =
    sinceMs < Date.now() - EVENT_TTL_MS && !all.some((event) => lastMs(event) <= sinceMs);
  const around = all.filter(
    (event) => saved.includes(event.involvedObject.namespace) && isOfDependency(event),
  );
  return {
    events: inWindow(distinct(wanted, around), request),
    hasGonePod: inWindow(wanted, request).some(isOfOtherPod),
    missing: [...lost].map((pod) => ({
      what: `logs of the deleted pod ${pod}`,
      why: 'Kubernetes removes logs with their pod. Only a log store has them.',
    })),
    warnings: mayHaveExpired
      ? ['Kubernetes keeps events for an hour by default, so those of the start of the window may be gone.']
      : [],
  };
}

/** The events of a namespace that the selected pods only call. */
export async function readCalledEvents(
  kubectl: Program,
  namespace: string,
  request: FetchRequest,
): Promise<Events> {
  const all = await getItems(kubectl, ['events', ...namespaceFlags(namespace)], eventSchema).catch(asRefusal);
  if (all instanceof Refusal)
    return {
      events: [],
      missing: [{ what: `events in namespace ${namespace}`, why: all.reason }],
      warnings: [],
    };
  return { events: inWindow(all.filter(isOfDependency), request), missing: [], warnings: [] };
}

/** The events of the machines of some pods, or of all machines. They are kept in the namespace `default`. */
export async function readNodeEvents(
  kubectl: Program,
  pods: readonly Pod[],
  request: FetchRequest,
): Promise<Events> {
  const flags = ['--namespace=default', '--field-selector=involvedObject.kind=Node'];
  const all = await getItems(kubectl, ['events', ...flags], eventSchema).catch(asRefusal);
  if (all instanceof Refusal)
    return { events: [], missing: [{ what: 'events of nodes', why: all.reason }], warnings: [] };
  const machines = new Set(pods.flatMap(({ spec }) => spec.nodeName ?? []));
  const own = all.filter(({ involvedObject }) => machines.size === 0 || machines.has(involvedObject.name));
  return { events: inWindow(own.filter(isOfMachine), request), missing: [], warnings: [] };
}

/** All events of workloads and claims, and the warnings of anything else, explain the state of a saved object. */
function isOfDependency(event: Event): boolean {
  return DEPENDENCY_KIND.test(event.involvedObject.kind) || (event.type === 'Warning' && !isOfMachine(event));
}

function isOfMachine({ involvedObject }: Event): boolean {
  return involvedObject.kind === 'Node';
}

function inWindow(events: readonly Event[], { sinceMs, untilMs }: FetchRequest): Event[] {
  return events
    .filter((event) => lastMs(event) + 1000 > sinceMs && firstMs(event) < untilMs)
    .sort((a, b) => firstMs(a) - firstMs(b));
}

/**
 * Events have no labels. They belong to a selection by its pods, their owners and siblings, and by the name of their
 * workload. If no pod is left, any rollout or deleted pod may be the reason.
 */
function relatedTo(pods: readonly Pod[]): (event: Event) => boolean {
  const owners = new Set(pods.flatMap(({ metadata }) => metadata.ownerReferences.map(({ uid }) => uid)));
  const workloads = groupBy(pods, ({ metadata }) => workloadOf(metadata.name));
  return ({ involvedObject: { kind, name, namespace, uid = '' } }) => {
    if (kind !== 'Pod' && !ROLLOUT_KIND.test(kind)) return owners.has(uid);
    const isNamed = ([workload, own]: [string, Pod[]]): boolean =>
      (kind === 'Pod' ? workloadOf(name) === workload : `-${name}-`.includes(`-${workload}-`)) &&
      own.some(({ metadata }) => metadata.namespace === namespace);
    return pods.length === 0 || owners.has(uid) || [...workloads].some(isNamed);
  };
}

async function podIds(kubectl: Program, namespace: string): Promise<Set<string | undefined>> {
  const output = '--output=jsonpath={.items[*].metadata.uid}';
  return new Set((await kubectl.text(['get', 'pods', ...namespaceFlags(namespace), output])).split(/\s+/));
}

function firstMs(event: Event): number {
  return timeOf(event.firstTimestamp) ?? 0;
}

function lastMs(event: Event): number {
  return timeOf(event.lastTimestamp) ?? 0;
}
