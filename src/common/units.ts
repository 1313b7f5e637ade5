/** The lowercase names of units of time and size, as logs and people write them. */

import { UserError } from './user-error.ts';

export const MS_PER_UNIT = new Map<string, number>([
  ...units(1e-6, 'ns', 'nanosecond', 'nanoseconds', 'nanos'),
  ...units(1e-3, 'us', '\u00b5s', '\u03bcs', 'usec', 'usecs', 'microsecond', 'microseconds', 'micros'),
  ...units(1, 'ms', 'msec', 'msecs', 'millis', 'millisecond', 'milliseconds'),
  ...units(1e3, 's', 'sec', 'secs', 'second', 'seconds'),
  ...units(60e3, 'm', 'min', 'mins', 'minute', 'minutes'),
  ...units(3600e3, 'h', 'hr', 'hrs', 'hour', 'hours'),
  ...units(86400e3, 'd', 'day', 'days'),
]);

/** Logs rarely distinguish decimal from binary units, so all are powers of 1,024. */
export const BYTES_PER_UNIT = new Map<string, number>([
  ...units(1, 'b', 'byte', 'bytes'),
  ...units(1024, 'k', 'kb', 'kib', 'kilobyte', 'kilobytes'),
  ...units(1024 ** 2, 'm', 'mb', 'mib', 'megabyte', 'megabytes'),
  ...units(1024 ** 3, 'g', 'gb', 'gib', 'gigabyte', 'gigabytes'),
  ...units(1024 ** 4, 't', 'tb', 'tib', 'terabyte', 'terabytes'),
]);

function units(factor: number, ...names: string[]): [string, number][] {
  return names.map((name) => [name, factor]);
}

/** Callers may also count in weeks. */
const TYPED_UNITS = new Map([...MS_PER_UNIT, ...units(7 * 86400e3, 'w', 'week', 'weeks')]);

/** The sum of numbers with units, such as `1h30m` or `1 hour 30 minutes`, in ms. */
export function parseDuration(text: string): number | undefined {
  let totalMs = 0;
  let length = 0;
  for (const [part, count, name = ''] of text.matchAll(/(\d{1,9}(?:\.\d{1,9})?) ?([a-z]{1,12}) ?/gy)) {
    const unitMs = TYPED_UNITS.get(name);
    if (unitMs === undefined) return undefined;
    totalMs += Number(count) * unitMs;
    length += part.length;
  }
  return length > 0 && length === text.length ? totalMs : undefined;
}

/** The width of a time bucket in milliseconds. @throws UserError if it is not a duration with a unit */
export function parseBucket(bucket: string): number {
  const ms = parseDuration(bucket.trim().toLowerCase());
  if (ms !== undefined && ms >= 1) return Math.round(ms);
  throw new UserError(
    `"bucket" must be a duration of at least 1ms with a unit, such as 500ms, 5s, 10m, 1h or 1d, but got "${bucket.slice(0, 60)}"`,
  );
}
