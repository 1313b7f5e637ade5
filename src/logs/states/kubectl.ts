import type { LogEvent } from '../event.ts';
import type { FormatContext } from '../formats/format.ts';
import { isNodeKind, timeAgo } from '../formats/kubernetes-events.ts';
import { counted } from '../plural.ts';
import { type Entry, entryAt, objectsFrom, textOf } from './outline.ts';
import {
  addressRecords,
  eventAt,
  type Halt,
  type PodStatus,
  podRecords,
  type Run,
  timeOf,
  toldAt,
} from './pod-records.ts';

/** The records in what `kubectl get` prints as YAML or JSON, of one object or a list: the status of pods, and events. */
export function apiObjects(root: Entry): LogEvent[] {
  const inBraces = root.entries.filter(({ value }) => value === '{');
  return [...inBraces, ...objectsFrom('apiVersion', root)]
    .flatMap((document) => entryAt(document, 'items')?.entries ?? document)
    .flatMap((object) => [...podRecords(parseApiPod(object)), ...parseApiEvents(object)]);
}

function parseApiPod(object: Entry): PodStatus {
  const status = entryAt(object, 'status');
  const containers = ['initContainerStatuses', 'containerStatuses'].flatMap(
    (key) => entryAt(status, key)?.entries ?? [],
  );
  return {
    name: entryAt(object, 'metadata', 'name')?.value ?? '',
    address: entryAt(status, 'podIP'),
    containers: containers.map((container) => ({
      name: entryAt(container, 'name')?.value ?? '',
      restarts: Number(entryAt(container, 'restartCount')?.value ?? 0),
      lastRun: parseApiRun(entryAt(container, 'lastState')),
      run: parseApiRun(entryAt(container, 'state')),
    })),
    halt: haltOf(status),
  };
}

/** The status itself has the reason of a pod that was taken away, a condition that of one that is not placed. */
function haltOf(status: Entry | undefined): Halt {
  const unmet = (type: string): Entry | undefined =>
    entryAt(status, 'conditions')?.entries.find(
      (one) => entryAt(one, 'type')?.value === type && entryAt(one, 'status')?.value === 'False',
    );
  const unplaced = unmet('PodScheduled');
  return {
    reason: entryAt(unplaced ?? status, 'reason'),
    message: entryAt(unplaced ?? status, 'message'),
    since: entryAt(unplaced ?? unmet('Ready'), 'lastTransitionTime'),
  };
}

/** A state has one member: `waiting`, `running` or `terminated`. */
function parseApiRun(state: Entry | undefined): Run {
  const run = state?.entries[0];
  return {
    reason: entryAt(run, 'reason'),
    exitCode: entryAt(run, 'exitCode'),
    startedAt: entryAt(run, 'startedAt'),
    finishedAt: entryAt(run, 'finishedAt'),
  };
}

/** Of an event that came several times, the first and the last. */
function parseApiEvents(object: Entry): LogEvent[] {
  const [message, about] = [entryAt(object, 'message'), entryAt(object, 'involvedObject')];
  if (message === undefined || about === undefined) return [];
  const parts = {
    node: isNodeKind(entryAt(about, 'kind')?.value) ? entryAt(about, 'name')?.value : undefined,
    level: entryAt(object, 'type')?.value === 'Warning' ? 'warn' : 'info',
    component: entryAt(object, 'reason')?.value,
  } as const;
  const times = ['firstTimestamp', 'lastTimestamp', 'eventTime'].flatMap(
    (key) => timeOf(entryAt(object, key)) ?? [],
  );
  return [...new Set(times)].map((timeMs) => eventAt(message, textOf(message), { ...parts, timeMs }));
}

/** Type, reason, how long ago (`11s`, `11s (x8 over 70s)`), who tells it. */
const EVENT = /^(Normal|Warning) +(\w+) +(\d\w{1,12})(?: \(x\d+ over (\d\w{1,12})\))? +\S+(?:, \S+)? +/;

/** The records in what `kubectl describe` prints: the status of pods and machines, and the events of any object. */
export function describedObjects(root: Entry, context: FormatContext): LogEvent[] {
  return objectsFrom('Name', root).flatMap((object) => {
    const node = ['Containers', 'Roles'].some((key) => entryAt(object, key)) ? object.value : undefined;
    const rows = entryAt(object, 'Events')?.entries ?? [];
    const events = rows.flatMap((row) => parseEventRow(row, node, context));
    // What the status tells without a time, an event may tell with one.
    const status = podRecords(parseDescribedPod(object)).filter(
      ({ timeMs, message }) =>
        timeMs !== undefined || !events.some((event) => message.endsWith(`: ${event.message}`)),
    );
    return [...status, ...conditionsOf(object), ...events];
  });
}

function parseDescribedPod(object: Entry): PodStatus {
  const containers = ['Init Containers', 'Containers'].flatMap((key) => entryAt(object, key)?.entries ?? []);
  return {
    name: object.value,
    address: containers.length > 0 ? entryAt(object, 'IP') : undefined,
    containers: containers.map((container) => ({
      name: container.key,
      restarts: Number(entryAt(container, 'Restart Count')?.value ?? 0),
      lastRun: parseDescribedRun(entryAt(container, 'Last State')),
      run: parseDescribedRun(entryAt(container, 'State')),
    })),
    halt: {
      reason: entryAt(object, 'Reason'),
      message: entryAt(object, 'Message'),
      since: entryAt(containers.at(-1), 'State', 'Finished'),
    },
  };
}

function parseDescribedRun(state: Entry | undefined): Run {
  return {
    reason: entryAt(state, 'Reason'),
    exitCode: entryAt(state, 'Exit Code'),
    startedAt: entryAt(state, 'Started'),
    finishedAt: entryAt(state, 'Finished'),
  };
}

/** The conditions of a machine that are not as they should be, since when they are so. */
function conditionsOf(object: Entry): LogEvent[] {
  return (entryAt(object, 'Conditions')?.entries ?? []).flatMap((row) => {
    const [type = '', status, , since = '', ...why] = row.raw.trim().split(/ {2,}/);
    const timeMs = timeOf({ ...row, value: since });
    const isIll = type === 'Ready' ? status !== 'True' : status === 'True' && type.endsWith('Pressure');
    if (timeMs === undefined || !isIll) return [];
    return toldAt(row, `${type}=${status} ${why.join(' ')}`, { node: object.value, timeMs, level: 'warn' });
  });
}

/** Of an event that came several times, the first and the last. */
function parseEventRow(row: Entry, node: string | undefined, context: FormatContext): LogEvent[] {
  const text = row.raw.trim();
  const [header, type, component, last, first] = EVENT.exec(text) ?? [];
  if (header === undefined) return [];
  const level = type === 'Warning' ? 'warn' : 'info';
  return [first ?? [], last ?? []].flat().map((age) => {
    const parts = { node, level, component, timeMs: timeAgo(age, context) } as const;
    return eventAt(row, text.slice(header.length), parts);
  });
}

/** The heading of what `kubectl get pods` prints. */
export const POD_TABLE = /^(?:NAMESPACE +)?NAME +READY +STATUS +RESTARTS +AGE/;
/** Name, containers that are ready, status, restarts and how long ago the last was, age; with `-o wide` the address. */
export const POD_ROW =
  /^(?:\S{1,63} +)?(\S{1,253}) +\d+\/\d+ +(\S{1,60}) +(\d+)(?: \((\w{1,12}) ago\))? +\w{1,12}(?: +([\da-f]{1,4}[.:]\S{1,40}))?/;
const WELL = /^(?:Running|Completed|Terminating|Pending|ContainerCreating|PodInitializing|Init:\d+\/\d+)$/;

/** The records in the rows of `kubectl get pods`. */
export function podTable({ entries }: Entry, context: FormatContext): LogEvent[] {
  return entries.flatMap((row) => {
    const [, node, status = '', restarts, age, address] = POD_ROW.exec(row.raw) ?? [];
    if (node === undefined) return [];
    const known = addressRecords({ ...row, value: address ?? '' }, node);
    if (WELL.test(status) && age === undefined) return known;
    const timeMs = age === undefined ? undefined : timeAgo(age, context);
    const level = age === undefined ? 'warn' : 'fatal';
    const text = `pod is ${status} after ${counted(Number(restarts), 'restart')}`;
    return [...known, toldAt(row, text, { node, timeMs, level })];
  });
}
