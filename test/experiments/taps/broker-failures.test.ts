// How failures are logged that only brokers have: one that answers nothing, and a client that does not answer.
import { expect, it } from 'vitest';
import { Event } from '#experiments/events/event';
import { OpenRequests } from '#experiments/taps/open-requests';
import { WireLog } from '#experiments/taps/wire-log';
import type { LogEvent } from '#formats/logs/event';
import { wireMessageOf } from '#formats/logs/parsers/wire';

const FROM_BROKER = { from: 'broker', to: 'app', connection: 1, isFromServer: true };

it.each(['failed', 'rejected', undefined] as const)(
  'reads back the outcome %s without a request',
  (outcome) => {
    let line = '';
    const log = new WireLog((text) => {
      line = text.trimEnd();
    });
    log.add(new Event(1, { ...FROM_BROKER, words: 'channel.close 404 (failed)', outcome }));
    log.flush();
    const message = wireMessageOf({ format: 'wire', message: line.slice(line.indexOf(' ') + 1) } as LogEvent);
    expect([message?.words, message?.outcome]).toEqual(['channel.close 404 (failed)', outcome]);
  },
);

it.each([
  ['client', 'app'],
  ['server', 'broker'],
] as const)('names the %s that closes before a delivery is acknowledged', (closer, name) => {
  const open = new OpenRequests(() => true);
  open.note(new Event(1, { ...FROM_BROKER, words: 'PUBLISH a', operation: 'PUBLISH' }, 0), {
    words: 'PUBLISH a',
    start: 0,
  });
  expect(open.close(closer)).toMatchObject([
    { from: 'app', to: 'broker', isFromServer: false, words: `no answer: ${name} closed the connection` },
  ]);
});
