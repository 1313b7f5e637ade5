import { describe, expect, it } from 'vitest';
import { modelOf } from '../diagnose-logs.ts';
import { every, service } from '../write-log.ts';

/** Deaths of a quiet node that another loses at 40 s, and that says one of its first lines again at 60 s. */
function deathsWith(again: string): number {
  const logs = {
    'cache1.log': service('cache1')(
      '0 info "choosing a strategy"\n0.1 info "schemas scanned"\n0.2 info "service starting"',
      `60 ${again}`,
    ),
    'relay1.log': service('relay1')(
      every(1, 0, 100, 'info "metric passed on"'),
      every(2, 40, 60, 'warn "write to cache1: connection reset by peer"'),
    ),
  };
  return modelOf(logs).crashes.length;
}

describe('a first line that comes again without the banner', () => {
  it('is a start where it is the very first', () => {
    expect(deathsWith('info "choosing a strategy"')).toBe(1);
  });

  it('is none where a start would have said others before it', () => {
    expect(deathsWith('info "schemas scanned"')).toBe(0);
  });
});
