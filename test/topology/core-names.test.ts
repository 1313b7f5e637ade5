import { describe, expect, it } from 'vitest';
import { addCoreNames } from '../../src/topology/aliases.ts';
import { NodeDirectory } from '../../src/topology/node-directory.ts';

function resolve(word: string, names: readonly string[]): string | undefined {
  const directory = new NodeDirectory();
  for (const name of names) directory.add(name, [name]);
  addCoreNames(directory);
  return directory.resolve(word)?.name;
}

describe('what the names of all logs have in common', () => {
  it.each([
    ['db1', ['db1_patroni', 'db2_patroni']],
    ['etcd-a', ['prod-etcd-a', 'prod-etcd-b']],
    ['etcd-a', ['prod-etcd-a-server', 'prod-client-server']],
    ['ledger', ['journal-ledger', 'journal-booking']],
  ])('is no part of the name %s among %j', (word, names) => {
    expect(resolve(word, names)).toBe(names[0]);
  });

  it.each([
    ['order', ['order-service', 'payment-service']],
    ['a', ['etcd-a', 'etcd-b']],
    ['db1', ['old-db1', 'new-db1']],
    ['db1', ['prod-db1']],
  ])('does not make %s a name among %j', (word, names) => {
    expect(resolve(word, names)).toBeUndefined();
  });
});

it('makes no node of an address that stands in a name', () => {
  const directory = new NodeDirectory();
  for (const name of ['prod-db_10.0.0.1', 'prod-db_10.0.0.2', 'prod-db-10.0.0.3'])
    directory.add(name, [name]);
  addCoreNames(directory);
  expect(directory.nodes).toHaveLength(3);
});
