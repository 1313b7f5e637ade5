import { describe, expect, it } from 'vitest';
import { loadCatalog } from '#catalog/patterns/load-catalog';
import { stripIncidentalNames } from '#telemetry/system/mentions';

describe('stripIncidentalNames', () => {
  it.each(loadCatalog().products.incidental_names.flatMap(({ examples }) => examples))(
    'removes a name from the example %s',
    (text) => expect(stripIncidentalNames(text)).not.toBe(text),
  );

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
