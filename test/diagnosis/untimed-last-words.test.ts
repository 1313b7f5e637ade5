import { describe, expect, it } from 'vitest';
import { diagnoseLogs } from './diagnose-logs.ts';
import { app } from './everyday-logs.ts';
import { atSecond, every, service } from './write-log.ts';

const quietServer = `${service('store')('0 info "starting server"', every(4, 1, 30, 'info "index # loaded"'))}fatal error: runtime: out of memory\n`;
const startOf = (...told: string[]): number =>
  Date.parse(diagnoseLogs({ 'store.log': quietServer, 'shop.log': app('shop', ...told) })[0]?.start ?? '');

describe('last words without a time, of a server that had long been quiet', () => {
  it('are dated by those who lost it', () => {
    expect(startOf(every(1, 70, 90, 'error "dial tcp store:5432: connect: connection refused"'))).toBe(
      atSecond(70),
    );
  });

  it('are dated by its last record where nobody did', () => {
    expect(startOf()).toBe(atSecond(29));
  });
});
