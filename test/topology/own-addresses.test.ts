import { expect, it } from 'vitest';
import { newIdentityHints, ownAddressesIn, readIdentityHints } from '../../src/topology/identity-hints.ts';
import { resolveNodes } from '../../src/topology/resolve-nodes.ts';

const ENDS = '<0.1086.0> (10.0.0.9:40116 -> 10.0.0.1:5672)';

it('takes the called end of a connection that a server accepts for its own', () =>
  expect(ownAddressesIn(`accepting AMQP connection ${ENDS}`)).toEqual([['accepted', '10.0.0.1']]));

it('takes neither end of one that anybody may tell of', () =>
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

it('takes an address that it listens on with the port behind a number sign', () =>
  expect(ownAddressesIn('will listen to 10.0.0.3#53')).toEqual([['listening', '10.0.0.3']]));

it('takes none that it merely sends to', () =>
  expect(ownAddressesIn('sending notify to 10.0.0.3#53')).toEqual([]));

it('takes the called end where no brackets stand around the two, as from RabbitMQ 4 on', () =>
  expect(ownAddressesIn('accepting AMQP connection 10.0.0.9:40116 -> 10.0.0.1:5672')).toEqual([
    ['accepted', '10.0.0.1'],
  ]));

it('takes the address of its own socket for commands, and not of one that it sends to', () => {
  expect(ownAddressesIn('command socket at <10.0.0.3:9618?noUDP>')).toEqual([['listening', '10.0.0.3']]);
  expect(ownAddressesIn('sending a command to <10.0.0.3:9618?noUDP>')).toEqual([]);
});
