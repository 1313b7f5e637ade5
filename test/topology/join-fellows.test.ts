import { describe, expect, it } from 'vitest';
import { mergeListedPeers } from '../../src/topology/clusters.ts';
import type { Node } from '../../src/topology/node.ts';
import { NodeDirectory } from '../../src/topology/node-directory.ts';

function families(signal: string, observer: string, named: readonly string[]): string[] {
  const directory = new NodeDirectory();
  const nodes = new Map<string, Node>(
    ['oslo', 'rome', 'cairo', 'billing'].map((name) => [name, directory.add(name, [`${name}.log`])]),
  );
  const node = (name: string): Node => nodes.get(name) ?? directory.addHost(name);
  mergeListedPeers(directory.nodes, [{ signal, observer: node(observer), named: named.map(node) }]);
  return directory.nodes.map(({ cluster: family }) => family);
}

describe('members that list each other', () => {
  it('gives one family to all whom a member lists beside itself', () => {
    expect(families('members-listed', 'rome', ['oslo', 'rome', 'cairo'])).toEqual([
      'rome',
      'rome',
      'rome',
      'billing',
    ]);
  });
  it.each([
    ['a list by one who does not belong to it', 'members-listed', 'billing', ['oslo', 'rome']],
    ['a member that lists itself alone', 'members-listed', 'rome', ['rome']],
    ['another word about several nodes', 'peer-unreachable', 'rome', ['rome', 'oslo']],
  ])('leaves families as they are: %s', (_, signal, observer, named) => {
    expect(families(signal, observer, named)).toEqual(['oslo', 'rome', 'cairo', 'billing']);
  });
});
