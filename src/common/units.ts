/** The one table of the units of time and size, as logs, metrics and people write them. */

import { UserError } from './user-error.ts';

/** A unit's size in milliseconds or bytes, and its spellings. The first is its name. */
type UnitRow = readonly [factor: number, spellings: string];

export const TIME_UNITS: readonly UnitRow[] = [
  [1e-6, 'ns nano nanos nanosecond nanoseconds'],
  [1e-3, 'us \u00b5s \u03bcs usec usecs micro micros microsecond microseconds'],
  [1, 'ms msec msecs milli millis millisecond milliseconds'],
  [1e3, 's sec secs second seconds'],
  [60e3, 'min mins minute minutes'],
  [3_600e3, 'h hr hrs hour hours'],
  [86_400e3, 'd day days'],
];

export const SIZE_UNITS: readonly UnitRow[] = [
  [1, 'bytes B byte'],
  [1e3, 'kB kilobyte kilobytes'],
  [1e6, 'MB megabyte megabytes'],
  [1e9, 'GB gigabyte gigabytes'],
  [1e12, 'TB terabyte terabytes'],
  [1e15, 'PB petabyte petabytes'],
  [2 ** 10, 'KiB Ki'],
  [2 ** 20, 'MiB Mi'],
  [2 ** 30, 'GiB Gi'],
  [2 ** 40, 'TiB Ti'],
  [2 ** 50, 'PiB Pi'],
];

function bySpelling(rows: readonly UnitRow[]): Map<string, number> {
  return new Map(
    rows.flatMap(([factor, names]) => names.split(' ').map((name) => [name.toLowerCase(), factor])),
  );
}

/** By lowercase spelling. `m` is a minute only where a duration is expected, or in lowercase. */
export const MS_PER_UNIT: ReadonlyMap<string, number> = bySpelling([...TIME_UNITS, [60e3, 'm']]);

/** By lowercase spelling. The JVM, `du` and `top` write one letter for a binary unit. */
export const BYTES_PER_UNIT: ReadonlyMap<string, number> = bySpelling([
  ...SIZE_UNITS,
  ...[...'kmgt'].map((letter, i): UnitRow => [1_024 ** (i + 1), letter]),
]);

/** People and the ages of objects also count in weeks. */
export const MS_PER_PERIOD: ReadonlyMap<string, number> = new Map([
  ...MS_PER_UNIT,
  ...bySpelling([[7 * 86_400e3, 'w week weeks']]),
]);

/** The sum of numbers with units, such as `1h30m` or `1 hour 30 minutes`, in ms. */
export function parseDuration(text: string): number | undefined {
  let totalMs = 0;
  let length = 0;
  for (const [part, count, name = ''] of text.matchAll(/(\d{1,9}(?:\.\d{1,9})?) ?([a-z]{1,12}) ?/gy)) {
    const unitMs = MS_PER_PERIOD.get(name);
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
