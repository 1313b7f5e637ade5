import { describe, expect, it } from 'vitest';
import { clientIn, stripIncidentalNames } from '../../src/system/mentions.ts';

it.each([
  'Mar 11 10:15:24 lb1 haproxy[56]: 10.0.0.9:59358 [11/Mar/2024:10:15:24.225] redis redis/<NOSRV> -1/-1/0 0 SC',
  'WARNING: Exception happened during processing of request from 10.0.0.9:40628',
  "Exception occurred during processing of request from ('10.0.0.9', 40628)",
  'error processing WRITE_BLOCK operation  src: /10.0.0.9:46298 dst: /10.0.0.5:50010',
])('finds the client in: %s', (text) => expect(clientIn(text)).toBe('10.0.0.9'));

it.each([
  'Mar 11 10:15:24 lb1 haproxy[56]: 10.0.0.9:59358 [11/Mar/2024:10:15:24.225] front/1: SSL handshake failure',
  'no answer to a request from the store at 10.0.0.9:6379',
  'Exception occurred during processing of the answer from 10.0.0.9:6379',
  'copy failed, src: /10.0.0.9/blocks dst: /tmp',
])('finds no client in: %s', (text) => expect(clientIn(text)).toBeUndefined());

describe('stripIncidentalNames', () => {
  it.each([
    ['the user of a request', '[req-928d853c-1b5d-4f4e-9a77-0c2f4b1d8e60 studio - -] db2 is down', 'studio'],
    ['the reporter of a suspicion', 'Node db1 reported node db2 as not reachable', 'db1'],
    ['the member that a view is named after', 'view_id(REG,6aa46c64-9b4f,3) without db2', '6aa46c64'],
    ['the name server that was asked', 'lookup db2 on 10.96.0.10:53: no such host', '10.96.0.10'],
    ['the servers that a client may try', '"host":"db1,db2,db3","err":"db2 closed the connection"', 'db3'],
    [
      'the client of a pooler',
      'LOG C-0x55d8: shop/sales@10.0.0.9:51234 closing because: db2 is down',
      '10.0.0.9',
    ],
    [
      'the site of a request that threw',
      'ERROR [views] GET http://www/plots/3 OperationalError: db2 is down',
      'www',
    ],
    ['a pool of workers', 'WARNING: [pool www] child 12 waits for db2', 'www'],
    [
      'the client of a proxy',
      '"msg":"db2 is down","request":{"remote_ip":"10.0.0.9","client_ip":"10.0.0.9","uri":"/"}',
      '10.0.0.9',
    ],
  ])('removes %s and keeps the subject', (_, text, incidental) => {
    expect(stripIncidentalNames(text)).not.toContain(incidental);
    expect(stripIncidentalNames(text)).toContain('db2');
  });

  it.each([
    '[studio] db2 is down',
    '"host":"db2","err":"closed"',
    'LOG S-0x55c5: shop/sales@10.0.0.9:5432 closing because: connect failed',
    'ERROR [views] GET http://stock/plots/3 failed: Connect timeout',
    'Node db1 reported an error',
    'view(6aa46c64-9b4f) changed',
    'dial tcp 10.96.0.10:53: connection refused',
    '"msg":"rejected connection","remote_ip":"10.0.0.9",',
  ])('keeps all names in: %s', (text) => expect(stripIncidentalNames(text)).toBe(text));
});
