import type { LogEvent } from '../event.ts';
import { isNodeKind } from '../formats/kubernetes-events.ts';
import { type Entry, entryAt, objectsFrom, textOf } from './outline.ts';
import { eventAt, type Halt, type PodStatus, podRecords, type Run, timeOf } from './pod-records.ts';

/** The records in what `kubectl get` prints as YAML or JSON, of one object or a list: the status of pods, and events. */
export function apiObjects(root: Entry): LogEvent[] {
  const inBraces = root.entries.filter(({ value }) => value === '{');
  return [...inBraces, ...objectsFrom('apiVersion', root)]
    .flatMap((document) => entryAt(document, 'items')?.entries ?? document)
    .flatMap((object) => [...podRecords(podOf(object)), ...eventsOf(object)]);
}

function podOf(object: Entry): PodStatus {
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
      lastRun: runOf(entryAt(container, 'lastState')),
      run: runOf(entryAt(container, 'state')),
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
function runOf(state: Entry | undefined): Run {
  const run = state?.entries[0];
  return {
    reason: entryAt(run, 'reason'),
    exitCode: entryAt(run, 'exitCode'),
    startedAt: entryAt(run, 'startedAt'),
    finishedAt: entryAt(run, 'finishedAt'),
  };
}

/** Of an event that came several times, the first and the last. */
function eventsOf(object: Entry): LogEvent[] {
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
