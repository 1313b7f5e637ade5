/** Start-up goes on while this many templates appear for the first time within two seconds. */
const BATCH = { templates: 3, ms: 2_000 };
/** It is over if no such batch follows within this share of the log, kept between two limits. */
const PAUSE = { share: 1 / 15, minMs: 10_000, maxMs: 30_000 };
/** Stragglers, such as the first connections, follow the last batch within this time. */
const GRACE_MS = 5_000;
/** It takes at most this long, and this share of what the process logged. */
const LIMIT = { ms: 120_000, share: 1 / 3 };

/**
 * When the start-up of one process ends: when it stops logging templates for the first time in batches. A log that
 * begins later has a short one too, since nothing can be new before anything was seen.
 * @param firstSeenMs when the process logged each template for the first time, in any order
 * @param startMs its first record
 * @param endMs its last record, or the end of the logs if it was still running
 */
export function startupEndMs(firstSeenMs: readonly number[], startMs: number, endMs: number): number {
  const times = firstSeenMs.toSorted((a, b) => a - b);
  const pauseMs = Math.min(PAUSE.maxMs, Math.max(PAUSE.minMs, (endMs - startMs) * PAUSE.share));
  let lastBatchMs = startMs;
  for (const [i, timeMs] of times.entries()) {
    if (timeMs - lastBatchMs > pauseMs) break;
    const isBatch = (times[i + BATCH.templates - 1] ?? Infinity) - timeMs <= BATCH.ms;
    if (isBatch) lastBatchMs = Math.max(lastBatchMs, timeMs);
  }
  return Math.min(lastBatchMs + GRACE_MS, startMs + Math.min(LIMIT.ms, (endMs - startMs) * LIMIT.share));
}
