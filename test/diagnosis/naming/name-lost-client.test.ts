import { describe, expect, it } from 'vitest';
import { type Logs, modelOf } from '../diagnose-logs.ts';
import { every, log4j, rabbitmq } from '../write-log.ts';

const RECONNECTS = '100 WARN connection to rabbit:5672 lost, reconnecting';

/** Silent from 60 to 100. */
const worker = (waking: string): string =>
  log4j(every(0.25, 1, 60, 'INFO packed'), waking, every(0.25, 100, 160, 'INFO packed'));

function givenUp(second: number, workers: Logs): string[] {
  const rabbit = rabbitmq(
    '0 info Starting RabbitMQ 3.12.1 on Erlang 25.2',
    `${second} error missed heartbeats from client, timeout: 10s`,
  );
  return modelOf({ 'rabbit.log': rabbit, ...workers })
    .input.observations.filter(
      ({ observer, signal }) => observer.name === 'rabbit' && signal === 'connection-timeout',
    )
    .flatMap(({ subjects }) => subjects.map(({ name }) => name));
}

describe('a client that a server gives up without naming it', () => {
  it('is the one that is silent then, and next complains of that server', () => {
    expect(givenUp(85, { 'packer.log': worker(RECONNECTS), 'mailer.log': worker('') })).toEqual(['packer']);
  });
  it('is nobody where two do so', () => {
    expect(givenUp(85, { 'packer.log': worker(RECONNECTS), 'mailer.log': worker(RECONNECTS) })).toEqual([]);
  });
  it('is nobody where that one was writing then', () => {
    expect(givenUp(30, { 'packer.log': worker(RECONNECTS) })).toEqual([]);
  });
});
