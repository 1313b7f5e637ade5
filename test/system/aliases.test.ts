import { describe, expect, it } from 'vitest';
import { addCoreNames, addServiceNames } from '../../src/system/aliases.ts';
import { baseName } from '../../src/system/names.ts';
import { NodeDirectory } from '../../src/system/node-directory.ts';
import { evidenceOf } from '../synthetic/diagnose-logs.ts';

function directoryOf(...names: string[]): NodeDirectory {
  const directory = new NodeDirectory();
  for (const name of names) directory.add(name, [name]);
  addServiceNames(directory);
  return directory;
}

describe('a service name', () => {
  it.each([
    ['a container of Compose', 'orders-1'],
    ['an instance by its port', 'orders:9100'],
    ['a pod of a deployment', 'orders-7f9c8d6b5-x2k4q'],
    ['a pod of a daemon set', 'orders-x2k4q'],
  ])('stands for the only instance: %s', (_, instance) => {
    expect(directoryOf(instance, 'web-1').resolve('orders')?.name).toBe(instance);
  });

  it('stands for nobody where there are several instances', () => {
    expect(directoryOf('orders-1', 'orders-2').resolve('orders')).toBeUndefined();
    expect(directoryOf('orders-7f9c8d6b5-x2k4q', 'orders-7f9c8d6b5-b8w9z').resolve('orders')).toBeUndefined();
  });

  it('stays that of a node which bears it itself', () => {
    expect(directoryOf('orders', 'orders-1').resolve('orders')?.name).toBe('orders');
  });

  it('is not made of an address', () => {
    const node = directoryOf('10.0.0.7:9100').nodes[0];
    expect(node?.service).toBeUndefined();
  });

  it('is not made of a name whose last part is a word', () => {
    expect(directoryOf('orders-stage').resolve('orders')).toBeUndefined();
  });
});

describe('baseName', () => {
  it('is the same for the pods of a workload and for numbered members', () => {
    expect(baseName('web-7f9c8d6b5-x2k4q')).toBe(baseName('web-7f9c8d6b5-b8w9z'));
    expect(baseName('redis1-7f9c8d6b5-x2k4q')).toBe(baseName('redis2-5d4f9c7b8-b8w9z'));
  });

  it('keeps services apart', () => {
    expect(baseName('web-7f9c8d6b5-x2k4q')).not.toBe(baseName('orders-7f9c8d6b5-x2k4q'));
  });
});

function resolve(word: string, names: readonly string[]): string | undefined {
  const directory = new NodeDirectory();
  for (const name of names) directory.add(name, [name]);
  addCoreNames(directory);
  return directory.resolve(word)?.name;
}

describe('a prefix or suffix of all log names', () => {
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

const line = (text: string): string => `2026-11-20 10:00:01,000 ${text}\n`;
const WORKS = line('INFO task done');

/** The subjects of the only error in `head.log`. */
function subjectsOf(error: string, ...others: string[]): string[] {
  const { observations } = evidenceOf({
    'head.log': line(error),
    ...Object.fromEntries(others.map((file) => [file, WORKS])),
  });
  return observations.find(({ tone }) => tone === 'bad')?.subjects.map(({ name }) => name) ?? [];
}

const NO_HEARTBEAT = "WARNING no heartbeat from manager b'832405f0bf85'";

it('makes the id in a path an alias of the node', () => {
  expect(
    subjectsOf(NO_HEARTBEAT, 'node1/45dadf3c9a44/manager.log', 'node2/832405f0bf85/manager.log'),
  ).toEqual(['node2']);
});

it('ignores an id in the paths of several nodes', () => {
  expect(
    subjectsOf(NO_HEARTBEAT, 'node1/832405f0bf85/manager.log', 'node2/832405f0bf85/manager.log'),
  ).toEqual([]);
});

it('does not take the logger of a record for the node that is named after its package', () => {
  expect(
    subjectsOf(
      'parsl.executors.interchange:583 expire WARNING: heartbeats missed, not responding',
      'parsl.log',
    ),
  ).toEqual([]);
  expect(subjectsOf('WARNING: parsl.lab.internal:5830 is not responding', 'parsl.log')).toEqual(['parsl']);
});
