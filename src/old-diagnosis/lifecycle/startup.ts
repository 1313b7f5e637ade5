import { lengthOf, type Period } from '../../common/interval.ts';
import { SETTLE_MS } from '../read/time-scales.ts';
import type { Observation } from '../records/observations/observation.ts';
import type { StreamStats } from '../records/pass/stream-stats.ts';

/** The opening goes on while this many templates appear for the first time within two seconds. */
const BATCH = { templates: 3, ms: 2_000 };
/** The opening ends if no such batch follows within this share of the log's time, kept between two limits. */
const PAUSE = { share: 1 / 15, minMs: 10_000, maxMs: 30_000 };
/** Stragglers, such as the first connections, follow the last batch within this time. */
const GRACE_MS = 5_000;
/** The opening lasts at most this long, and this share of the time from its first record to the end of all logs. */
const LIMIT = { ms: 120_000, share: 1 / 3 };

/**
 * When the start-up of a process ends. This is the one rule for it: start-up lasts until the process is ready, and at
 * least as long as the opening of its node's log. It ends early if the process does.
 */
export function startupEndMs({ startMs, startLine, readyMs = 0, endLine }: Process, opening: Period): number {
  const endMs = startLine === undefined ? opening.endMs : Math.max(readyMs, startMs + lengthOf(opening));
  return Math.min(endMs, endLine?.timeMs ?? Infinity);
}

interface Process {
  readonly startMs: number;
  readonly startLine: Observation | undefined;
  readonly readyMs: number | undefined;
  readonly endLine: Observation | undefined;
}

/**
 * The opening of a log: it lasts while templates appear for the first time in batches. A log that begins in the middle
 * of a run has a short one too, since nothing can be new before anything was seen.
 * @param logs the time of all logs
 */
export function openingOf({ activity, templates }: StreamStats, logs: Period): Period {
  const { firstMs: startMs = logs.endMs, errors, warnings, total } = activity;
  const { endMs } = logs;
  // A log of complaints alone is empty while all is well. If it begins late or has mostly errors, it shows no start.
  if (errors + warnings === total && (errors > warnings || startMs > logs.startMs + SETTLE_MS))
    return { startMs: logs.startMs, endMs: logs.startMs };
  const times = [...templates.values()]
    .map(({ firstMs }) => firstMs)
    .filter(Number.isFinite)
    .sort((a, b) => a - b);
  const pauseMs = Math.min(PAUSE.maxMs, Math.max(PAUSE.minMs, (endMs - startMs) * PAUSE.share));
  let lastBatchMs = startMs;
  for (const [i, timeMs] of times.entries()) {
    if (timeMs - lastBatchMs > pauseMs) break;
    const isBatch = (times[i + BATCH.templates - 1] ?? Infinity) - timeMs <= BATCH.ms;
    if (isBatch) lastBatchMs = Math.max(lastBatchMs, timeMs);
  }
  const limitMs = Math.min(LIMIT.ms, (endMs - startMs) * LIMIT.share);
  return { startMs, endMs: Math.min(lastBatchMs + GRACE_MS, startMs + limitMs) };
}
