import { describe, expect, it } from 'vitest';
import { clusterByTemplates } from '../../src/topology/clusters.ts';
import { nodeOf } from '../synthetic/observations.ts';

/** The family of each node, given the kinds of its records. */
function familiesOf(kinds: Record<string, number[]>): string[] {
  const nodes = Object.keys(kinds).map(nodeOf);
  clusterByTemplates(nodes, (log) => kinds[log.replace('.log', '')] ?? []);
  return nodes.map(({ cluster: family }) => family);
}

describe('nodes that write the same kinds of records', () => {
  const kinds = [1, 2, 3, 4, 5, 6];

  it('are one family whatever their names', () =>
    expect(familiesOf({ north: kinds, db1: kinds, db2: [...kinds, 7] })).toEqual([
      'north',
      'north',
      'north',
    ]));

  it('are not where one has more in common with its namesakes, and only stopped and started like the other', () =>
    expect(familiesOf({ booking: kinds, seats1: [1, 2, 20, 21], seats2: [1, 2, 20, 21, 5, 6] })).toEqual([
      'booking',
      'seats',
      'seats',
    ]));
});
