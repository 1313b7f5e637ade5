import { describe, expect, it } from 'vitest';
import { addCompanionAddresses } from '../../src/topology/address-inference.ts';
import { NodeDirectory } from '../../src/topology/node-directory.ts';

const HOST = '10.0.0.1';

/** Whom a sentinel means by a port of its own machine, where only its own address is known. */
function meant(sentinelName: string, port: number): string {
  const directory = new NodeDirectory();
  const sentinel = directory.add(sentinelName, ['sentinel.log']);
  directory.add('cache1', ['cache.log']);
  directory.addAlias(sentinel, HOST);
  addCompanionAddresses(directory);
  return directory.atAddress(HOST, port, sentinel).name;
}

describe('a server and its companion, whose ports no line tells', () => {
  it('are told apart by the port that the companion usually takes', () => {
    expect(meant('sentinel-cache1', 6_379)).toBe('cache1');
    expect(meant('sentinel-cache1', 26_379)).toBe('sentinel-cache1');
  });
  it('share no address where the companion is named after another', () => {
    expect(meant('sentinel-cache2', 6_379)).not.toBe('cache1');
  });
});
