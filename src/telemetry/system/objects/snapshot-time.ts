/**
 * Finds out from its content when a snapshot was taken. The time of a file is lost when it is copied. A snapshot is the
 * saved output of commands such as `kubectl get`, which often gives ages (`5m`) in place of dates.
 */

import { type ApiObject, type Snapshot, timeOf } from '#formats/objects/api-object';

export interface Clock {
  /** The time from which ages count back. */
  readonly nowMs: number;
  /**
   * `stated`: the snapshot gives the time, or a date and an age of one object. `logs`: it is the end of the logs.
   * `latest`: it is the latest date in the snapshot, which may be long before. `none`: it is arbitrary.
   */
  readonly basis: 'stated' | 'logs' | 'latest' | 'none';
}

/** Ages are rounded down, so each sum of a date and an age is a lower bound, as is each date. */
export function clockOf(
  objects: readonly ApiObject[],
  { events, takenMs }: Snapshot,
  logsEndMs: number | undefined,
): Clock {
  const after = (date: string | undefined, ageMs: number | undefined): number =>
    (timeOf(date) ?? Number.NaN) + (ageMs ?? Number.NaN);
  const started = new Map(objects.map(({ metadata, status }) => [metadata.name, status?.startTime]));
  const stated = latestOf([
    ...takenMs,
    ...objects.map((object) =>
      object.kind === 'Unit'
        ? after(object.status?.startTime, object.changedAgoMs)
        : after(object.metadata.creationTimestamp, object.ageMs),
    ),
    ...events.flatMap(({ name, reason, last }) =>
      reason === 'Scheduled' && last && 'agoMs' in last ? after(started.get(name), last.agoMs) : [],
    ),
  ]);
  const dated = latestOf([
    ...objects.flatMap(datesOf).map(timeOf),
    ...events.map(({ name, first }) =>
      first && 'agoMs' in first ? after(started.get(name), first.agoMs) : undefined,
    ),
    ...events.map(({ last }) => (last && 'timeMs' in last ? last.timeMs : undefined)),
  ]);
  const nowMs = latestOf([stated ?? logsEndMs, dated]);
  if (nowMs === undefined) return { nowMs: 0, basis: 'none' };
  return { nowMs, basis: stated !== undefined ? 'stated' : logsEndMs !== undefined ? 'logs' : 'latest' };
}

function latestOf(times: readonly (number | undefined)[]): number | undefined {
  const latest = times.reduce((max: number, ms = 0) => Math.max(max, ms || 0), 0);
  return latest > 0 ? latest : undefined;
}

function datesOf({ metadata, status }: ApiObject): (string | undefined)[] {
  const runs = (status?.containerStatuses ?? []).flatMap(({ state, lastState }) => [
    state?.running,
    state?.terminated,
    lastState?.terminated,
  ]);
  return [
    metadata.creationTimestamp,
    ...(status?.conditions ?? []).map(
      (condition) => condition.lastHeartbeatTime ?? condition.lastTransitionTime,
    ),
    ...runs.map((run) => run?.finishedAt ?? run?.startedAt),
  ];
}

/** Time zones differ by multiples of this. */
const ZONE_STEP_MS = 900_000;

/** When an object last changed its state, by its age. A local time makes that exact, since the age gives its zone. */
export function changedMs({ changedAgoMs, localTimeMs }: ApiObject, { nowMs }: Clock): number | undefined {
  if (changedAgoMs === undefined) return undefined;
  const aboutMs = nowMs - changedAgoMs;
  return localTimeMs === undefined
    ? aboutMs
    : localTimeMs - Math.round((localTimeMs - aboutMs) / ZONE_STEP_MS) * ZONE_STEP_MS;
}
