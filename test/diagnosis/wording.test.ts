import { describe, expect, it } from 'vitest';
import { during } from '../../src/diagnosis/wording.ts';
import { atSecond } from './write-log.ts';

describe('during', () => {
  it('tells two times that differ', () => {
    expect(during(atSecond(1), atSecond(30))).toBe('from 10:00:01 to 10:00:30');
  });

  it('tells one where both lie in one second', () => {
    expect(during(atSecond(1.1), atSecond(1.9))).toBe('at 10:00:01');
  });
});
