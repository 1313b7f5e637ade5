import { describe, expect, it } from 'vitest';
import { assignUpstreams } from '../../src/topology/call-targets.ts';
import { NodeDirectory } from '../../src/topology/node-directory.ts';

const REQUESTS = Array.from({ length: 20 }, (_, n) => n);
const idOf = (n: number): string => `request_id=c0ffee00ab${n}`;

/** Whose the address is to which a proxy sent the even requests, given which requests each node logs. */
function ownerWith(logs: Record<string, (n: number) => boolean>): string | undefined {
  const directory = new NodeDirectory();
  const sent = REQUESTS.map((n) => `${idOf(n)} upstream_addr=10.0.0.${6 + (n % 2)}:80`);
  const lines = new Map([[directory.add('edge', ['edge']), sent]]);
  for (const [name, has] of Object.entries(logs))
    lines.set(directory.add(name, [name]), REQUESTS.filter(has).map(idOf));
  assignUpstreams(directory, lines);
  return directory.resolve('10.0.0.6')?.name;
}
const isEven = (n: number): boolean => n % 2 === 0;

describe('the address of an upstream', () => {
  it('is of the node that logs just its requests', () =>
    expect(ownerWith({ api: isEven, store: () => true })).toBe('api'));
  it('is not of a node that logs all', () => expect(ownerWith({ store: () => true })).toBe('10.0.0.6'));
  it('stays unknown where two nodes fit', () =>
    expect(ownerWith({ api: isEven, sidecar: isEven })).toBe('10.0.0.6'));
});
