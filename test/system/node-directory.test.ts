import { describe, expect, it } from 'vitest';
import { SystemMap } from '../../src/system/map.ts';
import { NodeDirectory } from '../../src/system/node-directory.ts';
import { buildLogs, nodeNamed } from '../synthetic/diagnose-logs.ts';
import { log4j } from '../synthetic/write-log.ts';

const directory = new NodeDirectory();
for (const name of ['client', 'orders', 'redis1']) directory.add(name, [`${name}.log`]);
const named = (text: string): string[] => directory.mentionedIn(text).map(({ name }) => name);

describe('nodes that a text names', () => {
  it.each([
    'calling client:8080 failed',
    '{"target":"client","err":"timed out"}',
    'host=client refused the connection',
    'GET http://client/buy timed out',
    'client.shop.internal does not answer',
  ])('counts a node whose name is a role where it stands as a name: %s', (text) => {
    expect(named(text)).toEqual(['client']);
  });
  it.each([
    'Connection with replica client id #43 lost.',
    'closing client connection from 10.0.0.9',
    '{"client":"10.9.0.4","err":"timed out"}',
    'client = 4',
  ])('skips it if the word only describes a role: %s', (text) => {
    expect(named(text)).not.toContain('client');
  });
  it.each(["can't get at the orders: timed out", 'took 12 orders in', 'all orders done'])(
    'leaves out a node whose name stands for many things: %s',
    (text) => {
      expect(named(text)).toEqual([]);
    },
  );
  it.each(['the orders service is down', 'calling orders failed'])(
    'counts it where it is a service: %s',
    (text) => {
      expect(named(text)).toEqual(['orders']);
    },
  );
  it.each(['reading orders.items (table)', 'event orders.paid was sent'])(
    'leaves it out where it is a part of another name: %s',
    (text) => {
      expect(named(text)).toEqual([]);
    },
  );
  it.each(['redis1.shop', 'redis1.shop.svc.cluster.local', 'redis1.lan'])(
    'counts a host name: %s',
    (host) => {
      expect(named(`lost ${host}`)).toEqual(['redis1']);
    },
  );
  it.each(['worker-20261101093000-redis1-45423', 'redis1-6379'])(
    'counts a host in an id that ends with its port: %s',
    (id) => {
      expect(named(`no heartbeat from ${id}`)).toEqual(['redis1']);
    },
  );
  it.each(['redis1-backup', 'redis1-7', 'orders-20261101'])('leaves out a longer name: %s', (name) => {
    expect(named(`no heartbeat from ${name}`)).toEqual([]);
  });
  it('counts any other name wherever it stands', () => {
    expect(named('orders lost redis1')).toEqual(['orders', 'redis1']);
  });
});

describe('an id that is made of a name and a UUID', () => {
  it('names that node, also without hyphens', () =>
    expect(named('Worker redis1_01186fb38da84dc69959f663013e888d is missing')).toEqual(['redis1']));
  it('is not any word that begins with a name', () =>
    expect(named('key redis1_connections_that_are_left_open_xx is missing')).toEqual([]));
});

describe('a name at localhost', () => {
  const directory = new NodeDirectory();
  const stream = directory.add('power1', ['power1.log']);

  it('is the node that logs it', () => expect(directory.resolve('ups@localhost', stream)).toBe(stream));
  it('is not where the host is another', () =>
    expect(directory.resolve('ups@cellar', stream)).toBeUndefined());
});

describe('the directory of built evidence', () => {
  const { directory: frozen, input } = buildLogs({
    'db1.log': log4j(
      '0 INFO listening on 10.0.0.1:5432',
      '9 ERROR connect to 10.0.0.7:5432: Connection refused',
    ),
    'web.log': log4j('0 INFO listening on 10.0.0.2:8080'),
  });

  it('has the nodes that records only mention', () =>
    expect(frozen.resolve('10.0.0.7')?.streams).toEqual([]));

  it.each(['10.9.9.9', '10.9.9.9:5432'])('adds no node when %s is looked up', (address) => {
    expect(frozen.resolve(address)).toBeUndefined();
    expect(frozen.mentionedIn(`dial ${address} failed`)).toEqual([]);
    expect(frozen.nodes.map(({ name }) => name)).toEqual(['db1', 'web', '10.0.0.7']);
  });

  it('has nodes that cannot be changed', () => {
    const node = nodeNamed(input, 'db1');
    expect(() => Object.assign(node, { cluster: 'other' })).toThrow(TypeError);
    expect(() => node.hosts.add('10.0.0.8')).toThrow(TypeError);
    expect(() => node.streams.pop()).toThrow(TypeError);
  });
});

it('accepts no aliases or hosts once it is frozen', () => {
  const own = new NodeDirectory();
  const node = own.add('db1', ['db1.log']);
  own.freeze();
  expect(() => own.addAlias(node, 'primary')).toThrow(/frozen/);
  expect(() => own.addHost('db2')).toThrow(/frozen/);
});

it.each([
  ['its own', '10.4.0.21', '10.4.0.22'],
  ["another's", '10.4.0.22', '10.4.0.21'],
])('names an address after the map if lines pair a component with %s address', (_, first, second) => {
  const map = new SystemMap();
  map.addAddress('10.4.0.21', 'node-1');
  map.addAddress('10.4.0.22', 'node-2');
  const paired = new NodeDirectory(map);
  paired.addPair('node-1', first);
  paired.addPair('node-2', second);
  expect(paired.addAddress('10.4.0.21').name).toBe('node-1');
  expect(paired.addHost('node-1').name).toBe('node-1');
});
