import { expect, it } from 'vitest';
import { counted, countedOf, plural } from '#common/plural';

it.each([
  [counted(0, 'file'), '0 files'],
  [counted(1, 'file'), '1 file'],
  [counted(2, 'process'), '2 processes'],
  [counted(2, 'match'), '2 matches'],
  [counted(2, 'retry'), '2 retries'],
  [counted(2, 'key'), '2 keys'],
  [counted(2, 'analysis', 'analyses'), '2 analyses'],
  [countedOf(1, 1, 'file'), '1 of 1 file'],
  [countedOf(1, 3, 'file'), '1 of 3 files'],
  [plural(1, 'is', 'are'), 'is'],
  [plural(3, 'is', 'are'), 'are'],
])('writes %s', (written, expected) => {
  expect(written).toBe(expected);
});
