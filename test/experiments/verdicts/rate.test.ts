import { expect, it } from 'vitest';
import { describeRate } from '#experiments/verdicts/rate';

const passing = (...fired: boolean[][]) =>
  fired.map((run) => ({ records: run.map((one) => ({ fired: one })) }));

it.each([
  [passing([true], [true], [true]), 'All 3 runs passed. That rules out a failure rate above 63%'],
  [passing([true], [false], [false]), 'but only 1 had the fault. That rules out a failure rate above 95%'],
  [
    passing([true, true], [true, false]),
    'but only 1 had all faults. That rules out a failure rate above 95%',
  ],
  [passing([true, false], [false, true]), 'shows nothing, since the faults never fired together'],
  [[{ records: [], vacuous: 'skipped' }], 'skipped all their tests, so this shows no failure rate'],
])('a rate is ruled out only by runs that had their faults and tests: %#', (runs, expected) => {
  expect(describeRate(runs)).toContain(expected);
});
