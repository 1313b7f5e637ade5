import { placeOf, placesOf } from '../evidence/evidence.ts';
import { isAfter, type Observation } from '../evidence/observation.ts';
import {
  LONG_TIMEOUT_MS,
  MIN_OUTAGE_MS,
  REACTION_MS,
  SAME_MOMENT_MS,
  SETTLE_MS,
  TIMEOUT_MS,
} from '../evidence/time.ts';
import { CRASH_REPORT } from '../scan/unworded-excerpt.ts';
import { groupBy, maxBy } from '../statistics/collections.ts';
import { EXIT_SIGNALS, FATAL_SIGNALS, linesOf, type Run, type Start } from './node-log.ts';

/** How a process ended. */
export interface Ending {
  /** `fatal`: it logged an error and exited. `abrupt`: it ended without a word. */
  readonly ending: 'running' | 'graceful' | 'fatal' | 'failed-start' | 'abrupt';
  /** The line that shows how it ended. */
  readonly endLine: Observation | undefined;
}

/** A shutdown in unknown words logs at least this many different lines. */
const MIN_SHUTDOWN_TEMPLATES = 3;
/** The same exit line must occur this often to show starts that left no other trace. */
const MIN_REPEATED_EXITS = 3;

/** Reads from a run's last lines how it ended. */
export function endingOf(run: Run): Ending {
  const { start, nextStart, startMs, endMs } = run;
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
function lastLines(run: Run, signals: readonly string[]): Observation[] {
  const fromMs = run.endMs - LONG_TIMEOUT_MS;
  const ready = linesOf(run, ['process-ready'], fromMs).at(-1);
  return linesOf(run, signals, fromMs).filter((line) => !ready || !isAfter(ready, line));
}

/** A worker or a thread can die while the process goes on, so the log must end or restart after it. */
function fatalLine(run: Run): Observation | undefined {
  // A client quotes the last words of its server.
  const quoted = placesOf(run.log.node.kind ? [] : lastLines(run, ['server-answer']));
  return lastLines(run, FATAL_SIGNALS).find(
    (line) =>
      line.subjects.length === 0 &&
      !quoted.has(placeOf(line)) &&
      (line.signal !== CRASH_REPORT || line.level === 'fatal') &&
      (run.nextStart !== undefined || run.endMs - line.timeMs < REACTION_MS),
  );
}

/** What fails to start in a process that has been serving is one of its components, unless the process ends with it. */
function startupFailure(run: Run): Observation | undefined {
  const [ready] = linesOf(run, ['process-ready']);
  return lastLines(run, ['startup-failed']).find(({ timeMs, subjects }) => {
    const isLast = run.endMs - timeMs <= REACTION_MS;
    const hadServed = ready !== undefined && timeMs - ready.timeMs > MIN_OUTAGE_MS;
    return isLast || (subjects.length === 0 && !hadServed && run.endMs - timeMs <= TIMEOUT_MS);
  });
}

/** Recognizes a planned stop for which the catalog has no phrase. */
function inferGracefulShutdown(run: Run): Ending | undefined {
  const { log, endMs, nextStart } = run;
  const hints = log.hints(['process-stopping'], endMs - MIN_OUTAGE_MS, endMs + SAME_MOMENT_MS);
  const windsDown = new Set(hints.map(({ templateId }) => templateId)).size >= MIN_SHUTDOWN_TEMPLATES;
  if (nextStart === undefined)
    return windsDown && log.reports(endMs - REACTION_MS, endMs + REACTION_MS).length > 0
      ? { ending: 'graceful', endLine: hints[0] }
      : undefined;
  // A process that reloads its configuration may log all that it logs at a start.
  const [reload] = log.lines(['config-reloaded'], nextStart.timeMs - REACTION_MS, nextStart.line.timeMs);
  if (windsDown || reload) return { ending: 'graceful', endLine: reload ?? hints[0] };
  return nextStart.line.before === 'farewell' && !recoversAfter(run)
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

/**
 * A process exits only once. If a run ends with the same exit line again and again, with silence in between, each is
 * from a start that failed before it logged a banner.
 */
export function failedStartsIn(run: Run): Start[] {
  const { activity } = run.log;
  const ready = linesOf(run, ['process-ready']).at(-1);
  const exits = linesOf(run, EXIT_SIGNALS).filter(
    (line) => line.subjects.length === 0 && !(ready && isAfter(ready, line)),
  );
  const series = [...groupBy(exits, ({ signal, templateId }) => `${signal} ${templateId}`).values()]
    .map((same) => same.filter((line, i) => isAnotherExit(run, same[i - 1], line)))
    .filter((same) => same.length >= MIN_REPEATED_EXITS && isSilentBetween(run, same));
  const longest =
    maxBy(series, (same) => same.length - (same[0]?.signal === 'process-stopping' ? 0.5 : 0)) ?? [];
  const [first] = longest;
  if (first === undefined) return [];
  const followsShutdown = exits.some((exit) => exit.signal === 'process-stopping' && isAfter(first, exit));
  const endsRun = first.untimed ? !followsShutdown : first.timeMs - run.startMs < REACTION_MS;
  return longest.slice(endsRun ? 1 : 0).map((line, i, all) => {
    const earliestMs = Math.max(run.startMs, (all[i - 1] ?? first).timeMs * Number(i > 0 || endsRun));
    const isAlone = !line.untimed && !(i === 0 && followsShutdown);
    const beforeMs = isAlone ? activity.lastBefore(line.timeMs - SAME_MOMENT_MS / 2) : line.timeMs;
    return {
      line,
      timeMs: line.timeMs,
      previousMs: Math.max(earliestMs, beforeMs ?? earliestMs),
      exitsAtOnce: true,
    };
  });
}

function isAnotherExit(_run: Run, before: Observation | undefined, line: Observation): boolean {
  if (before === undefined) return true;
  if (line.signal === 'process-stopping' && line.pid === before.pid) return false;
  return line.untimed
    ? line.level === 'fatal' || line.head === undefined
    : line.timeMs - before.timeMs >= SAME_MOMENT_MS / 2;
}

/** A process that survives an error goes on logging. */
function isSilentBetween({ log }: Run, exits: readonly Observation[]): boolean {
  return exits.slice(1).every(({ timeMs, untimed }, i) => {
    const beforeMs = exits[i]?.timeMs ?? timeMs;
    const stepMs = timeMs - beforeMs;
    if (untimed) return stepMs === 0 || log.activity.count(beforeMs + 1, timeMs) <= 8;
    return stepMs < REACTION_MS
      ? log.activity.count(beforeMs + 1, timeMs) <= 8
      : log.activity.count(beforeMs + stepMs / 3, timeMs - stepMs / 2) === 0;
  });
}
