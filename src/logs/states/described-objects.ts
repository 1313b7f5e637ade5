import type { LogEvent } from '../event.ts';
import { type FormatContext } from '../formats/format.ts';
import { timeAgo } from '../formats/kubernetes-events.ts';
import { type Entry, entryAt, objectsFrom } from './outline.ts';
import { eventAt, type PodStatus, podRecords, type Run, timeOf, toldAt } from './pod-records.ts';

/** Type, reason, how long ago (`11s`, `11s (x8 over 70s)`), who tells it. */
const EVENT = /^(Normal|Warning) +(\w+) +(\d\w{1,12})(?: \(x\d+ over (\d\w{1,12})\))? +\S+(?:, \S+)? +/;

/** The records in what `kubectl describe` prints: the status of pods and machines, and the events of any object. */
export function describedObjects(root: Entry, context: FormatContext): LogEvent[] {
  return objectsFrom('Name', root).flatMap((object) => {
    const node = ['Containers', 'Roles'].some((key) => entryAt(object, key)) ? object.value : undefined;
    const rows = entryAt(object, 'Events')?.entries ?? [];
    const events = rows.flatMap((row) => eventsOf(row, node, context));
    // What the status tells without a time, an event may tell with one.
    const status = podRecords(podOf(object)).filter(
      ({ timeMs, message }) =>
        timeMs !== undefined || !events.some((event) => message.endsWith(`: ${event.message}`)),
    );
    return [...status, ...conditionsOf(object), ...events];
  });
}

function podOf(object: Entry): PodStatus {
  const containers = ['Init Containers', 'Containers'].flatMap((key) => entryAt(object, key)?.entries ?? []);
  return {
    name: object.value,
    address: containers.length > 0 ? entryAt(object, 'IP') : undefined,
    containers: containers.map((container) => ({
      name: container.key,
      restarts: Number(entryAt(container, 'Restart Count')?.value ?? 0),
      lastRun: runOf(entryAt(container, 'Last State')),
      run: runOf(entryAt(container, 'State')),
    })),
    halt: {
      reason: entryAt(object, 'Reason'),
      message: entryAt(object, 'Message'),
      since: entryAt(containers.at(-1), 'State', 'Finished'),
    },
  };
}

function runOf(state: Entry | undefined): Run {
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
function eventsOf(row: Entry, node: string | undefined, context: FormatContext): LogEvent[] {
  const text = row.raw.trim();
  const [header, type, component, last, first] = EVENT.exec(text) ?? [];
  if (header === undefined) return [];
  const level = type === 'Warning' ? 'warn' : 'info';
  return [first ?? [], last ?? []].flat().map((age) => {
    const parts = { node, level, component, timeMs: timeAgo(age, context) } as const;
    return eventAt(row, text.slice(header.length), parts);
  });
}
