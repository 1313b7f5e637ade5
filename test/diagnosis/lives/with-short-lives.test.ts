import { describe, expect, it } from 'vitest';
import { diagnoseLogs } from '../diagnose-logs.ts';
import { every, service } from '../write-log.ts';

const kv = service('kv');
const life = (from: number, to: number): string =>
  `${from} info "service starting"\n${every(1, from + 1, to, 'info "segment flushed" "n":#')}\n${to} info "shutting down"`;

function isLoop(restarts: number, complaints: string): boolean {
  const short = Array.from({ length: restarts }, (_, i) => life(55 + 8 * i, 58 + 8 * i));
  return diagnoseLogs({
    'kv1.log': kv(life(0, 50), ...short, life(100, 160)),
    'kv2.log': kv(life(0, 160), complaints),
  }).some(({ pattern }) => pattern === 'crash-loop');
}

describe('short lives that each end with a goodbye', () => {
  const missed = every(4, 51, 100, 'warn "dial kv1: connection refused"');

  it('are a crash loop where they come in a row and the node is missed', () =>
    expect(isLoop(4, missed)).toBe(true));
  it('are none where there are but two', () => expect(isLoop(2, missed)).toBe(false));
  it('are none where nobody misses it: a job that runs now and then', () =>
    expect(isLoop(4, '')).toBe(false));
});
