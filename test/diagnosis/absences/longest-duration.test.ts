import { expect, it } from 'vitest';
import { longestDurationMs } from '../../../src/diagnosis/absences/told-duration.ts';

it.each([
  ['tick was late by 6m40.5s', 400_500],
  ['last check more than PT1.5S ago (PT6M40.5S)', 400_500],
  ['up for 3h6m40s', undefined],
  ['request a6m40s is done', undefined],
])('reads the minutes and seconds of "%s" as %s ms', (text, ms) => {
  expect(longestDurationMs(text)).toBe(ms);
});
