// Members that are spoken of by a number, a session or a UUID, as those of Kafka and HDFS are.
import { describe, expect, it } from 'vitest';
import { buildLogs } from '../synthetic/diagnose-logs.ts';
import { log4j } from '../synthetic/write-log.ts';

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

describe('an address under a key that a log also tells of others', () => {
  const ownerOf = (...hosts: number[]): string | undefined =>
    buildLogs({
      'head.log': log4j(...hosts.map((host, i) => `${i} INFO step${'xyzvw'[i]} node_name=10.0.0.${host}`)),
    })
      .directory.mentionedIn('lost 10.0.0.4:7000')
      .map(({ name }) => name)[0];

  it('is not its own, though it is told most', () => expect(ownerOf(2, 3, 4, 4, 4)).not.toBe('head'));
  it('is its own where it tells hardly another', () => expect(ownerOf(4, 4, 4, 2)).toBe('head'));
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
