/** Converts numbers of seconds, milliseconds, microseconds or nanoseconds since 1970 to timestamps. */

/** 2000-01-01 and 2100-01-01. Numbers outside this range are not taken for timestamps. */
const EARLIEST_MS = 946_684_800_000;
const LATEST_MS = 4_102_444_800_000;

const plausible = (ms: number): number | undefined => (ms >= EARLIEST_MS && ms < LATEST_MS ? ms : undefined);

/** Converts an epoch number in s, ms, us or ns (chosen by magnitude) to ms; undefined if the time is implausible. */
export function epochToMs(value: number): number | undefined {
  // The years 2000 to 2100 are about 1e9 to 4e9 seconds, so the ranges of the four units do not overlap.
  if (value < 1e11) return plausible(value * 1000);
  if (value < 1e14) return plausible(value);
  if (value < 1e17) return plausible(value / 1000);
  return plausible(value / 1e6);
}

/** Like `epochToMs`, for text. Nanoseconds keep microsecond precision, which a number would lose. */
export function epochTextToMs(digits: string): number | undefined {
  if (!/^\d{9,10}(?:\.\d{1,9})?$|^\d{12,13}(?:\.\d{1,6})?$|^\d{15,16}$|^\d{18,19}$/.test(digits))
    return undefined;
  if (digits.length >= 18 && !digits.includes('.'))
    return plausible(Number(digits.slice(0, -6)) + Number(digits.slice(-6)) / 1e6);
  return epochToMs(Number(digits));
}
