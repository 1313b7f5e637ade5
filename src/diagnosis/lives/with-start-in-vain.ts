import { isAfter, type Observation, observationsOf } from '../case.ts';
import type { Life } from './lives.ts';

/** Who is back sooner was not kept from starting: what failed was a part of its stop, or of its next start. */
const AWAY_MS = 8_000;

/**
 * A life that ends with a goodbye, and the start after it that failed before it wrote a banner: settings are read, and
 * ports are taken, first. Else the node would pass for one that was left stopped on purpose.
 */
export function withStartInVain(own: readonly Observation[], life: Life, next: Life | undefined): Life[] {
  if (life.ending !== 'orderly') return [life];
  const toMs = next ? next.startMs - AWAY_MS : Number.POSITIVE_INFINITY;
  const said = (signals: readonly string[]): Observation[] =>
    observationsOf({ observations: own }, signals, { fromMs: life.startMs, toMs });
  const [ready, goodbye] = [said(['process-ready']).at(-1), said(['process-stopping']).at(-1)];
  if (goodbye === undefined || (ready && isAfter(ready, goodbye))) return [life];
  const failure = said(['startup-failed']).find(
    (seen) => seen.subjects.length === 0 && isAfter(seen, goodbye),
  );
  if (failure === undefined) return [life];
  const { timeMs } = failure;
  const stopped = { ...life, endMs: goodbye.timeMs, endBy: goodbye, lastLine: undefined };
  const times = { startMs: timeMs, readyMs: undefined, endMs: timeMs };
  return [stopped, { ...stopped, ...times, startBy: failure, ending: 'failed-start', endBy: failure }];
}
