import type { Case } from './case.ts';

/** After so much calm trouble is over, however seldom it was told. */
const CALM_MS = 15_000;
/** So many records have a pace; it is over where several of its longest steps pass without one. */
const PACE_RECORDS = 5;
const PACE_MS = 5_000;
const STEPS = 3;
const SLOW_STEPS = 1.5;

/** When trouble ended, by the records that tell of it (in order of time); undefined where it may last beyond the logs. */
export function endOfTrouble(
  { endMs }: Pick<Case, 'endMs'>,
  told: readonly { timeMs: number }[],
  calmMs = CALM_MS,
): number | undefined {
  const times = told.map(({ timeMs }) => timeMs);
  const [firstMs] = times;
  const lastMs = times.at(-1);
  if (firstMs === undefined || lastMs === undefined) return undefined;
  const stepMs = times.reduce((most, timeMs, i) => Math.max(most, timeMs - (times[i - 1] ?? timeMs)), 0);
  const hasPace = times.length >= PACE_RECORDS && lastMs - firstMs >= PACE_MS;
  // What is told more seldom than a calm lasts is not over before its next time is long due.
  const neededMs =
    stepMs > calmMs && hasPace
      ? SLOW_STEPS * stepMs
      : hasPace
        ? Math.min(calmMs, PACE_MS + STEPS * stepMs)
        : calmMs;
  return endMs - lastMs > neededMs ? lastMs : undefined;
}
