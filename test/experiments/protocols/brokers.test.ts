import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { dissect } from '#experiments/protocols/dissect';
import { MAX_MESSAGE_BYTES, type Message } from '#experiments/protocols/dissector';
import {
  AMQP,
  BROKER_SAMPLES,
  connect,
  consume,
  content,
  deliver,
  int,
  method,
  packet,
  produce,
  publish,
  request,
  sized,
} from './broker-samples.ts';
import { client, server, split, type Turn, transcript } from './conversation.ts';
import { WEBSOCKET } from './samples.ts';

const SEED = 20_270_109;
const chunkSizes = fc.array(fc.integer({ min: 1, max: 60 }), { minLength: 1 });
const MQTT = [client(connect(4))];
const KAFKA = [client(request(18, 0, 0))];

function messagesOf(turns: readonly Turn[]): Message[] {
  const dissector = dissect();
  return turns.flatMap((turn) => dissector.read(...turn));
}

describe.each(Object.entries(BROKER_SAMPLES))('%s', (_, { turns, lines }) => {
  it('is worded the same in any chunks', async () => {
    expect(transcript(turns)).toEqual(lines);
    const property = fc.property(chunkSizes, (sizes) => {
      expect(transcript(split(turns, sizes))).toEqual(lines);
    });
    await fc.assert(property, { seed: SEED, examples: [[[1]]] });
  });

  it('can be damaged or followed by random bytes, and each head is still in its words', async () => {
    const changes = fc.array(fc.tuple(fc.nat(), fc.nat(), fc.nat(255)), { maxLength: 4 });
    const property = fc.property(changes, fc.uint8Array(), chunkSizes, (edits, noise, sizes) => {
      const damaged = turns.map(([side, bytes]): Turn => [side, Buffer.from(bytes)]);
      for (const [turn, at, byte] of edits) {
        const bytes = damaged[turn % damaged.length]?.[1];
        bytes?.writeUInt8(byte, at % bytes.length);
      }
      damaged.push(client(Buffer.from(noise)), server(Buffer.from(noise)));
      expect(() => transcript(split(damaged, sizes))).not.toThrow();
      for (const { words, decode } of messagesOf(damaged))
        expect(words).toContain(decode?.(words).head ?? '');
    });
    await fc.assert(property, { seed: SEED, numRuns: 300 });
  });
});

it('reads any body of any request of Kafka without losing its place', async () => {
  const bytes = fc
    .uint8Array({ max: 3, size: 'medium' })
    .map((array) => Buffer.from(array).toString('latin1'));
  const property = fc.property(fc.nat(36), fc.nat(18), bytes, bytes, (key, version, asked, answered) => {
    const turns = [client(request(key, version, 1, asked)), server(sized(4, int(4, 1) + answered))];
    expect(transcript([...KAFKA, ...turns, client(request(16, 0, 2))]).at(-1)).toBe(
      '> ListGroups {ListGroups}',
    );
  });
  await fc.assert(property, { seed: SEED, numRuns: 1000 });
});

it.each<[string, Turn[], string, string[]]>([
  [
    'basic.publish shop paid',
    [...AMQP, client(publish(1, 'shop', 'paid'), content(1, '7'))],
    'write',
    ['shop', 'paid'],
  ],
  [
    'basic.publish amq.gen-',
    [...AMQP, client(publish(1, '', 'amq.gen-Xy'), content(1, '7'))],
    'write',
    ['amq.gen-Xy'],
  ],
  ['basic.consume jobs', [...AMQP, client(consume('jobs'))], 'read', ['jobs']],
  [
    'basic.deliver jobs',
    [...AMQP, client(consume('jobs')), server(deliver(1, 'new'), content(1, '7'))],
    'write',
    ['jobs', 'new'],
  ],
  [
    'tx.commit',
    [...AMQP, client(method(1, 90, 10), publish(1, '', 'jobs'), content(1, '7'), method(1, 90, 20))],
    'write',
    ['jobs'],
  ],
  ['channel.open', [...AMQP, client(method(1, 20, 10, '\0'))], 'none', []],
  ['CONNECT', MQTT, 'none', []],
  ['PUBLISH seats/7', [...MQTT, client(packet(0x30, `${sized(2, 'seats/7')}ann`))], 'write', ['seats/7']],
  ['PUBLISH to/', [...MQTT, client(packet(0x30, sized(2, 'to/c3f09a1e')))], 'write', ['to/c3f09a1e']],
  [
    'SUBSCRIBE $share/g/seats/+/x',
    [...MQTT, client(packet(0x82, `\0\x01${sized(2, '$share/g/seats/+/x')}\0`))],
    'read',
    ['seats'],
  ],
  ['Produce orders', [client(produce(1, 1, 'orders'))], 'write', ['orders']],
  ['Heartbeat', [client(request(12, 0, 1, '\0\x01g\0\0\0\x01'))], 'none', []],
])('names a message %s', (head, turns, access, keys) => {
  const { words = '', decode } = messagesOf(turns).at(-1) ?? {};
  expect(decode?.(words)).toMatchObject({ head, access, keys });
});

it.each<[string, Turn[]]>([
  ['AMQP', [...AMQP, client('\x09'), server('\x01'), client(method(0, 10, 11, '\0ann\0sesame'))]],
  ['MQTT', [client(connect(5), '\0'), server('\x01'), client(packet(0xf0, 'sesame'))]],
  ['Kafka', [...KAFKA, client('\xff\xff\xff\xff'), server('\x01'), client(request(36, 0, 1, 'sesame'))]],
])('shows only sizes once the parser of %s has failed', (_, turns) => {
  expect(transcript(turns).at(-1)).toMatch(/^> \d+ bytes$/);
});

it.each<[string, Turn, string]>([
  ['PostgreSQL', client(sized(4, '\0\x03\0\0user\0ann\0\0').replace('\x0e', '\x12')), 'StartupMessage'],
  ['ZooKeeper', client(sized(4, `${'\0'.repeat(9)}\x01a${'\0'.repeat(33)}`)), '48 bytes'],
  ['Kafka', client(request(3, 0, 1, int(4, 0))), 'Metadata'],
])('tells %s from what begins alike', (_, turn, words) => {
  expect(transcript([turn])[0]).toContain(`> ${words}`);
});

it('begins a publish of AMQP at its method', () => {
  const one = publish(1, '', 'jobs') + content(1, 'x');
  const messages = messagesOf([...AMQP, client(one, one)]).slice(2);
  expect(messages.map(({ start }) => start)).toEqual([0, one.length]);
});

describe('a long message', () => {
  const long = 'x'.repeat(3 * MAX_MESSAGE_BYTES);

  it.each<[string, Turn[], string, string]>([
    [
      'basic.publish a xx',
      AMQP,
      publish(1, '', 'a') + content(1, long),
      publish(1, '', 'next') + content(1, ''),
    ],
    ['PUBLISH a xx', MQTT, packet(0x30, `\0\x01a${long}`), packet(0x30, '\0\x04next')],
    ['Produce a [0] k xx', KAFKA, produce(1, 1, 'a', 'k', 'xx', 3000), produce(2, 1, 'next')],
  ])('is complete at the limit, and its rest is skipped: %s', (words, before, bytes, next) => {
    const start = [...before, client(bytes.slice(0, MAX_MESSAGE_BYTES + 100))];
    expect(messagesOf(start).at(-1)?.words).toContain(words);
    const all = messagesOf([...start, client(bytes.slice(MAX_MESSAGE_BYTES + 100), next)]);
    expect(all).toHaveLength(messagesOf(start).length + 1);
    expect(all.at(-1)?.words).toContain('next');
  });
});

it('awaits only as many requests as it can remember, and pairs all of those', () => {
  const count = 30_000;
  const messages = messagesOf([
    ...AMQP,
    client(method(1, 85, 10, '\x01'), (publish(1, '', 'a') + content(1, '')).repeat(count)),
    server(method(1, 60, 80, `${int(8, count)}\x01`)),
  ]);
  const awaited = messages.filter(({ operation }) => operation === 'basic.publish').length;
  expect(awaited).toBeGreaterThan(10_000);
  expect(awaited).toBeLessThan(count);
  expect(messages.filter(({ request }) => request?.operation === 'basic.publish')).toHaveLength(awaited);
});

describe('WebSocket', () => {
  const binary = (text: string): string => `\x82${sized(1, text)}`;

  it('carries MQTT in messages of any size', () => {
    const bytes = connect(4) + packet(0x30, '\0\x01ahi');
    for (const parts of [[bytes], [...bytes]])
      expect(transcript([...WEBSOCKET, client(...parts.map(binary))]).slice(2)).toEqual([
        '> CONNECT MQTT 3.1.1 [REDACTED] {CONNECT}',
        '> PUBLISH a hi',
      ]);
  });

  it('keeps messages that only begin like MQTT', () => {
    const turns = [...WEBSOCKET, client(binary('\x10\x01'), binary('next'))];
    expect(transcript(turns).slice(2)).toEqual(['> 2 bytes', '> next']);
  });
});
