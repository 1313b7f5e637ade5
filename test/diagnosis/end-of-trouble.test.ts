import { describe, expect, it } from 'vitest';
import { endOfTrouble } from '../../src/diagnosis/end-of-trouble.ts';

const endOf = (logsEndS: number, ...seconds: number[]) =>
  endOfTrouble(
    { endMs: logsEndS * 1_000 },
    seconds.map((s) => ({ timeMs: s * 1_000 })),
  );

describe('the end of trouble', () => {
  it('is its last record once several are overdue', () => expect(endOf(16, 1, 2, 3, 4, 5, 6)).toBe(6_000));
  it('is its only record after a long calm', () => expect(endOf(30, 6)).toBe(6_000));
  it('is open while the next record may be due', () => expect(endOf(35, 1, 7, 13, 19, 25)).toBeUndefined());
  it('is open soon after records of one moment', () => expect(endOf(16, 6, 6, 6, 6, 6)).toBeUndefined());
});
