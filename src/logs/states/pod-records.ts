import { counted } from '../../common/plural.ts';
import type { LogEvent } from '../event.ts';
import { createEvent, type EventParts } from '../formats/format.ts';
import { KUBERNETES_EVENT } from '../formats/kubernetes-events.ts';
import { type Entry, unfoldValue } from './outline.ts';

/** The status of a pod. Each value keeps its line. */
export interface PodStatus {
  name: string;
  address: Entry | undefined;
  containers: ContainerStatus[];
  halt?: Halt;
}

/** Why an entire pod is not running (`Evicted`, `Unschedulable`), and since when. */
export type Halt = Record<'reason' | 'message' | 'since', Entry | undefined>;

/** `ContainerStatus` of the Kubernetes API, which keeps only the current and the previous run. */
interface ContainerStatus {
  name: string;
  restarts: number;
  lastRun: Run;
  run: Run;
}

/** One run of a container. A run that has not started has only a reason. */
export type Run = Record<'reason' | 'exitCode' | 'startedAt' | 'finishedAt', Entry | undefined>;

export const POD_STATUS = 'container-status';
/** Exit codes for success or a requested stop (128 plus SIGINT or SIGTERM). */
const CLEAN_EXIT_CODES = new Set(['0', '130', '143']);
/** Reasons that add nothing to the exit code. */
const GENERIC_REASONS = new Set(['Error', 'Completed']);

/**
 * Converts a pod status to records: its address, and the starts and exits of containers that restarted, failed or are
 * waiting. Each record gets a synthetic message for matching and quotes its most informative line.
 */
export function podRecords({ name, address, containers, halt }: PodStatus): LogEvent[] {
  const known = addressRecords(address, name);
  if (halt?.reason === undefined || halt.message === undefined)
    return [...known, ...containers.flatMap((one) => containerRecords(one, name))];
  // The containers of an evicted pod have the exit code of a kill, but did not crash.
  const text = `pod is ${halt.reason.value}: ${unfoldValue(halt.message)}`;
  return [
    ...known,
    recordAt(halt.message, text, { node: name, timeMs: parseTime(halt.since), level: 'warn' }),
  ];
}

/** Callers refer to a pod by its address, which its own log rarely contains. */
export function addressRecords(address: Entry | undefined, node: string): LogEvent[] {
  return address?.value ? [recordAt(address, `pod's own address is ${address.value}`, { node })] : [];
}

function containerRecords({ name, restarts, lastRun, run }: ContainerStatus, node: string): LogEvent[] {
  const hasFailed = run.exitCode !== undefined && !CLEAN_EXIT_CODES.has(run.exitCode.value);
  const runs = restarts > 0 || hasFailed ? [lastRun, run].flatMap((one) => runRecords(one, name, node)) : [];
  if (run.reason === undefined || run.exitCode !== undefined) return runs;
  const text = `container ${name} is waiting: ${run.reason.value} after ${counted(restarts, 'restart')}`;
  return [
    ...runs,
    recordAt(run.reason, text, { node, timeMs: parseTime(lastRun.finishedAt), level: 'warn' }),
  ];
}

function runRecords(
  { reason, exitCode, startedAt, finishedAt }: Run,
  container: string,
  node: string,
): LogEvent[] {
  const start = { node, timeMs: parseTime(startedAt), level: 'info' } as const;
  const started =
    startedAt && start.timeMs ? [recordAt(startedAt, `Started container ${container}`, start)] : [];
  if (exitCode === undefined) return started;
  const why = reason === undefined || GENERIC_REASONS.has(reason.value) ? undefined : reason;
  const text = `container ${container} exited with code ${exitCode.value}${why ? `: ${why.value}` : ''}`;
  const level = CLEAN_EXIT_CODES.has(exitCode.value) && why === undefined ? 'info' : 'fatal';
  return [...started, recordAt(why ?? exitCode, text, { node, timeMs: parseTime(finishedAt), level })];
}

/** Parses RFC 3339 or RFC 1123 with a zone. Ignores the years 1 and 1970, which mark a container that never ran. */
export function parseTime(entry: Entry | undefined): number | undefined {
  const ms = /(?:^| )2\d{3}[ -]/.test(entry?.value ?? '') ? Date.parse(entry?.value ?? '') : Number.NaN;
  return Number.isNaN(ms) ? undefined : ms;
}

/** The record of a Kubernetes event. As in the events table, the matched text includes the reason (`FailedMount`). */
export function eventAt(entry: Entry, message: string, parts: EventParts): LogEvent {
  const event = recordAt(entry, message, parts, KUBERNETES_EVENT);
  event.own = { raw: `${parts.component ?? ''} ${message}`, rest: undefined, lacksFields: true };
  return event;
}

/** A record with the message `text`, located at the line of an entry. */
export function recordAt(
  { line, raw }: Entry,
  text: string,
  parts: EventParts,
  format = POD_STATUS,
): LogEvent {
  const event = createEvent(format, text, parts);
  event.line = line;
  event.raw = raw.trim();
  event.own = { raw: text, rest: undefined, lacksFields: true };
  return event;
}
