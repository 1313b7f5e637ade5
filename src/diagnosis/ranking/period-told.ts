import { median } from '../../statistics/quantile.ts';
import { duration } from '../wording.ts';

/** Two steps are alike by chance. */
const STEPS = 3;
const EVEN = 0.05;

/** A sentence on the period of a fault that begins at even steps (`startsMs`, in order); nothing where they are few or uneven. */
export function periodTold(startsMs: readonly number[]): string {
  const steps = startsMs.slice(1).map((startMs, i) => startMs - (startsMs[i] ?? startMs));
  if (steps.length < STEPS) return '';
  const periodMs = median(steps);
  return steps.every((stepMs) => Math.abs(stepMs - periodMs) <= periodMs * EVEN)
    ? ` It recurs every ${duration(periodMs)}; look for something with that period (a job, an expiry, a rotation).`
    : '';
}
