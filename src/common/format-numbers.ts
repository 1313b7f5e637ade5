/** Shares, rates, durations and times of day as answers word them. */

function twoDigits(value: number): number {
  return value >= 100 ? Math.round(value) : Number(value.toPrecision(2));
}

/** A whole number as `12,345`. The first call of `toLocaleString` takes 10 ms. */
export function grouped(count: number): string {
  return String(count).replace(/\B(?=(?:\d{3}){1,7}$)/g, ',');
}

/** `0.4%`, `38%`. A share below 1 is never rounded up to `100%`. */
export function percent(share: number): string {
  return `${share < 1 ? Math.min(99, twoDigits(100 * share)) : twoDigits(100 * share)}%`;
}

/** `0.4 ms`, `280 ms`, `2.4 s`, `92 s`, `3 min 20 s`, `45 min`, `2.5 h`. */
export function duration(ms: number): string {
  if (ms < 1_000) return `${twoDigits(ms)} ms`;
  const seconds = Math.round(ms / 1_000);
  if (seconds < 120) return `${twoDigits(ms / 1_000)} s`;
  if (seconds < 600 && seconds % 60 > 0) return `${Math.floor(seconds / 60)} min ${seconds % 60} s`;
  return ms < 5_400_000 ? `${Math.round(ms / 60_000)} min` : `${twoDigits(ms / 3_600_000)} h`;
}

/** Milliseconds without a unit, for a column: `0.581`, `8.43`, `1,204`, or `-` if unknown. */
export function milliseconds(ms: number): string {
  if (!Number.isFinite(ms)) return '-';
  return Math.abs(ms) >= 100 ? grouped(Math.round(ms)) : String(Number(Number(ms.toFixed(3)).toPrecision(3)));
}

/** The numbers that open a row of a table, each aligned to the right, and the gap before its text. */
export function columns(cells: readonly (string | number)[], widths: readonly number[] = []): string {
  return `${cells.map((cell, i) => ` ${String(cell).padStart(widths[i] ?? 6)}`).join('')}  `;
}

/** The time of day in UTC, to the second: `16:32:26`. */
export function clock(ms: number): string {
  return new Date(ms).toISOString().slice(11, 19);
}
