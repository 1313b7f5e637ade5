import { parseDurationMs } from '../../common/quantity.ts';
import { UserError } from '../../common/user-error.ts';
import { DAY_MS } from '../times/calendar.ts';

/** The width of a time bucket in milliseconds. @throws UserError if it is not a duration with a unit */
export function parseBucket(bucket: string): number {
  const text = bucket.trim().replace(/min$/, 'm');
  const ms = /^\d{1,4}d$/.test(text) ? Number.parseInt(text, 10) * DAY_MS : parseDurationMs(text);
  if (ms !== undefined && ms >= 1 && Number.isFinite(ms)) return Math.round(ms);
  throw new UserError(
    `"bucket" must be a duration of at least 1ms with a unit, such as 500ms, 5s, 10m, 1h or 1d, but got "${bucket.slice(0, 60)}"`,
  );
}
