import { describe, expect, it } from 'vitest';
import { modelOf } from '../diagnose-logs.ts';
import { app } from '../everyday-logs.ts';

/** Deaths of a node that says at 50 s again what it said at its start. */
function deathsAfter(said: string): number {
  const again = '50.6 info "service starting"\n50.7 info "listening"';
  return modelOf({ 'proxy.log': app('proxy', said, again) }).crashes.length;
}

describe('the words of a start', () => {
  it('tell of no death just after a reload', () => {
    expect(deathsAfter('50.1 info "reloading configuration"')).toBe(0);
  });

  it('tell of one long after a reload', () => {
    expect(deathsAfter('30.1 info "reloading configuration"')).toBe(1);
  });
});
