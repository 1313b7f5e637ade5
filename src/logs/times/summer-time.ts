const HOUR_MS = 3_600_000;
/** Clocks are changed on a Sunday night of March, April, September, October or November, between one and four o'clock. */
const MONTHS = [2, 3, 8, 9, 10];
const HOURS = [1, 2, 3];
/** The records on both sides of a change are seldom farther from it, together. */
const QUIET_MS = 600_000;

/**
 * Whether the step from one time to the next is what a local clock does when summer time begins or ends: an hour is left
 * out, or comes twice. The times are as written, in milliseconds as if they were UTC.
 */
export function isChangeOfSummerTime(fromMs: number, toMs: number): boolean {
  const stepMs = toMs - fromMs;
  const passedMs = stepMs < 0 ? stepMs + HOUR_MS : stepMs - HOUR_MS;
  if (passedMs < 0 || passedMs > QUIET_MS) return false;
  const changeMs = Math.ceil(fromMs / HOUR_MS) * HOUR_MS;
  const hour = new Date(stepMs < 0 ? changeMs - HOUR_MS : changeMs);
  return (
    changeMs <= fromMs + passedMs &&
    hour.getUTCDay() === 0 &&
    MONTHS.includes(hour.getUTCMonth()) &&
    HOURS.includes(hour.getUTCHours())
  );
}
