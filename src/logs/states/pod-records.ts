import type { LogEvent } from '../event.ts';
import { createEvent, type EventParts } from '../formats/format.ts';
import { KUBERNETES_EVENT } from '../formats/kubernetes-events.ts';
import { counted } from '../plural.ts';
import { type Entry, textOf } from './outline.ts';

/** What Kubernetes knows of a pod, each value with its line. */
export interface PodStatus {
  name: string;
  address: Entry | undefined;
  containers: ContainerStatus[];
  halt?: Halt;
}

/** Why a pod as a whole does not run (`Evicted`, `Unschedulable`), and since when. */
export type Halt = Record<'reason' | 'message' | 'since', Entry | undefined>;

/** `ContainerStatus` of the API: of all runs of a container, the present one and the one before it are kept. */
interface ContainerStatus {
  name: string;
  restarts: number;
  lastRun: Run;
  run: Run;
}

/** One that has not begun has only a reason for that. */
export type Run = Record<'reason' | 'exitCode' | 'startedAt' | 'finishedAt', Entry | undefined>;

export const POD_STATUS = 'container-status';
/** Codes of a process that is done, or was told to stop (128 and SIGINT or SIGTERM). */
const IN_ORDER = new Set(['0', '130', '143']);
/** Reasons that say no more than the code beside them. */
const PLAIN = new Set(['Error', 'Completed']);

/**
 * What the status of a pod tells, as records: its address, and the starts and ends of containers that have not simply been
 * running. A status has no sentences: each record has one for reading, and is quoted by the line that tells most.
 */
export function podRecords({ name, address, containers, halt }: PodStatus): LogEvent[] {
  const known = addressRecords(address, name);
  if (halt?.reason === undefined || halt.message === undefined)
    return [...known, ...containers.flatMap((one) => containerRecords(one, name))];
  // The containers of a pod that was taken away bear the code of a kill, and have not crashed.
  const text = `pod is ${halt.reason.value}: ${textOf(halt.message)}`;
  return [...known, toldAt(halt.message, text, { node: name, timeMs: timeOf(halt.since), level: 'warn' })];
}

/** Callers know a pod by its address, and its own log seldom tells that. */
export function addressRecords(address: Entry | undefined, node: string): LogEvent[] {
  return address?.value ? [toldAt(address, `pod's own address is ${address.value}`, { node })] : [];
}

function containerRecords({ name, restarts, lastRun, run }: ContainerStatus, node: string): LogEvent[] {
  const hasFailed = run.exitCode !== undefined && !IN_ORDER.has(run.exitCode.value);
  const runs = restarts > 0 || hasFailed ? [lastRun, run].flatMap((one) => runRecords(one, name, node)) : [];
  if (run.reason === undefined || run.exitCode !== undefined) return runs;
  const text = `container ${name} is waiting: ${run.reason.value} after ${counted(restarts, 'restart')}`;
  return [...runs, toldAt(run.reason, text, { node, timeMs: timeOf(lastRun.finishedAt), level: 'warn' })];
}

function runRecords(
  { reason, exitCode, startedAt, finishedAt }: Run,
  container: string,
  node: string,
): LogEvent[] {
  const start = { node, timeMs: timeOf(startedAt), level: 'info' } as const;
  const started =
    startedAt && start.timeMs ? [toldAt(startedAt, `Started container ${container}`, start)] : [];
  if (exitCode === undefined) return started;
  const why = reason === undefined || PLAIN.has(reason.value) ? undefined : reason;
  const text = `container ${container} exited with code ${exitCode.value}${why ? `: ${why.value}` : ''}`;
  const level = IN_ORDER.has(exitCode.value) && why === undefined ? 'info' : 'fatal';
  return [...started, toldAt(why ?? exitCode, text, { node, timeMs: timeOf(finishedAt), level })];
}

/** RFC 3339 or RFC 1123, both with a zone. A container that never ran has the first moment of the year 1 or 1970. */
export function timeOf(entry: Entry | undefined): number | undefined {
  const ms = /(?:^| )2\d{3}[ -]/.test(entry?.value ?? '') ? Date.parse(entry?.value ?? '') : Number.NaN;
  return Number.isNaN(ms) ? undefined : ms;
}

/** The record of an event. As in the table of events, its reason (`FailedMount`) is among its words. */
export function eventAt(entry: Entry, message: string, parts: EventParts): LogEvent {
  const event = toldAt(entry, message, parts, KUBERNETES_EVENT);
  event.own = { raw: `${parts.component ?? ''} ${message}`, rest: undefined, lacksFields: true };
  return event;
}

/** A record that says `text`, and stands at the line of an entry. */
export function toldAt({ line, raw }: Entry, text: string, parts: EventParts, format = POD_STATUS): LogEvent {
  const event = createEvent(format, text, parts);
  event.line = line;
  event.raw = raw.trim();
  event.own = { raw: text, rest: undefined, lacksFields: true };
  return event;
}
