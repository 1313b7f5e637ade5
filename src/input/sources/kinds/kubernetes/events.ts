/** The events of the selected pods, and the deleted pods that they reveal. */

import { z } from 'zod';
import type { Missing } from '../../../captures/entry.ts';
import type { FetchRequest } from '../../source.ts';
import { type Kubectl, KubectlError } from './kubectl.ts';
import { namespaceFlags, type Pod, timeOf } from './pods.ts';

/** The default of the API server's `--event-ttl`, which a client cannot read, plus a minute for "the last hour". */
const EVENT_TTL_MS = 3_660_000;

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
const eventList = z.object({ items: z.array(eventSchema) });

export type Event = z.infer<typeof eventSchema>;

export interface Events {
  events: Event[];
  missing: Missing[];
  warnings: string[];
}

/**
 * The events in the window, oldest first. Without a selector these are all events of the namespace.
 * @param namespace as for `namespaceFlags`
 * @param pods the selected pods of that namespace
 */
export async function readEvents(
  kubectl: Kubectl,
  namespace: string,
  pods: readonly Pod[],
  { sinceMs, untilMs, selector }: FetchRequest,
): Promise<Events> {
  let all: Event[];
  try {
    all = (await kubectl.json(['get', 'events', ...namespaceFlags(namespace)], eventList)).items;
  } catch (error) {
    if (!(error instanceof KubectlError && error.isRefusal)) throw error;
    return { events: [], missing: [{ what: 'events', why: error.reason }], warnings: [] };
  }
  const selected = new Set(pods.map(({ metadata }) => metadata.uid));
  const related = all.filter(selector === '' ? () => true : relatedTo(pods));
  const isOfOtherPod = ({ involvedObject: { kind, uid } }: Event): boolean =>
    kind === 'Pod' && uid !== undefined && !selected.has(uid);
  // Another pod of the same workload either was deleted or exists and does not match the selector.
  const existing = related.some(isOfOtherPod) ? await podIds(kubectl, namespace) : new Set();
  const wanted = related.filter((event) => !(isOfOtherPod(event) && existing.has(event.involvedObject.uid)));
  const events = wanted
    .filter((event) => lastMs(event) + 1000 > sinceMs && firstMs(event) < untilMs)
    .sort((a, b) => firstMs(a) - firstMs(b));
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
  return {
    events,
    missing: [...lost].map((pod) => ({
      what: `logs of the deleted pod ${pod}`,
      why: 'Kubernetes removes logs with their pod. Only a log store has them.',
    })),
    warnings: mayHaveExpired
      ? ['Kubernetes keeps events for an hour by default, so those of the start of the window may be gone.']
      : [],
  };
}

/** Events have no labels. They belong to a selection by its pods, their owners, siblings and machines. */
function relatedTo(pods: readonly Pod[]): (event: Event) => boolean {
  const owners = new Set(pods.flatMap(({ metadata }) => metadata.ownerReferences.map(({ uid }) => uid)));
  const machines = new Set(pods.map(({ spec }) => spec.nodeName));
  const workloads = new Set(pods.map(({ metadata }) => `${metadata.namespace}/${workloadOf(metadata.name)}`));
  return ({ involvedObject: { kind, name, namespace, uid = '' } }) => {
    if (kind === 'Pod') return workloads.has(`${namespace}/${workloadOf(name)}`);
    return kind === 'Node' ? machines.has(name) : owners.has(uid);
  };
}

/** The ordinal of a StatefulSet's pod, or a random suffix, which in a Deployment follows the hash of the release. */
const POD_SUFFIX = /-\d{1,6}$|(?:-[bcdfghjklmnpqrstvwxz2456789]{6,10})?-[bcdfghjklmnpqrstvwxz2456789]{5}$/;

function workloadOf(pod: string): string {
  return pod.replace(POD_SUFFIX, '');
}

async function podIds(kubectl: Kubectl, namespace: string): Promise<Set<string | undefined>> {
  const output = '--output=jsonpath={.items[*].metadata.uid}';
  return new Set((await kubectl.text(['get', 'pods', ...namespaceFlags(namespace), output])).split(/\s+/));
}

function firstMs(event: Event): number {
  return timeOf(event.firstTimestamp) ?? 0;
}

function lastMs(event: Event): number {
  return timeOf(event.lastTimestamp) ?? 0;
}
