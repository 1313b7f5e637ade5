import { describe, expect, it } from 'vitest';
import { partitionStrength } from '../../../src/diagnosis/links/partition-strength.ts';
import type { Node } from '../../../src/nodes/node-directory.ts';
import { says, stream } from '../observe.ts';

const [caller, server] = [stream('till'), stream('store')];
caller.cluster = 'till';
server.cluster = 'store';

function edge(second: number, observer: Node, signal: string, subject: Node) {
  const seen = says(second, observer, signal, [subject]);
  return { observer, subject, timeMs: seen.timeMs, seen };
}

/** The caller gives up at second 50; then the server says something of it. */
function strengthWith(second: number, signal: string): number {
  const edges = [edge(50, caller, 'connection-timeout', server), edge(second, server, signal, caller)];
  return partitionStrength(edges, [server], [], [], false);
}

describe('what a server says after its caller has given up', () => {
  it('speaks less for a cut where it finds the connection closed at once: that came over the link', () => {
    expect(strengthWith(51, 'connection-reset')).toBeLessThan(strengthWith(70, 'connection-reset'));
  });
  it('is its side of a cut where it waited in vain too, however soon', () => {
    expect(strengthWith(51, 'connection-timeout')).toBe(strengthWith(70, 'connection-timeout'));
  });
});
