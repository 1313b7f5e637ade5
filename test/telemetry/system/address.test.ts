import { describe, expect, it } from 'vitest';
import { addressesIn } from '#telemetry/system/address';
import { diagnoseFiles, logOf } from '../../analysis/diagnosis/diagnose-files.ts';

const hosts = (text: string): string[] => addressesIn(text).map(({ host }) => host);

it('finds the addresses of nodes, with their ports', () => {
  expect(addressesIn('dial tcp 10.0.0.2:2380 from "10.0.0.3", 7946')).toMatchObject([
    { host: '10.0.0.2', port: 2380 },
    { host: '10.0.0.3' },
  ]);
  expect(hosts(String.raw`{"err":"no answer\n10.0.0.2 is gone"}`)).toEqual(['10.0.0.2']);
});
it.each(["HTTPConnectionPool(host='10.0.0.2', port=2379)", 'server at "db2" (10.0.0.2), port 2379 failed'])(
  'finds the port in %s',
  (text) => expect(addressesIn(text)).toMatchObject([{ host: '10.0.0.2', port: 2379 }]),
);
it('reads the bytes of an address', () => {
  expect(addressesIn('member disappeared: tcp://{10, 90, -1, 3}:4000, alive=20118')).toMatchObject([
    { host: '10.90.255.3', port: 4000 },
  ]);
});
it('skips parts of words, versions and networks', () => {
  expect(hosts('task 20261223_00011_3ukm3.1.4.7 failed')).toEqual([]);
  expect(hosts('driver v12.1.0.1 loaded, route to 10.4.0.0/16 added')).toEqual([]);
  expect(hosts('network 10.4.1.0/24, address 10.4.1.7/24')).toEqual(['10.4.1.7']);
});
it('skips a version of four parts', () => {
  expect(hosts('java.version=17.0.4.1 host=10.0.4.1')).toEqual(['10.0.4.1']);
});
it('skips Erlang dates', () => {
  expect(addressesIn('=CRASH REPORT==== 1-Jan-2027::18:45:46.697911 ===')).toEqual([]);
});

it('skips reverse DNS names', () => {
  expect(hosts('lookup 9.1.2.10.in-addr.arpa. failed')).toEqual([]);
});

describe('IPv6 addresses', () => {
  it.each([
    ['dial tcp [fd00:1::7]:2380: i/o timeout', 'fd00:1::7', 2380],
    ['election address /fd00:1:0:0:0:0:0:7:3888', 'fd00:1::7', 3888],
    ['Connecting to MASTER fd00:1::7:6379', 'fd00:1::7', 6379],
    ['+sdown sentinel fd00:1::7 26379 @ cache', 'fd00:1::7', 26379],
    ['peer 2001:DB8::1234: gone', '2001:db8::1234', undefined],
    ['[fe80::1%eth0]:179', 'fe80::1', 179],
    ['from [::ffff:10.0.0.7]:4711', '10.0.0.7', 4711],
  ])('are found in %s', (text, host, port) => {
    expect(addressesIn(text)).toMatchObject([{ host, port }]);
  });
  it.each([
    'listening on [::]:5672 and [::1]:80',
    'bound to 0:0:0:0:0:0:0:0:2181',
    '[25/Dec/2026:10:15:24 +0000] in feed::add',
    'std::bad_alloc in face::dec',
    'fingerprint 20:01:ab:cd:ef:12:34:56:78',
    'object 2:4d0e3461:::picture:head',
  ])('are not found in %s', (text) => {
    expect(addressesIn(text)).toEqual([]);
  });
});

it.each([
  ['another spelling of its address', 'stock', '[fd00:0:0:0:0:0:0:a]', '[fd00::a]', 'stock'],
  ['an IPv4-mapped address', 'stock', '[::ffff:10.0.0.7]', '10.0.0.7', 'stock'],
  ['the address in its host name', 'ip-10-0-3-17', 'eth', '10.0.3.17', 'ip-10-0-3-17'],
  ['no other address', 'stock', '[fd00::b]', '[fd00::a]', 'fd00::a'],
  ['no other address than that in its host name', 'ip-10-0-3-18', 'eth', '10.0.3.17', '10.0.3.17'],
])('a node is known by %s', async (_, name, own, called, expected) => {
  const { peers } = await diagnoseFiles({
    [`${name}.log`]: logOf(120, (second) =>
      second === 0 ? `INFO listening on ${own}:7000` : 'INFO counted',
    ),
    'shop.log': logOf(120, (second) => [
      'INFO sold',
      second >= 70 && second < 100 && `ERROR dial ${called}:7000: connection refused`,
    ]),
  });
  expect(peers).toMatchObject([{ from: 'shop', to: expect.stringContaining(expected) }]);
});
