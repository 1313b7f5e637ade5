import type { Signal } from '../../catalog/patterns/names.ts';
import { isProblem } from '../../logs/event.ts';
import { placeOf, placesOf } from '../evidence/evidence.ts';
import { isAboutChildProcess, isAfter, type Observation } from '../evidence/observation.ts';
import {
  LONG_TIMEOUT_MS,
  MIN_OUTAGE_MS,
  REACTION_MS,
  SAME_MOMENT_MS,
  SETTLE_MS,
  TIMEOUT_MS,
} from '../evidence/time.ts';
import { FATAL_SIGNALS, linesOf, type Run } from './node-log.ts';
import { isInfo } from './observed.ts';

/** How a process ended. */
export interface Ending {
  /** `fatal`: it logged an error and exited. `abrupt`: it ended without logging why. */
  readonly ending: 'running' | 'graceful' | 'fatal' | 'failed-start' | 'abrupt';
  /** The line that shows how it ended. */
  readonly endLine: Observation | undefined;
}

/** A shutdown that matches only keywords logs at least this many different lines. */
const MIN_SHUTDOWN_TEMPLATES = 3;

/** Reads from a run's last lines how it ended. */
export function endingOf(run: Run): Ending {
  const { start, nextStart, startMs, endMs } = run;
  const removal = removalLine(run);
  if (removal) return { ending: 'graceful', endLine: removal };
  const [shutdown] = lastLines(run, ['process-stopping']);
  const fatal = fatalLine(run);
  if (fatal && !(shutdown && isAfter(fatal, shutdown))) return { ending: 'fatal', endLine: fatal };
  const failure = startupFailure(run) ?? (start?.exitsAtOnce ? start.line : undefined);
  if (failure && (!shutdown || endMs - startMs < SETTLE_MS))
    return { ending: 'failed-start', endLine: failure };
  if (shutdown) return { ending: 'graceful', endLine: shutdown };
  return inferGracefulShutdown(run) ?? { ending: nextStart ? 'abrupt' : 'running', endLine: undefined };
}

/** Lines near the end of a run after which the process did not report being ready. */
function lastLines(run: Run, signals: readonly Signal[]): Observation[] {
  const fromMs = run.endMs - LONG_TIMEOUT_MS;
  const ready = linesOf(run, ['process-ready'], fromMs).at(-1);
  return linesOf(run, signals, fromMs).filter((line) => !ready || !isAfter(ready, line));
}

/** A worker or a thread can die while the process goes on, so the log must end or restart after it. */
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

/** What fails to start in a process that has been serving is one of its components, unless the process ends with it. */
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

/** A member that is removed from its cluster on purpose exits, often with an error. Nobody had lost contact with it before. */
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

/** Recognizes a planned stop for which the catalog has no phrase. */
function inferGracefulShutdown(run: Run): Ending | undefined {
  const { log, startMs, endMs, nextStart } = run;

  const hints = log.linesWithKeywords(
    ['process-stopping'],
    Math.max(startMs, endMs - MIN_OUTAGE_MS),
    endMs + SAME_MOMENT_MS,
  );
  const hasShutdownKeywords =
    new Set(hints.map(({ templateId }) => templateId)).size >= MIN_SHUTDOWN_TEMPLATES;
  if (nextStart === undefined)
    return hasShutdownKeywords && log.reports(endMs - REACTION_MS, endMs + REACTION_MS).length > 0
      ? { ending: 'graceful', endLine: hints[0] }
      : undefined;
  // A process that reloads its configuration may log all that it logs at a start.
  const [reload] = log.lines(['config-reloaded'], nextStart.timeMs - REACTION_MS, nextStart.line.timeMs);
  if (hasShutdownKeywords || reload) return { ending: 'graceful', endLine: reload ?? hints[0] };
  return nextStart.line.previousEnd === 'shutdown' && !recoversAfter(run)
    ? { ending: 'graceful', endLine: undefined }
    : undefined;
}

/** Whether the next process reports an unclean shutdown. */
export function recoversAfter({ log, nextStart }: Run): boolean {
  return (
    nextStart !== undefined &&
    log.lines(['unclean-shutdown-recovery'], nextStart.timeMs, nextStart.timeMs + SETTLE_MS).length > 0
  );
}
