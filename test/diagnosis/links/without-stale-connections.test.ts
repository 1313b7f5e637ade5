import { describe, expect, it } from 'vitest';
import { withoutStaleConnections } from '../../../src/diagnosis/links/without-stale-connections.ts';
import type { Life } from '../../../src/diagnosis/lives/lives.ts';
import { life, says, stream } from '../observe.ts';

const [caller, peer] = [stream('kv1'), stream('kv2')];
const RESTARTED = [life(peer, 0, 20, 'orderly'), life(peer, 22, 300)];

/** How many testimonies of the caller about its peer are left. */
function left(said: [number, string][], ofPeer: Life[] = RESTARTED, own = [life(caller, 0, 300)]): number {
  const edges = said.map(([second, signal]) => {
    const seen = says(second, caller, signal, [peer]);
    return { observer: caller, subject: peer, timeMs: seen.timeMs, seen };
  });
  const lives = new Map([
    [caller, own],
    [peer, ofPeer],
  ]);
  return withoutStaleConnections(edges, lives).length;
}
const closedAt = (second: number): [number, string] => [second, 'connection-reset'];

describe('a connection that is found closed', () => {
  it('is from before a planned restart of the peer', () => {
    expect(left([closedAt(60), [61, 'request-timeout']])).toBe(0);
  });
  it('counts where the trouble goes on, or new ones fail too', () => {
    expect(left([closedAt(60), closedAt(80)])).toBe(2);
    expect(left([closedAt(60), [62, 'connection-timeout']])).toBe(2);
  });
  it('counts where the peer was not restarted, or minutes before', () => {
    expect(left([closedAt(60)], [life(peer, 0, 300)])).toBe(1);
    expect(left([closedAt(200)])).toBe(1);
  });
  it('counts where the caller has started since', () => {
    expect(left([closedAt(60)], RESTARTED, [life(caller, 0, 30, 'orderly'), life(caller, 32, 300)])).toBe(1);
  });
});
