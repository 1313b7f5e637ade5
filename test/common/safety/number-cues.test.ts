import { expect, it } from 'vitest';
import { maskHidden } from '#common/safety/safe-output';
import { mayMaskNumbers } from '#common/safety/secrets/number-cues';
import { INDIRECT_SECRETS } from './indirect-samples.ts';
import { ORDINARY_SECRETS } from './ordinary-samples.ts';
import { SECRET_LINES } from './secret-samples.ts';

it.each(['7392', '73920', '73920184'])('has a cue for every form in which %s is masked', (number) => {
  const masked = [...SECRET_LINES, ...ORDINARY_SECRETS, ...INDIRECT_SECRETS]
    .map((sample) => sample.replace(/«[^»]*»/g, number))
    .filter((line) => maskHidden(line).split(number).length < line.split(number).length);
  expect(masked.length).toBeGreaterThan(100);
  expect(masked.filter((line) => !mayMaskNumbers(line, [number]))).toEqual([]);
});

it.each([
  ['paid with 4111111111111111', '4111111111111111'],
  ['got 4111 1111 1111 1111', '4111'],
  ['pa\u200bssword=7392', '7392'],
  [String.raw`pa\u001b[0mssword=7392`, '7392'],
])('has a cue in %j', (line, number) => {
  expect(mayMaskNumbers(line, [number])).toBe(true);
});

it.each([
  '2026-12-01 09:00:00 INFO assigned task 7392 to the mapping',
  '{"@timestamp":"2026-03-01T00:00:00.024Z","message":"session closed","bytes":7392}',
])('has none in %j', (line) => {
  expect(mayMaskNumbers(line, ['7392'])).toBe(false);
});
