/**
 * Finds why each crashed container exited, which the state of its pod seldom says. The reason is the
 * innermost error near the end of the container's log, such as the deepest cause in a stack trace. A run here
 * is one execution of a container.
 */

import { distinct, maxBy } from '#common/collections';
import { quoteLine } from '#common/safety/quote-line';
import { isProblem, type LogEvent, lineNumberAt } from '#formats/logs/event';
import { errorLine, isFrame, parseStackTrace } from '#formats/logs/stack-trace';
import { type ApiObject, type ContainerStatus, timeOf } from '#formats/objects/api-object';
import type { Cluster } from '#telemetry/system/objects/cluster';
import { isDown, statusesOf } from '#telemetry/system/objects/pods';
import { compactText } from '#telemetry/table/record-body';
import type { TableFile } from '#telemetry/table/table';
import type { LoggedError } from '../../../objects/problem.ts';
import type { NodeLog, Run } from '../../run/run.ts';

/** Crashes beyond this many are listed without their error. */
const MAX_PODS = 50;
/** The reason for an exit is among this many last records of its run. */
const LAST_RECORDS = 20;
/** Standard output and standard error are not in order, so the very last record may be a routine one. */
const FINAL_RECORDS = 3;
/** The time of an exit is given in whole seconds. */
const ROUNDING_MS = 1_000;
const MAX_ERROR_CHARS = 1_000;
const MAX_LINES = 4;
/** What `kubectl logs` prints in place of a log that it cannot get. */
const NO_LOG = /^(?:Error from server|unable to retrieve container logs)/;

/** How well a record explains an exit. */
const RANK = { stackTrace: 2, error: 1, lastOutput: 0 };

interface RankedError extends Omit<LoggedError, 'file' | 'node'> {
  readonly rank: number;
}

export function readCrashErrors(run: Run, cluster: Cluster): Map<ApiObject, LoggedError> {
  const nodes = new Map(run.nodes.map((node) => [node.name, node]));
  const crashed = cluster.pods
    .flatMap((pod) => {
      const container = crashedContainer(pod);
      // A log is often saved under the name of its workload.
      const node = nodes.get(cluster.nameOf(pod)) ?? nodes.get(cluster.nameOf(cluster.ownerOf(pod)));
      return container && node ? { pod, container, node } : [];
    })
    .sort((a, b) => Number(isDown(b.pod)) - Number(isDown(a.pod)));
  return new Map(
    crashed.slice(0, MAX_PODS).flatMap(({ pod, container, node }): [ApiObject, LoggedError][] => {
      const error = lastError(run, node, container, isDown(pod));
      return error ? [[pod, error]] : [];
    }),
  );
}

function crashedContainer(pod: ApiObject): ContainerStatus | undefined {
  const ended = statusesOf(pod).filter(
    ({ state, restartCount }) =>
      restartCount ||
      (isDown(pod) &&
        (state?.terminated || ['CrashLoopBackOff', 'restarting'].includes(state?.waiting?.reason ?? ''))),
  );
  return ended.find(({ ready }) => !ready) ?? ended[0];
}

function lastError(
  run: Run,
  node: NodeLog,
  { name, state, lastState }: ContainerStatus,
  isPodDown: boolean,
): LoggedError | undefined {
  const exitMs = timeOf((state?.terminated ?? lastState?.terminated)?.finishedAt) ?? Infinity;
  // The current run may only have begun, so the previous one is read too.
  const logs = logsOf(run, node, name).slice(-2);
  const errors = logs.flatMap(([file, rows], i) => {
    const isRunning = state?.running !== undefined && i === logs.length - 1;
    const events = rows
      .filter((row) => !isRunning || run.table.timeOf(row) <= exitMs + ROUNDING_MS)
      .slice(-LAST_RECORDS)
      .map((row) => run.access.reader.event(row))
      .filter(({ raw }) => !NO_LOG.test(raw));
    const error = innermostError(events, isPodDown && !isRunning);
    return error ? { ...error, file: file.log.name, node: node.name ?? name } : [];
  });
  return maxBy(errors.toReversed(), ({ rank }) => rank);
}

/** The rows of a node by file, in the order of the files. Those of its pod's other containers are left out. */
function logsOf({ table }: Run, { rows }: NodeLog, container: string): [TableFile, number[]][] {
  const all = [...Map.groupBy(rows.toSorted(), (row) => table.fileOf(row))];
  const ofContainer = all.filter(([{ log }]) => log.source?.endsWith(`#${container}`));
  const unnamed = all.filter(([{ log }]) => !log.source?.includes('#'));
  return [ofContainer, unnamed].find(({ length }) => length > 0) ?? all;
}

/** The cause in the last stack trace, else the last error, else the last output of a run that ended, unless it is routine. */
function innermostError(events: readonly LogEvent[], hasEnded: boolean): RankedError | undefined {
  const traced = events.findLast((event) => parseStackTrace(event));
  const failed = events.findLast((event) => errorLine(event) !== undefined);
  const final = events
    .slice(-FINAL_RECORDS)
    .findLast(({ level, rest }) => hasEnded && (level === undefined || isProblem(level) || rest));
  const event = traced ?? failed ?? final;
  if (event === undefined) return undefined;
  const trace = parseStackTrace(event);
  const offset = trace?.causeOffset ?? errorLine(event) ?? 0;
  const { raw, rest = [] } = event.own ?? event;
  // A program often states the reason first, and then that it gives up.
  const previous = events[events.indexOf(event) - 1];
  const reason =
    previous && isProblem(previous.level) && previous.level === event.level ? linesOf(previous) : [];
  return {
    line: lineNumberAt(event, offset),
    text: rest[offset - 1] ?? raw,
    error: trace?.cause ?? distinct(offset > 0 ? [] : reason, linesOf(event, offset)).join(' | '),
    timeMs: event.timeMs,
    rank: traced ? RANK.stackTrace : failed ? RANK.error : RANK.lastOutput,
  };
}

/** The lines of a record that have words, from an offset on. They are masked, and have no header. */
function linesOf(event: LogEvent, offset = 0): string[] {
  const { raw, rest = [] } = event.own ?? event;
  // The name of an exception before its message is parsed as a component.
  const named = `${event.component}: ${event.message}`;
  const isNamed = event.level === undefined && raw.includes(named);
  const first = isNamed ? named : compactText(event, MAX_ERROR_CHARS);
  return [first, ...rest]
    .slice(offset)
    .filter((text) => /\p{L}/u.test(text) && !isFrame(text))
    .slice(0, MAX_LINES)
    .map((text) => quoteLine(text, MAX_ERROR_CHARS).trim());
}
