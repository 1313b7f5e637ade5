/** What repeated runs show about the rate at which a command fails. */

import { counted } from '#common/plural';
import type { Run } from '../run.ts';

/**
 * A failure rate is ruled out if all runs would pass with under 5% chance. 10 passing runs rule out rates above 26%.
 */
const CHANCE = 0.05;

export type Repetition = Pick<Run, 'failure' | 'vacuous' | 'records'>;

/** Whether no run had all its faults fire. Passing runs then show nothing about the faults. */
export function isUnexposed(runs: readonly Repetition[]): boolean {
  return runs.length > 0 && !runs.some(isExposed);
}

function isExposed({ records }: Repetition): boolean {
  return records.every(({ fired }) => fired);
}

export function describeRate(runs: readonly Repetition[]): string {
  const failed = runs.filter(({ failure }) => failure).length;
  const passed = runs.length - failed;
  const counts = `${counted(failed, 'run')} failed and ${passed} passed`;
  const [replayed = 0, skipped = 0] = (['replayed', 'skipped'] as const).map(
    (why) => runs.filter(({ vacuous }) => vacuous === why).length,
  );
  if (failed === 0 && isUnexposed(runs)) {
    const isIdle = runs[0]?.records.some((_, i) => runs.every(({ records }) => !records[i]?.fired));
    return `No run failed, but that shows nothing, since ${isIdle ? 'a fault never fired' : 'the faults never fired together'}.`;
  }
  if (replayed > 0)
    return `${counts}, but ${replayed} of those only replayed a cached result, so this shows no failure rate. Turn off the cache of the test runner.`;
  if (skipped > 0)
    return `${counts}, but ${skipped} of those skipped all their tests, so this shows no failure rate.`;
  const all = runs.length === 1 ? 'The one run' : `All ${counted(runs.length, 'run')}`;
  if (passed === 0) return `${all} failed, so there is no passing run to compare with.`;
  if (failed > 0) return `${counts}.`;
  const exposed = runs.filter(isExposed).length;
  const only =
    exposed < passed
      ? `, but only ${exposed} had ${runs[0]?.records.length === 1 ? 'the fault' : 'all faults'}`
      : '';
  const percent = Number((100 * (1 - CHANCE ** (1 / exposed))).toPrecision(2));
  return `${all} passed${only}. That rules out a failure rate above ${percent}%, with ${100 * (1 - CHANCE)}% confidence, if the runs are independent.`;
}
