import { expect, it } from 'vitest';
import { modelOf } from '../diagnose-logs.ts';
import { app } from '../everyday-logs.ts';

/** Whom the first of so many servers means as it loses its failover peer. */
function meant(servers: number, words: string): string[] {
  const logs = Array.from({ length: servers }, (_, i) => [
    `dhcp${i + 1}.log`,
    app(`dhcp${i + 1}`, i === 0 ? `60 warn "${words}"` : ''),
  ]);
  const { observations } = modelOf(Object.fromEntries(logs)).input;
  return [...new Set(observations.flatMap(({ subjects }) => subjects.map(({ name }) => name)))];
}

const LOST = 'failover peer office: I move from normal to communications-interrupted';

it('names the other of a pair', () => expect(meant(2, LOST)).toEqual(['dhcp2']));
it('names nobody of three', () => expect(meant(3, LOST)).toEqual([]));
it('names nobody where any caller may be meant', () =>
  expect(meant(2, 'connection reset by peer')).toEqual([]));
