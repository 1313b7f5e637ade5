import { expect, it } from 'vitest';
import { addressesIn, isPublicAddress } from '../../src/topology/address.ts';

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
it('takes no part of a word, no version and no network for one', () => {
  expect(hosts('task 20261223_00011_3ukm3.1.4.7 failed')).toEqual([]);
  expect(hosts('driver v12.1.0.1 loaded, route to 10.4.0.0/16 added')).toEqual([]);
  expect(hosts('network 10.4.1.0/24, address 10.4.1.7/24')).toEqual(['10.4.1.7']);
});
it('takes no date of Erlang for one', () => {
  expect(addressesIn('=CRASH REPORT==== 1-Jan-2027::18:45:46.697911 ===')).toEqual([]);
});

it('takes no reverse name for one', () => {
  expect(hosts('lookup 9.1.2.10.in-addr.arpa. failed')).toEqual([]);
});
it('tells addresses of the open internet from those of a network of its own', () => {
  expect(['203.0.113.9', '172.32.0.1', '8.8.8.8'].filter(isPublicAddress)).toHaveLength(3);
  expect(['10.0.0.1', '172.16.0.1', '192.168.1.1', '127.0.0.1', 'db1'].filter(isPublicAddress)).toEqual([]);
});
