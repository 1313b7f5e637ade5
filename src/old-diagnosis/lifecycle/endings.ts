import type { Signal } from '../../catalog/patterns/names.ts';
import { isProblem } from '../../logs/event.ts';
import {
  CLOCK_TOLERANCE_MS,
  LONG_TIMEOUT_MS,
  MIN_OUTAGE_MS,
  REACTION_MS,
  SAME_MOMENT_MS,
  SETTLE_MS,
  TIMEOUT_MS,
} from '../read/time-scales.ts';
import { placeOf, placesOf } from '../records/nodes/evidence.ts';
import { isAboutChildProcess, isAfter, type Observation } from '../records/observations/observation.ts';
import { isInfo } from '../records/observations/observed.ts';
import { FATAL_SIGNALS, linesOf, type Run } from './node-log.ts';

/** How a process ended. */
export interface Ending {
  /** `fatal`: it logged an error and exited. `abrupt`: it ended without logging why. */
  readonly ending: 'running' | 'graceful' | 'fatal' | 'failed-start' | 'abrupt';
  /** The line that shows how it ended. */
  readonly endLine: Observation | undefined;
}

/** Reads from a run's last lines how it ended. */
export function endingOf(run: Run): Ending {
  const { start, nextStart, startMs, endMs } = run;
  const removal = removalLine(run);
  if (removal) return { ending: 'graceful', endLine: removal };
  const shutdown = shutdownLine(run);
  const fatal = fatalLine(run);
  if (fatal && !(shutdown && isAfter(fatal, shutdown))) return { ending: 'fatal', endLine: fatal };
  const failure = startupFailure(run) ?? (start?.exitsAtOnce ? start.line : undefined);
  if (failure && (!shutdown || endMs - startMs < SETTLE_MS))
    return { ending: 'failed-start', endLine: failure };
  if (shutdown) return { ending: 'graceful', endLine: shutdown };
  const [death] = run.log.deaths(
    endMs - CLOCK_TOLERANCE_MS,
    Math.min(endMs + LONG_TIMEOUT_MS, nextStart?.timeMs ?? Infinity),
  );
  if (death) return { ending: 'fatal', endLine: death };
  // For software whose shutdown line the catalog lacks: the log ended with a line that it has only before restarts.
  if (nextStart?.line.previousEnd === 'shutdown' && !recoversAfter(run))
    return { ending: 'graceful', endLine: undefined };
  return { ending: nextStart ? 'abrupt' : 'running', endLine: undefined };
}

/** The longest common grace period in which a process that was told to stop finishes its work. */
const DRAIN_MS = 90_000;

/**
 * The first line of the shutdown with which a run ends. More lines may follow while the process drains. It does not
 * count if the process then reports being ready and goes on, or if it only stops the old workers after a reload.
 */
function shutdownLine(run: Run): Observation | undefined {
  const { nextStart, endMs } = run;
  const isLost = run.log.reports(endMs - REACTION_MS, endMs + LONG_TIMEOUT_MS).length > 0;
  const hasEnded = nextStart !== undefined || isLost;
  const fromMs = endMs - (hasEnded ? DRAIN_MS : LONG_TIMEOUT_MS);
  const ready = linesOf(run, ['process-ready'], fromMs).findLast(
    ({ timeMs }) => !nextStart || endMs - timeMs > REACTION_MS,
  );
  const isOfReload = ({ timeMs }: Observation): boolean =>
    (!hasEnded || endMs - timeMs > REACTION_MS) &&
    run.log.lines(['config-reloaded'], timeMs - REACTION_MS, timeMs).length > 0;
  return linesOf(run, ['process-stopping'], fromMs).find(
    (line) => !(ready && isAfter(ready, line)) && !isOfReload(line),
  );
}

/** Lines near the end of a run after which the process did not report being ready. */
function lastLines(run: Run, signals: readonly Signal[]): Observation[] {
  const fromMs = run.endMs - LONG_TIMEOUT_MS;
  const ready = linesOf(run, ['process-ready'], fromMs).at(-1);
  return linesOf(run, signals, fromMs).filter((line) => !ready || !isAfter(ready, line));
}

/** The fatal line with which a run ends. The log must end or restart after it, because a thread can die alone. */
function fatalLine(run: Run): Observation | undefined {
  // A client quotes the fatal error of its server.
  const quoted = placesOf(run.log.node.kind ? [] : lastLines(run, ['server-answer']));
  return lastLines(run, FATAL_SIGNALS).find(
    (line) =>
      line.subjects.length === 0 &&
      !quoted.has(placeOf(line)) &&
      !isAboutChildProcess(line) &&
      (line.signal !== 'crash-report' || line.level === 'fatal') &&
      (run.nextStart !== undefined || run.endMs - line.timeMs < REACTION_MS),
  );
}

/**
 * The startup error with which a run ends. Once the process has been serving, an error counts only at the very end,
 * because a component can fail to start while the process goes on.
 */
function startupFailure(run: Run): Observation | undefined {
  const [ready] = linesOf(run, ['process-ready']);
  return lastLines(run, ['startup-failed']).find((line) => {
    const { timeMs, subjects } = line;
    // A process that is about to exit does not say so at info level and then go on.
    if (isInfo(line) && run.log.activity.count(timeMs + SAME_MOMENT_MS / 2, run.endMs + 1) > 0) return false;
    const isLast = run.endMs - timeMs <= REACTION_MS;
    const hadServed = ready !== undefined && timeMs - ready.timeMs > MIN_OUTAGE_MS;
    if (subjects.length > 0) return isLast && run.nextStart !== undefined;
    return isLast || (!hadServed && run.endMs - timeMs <= TIMEOUT_MS);
  });
}

/**
 * The line near the end of a run that reports the node's planned removal from its cluster, after which it may exit with
 * an error. A removal is not planned if peers had just reported the node as unreachable.
 */
function removalLine(run: Run): Observation | undefined {
  const { log, startMs, endMs } = run;
  return linesOf(run, ['member-removed'], Math.max(startMs + SETTLE_MS, endMs - TIMEOUT_MS)).find(
    ({ subjects, named, level, timeMs }) =>
      subjects.length === 0 &&
      named.includes(log.node) &&
      !isProblem(level) &&
      log.reports(timeMs - SETTLE_MS, timeMs - SAME_MOMENT_MS).length === 0,
  );
}

/** Whether the next process reports an unclean shutdown. */
export function recoversAfter({ log, nextStart }: Run): boolean {
  return (
    nextStart !== undefined &&
    log.lines(['unclean-shutdown-recovery'], nextStart.timeMs, nextStart.timeMs + SETTLE_MS).length > 0
  );
}
