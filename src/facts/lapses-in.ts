import type { Excerpt } from './excerpt.ts';

/** A line that bears a time. */
export type TimedExcerpt = Excerpt & { timeMs: number };

/** A time in which records that came steadily stayed away, and after which they came steadily again. */
export interface Lapse {
  last: TimedExcerpt;
  next: TimedExcerpt;
  /** The longest time between two of them before it. */
  stepMs: number;
  /** Since when they had come so. */
  sinceMs: number;
}

/** Records are steady where they have come so long, and for so many of their longest steps. */
const STEADY = { lastsMs: 8_000, steps: 4 };
/** A lapse is so long at least, and so many of the longest steps before. */
const LAPSE = { lastsMs: 5_000, steps: 3 };
/** What comes in one second is one occasion; a routine has been taken up again on so many. */
const AGAIN = { momentMs: 1_000, occasions: 3 };

/** The lapses in a series of records, which stand in order of time. A series that ends has none there: its work may be done. */
export function lapsesIn(records: readonly TimedExcerpt[]): Lapse[] {
  const lapses: Lapse[] = [];
  let sinceMs = records[0]?.timeMs ?? 0;
  let stepMs = 0;
  for (let i = 1; i < records.length; i++) {
    const last = records[i - 1];
    const next = records[i];
    if (last === undefined || next === undefined) continue;
    const gapMs = next.timeMs - last.timeMs;
    const longMs = Math.max(LAPSE.lastsMs, LAPSE.steps * stepMs);
    const wasSteady = last.timeMs - sinceMs >= Math.max(STEADY.lastsMs, STEADY.steps * stepMs);
    if (!wasSteady || gapMs < longMs) {
      stepMs = Math.max(stepMs, gapMs);
      continue;
    }
    if (goesOn(records, i, longMs)) lapses.push({ last, next, stepMs, sinceMs });
    sinceMs = next.timeMs;
    stepMs = 0;
  }
  return lapses;
}

/** Whether records come on several occasions from the one at `from` on, with no gap of `longMs` between. */
function goesOn(records: readonly TimedExcerpt[], from: number, longMs: number): boolean {
  let occasions = 1;
  let occasionMs = records[from]?.timeMs ?? 0;
  for (let i = from + 1; i < records.length && occasions < AGAIN.occasions; i++) {
    const timeMs = records[i]?.timeMs ?? 0;
    if (timeMs - occasionMs >= longMs) return false;
    if (timeMs - occasionMs < AGAIN.momentMs) continue;
    occasions++;
    occasionMs = timeMs;
  }
  return occasions >= AGAIN.occasions;
}
