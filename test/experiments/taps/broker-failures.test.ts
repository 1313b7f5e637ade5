// How failures are logged that only brokers have: one that answers nothing, and a client that does not answer.
import { expect, it } from 'vitest';
import { Journal } from '#experiments/events/journal';
import { Connection, newNetwork } from '#experiments/protocols/connection';
import { WireLog } from '#experiments/recording/wire-log';
import type { LogEvent } from '#formats/logs/event';
import { wireMessageOf } from '#formats/logs/parsers/wire';
import { sampleEvent } from '../events/sample-event.ts';

const FROM_BROKER = { from: 'broker', to: 'app', connection: 1, isFromServer: true };

it.each(['failed', 'rejected', undefined] as const)(
  'reads back the outcome %s without a request',
  (outcome) => {
    let line = '';
    const log = new WireLog((text) => {
      line = text.trimEnd();
    });
    log.add(sampleEvent(1, { ...FROM_BROKER, words: 'channel.close 404 (failed)', outcome }));
    log.flush();
    const message = wireMessageOf({ format: 'wire', message: line.slice(line.indexOf(' ') + 1) } as LogEvent);
    expect([message?.words, message?.outcome]).toEqual(['channel.close 404 (failed)', outcome]);
  },
);

it.each([
  ['client', 'app'],
  ['server', 'broker'],
] as const)('names the %s that closes before a delivery is acknowledged', (closer, name) => {
  const [journal, events] = [new Journal(), []];
  const connection = new Connection(newNetwork(journal), { client: 'app', server: 'broker' });
  const message = { words: 'PUBLISH a', operation: 'PUBLISH', deadlineMs: 0, start: 0 };
  connection.depart(connection.arrive('server', message), message);
  journal.watch({ onDeparture: (event) => events.push(event) });
  connection.close(closer);
  expect(events).toMatchObject([
    { from: 'app', to: 'broker', isFromServer: false, words: `no answer: ${name} closed the connection` },
  ]);
});
