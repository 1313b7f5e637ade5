import { describe, expect, it } from 'vitest';
import { diagnoseLogs } from '../diagnose-logs.ts';
import { every, service } from '../write-log.ts';

const work = every(1, 1, 120, 'info "applied" "index":#');
const misses = (peer: string, toS: number): string =>
  every(2, 40, toS, `warn "dial ${peer}:7000: no route to host"`);

/** The split brain that is found where kv3 is out of reach from second 40 on and takes the lead at 60. */
function found({ backS = 120, ofOld = '', ofNew = '' } = {}) {
  return diagnoseLogs({
    'kv1.log': service('kv1')(work, '2.5 info "kv1 became leader at term 2"', misses('kv3', backS), ofOld),
    'kv2.log': service('kv2')(work, misses('kv3', backS)),
    'kv3.log': service('kv3')(work, misses('kv1', 58), '60.5 info "kv3 became leader at term 9"', ofNew),
  }).find(({ pattern }) => pattern === 'split-brain');
}

describe('a member that takes the lead while it is out of reach', () => {
  it('leads beside the other, whatever its term, and is the one at fault', () => {
    expect(found()).toMatchObject({ culprits: ['kv3'], title: 'kv3 made itself leader alongside kv1' });
  });
  it('is not alone where as many miss the other', () => {
    const split = diagnoseLogs({
      'kv1.log': service('kv1')(work, '2.5 info "kv1 became leader at term 2"', misses('kv3', 120)),
      'kv2.log': service('kv2')(work, misses('kv3', 120)),
      'kv3.log': service('kv3')(work, misses('kv1', 120), '60.5 info "kv3 became leader at term 9"'),
      'kv4.log': service('kv4')(work, misses('kv1', 120)),
      'kv5.log': service('kv5')(work, misses('kv1', 120)),
    });
    expect(split.map(({ title }) => title).join()).not.toContain('made itself leader');
  });
  it('does not where it was back by then', () => {
    expect(found({ backS: 59 })).toBeUndefined();
  });
  it('does not where the other had stepped down', () => {
    expect(found({ ofOld: '59 warn "stepped down to follower"' })).toBeUndefined();
  });
  it('does not where it gives up at once', () => {
    expect(found({ ofNew: '62 warn "stepped down to follower"' })).toBeUndefined();
  });
});
