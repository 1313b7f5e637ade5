/** Reads the innermost error at the end of the log of each container that crashed. */

import { groupBy } from '../../../common/collections.ts';
import type { RunContext } from '../../../common/run-context.ts';
import { type ApiObject, timeOf } from '../../../input/objects/api-object.ts';
import type { LogEvent, LogFile } from '../../../logs/event.ts';
import { isProblem } from '../../../logs/event.ts';
import { retain } from '../../../logs/lazy-event.ts';
import { errorLine, parseStackTrace } from '../../../logs/stack-trace.ts';
import type { Node } from '../../../system/node.ts';
import { isDown, statusesOf } from '../../../system/objects/pods.ts';
import type { LoggedError } from '../../../system/objects/problem.ts';
import { isPastDeadline } from '../../read/read-file.ts';
import type { LogInput } from '../read-logs.ts';
import { quotedLine } from '../stores/excerpt-log.ts';
import { rowsOf } from './sources.ts';

/** The most logs that are read. Crashes beyond them are listed without their error. */
const MAX_LOGS = 50;
/** The reason for an exit is among this many last records of its run. */
const LAST_RECORDS = 20;

/** Standard output and standard error are not in order, so the very last record may be a routine one. */
const FINAL_RECORDS = 3;
/** The time of an exit is given in whole seconds. */
const ROUNDING_MS = 1_000;
/** What `kubectl logs` prints in place of a log that it cannot get. */
const NO_LOG = /^(?:Error from server|unable to retrieve container logs)/;

export function readCrashErrors(input: LogInput, run: RunContext): Map<ApiObject, LoggedError> {
  const {
    system: { cluster },
    built,
    pass,
  } = input;
  const found = new Map<ApiObject, LoggedError>();
  const ended =
    cluster?.pods.filter((pod) =>
      statusesOf(pod).some(
        ({ state, restartCount }) =>
          restartCount ||
          (isDown(pod) &&
            (state?.terminated ||
              state?.waiting?.reason === 'CrashLoopBackOff' ||
              state?.waiting?.reason === 'restarting')),
      ),
    ) ?? [];
  const byNode = groupBy(
    ended.toSorted((a, b) => Number(isDown(b)) - Number(isDown(a))),
    (pod) => cluster && built.directory.resolve(cluster.nameOf(pod)),
  );
  const logged = [...byNode].flatMap(([node, pods]) =>
    node?.streams.length && pods[0] ? { node, pod: pods[0], pods } : [],
  );
  for (const { node, pod, pods } of logged.slice(0, MAX_LOGS)) {
    if (isPastDeadline(run)) {
      run.onSkipped?.('the search for the last errors of containers');
      break;
    }
    const container =
      statusesOf(pod).find(({ ready, restartCount }) => !ready && restartCount) ??
      statusesOf(pod).find(({ restartCount }) => restartCount);
    const exitMs = timeOf((container?.state?.terminated ?? container?.lastState?.terminated)?.finishedAt);
    const names = new Set(built.streamsOf.get(node)?.flatMap(({ files }) => [...files]));
    const all = pass.files.filter(({ name }) => names.has(name));
    const own = all.filter(({ source }) => source?.endsWith(`#${container?.name}`));
    const unnamed = all.filter(({ source }) => !source?.includes('#'));
    const files = [own, unnamed, all].find(({ length }) => length > 0) ?? [];
    const errors: (LoggedError & { rank: number })[] = [];
    // The current run may only have begun, so the previous one is read too.
    for (const file of files.slice(-2)) {
      const isRunning = container?.state?.running !== undefined && file === files.at(-1);
      const records = lastRecords(file, node, isRunning && exitMs ? exitMs + ROUNDING_MS : Infinity, input);
      const error = innermostError(records, isDown(pod) && !isRunning);
      if (error) errors.unshift({ ...error, file: file.name, node: node.name });
    }
    const [best] = errors.sort((a, b) => b.rank - a.rank);
    if (best) for (const each of pods) found.set(each, best);
  }
  return found;
}

function lastRecords(file: LogFile, node: Node, untilMs: number, { built, pass }: LogInput): LogEvent[] {
  const { table } = pass.scan;
  const rows = rowsOf(built.streamStats.get(node)).filter((row) => table.fileOf(row) === file.name);
  const later = untilMs === Infinity ? -1 : rows.findIndex((row) => !(table.clockOf(row) <= untilMs));
  return [...rows.subarray(0, later < 0 ? undefined : later).subarray(-LAST_RECORDS)]
    .map((row) => retain(table.event(row)))
    .filter(({ raw }) => !NO_LOG.test(raw));
}

/** The cause in the last stack trace, else the last error, else the last output of a run that ended, unless it is routine. */
function innermostError(
  records: readonly LogEvent[],
  isFinal: boolean,
): (Omit<LoggedError, 'file' | 'node'> & { rank: number }) | undefined {
  const traced = records.findLast((event) => parseStackTrace(event));
  const failed = records.findLast((event) => errorLine(event) !== undefined);
  const event =
    traced ??
    failed ??
    (isFinal
      ? records
          .slice(-FINAL_RECORDS)
          .findLast(({ level, rest }) => level === undefined || isProblem(level) || rest)
      : undefined);
  if (event === undefined) return undefined;
  const trace = parseStackTrace(event);
  const { rest = [] } = event.own ?? event;
  const offset =
    trace?.causeOffset ?? errorLine(event) ?? rest.findLastIndex((text) => text.trim() !== '') + 1;
  const { line, text } = quotedLine(event, offset);
  // The name of an exception before its message is read as a component.
  const named = `${event.component}: ${event.message}`;
  const error =
    trace?.cause ??
    rest[offset - 1]?.trim() ??
    (event.fields ? text : text.includes(named) ? named : event.message);
  return { line, text, error, timeMs: event.timeMs, rank: traced ? 2 : failed ? 1 : 0 };
}
