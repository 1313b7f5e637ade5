import { describe, expect, it } from 'vitest';
import { addressesIn } from '../../src/topology/address.ts';
import { diagnoseLogs } from '../synthetic/diagnose-logs.ts';
import { every, service } from '../synthetic/write-log.ts';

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

describe('a node that others know by its address alone', () => {
  const culprits = (name: string, own: string, called: string): string[] | undefined =>
    diagnoseLogs({
      [`${name}.log`]: service(name)(`0 info "listening on ${own}:7000"`),
      'shop.log': service('shop')(
        every(1, 0, 120, 'info "sold"'),
        every(1, 70, 99, `error "dial ${called}:7000: connection refused"`),
      ),
    })[0]?.culprits;
  it('is found under another spelling of it', () => {
    expect(culprits('stock', '[fd00:0:0:0:0:0:0:a]', '[fd00::a]')).toEqual(['stock']);
  });
  it('is found where it tells its IPv4 address in the form of IPv6', () => {
    expect(culprits('stock', '[::ffff:10.0.0.7]', '10.0.0.7')).toEqual(['stock']);
  });
  it('is not the one at another', () => {
    expect(culprits('stock', '[fd00::b]', '[fd00::a]')).toEqual(['fd00::a']);
  });
  it('is the one whose name spells it', () => {
    expect(culprits('ip-10-0-3-17', 'eth', '10.0.3.17')).toEqual(['ip-10-0-3-17']);
  });
  it('is not one whose name spells another', () => {
    expect(culprits('ip-10-0-3-18', 'eth', '10.0.3.17')).toEqual(['10.0.3.17']);
  });
});
