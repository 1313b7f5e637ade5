import { describe, expect, it } from 'vitest';
import { diagnoseLogs } from '../diagnose-logs.ts';
import { every, service } from '../write-log.ts';

const work = (fromS: number, toS: number) => every(0.25, fromS, toS, 'info "request done"');
const waits = (callee: string, stepS: number) =>
  every(
    stepS,
    42,
    80,
    `error "call failed" "err":"${callee}/call timed out after 2000 ms","code":"ETIMEDOUT"`,
  );

function culpritsWhere(middle: string, ofOther = ''): string[] | undefined {
  return diagnoseLogs({
    'reports.log': service('reports')(work(0, 120), ofOther),
    'front.log': service('front')(work(0, 120), waits('booking', 0.5)),
    'booking.log': service('booking')(work(0, 40), middle, waits('seats', 4), work(80, 120)),
    'seats.log': service('seats')(work(0, 40), work(80, 120)),
  }).find(({ role }) => role === 'root-cause')?.culprits;
}

describe('a service that is waited for while it waits for another', () => {
  const NO_ROUTE = every(2, 70, 80, 'error "call to seats failed" "err":"connect EHOSTUNREACH"');

  it('is not at fault where it is as busy as before', () => {
    expect(culpritsWhere(`${work(40, 80)}\n${NO_ROUTE}`)).toEqual(['seats']);
  });
  it('is not where a further service misses that other too', () => {
    expect(culpritsWhere(NO_ROUTE, waits('seats', 10))).toEqual(['seats']);
  });
  it('is the one cut off where no work reaches it', () => {
    expect(culpritsWhere(NO_ROUTE)).toEqual(['booking']);
  });
});
