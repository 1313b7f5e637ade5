import { counted } from '../../common/plural.ts';
import type { LogEvent } from '../event.ts';
import type { FormatContext } from '../formats/format.ts';
import { isNodeKind, timeAgo } from '../formats/kubernetes-events.ts';
import { type Entry, entryAt, splitObjects, unfoldValue } from './outline.ts';
import {
  addressRecords,
  eventAt,
  type Halt,
  type PodStatus,
  parseTime,
  podRecords,
  type Run,
  recordAt,
} from './pod-records.ts';

/** Records from `kubectl get` as YAML or JSON, for one object or a list: pod statuses and events. */
export function parseApiObjects(root: Entry): LogEvent[] {
  const inBraces = root.entries.filter(({ value }) => value === '{');
  return [...inBraces, ...splitObjects('apiVersion', root)]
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
    halt: parseHalt(status),
  };
}

/** The reason for an eviction is in the status itself; that for an unscheduled pod is in a condition. */
function parseHalt(status: Entry | undefined): Halt {
  const unmet = (type: string): Entry | undefined =>
    entryAt(status, 'conditions')?.entries.find(
      (one) => entryAt(one, 'type')?.value === type && entryAt(one, 'status')?.value === 'False',
    );
  const unscheduled = unmet('PodScheduled');
  return {
    reason: entryAt(unscheduled ?? status, 'reason'),
    message: entryAt(unscheduled ?? status, 'message'),
    since: entryAt(unscheduled ?? unmet('Ready'), 'lastTransitionTime'),
  };
}

/** A state has exactly one key: `waiting`, `running` or `terminated`. */
function parseApiRun(state: Entry | undefined): Run {
  const run = state?.entries[0];
  return {
    reason: entryAt(run, 'reason'),
    exitCode: entryAt(run, 'exitCode'),
    startedAt: entryAt(run, 'startedAt'),
    finishedAt: entryAt(run, 'finishedAt'),
  };
}

/** A repeated event yields its first and last occurrence. */
function parseApiEvents(object: Entry): LogEvent[] {
  // The second names are those of events.k8s.io.
  const message = entryAt(object, 'message') ?? entryAt(object, 'note');
  const about = entryAt(object, 'involvedObject') ?? entryAt(object, 'regarding');
  if (message === undefined || about === undefined) return [];
  const parts = {
    node: isNodeKind(entryAt(about, 'kind')?.value) ? entryAt(about, 'name')?.value : undefined,
    level: entryAt(object, 'type')?.value === 'Warning' ? 'warn' : 'info',
    component: entryAt(object, 'reason')?.value,
  } as const;
  const times = [
    'firstTimestamp',
    'lastTimestamp',
    'eventTime',
    'deprecatedFirstTimestamp',
    'deprecatedLastTimestamp',
  ].flatMap((key) => parseTime(entryAt(object, key)) ?? []);
  return [...new Set(times)].map((timeMs) => eventAt(message, unfoldValue(message), { ...parts, timeMs }));
}

/** Type, reason, age (`11s`, `11s (x8 over 70s)`) and source. */
const EVENT = /^(Normal|Warning) +(\w+) +(\d\w{1,12})(?: \(x\d+ over (\d\w{1,12})\))? +\S+(?:, \S+)? +/;

/** Records from `kubectl describe`: the status of pods and nodes, and the events of any object. */
export function parseDescribe(root: Entry, context: FormatContext): LogEvent[] {
  return splitObjects('Name', root).flatMap((object) => {
    const node = ['Containers', 'Roles'].some((key) => entryAt(object, key)) ? object.value : undefined;
    const rows = entryAt(object, 'Events')?.entries ?? [];
    const events = rows.flatMap((row) => parseEventRow(row, node, context));
    // Drop an undated status record if an event reports the same with a time.
    const status = podRecords(parseDescribedPod(object)).filter(
      ({ timeMs, message }) =>
        timeMs !== undefined || !events.some((event) => message.endsWith(`: ${event.message}`)),
    );
    return [...status, ...parseConditions(object), ...events];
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

/** The unhealthy conditions of a Kubernetes node, dated by their last transition. */
function parseConditions(object: Entry): LogEvent[] {
  return (entryAt(object, 'Conditions')?.entries ?? []).flatMap((row) => {
    const [type = '', status, , since = '', ...why] = row.raw.trim().split(/ {2,}/);
    const timeMs = parseTime({ ...row, value: since });
    const isUnhealthy = type === 'Ready' ? status !== 'True' : status === 'True' && type.endsWith('Pressure');
    if (timeMs === undefined || !isUnhealthy) return [];
    return recordAt(row, `${type}=${status} ${why.join(' ')}`, { node: object.value, timeMs, level: 'warn' });
  });
}

/** A repeated event yields its first and last occurrence. */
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

/** The header of `kubectl get pods`. */
export const POD_TABLE = /^(?:NAMESPACE +)?NAME +READY +STATUS +RESTARTS +AGE/;
/** Name, ready containers, status, restarts with the age of the last one, age, and with `-o wide` the address. */
export const POD_ROW =
  /^(?:\S{1,63} +)?(\S{1,253}) +\d+\/\d+ +(\S{1,60}) +(\d+)(?: \((\w{1,12}) ago\))? +\w{1,12}(?: +([\da-f]{1,4}[.:]\S{1,40}))?/;
const HEALTHY_STATUS =
  /^(?:Running|Completed|Terminating|Pending|ContainerCreating|PodInitializing|Init:\d+\/\d+)$/;

/** The records in the rows of `kubectl get pods`. */
export function parsePodTable({ entries }: Entry, context: FormatContext): LogEvent[] {
  return entries.flatMap((row) => {
    const [, node, status = '', restarts, age, address] = POD_ROW.exec(row.raw) ?? [];
    if (node === undefined) return [];
    const known = addressRecords({ ...row, value: address ?? '' }, node);
    if (HEALTHY_STATUS.test(status) && age === undefined) return known;
    const timeMs = age === undefined ? undefined : timeAgo(age, context);
    const level = age === undefined ? 'warn' : 'fatal';
    const text = `pod is ${status} after ${counted(Number(restarts), 'restart')}`;
    return [...known, recordAt(row, text, { node, timeMs, level })];
  });
}
