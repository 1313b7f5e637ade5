import { expect, it } from 'vitest';
import { Activity } from '../../../src/old-diagnosis/summary/activity.ts';

it.each([
  ['half of the records have one', 10, 20, true],
  ['few records of a short log have one', 5, 20, false],
  ['many have one, mixed with untimed requests', 60, 200, true],
  ['a small share of a long log has one', 60, 2_000, false],
])('decides whether a log has enough timestamps: %s', (_, timed, total, expected) => {
  const activity = new Activity();
  const beginMs = Date.UTC(2026, 10, 22);
  for (let i = 0; i < total; i++) activity.add(i < timed ? beginMs + i * 1_000 : undefined, 'info');
  expect(activity.hasTimestamps).toBe(expected);
});
