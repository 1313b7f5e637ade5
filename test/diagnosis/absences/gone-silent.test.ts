import { describe, expect, it } from 'vitest';
import { diagnoseLogs } from '../diagnose-logs.ts';
import { every, service } from '../write-log.ts';

const kv = service('kv');
const START = '0 info "service starting"\n0.3 info "listening"';

/** The first finding where two members give a third up as the logs end. */
function titleWith(words: string, third = ''): string | undefined {
  const fellow = kv(
    START,
    every(2, 1, 60, 'info "segment flushed" "n":#'),
    every(0.5, 60, 62, `warn "${words}"`),
  );
  return diagnoseLogs({ 'kv1.log': fellow, 'kv2.log': fellow, 'kv3.log': kv(START, third) })[0]?.title;
}

describe('a member that its fellows miss when the logs end', () => {
  it('is silent, not cut off, where it says nothing', () =>
    expect(titleWith('peer kv3 is unreachable')).toBe('kv3 stopped logging and does not respond'));

  it('is cut off where it misses them too', () =>
    expect(titleWith('peer kv3 is unreachable', '60.2 warn "peer kv1 is unreachable"')).toBe(
      'kv3 was partitioned from kv1 and kv2',
    ));

  it('is cut off where no route leads to it', () =>
    expect(titleWith('dial kv3: no route to host')).toBe('kv3 was partitioned from kv1 and kv2'));
});
