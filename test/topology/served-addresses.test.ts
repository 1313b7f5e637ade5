import { describe, expect, it } from 'vitest';
import { newIdentityHints, readIdentityHints } from '../../src/topology/identity-hints.ts';
import { resolveNodes } from '../../src/topology/resolve-nodes.ts';

/** The node that each address is, where every log is given by its lines. */
function placed(
  logs: Record<string, readonly string[]>,
  addresses: readonly string[],
): (string | undefined)[] {
  const streams = Object.entries(logs).map(([name, lines]) => {
    const hints = newIdentityHints();
    for (const line of lines) readIdentityHints(hints, line);
    return { key: `${name}.log`, source: `${name}.log`, rawNode: undefined, records: 100, hints };
  });
  const directory = resolveNodes(streams);
  return addresses.map((address) => directory.nodes.find(({ hosts }) => hosts.has(address))?.name);
}

describe('an address that no node claims', () => {
  it('is that of the only one that serves its port', () => {
    const logs = { vault: ['listen on *:9421'], mount: ['cannot connect ("10.0.0.7":"9421")'] };
    expect(placed(logs, ['10.0.0.7'])).toEqual(['vault']);
  });
  it('is left alone where most services have a machine and the same port for themselves', () => {
    const logs = {
      stock1: ['listening on port 8080'],
      stock2: ['listening on port 8080'],
      basket: ['basket is up'],
      menu: ['menu is up'],
      web: ['connect ECONNREFUSED 10.0.0.7:8080', 'connect ECONNREFUSED 10.0.0.8:8080'],
    };
    expect(placed(logs, ['10.0.0.7', '10.0.0.8'])).toEqual([undefined, undefined]);
  });
  it('goes by its number where several serve the port', () => {
    const shelf = ['main server module: listen on *:9422'];
    const heads = [
      'register begin 10.0.0.5:9422',
      'register begin 10.0.0.4:9422',
      'register begin 10.0.0.6:9422',
    ];
    const logs = { shelf1: shelf, shelf2: shelf, shelf3: shelf, head: heads };
    expect(placed(logs, ['10.0.0.4', '10.0.0.5', '10.0.0.6'])).toEqual(['shelf1', 'shelf2', 'shelf3']);
  });
  it('is nobody’s where more serve the port than have addresses', () => {
    const shelf = ['main server module: listen on *:9422'];
    const logs = { shelfa: shelf, shelfb: shelf, head: ['lost 10.0.0.5:9422'] };
    expect(placed(logs, ['10.0.0.5'])).toEqual([undefined]);
  });
  it('goes by its number where a family of as many members is the only one without addresses', () => {
    const front = ['4', '6', '5'].map((n) => `sent to 10.0.0.${n}:6200/disk`);
    const shelves = { shelf1: ['idle'], shelf2: ['idle'], shelf3: ['idle'] };
    const all = ['10.0.0.4', '10.0.0.5', '10.0.0.6'];
    expect(placed({ ...shelves, front }, all)).toEqual(['shelf1', 'shelf2', 'shelf3']);
    const rivals = { desk1: ['idle'], desk2: ['idle'], desk3: ['idle'] };
    expect(placed({ ...shelves, ...rivals, front }, all)).toEqual([undefined, undefined, undefined]);
  });
  it('is not that of a node which speaks of it as another’s', () => {
    const logs = { vault: ['listen on *:9421', 'lost 10.0.0.7:9421'], mount: ['idle'] };
    expect(placed(logs, ['10.0.0.7'])).toEqual([undefined]);
  });
});
