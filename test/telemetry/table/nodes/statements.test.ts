import { describe, expect, it } from 'vitest';
import { loadCatalog } from '#catalog/patterns/load-catalog';
import { statementsIn } from '#telemetry/table/nodes/statements';

const valuesIn = (line) => statementsIn(line).map(({ value }) => value);

describe('what a line states about its writer', () => {
  const { own_addresses: addresses, listening_ports: ports } = loadCatalog().products;

  it.each([...Object.values(addresses).flat(), ...ports].flatMap(({ examples }) => examples))(
    "finds the catalog's %s",
    (line) => {
      expect(valuesIn(line)).not.toEqual([]);
    },
  );

  it.each([
    ['{"msg":"starting","advertise-client-urls":["http://10.77.1.3:2379"]}', '10.77.1.3'],
    ['{"local-member-id":"8e9e05c52164694d","remote-peer-id":"91bc3c398fb3c146"}', '8e9e05c52164694d'],
    ['Sentinel ID is 5f0c1d2e3a4b', '5f0c1d2e3a4b'],
    ['listening on [fd00::7]:8080', 'fd00::7'],
    ['read tcp 10.0.0.1:5000->10.0.0.2:2380: i/o timeout', '10.0.0.1'],
  ])('finds it in %s', (line, value) => {
    expect(valuesIn(line)).toEqual([value]);
  });

  it.each([
    'dial tcp 10.0.0.2:2380: connection refused',
    'registered node_id=db-7 at 10.0.0.7:9000',
    'listening on 0.0.0.0:80',
    'bind_address=127.0.0.1',
    'bind_address=[::]',
    'I am leader now',
    'myid=3',
    'enemy_id=orc-7',
  ])('finds nothing in %s', (line) => {
    expect(valuesIn(line)).toEqual([]);
  });
});
