/** Formats milliseconds: rounded to an integer from 100 on, and to two significant digits below. */
export function formatMs(ms: number): string {
  return `${ms >= 100 ? Math.round(ms) : Number(ms.toPrecision(2))} ms`;
}
