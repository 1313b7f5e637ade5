import { type NodeActivity, type Observation, observationsOf } from '../case.ts';

/** A process has written its last words so soon after it began to stop. */
const STOPPING_MS = 30_000;
/** So long a process may write before it says that it starts: a JVM reads its settings and its log first. */
const STARTING_MS = 60_000;

/**
 * The goodbye of a life whose seeming last records are the first of the next: between them lies a silence longer than they
 * last. `own`: what the node states; `next`: the banner of the next life.
 */
export function goodbyeBeforeSilence(
  own: readonly Observation[],
  activity: NodeActivity,
  startMs: number,
  next: Observation,
): Observation | undefined {
  const life = { fromMs: startMs, toMs: next.timeMs - STOPPING_MS };
  const stop = observationsOf({ observations: own }, ['process-stopping', 'process-ready'], life).at(-1);
  if (stop?.signal !== 'process-stopping' || stop.subjects.length > 0) return undefined;
  const silentMs = activity.lastBefore(stop.timeMs + STOPPING_MS) ?? stop.timeMs;
  const backMs = activity.firstAfter(stop.timeMs + STOPPING_MS) ?? next.timeMs;
  const startingMs = next.timeMs - backMs;
  return startingMs <= STARTING_MS && backMs - silentMs > Math.max(STOPPING_MS, startingMs)
    ? stop
    : undefined;
}
