import type { LogEvent } from '../../logs/event.ts';

/** No banner is longer; a log that opens with more lines without a time may have no times at all. */
const BANNER_LINES = 100;

/**
 * Passes on to `keep` the records of one file that lie between two times (ms since the epoch). A record without a time is of
 * the one before it, and a banner of the first one after it. Call `end` when the file is read.
 */
export function withinTime(
  sinceMs: number,
  untilMs: number,
  keep: (event: LogEvent) => void,
): { see: (event: LogEvent) => void; end: () => void } {
  let banner: LogEvent[] | undefined = Number.isFinite(sinceMs) ? [] : undefined;
  let isOutside = false;
  const end = (): void => {
    if (!isOutside) for (const event of banner ?? []) keep(event);
    banner = undefined;
  };
  const see = (event: LogEvent): void => {
    if (event.timeMs !== undefined) isOutside = event.timeMs < sinceMs || event.timeMs > untilMs;
    if (banner !== undefined && (event.timeMs !== undefined || banner.length >= BANNER_LINES)) end();
    if (banner !== undefined) banner.push(event);
    else if (!isOutside) keep(event);
  };
  return { see, end };
}
