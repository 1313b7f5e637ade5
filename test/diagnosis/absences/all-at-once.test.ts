import { describe, expect, it } from 'vitest';
import { diagnoseLogs } from '../diagnose-logs.ts';
import { every, service } from '../write-log.ts';

/** The first finding where three members die at these seconds, each missed from then on by all who still run. */
function first(...deathsS: [number, number, number]) {
  const refused = (i: number, toS: number): string =>
    every(1, (deathsS[i] ?? 0) + 0.2, toS, `warn "dial kv${i + 1}:7000: connection refused"`);
  const members = deathsS.map((diedS, i) => {
    const life = (fromS: number, toS: number): string =>
      `${fromS} info "server starting"\n${every(0.5, fromS + 0.5, toS, 'info "applied" "n":#')}`;
    const others = [0, 1, 2].filter((k) => k !== i).map((k) => refused(k, Math.min(diedS, 90)));
    const log = service(`kv${i + 1}`)(life(0, diedS), diedS < 90 ? life(90 + i / 10, 130) : '', ...others);
    return [`kv${i + 1}.log`, log];
  });
  const shop = service('shop')(
    every(1, 1, 130, 'info "page shown" "n":#'),
    ...[0, 1, 2].map((k) => refused(k, 90)),
  );
  return diagnoseLogs({ ...Object.fromEntries(members), 'shop.log': shop })[0];
}

describe('members that die', () => {
  it('all in one moment went down for something that they share', () => {
    expect(first(60, 60, 60)).toMatchObject({
      pattern: 'node-crash',
      title: 'all 3 members went down together',
    });
  });
  it('all, but in turn, have lost their quorum', () => {
    expect(first(60, 64, 68)?.pattern).toBe('quorum-loss');
  });
  it('in one moment, but not all, have lost their quorum', () => {
    expect(first(60, 60, 130)?.pattern).toBe('quorum-loss');
  });
});
