import type { Activity } from '../facts/activity.ts';
import type { StreamScan } from '../scan/stream-scan.ts';
import { STARTS } from '../signals/starts.ts';
import type { NodeActivity } from './evidence.ts';
import type { TailedLogs } from './tailed-logs.ts';
import { STARTUP_MS } from './time.ts';

export type Kept = Pick<NodeActivity, 'keptFromMs' | 'isTailed'>;

const EVERYDAY_RECORDS = 20;
const EVERYDAY_SHARE = 0.1;

/** From when on what a node wrote is at hand, and whether that is sure. Of several logs that were cut, the shortest counts. */
export function keptFrom(
  activity: Activity,
  streams: readonly StreamScan[],
  startMs: number,
  tailed: TailedLogs | undefined,
): Kept {
  const cuts = streams.flatMap((stream) => tailed?.fromMs.get(stream) ?? []);
  return cuts.length > 0
    ? { keptFromMs: Math.max(...cuts), isTailed: true }
    : { keptFromMs: rotatedAtMs(activity, streams, startMs) };
}

/**
 * `startMs`, when all logs begin, unless a log opens later, amid a life and with everyday records: then the older part was
 * rotated away, and what it says from its first line on is no news. A log of errors alone may well begin with the trouble.
 */
function rotatedAtMs(activity: Activity, streams: readonly StreamScan[], startMs: number): number {
  const { firstMs, total, warnings, errors } = activity;
  const everyday = total - warnings - errors;
  if (firstMs === undefined || everyday < Math.max(EVERYDAY_RECORDS, total * EVERYDAY_SHARE)) return startMs;
  const opensWithStart = streams.some(({ excerpts }) =>
    excerpts
      .all()
      .some(({ signal, placedMs = firstMs }) => STARTS.includes(signal) && placedMs <= firstMs + STARTUP_MS),
  );
  return opensWithStart ? startMs : firstMs;
}
