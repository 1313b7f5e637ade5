// How the silence of a quiet node ends that another gave up once; the logs are written for the tests.
import { describe, expect, it } from 'vitest';
import { modelOf } from '../diagnose-logs.ts';
import { every, service } from '../write-log.ts';

const START = '0 info "service starting"\n0.3 info "listening"';

function pausedWith(...own: string[]): string[] {
  return modelOf({
    'store1.log': service('store1')(
      START,
      every(2, 2, 120, 'info "segment flushed"'),
      '50 warn "request to store2 timed out"',
    ),
    'store2.log': service('store2')(START, ...own, '110 info "segment flushed"'),
  }).pauses.map(({ node }) => node.name);
}

describe('a quiet node that was missed', () => {
  const wakes = '67 warn "request timed out"';

  it('stood still where its own request times out only long after', () =>
    expect(pausedWith(wakes)).toEqual(['store2']));
  it('did not where its requests timed out before, too', () =>
    expect(pausedWith('40 warn "request timed out"', wakes)).toEqual([]));
  it('did not where its silence ends with a start that fails', () =>
    expect(pausedWith(wakes, '67.1 error "BOOT FAILED"')).toEqual([]));
});
