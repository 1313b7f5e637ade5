import { describe, expect, it } from 'vitest';
import { diagnoseLogs } from '../diagnose-logs.ts';
import { every, service } from '../write-log.ts';

const sold = (fromS: number, toS: number): string => every(1, fromS, toS, 'info "sold pass # in 2 ms"');

/** A till that sells a pass a second, but for 30 s, beside one that never rests. */
const titlesOf = (back: string, ...ofOther: string[]): string[] =>
  diagnoseLogs({
    'till-1.log': service('till-1')(sold(0, 140), ...ofOther),
    'till-2.log': service('till-2')(sold(0, 61), `90 ${back}`, sold(91, 140)),
  }).map(({ title }) => title);

describe('a silence that ends with a word of work that took all that time', () => {
  const WAITED = 'one operation blocked till-2 for 30 s';

  it('is told as a wait', () => {
    expect(titlesOf('info "sold pass 61 in 29847 ms"')).toEqual([WAITED]);
  });
  it('is no wait where the work was quick', () => {
    expect(titlesOf('info "sold pass 61 in 2 ms"')).not.toContain(WAITED);
  });
  it('is not told beside a fault of that time', () => {
    const full = every(2, 60, 90, 'error "write failed: no space left on device"');
    expect(titlesOf('info "sold pass 61 in 29847 ms"', full)).not.toContain(WAITED);
  });
});
