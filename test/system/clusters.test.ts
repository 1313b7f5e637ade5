import { describe, expect, it } from 'vitest';
import { groupBy } from '../../src/common/collections.ts';
import { clusterByTemplates, mergeListedPeers } from '../../src/system/clusters.ts';
import type { Node } from '../../src/system/node.ts';
import { NodeDirectory } from '../../src/system/node-directory.ts';
import { diagnoseLogs, evidenceOf, type Logs } from '../synthetic/diagnose-logs.ts';
import { nodeOf } from '../synthetic/observations.ts';
import { every, hashicorp, redis, service } from '../synthetic/write-log.ts';

/** The cluster of each node, given its template ids. */
function clustersByTemplates(templates: Record<string, number[]>): string[] {
  const nodes = Object.keys(templates).map(nodeOf);
  clusterByTemplates(nodes, (log) => templates[log.replace('.log', '')] ?? []);
  return nodes.map(({ cluster }) => cluster);
}

describe('nodes that log the same templates', () => {
  const templates = [1, 2, 3, 4, 5, 6];

  it('are one cluster whatever their names', () =>
    expect(clustersByTemplates({ north: templates, db1: templates, db2: [...templates, 7] })).toEqual([
      'north',
      'north',
      'north',
    ]));

  it('are not if they share only startup and shutdown lines, and one is closer to its siblings', () =>
    expect(
      clustersByTemplates({ booking: templates, seats1: [1, 2, 20, 21], seats2: [1, 2, 20, 21, 5, 6] }),
    ).toEqual(['booking', 'seats', 'seats']));
});

function clustersAfter(signal: string, observer: string, named: readonly string[]): string[] {
  const directory = new NodeDirectory();
  const nodes = new Map<string, Node>(
    ['oslo', 'rome', 'cairo', 'billing'].map((name) => [name, directory.add(name, [`${name}.log`])]),
  );
  const node = (name: string): Node => nodes.get(name) ?? directory.addHost(name);
  mergeListedPeers(directory.nodes, [{ signal, observer: node(observer), named: named.map(node) }]);
  return directory.nodes.map(({ cluster }) => cluster);
}

describe('members that list each other', () => {
  it('merges the clusters of all nodes in a membership list', () => {
    expect(clustersAfter('members-listed', 'rome', ['oslo', 'rome', 'cairo'])).toEqual([
      'rome',
      'rome',
      'rome',
      'billing',
    ]);
  });
  it.each([
    ['a list logged by a non-member', 'members-listed', 'billing', ['oslo', 'rome']],
    ['a member that lists itself alone', 'members-listed', 'rome', ['rome']],
    ['another signal about several nodes', 'peer-unreachable', 'rome', ['rome', 'oslo']],
  ])('leaves clusters unchanged: %s', (_, signal, observer, named) => {
    expect(clustersAfter(signal, observer, named)).toEqual(['oslo', 'rome', 'cairo', 'billing']);
  });
});

/** Three servers in a subnet that name each other; the first takes the lead at the given seconds. */
function raft(name: string, subnet: number, leads: readonly number[] = [], more = ''): Logs {
  const at = (i: number): string => `10.0.${subnet}.${i}:8300`;
  const log = (i: number): string =>
    hashicorp(
      `0 [INFO]  agent: listening on ${at(i)}
       1 [INFO]  raft: added peer, starting replication: peer=${at((i % 3) + 1)}`,
      every(1, 2, 200, '[DEBUG] raft: applied entry: index=#'),
      ...leads.map((second, turn) =>
        (turn % 3) + 1 === i
          ? `${second} [INFO]  raft: entering leader state: leader="Node at ${at(i)}"`
          : `${second - 0.1} [INFO]  raft: entering follower state: follower="Node at ${at(i)}"`,
      ),
      i === 1 ? more : '',
    );
  return Object.fromEntries([1, 2, 3].map((i) => [`${name}-${i}.log`, log(i)]));
}

/** A master and its replica, which name nobody but each other. */
function shard(name: string, subnet: number, more = ''): Logs {
  const log = (i: number): string =>
    redis(i)(
      `0 M * listening on 10.0.${subnet}.${i}:6379
       1 S * Connecting to MASTER 10.0.${subnet}.${3 - i}:6379`,
      more,
    );
  return Object.fromEntries([1, 2].map((i) => [`cache-${name}${i}.log`, log(i)]));
}

/** The members of each cluster. */
function clustersOf(logs: Logs): string[] {
  const { nodes } = evidenceOf(logs);
  const byCluster = groupBy(nodes, ({ cluster }) => cluster);
  return [...byCluster.values()].map((members) => members.map(({ name }) => name).join(' '));
}

const alike = (logs: Logs): Logs =>
  Object.fromEntries(
    Object.entries(logs).map(([file, text], i) => [file.replace(/-.*/, `-${i + 1}.log`), text]),
  );

describe('two clusters of one software', () => {
  const client = {
    'shop.log': service('shop')(`
      1 info "connected" "addr":"10.0.1.1:8300"
      2 info "connected" "addr":"10.0.2.1:8300"`),
  };

  it('are separate even if one client uses both', () => {
    const logs = { ...alike({ ...raft('kv-a', 1), ...raft('kv-b', 2) }), ...client };
    expect(clustersOf(logs)).toEqual(['kv-1 kv-2 kv-3', 'kv-4 kv-5 kv-6', 'shop']);
  });

  it('are one if a member of one mentions a member of the other', () => {
    const joins = '3 [INFO]  raft: added peer, starting replication: peer=10.0.2.1:8300';
    expect(clustersOf(alike({ ...raft('kv-a', 1, [], joins), ...raft('kv-b', 2) }))).toHaveLength(1);
  });

  it('do not add up to election churn', () => {
    const logs = alike({ ...raft('kv-a', 1, [50, 70, 90]), ...raft('kv-b', 2, [60, 80, 100]) });
    expect(diagnoseLogs({ ...logs, ...client })).toEqual([]);
  });

  it('keep the churn of one to its own members', () => {
    const logs = alike({ ...raft('kv-a', 1, [50, 60, 70, 80, 90]), ...raft('kv-b', 2, [65]) });
    const [first] = diagnoseLogs({ ...logs, ...client });
    expect(first?.pattern).toBe('leader-election-churn');
    expect(first?.culprits.toSorted()).toEqual(['kv-1', 'kv-2', 'kv-3']);
  });
});

describe('pairs that mention only each other', () => {
  const pairs = (more: string): Logs => alike({ ...shard('a', 1, more), ...shard('b', 2, more) });

  it('are separate clusters if they have nothing in common', () => {
    expect(clustersOf(pairs(''))).toEqual(['cache-1 cache-2', 'cache-3 cache-4']);
  });

  it.each([
    ['mention the same id', `50 M * Marking node ${'5f3a9c01'.repeat(5)} as failing (quorum reached).`],
    ['lose their quorum together', '50 M # Cluster state changed: fail'],
  ])('are shards of one cluster if they %s', (_, line) => {
    expect(clustersOf(pairs(line))).toHaveLength(1);
  });
});
