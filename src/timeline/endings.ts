import { placeOf, placesOf } from '../evidence/evidence.ts';
import { isAfter, type Observation } from '../evidence/observation.ts';
import { LONG_TIMEOUT_MS, MIN_OUTAGE_MS, REACTION_MS, SAME_MOMENT_MS, SETTLE_MS } from '../evidence/time.ts';
import { CRASH_REPORT } from '../scan/unworded-excerpt.ts';
import type { Node } from '../topology/node.ts';
import type { Observed } from './observed.ts';
import type { Start } from './starts.ts';

/** How a process ended. */
export interface Ending {
  /** `fatal`: it logged an error and exited. `abrupt`: it ended without a word. */
  readonly ending: 'running' | 'graceful' | 'fatal' | 'failed-start' | 'abrupt';
  /** The line that shows how it ended. */
  readonly endLine: Observation | undefined;
}

/** The part of a node's log that one process wrote. */
export interface Run {
  readonly node: Node;
  readonly start: Start | undefined;
  readonly nextStart: Start | undefined;
  readonly startMs: number;
  readonly endMs: number;
}

const FATAL = ['panic', 'oom-killed', 'process-killed', CRASH_REPORT];
/** A shutdown in unknown words logs at least this many different lines. */
const MIN_SHUTDOWN_TEMPLATES = 3;

/** The lines of a run with some signals, from a time on. Line order decides at both ends. */
export function linesOf(
  { observations }: Observed,
  run: Run,
  signals: readonly string[],
  fromMs = run.startMs,
): Observation[] {
  const { node, start, nextStart, startMs } = run;
  const isInRun = (line: Observation): boolean =>
    (start?.previousMs === undefined || line.timeMs < start.line.timeMs || !isAfter(start.line, line)) &&
    (nextStart === undefined ||
      line.timeMs < nextStart.timeMs ||
      (nextStart.timeMs === nextStart.line.timeMs && isAfter(nextStart.line, line)));
  return observations
    .find(signals, {
      observer: node,
      fromMs: Math.max(startMs, fromMs),
      toMs: nextStart?.timeMs,
      baseline: true,
    })
    .filter(isInRun);
}

/** Reads from a run's last lines how it ended. */
export function endingOf(observed: Observed, run: Run): Ending {
  const shutdown = shutdownLine(observed, run);
  const fatal = fatalLine(observed, run);
  if (fatal && !(shutdown && isAfter(fatal, shutdown))) return { ending: 'fatal', endLine: fatal };
  const failure = startupFailure(observed, run);
  if (failure && (!shutdown || run.endMs - run.startMs < SETTLE_MS))
    return { ending: 'failed-start', endLine: failure };
  if (shutdown) return { ending: 'graceful', endLine: shutdown };
  return (
    inferGracefulShutdown(observed, run) ?? {
      ending: run.nextStart ? 'abrupt' : 'running',
      endLine: undefined,
    }
  );
}

/** Lines near the end of a run after which the process did not report being ready. */
function lastLines(observed: Observed, run: Run, signals: readonly string[]): Observation[] {
  const fromMs = run.endMs - LONG_TIMEOUT_MS;
  const ready = linesOf(observed, run, ['process-ready'], fromMs).at(-1);
  return linesOf(observed, run, signals, fromMs).filter((line) => !ready || !isAfter(ready, line));
}

function shutdownLine(observed: Observed, run: Run): Observation | undefined {
  return lastLines(observed, run, ['process-stopping'])[0];
}

/** A worker or a thread can die while the process goes on, so the log must end or restart after it. */
function fatalLine(observed: Observed, run: Run): Observation | undefined {
  const relayed = run.node.kind ? new Set() : placesOf(lastLines(observed, run, ['server-answer']));
  return lastLines(observed, run, FATAL).find(
    (line) =>
      line.subjects.length === 0 &&
      !relayed.has(placeOf(line)) &&
      (line.signal !== CRASH_REPORT || line.level === 'fatal') &&
      (run.nextStart !== undefined || run.endMs - line.timeMs < REACTION_MS),
  );
}

function startupFailure(observed: Observed, run: Run): Observation | undefined {
  const [ready] = linesOf(observed, run, ['process-ready']);
  return lastLines(observed, run, ['startup-failed']).find(({ timeMs, subjects }) => {
    const isLast = run.endMs - timeMs <= REACTION_MS;
    const hadServed = ready !== undefined && timeMs - ready.timeMs > MIN_OUTAGE_MS;
    return (isLast || subjects.length === 0) && (!hadServed || (isLast && run.nextStart !== undefined));
  });
}

/** Recognizes a graceful shutdown for which the catalog has no phrase. */
function inferGracefulShutdown({ observations }: Observed, run: Run): Ending | undefined {
  const { node, endMs, nextStart } = run;
  const near = { observer: node, fromMs: endMs - MIN_OUTAGE_MS, toMs: endMs + SAME_MOMENT_MS };
  const hints = observations.find(['process-stopping'], { ...near, keywords: true });
  if (new Set(hints.map(({ templateId }) => templateId)).size >= MIN_SHUTDOWN_TEMPLATES)
    return { ending: 'graceful', endLine: hints[0] };
  if (nextStart === undefined) return undefined;
  const [reload] = observations.find(['config-reloaded'], {
    observer: node,
    fromMs: nextStart.timeMs - REACTION_MS,
    toMs: nextStart.timeMs,
  });
  if (reload) return { ending: 'graceful', endLine: reload };
  const recovers = observations.has(['unclean-shutdown-recovery'], {
    observer: node,
    fromMs: nextStart.timeMs,
    toMs: nextStart.timeMs + SETTLE_MS,
  });
  return nextStart.line.before === 'farewell' && !recovers
    ? { ending: 'graceful', endLine: undefined }
    : undefined;
}
