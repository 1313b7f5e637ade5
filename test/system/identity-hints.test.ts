import { describe, expect, it } from 'vitest';
import { addressesIn } from '../../src/system/address.ts';
import {
  newIdentityHints,
  ownAddressesIn,
  pairByPort,
  readIdentityHints,
} from '../../src/system/identity-hints.ts';
import { resolveNodes } from '../../src/system/resolve-nodes.ts';
import { buildLogs } from '../synthetic/diagnose-logs.ts';
import { log4j } from '../synthetic/write-log.ts';

const ENDS = '<0.1086.0> (10.0.0.9:40116 -> 10.0.0.1:5672)';

it('takes the local end of an accepted connection as the own address', () =>
  expect(ownAddressesIn(`accepting AMQP connection ${ENDS}`)).toEqual([['accepted', '10.0.0.1']]));

it('takes neither end of a connection that any node may log', () =>
  expect(ownAddressesIn(`closing AMQP connection ${ENDS}`)).toEqual([]));

it('does not give the address of their client to the one server that has accepted nothing', () => {
  const streams = [1, 2, 3].map((n) => {
    const hints = newIdentityHints();
    if (n < 3)
      readIdentityHints(hints, `accepting AMQP connection <0.1.0> (10.0.0.9:40116 -> 10.0.0.${n}:5672)`);
    return { key: `mq${n}.log`, source: `mq${n}.log`, rawNode: undefined, records: 100, hints };
  });
  const { nodes } = resolveNodes(streams);
  expect(nodes.map(({ hosts }) => [...hosts].join())).toEqual(['10.0.0.1', '10.0.0.2', '']);
});

it('reads a listening address with the port after a number sign', () =>
  expect(ownAddressesIn('will listen to 10.0.0.3#53')).toEqual([['listening', '10.0.0.3']]));

it('ignores an address that it only sends to', () =>
  expect(ownAddressesIn('sending notify to 10.0.0.3#53')).toEqual([]));

it('reads the local end without brackets, as RabbitMQ 4 logs it', () =>
  expect(ownAddressesIn('accepting AMQP connection 10.0.0.9:40116 -> 10.0.0.1:5672')).toEqual([
    ['accepted', '10.0.0.1'],
  ]));

it('takes the address of its own socket for commands, and not of one that it sends to', () => {
  expect(ownAddressesIn('command socket at <10.0.0.3:9618?noUDP>')).toEqual([['listening', '10.0.0.3']]);
  expect(ownAddressesIn('sending a command to <10.0.0.3:9618?noUDP>')).toEqual([]);
});

const pairIn = (line: string) => pairByPort(line, addressesIn(line));

describe('a peer that a line names by its host name and by its address', () => {
  it.each([
    'Post "http://stock:7000/take": dial tcp 10.0.0.3:7000: connect: connection refused',
    "ClientConnectorError(ConnectionKey(host='stock', port=7000), \"Connect call failed ('10.0.0.3', 7000)\")",
    'calling http://stock:7000: dial tcp 10.0.0.3:7000: connect: connection refused',
    '{"host":"stock","port":7000,"err":"connect ECONNREFUSED 10.0.0.3:7000"}',
  ])('is one node: %s', (line) => {
    expect(pairIn(line)).toEqual({ name: 'stock', address: '10.0.0.3' });
  });
  it.each([
    'members: stock:7000, orders:7000 at 10.0.0.3:7000, 10.0.0.4:7000',
    'http://orders:7000 re-connecting to http://stock:7000: dial tcp 10.0.0.3:7000: i/o timeout',
    'http://stock:7000/ called by 10.0.0.9:51122',
    'http://stock:7000/ asks 10.0.0.53:53',
    'localhost:7000 forwards to 10.0.0.3:7000',
  ])('is not guessed from a list, a caller or another port: %s', (line) => {
    expect(pairIn(line)).toBeUndefined();
  });
});

/** The nodes that a line of `caller` mentions, given the first lines of each log. */
function mentionedBy(logs: Record<string, readonly string[]>, line: string): string[] {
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
    expect(mentionedBy({ shelf }, 'GET http://127.0.0.1:7323/x timed out')).toEqual(['shelf']);
    expect(mentionedBy({ shelf }, 'localhost:7323 refused the connection')).toEqual(['shelf']);
    const queue = ['ts=1 msg="queue up" addr=127.0.0.1:7322 lease=8s'];
    expect(mentionedBy({ queue }, 'nothing from http://localhost:7322')).toEqual(['queue']);
    const price = ['price up at 127.0.7.12:7401'];
    expect(mentionedBy({ price }, 'POST 127.0.7.12:7401 /x gave 500')).toEqual(['price']);
  });
  it('is nobody where two serve the port, or where its servers run on other machines', () => {
    expect(
      mentionedBy({ shelf, other: ['ready on port 7323'] }, 'http://127.0.0.1:7323/x timed out'),
    ).toEqual([]);
    const apart = {
      caller: ['my address: 10.0.0.1'],
      store: ['listening on 10.0.0.2:7323', 'listening on port 7323'],
    };
    expect(mentionedBy(apart, 'http://127.0.0.1:7323/x timed out')).toEqual([]);
  });
});

// Members that are referred to by a number, a session or a UUID, as in Kafka and HDFS.

const UUID = '076d5d88-b857-407e-99d8-569778fab401';
const { directory } = buildLogs({
  'east.log': log4j(
    '0 INFO [KafkaServer id=1] started',
    '0 INFO broker.id = 1',
    '1 INFO Session establishment complete, sessionid = 0x10001830d9b0002, negotiated timeout = 6000',
    '9 INFO Session establishment complete, sessionid = 0x10001830d9b000c, negotiated timeout = 6000',
    '9 WARN Client session timed out for sessionid 0x10001830d9b000f',
  ),
  'west.log': log4j('0 INFO [KafkaServer id=2] started', '0 INFO broker.id = 2'),
  'store.log': log4j(`0 INFO Generated and persisted new Datanode UUID ${UUID}`),
  'index.log': log4j(
    `1 INFO registerDatanode: from DatanodeRegistration(10.0.0.7:50010, datanodeUuid=${UUID})`,
  ),
});
const named = (text: string): string[] => directory.mentionedIn(text).map(({ name }) => name);

describe('an address under a key that also holds the addresses of others', () => {
  const ownerOf = (...hosts: number[]): string | undefined =>
    buildLogs({
      'head.log': log4j(...hosts.map((host, i) => `${i} INFO step${'xyzvw'[i]} node_name=10.0.0.${host}`)),
    })
      .directory.mentionedIn('lost 10.0.0.4:7000')
      .map(({ name }) => name)[0];

  it('does not belong to the writer just because it is the most frequent', () =>
    expect(ownerOf(2, 3, 4, 4, 4)).not.toBe('head'));
  it('belongs to the writer if others are rare', () => expect(ownerOf(4, 4, 4, 2)).toBe('head'));
});

describe('a member', () => {
  it.each([
    ['Error sending fetch request to node 2: closed', 'west'],
    ['[ReplicaFetcher leaderId=1] stalled', 'east'],
    ['Out of sync replicas: (brokerId: 2, endOffset: 1)', 'west'],
    ['Expiring session 0x10001830d9b0002, timeout exceeded', 'east'],
    ['Expiring session 0x10001830d9b000c, timeout exceeded', 'east'],
    ['Member west-7f8bf67c-1f49-41fd-b1a8-56dd34f4c908 has failed', 'west'],
    ['lost heartbeat from 10.0.0.7:50010', 'store'],
  ])('is named by %s', (text, name) => expect(named(text)).toEqual([name]));

  it.each([
    'fetch failed (minBytes=1, maxWait=2)',
    'Shrinking ISR to 2',
    'runs on node 2.4.1',
    'broker 7 is gone',
    'Expiring session 0x10001830d9b0099, timeout exceeded',
    'Member north-7f8bf67c-1f49-41fd-b1a8-56dd34f4c908 has failed',
    'opWriteBlock BP-1353322551-10.0.0.7-1798247806950:blk_1073741836_1012 failed',
  ])('is not named by %s', (text) => expect(named(text)).toEqual([]));
});
