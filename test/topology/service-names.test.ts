import { describe, expect, it } from 'vitest';
import { addServiceNames } from '../../src/topology/aliases.ts';
import { baseName } from '../../src/topology/names.ts';
import { NodeDirectory } from '../../src/topology/node-directory.ts';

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

describe('familyOf', () => {
  it('makes one family of pods and of members numbered before their pods’ parts', () => {
    expect(baseName('web-7f9c8d6b5-x2k4q')).toBe(baseName('web-7f9c8d6b5-b8w9z'));
    expect(baseName('redis1-7f9c8d6b5-x2k4q')).toBe(baseName('redis2-5d4f9c7b8-b8w9z'));
  });

  it('keeps services apart', () => {
    expect(baseName('web-7f9c8d6b5-x2k4q')).not.toBe(baseName('orders-7f9c8d6b5-x2k4q'));
  });
});
