import { describe, expect, it } from 'vitest';
import { diagnoseLogs } from '../diagnose-logs.ts';
import { app } from '../everyday-logs.ts';
import { every, service } from '../write-log.ts';

const READY = '0 info "Starting nats-server"\n0.2 info "Server is ready"';
const tries = (toS: number): string => every(2, 60, toS, 'info "nats reconnecting: broker:4222"');

/** The causes that are sure, where three clients of a quiet broker write the same. */
function causesOf(said: string, ...ofBroker: string[]): string[] {
  const clients = ['orders', 'mailer', 'billing'].map((name) => [`${name}.log`, app(name, said)]);
  return diagnoseLogs({ 'broker.log': service('broker')(READY, ...ofBroker), ...Object.fromEntries(clients) })
    .filter(({ role, confidence }) => role === 'root-cause' && confidence >= 0.5)
    .map(({ pattern, culprits, start }) => `${pattern} ${culprits.join()} ${start?.slice(14, 19)}`);
}

const startsAt = (second: number): string => READY.replace(/^0/gm, `${second}`);

describe('clients that only say, as news, that they reconnect', () => {
  it('tell of a death where they go on until the logs end', () => {
    expect(causesOf(tries(120))).toEqual(['node-crash broker 01:00']);
  });
  it('date it where the server then starts anew', () => {
    expect(causesOf(tries(90), startsAt(90))).toEqual(['node-crash broker 01:00']);
  });
  it('tell of none where they do so twice', () => {
    expect(causesOf(tries(64))).toEqual([]);
  });
  it('tell of none where each try succeeds', () => {
    expect(causesOf(`${tries(120)}\n${every(2, 60.1, 120, 'info "connected to broker:4222"')}`)).toEqual([]);
  });
  it('tell of none where the server had said goodbye', () => {
    const goodbye = '59.9 info "received SIGTERM, shutting down"';
    expect(causesOf(tries(75), goodbye, startsAt(75))).toEqual([]);
  });
});
