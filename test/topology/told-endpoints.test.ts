import { describe, expect, it } from 'vitest';
import { addressesIn } from '../../src/topology/address.ts';
import { newIdentityHints, pairByPort, readIdentityHints } from '../../src/topology/identity-hints.ts';
import { resolveNodes } from '../../src/topology/resolve-nodes.ts';

const told = (line: string) => pairByPort(line, addressesIn(line));

describe('a peer that a line names by its host name and by its address', () => {
  it.each([
    'Post "http://stock:7000/take": dial tcp 10.0.0.3:7000: connect: connection refused',
    "ClientConnectorError(ConnectionKey(host='stock', port=7000), \"Connect call failed ('10.0.0.3', 7000)\")",
    'calling http://stock:7000: dial tcp 10.0.0.3:7000: connect: connection refused',
    '{"host":"stock","port":7000,"err":"connect ECONNREFUSED 10.0.0.3:7000"}',
  ])('is one node: %s', (line) => {
    expect(told(line)).toEqual({ name: 'stock', address: '10.0.0.3' });
  });
  it.each([
    'members: stock:7000, orders:7000 at 10.0.0.3:7000, 10.0.0.4:7000',
    'http://orders:7000 re-connecting to http://stock:7000: dial tcp 10.0.0.3:7000: i/o timeout',
    'http://stock:7000/ called by 10.0.0.9:51122',
    'http://stock:7000/ asks 10.0.0.53:53',
    'localhost:7000 forwards to 10.0.0.3:7000',
  ])('is not guessed from a list, a caller or another port: %s', (line) => {
    expect(told(line)).toBeUndefined();
  });
});

/** Whom a line of `caller` names, where the others' logs are given by their first lines. */
function named(logs: Record<string, readonly string[]>, line: string): string[] {
  const streams = Object.entries({ caller: [], ...logs }).map(([name, lines]) => {
    const hints = newIdentityHints();
    for (const each of lines) readIdentityHints(hints, each);
    return { key: `${name}.log`, source: `${name}.log`, rawNode: undefined, records: 100, hints };
  });
  const directory = resolveNodes(streams);
  const caller = directory.ofStream('caller.log');
  return directory.mentionedIn(line, caller).map(({ name }) => name);
}

describe('an endpoint on the same machine', () => {
  const shelf = ['Shelf open on port 7323, copying http://127.0.0.1:7324'];
  it('is the node that serves its port', () => {
    expect(named({ shelf }, 'GET http://127.0.0.1:7323/x timed out')).toEqual(['shelf']);
    expect(named({ shelf }, 'localhost:7323 refused the connection')).toEqual(['shelf']);
    const queue = ['ts=1 msg="queue up" addr=127.0.0.1:7322 lease=8s'];
    expect(named({ queue }, 'nothing from http://localhost:7322')).toEqual(['queue']);
    const price = ['price up at 127.0.7.12:7401'];
    expect(named({ price }, 'POST 127.0.7.12:7401 /x gave 500')).toEqual(['price']);
  });
  it('is nobody where two serve the port, or where its servers run on other machines', () => {
    expect(named({ shelf, other: ['ready on port 7323'] }, 'http://127.0.0.1:7323/x timed out')).toEqual([]);
    const apart = {
      caller: ['my address: 10.0.0.1'],
      store: ['listening on 10.0.0.2:7323', 'listening on port 7323'],
    };
    expect(named(apart, 'http://127.0.0.1:7323/x timed out')).toEqual([]);
  });
});
