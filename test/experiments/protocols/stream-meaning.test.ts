import { constants, zstdCompressSync } from 'node:zlib';
import { expect, it } from 'vitest';
import { dissect } from '#experiments/protocols/dissect';
import { MAX_MESSAGE_BYTES } from '#experiments/protocols/dissector';
import { sampleEvent } from '../events/sample-event.ts';
import { client, server, type Turn, transcript } from './conversation.ts';
import { CHUNKED, command } from './samples.ts';

const REPLICA = [client(command('PSYNC', 'id', '1')), server('+CONTINUE\r\n')];
const STREAM = [client('GET / HTTP/1.1\r\n\r\n'), server(CHUNKED, '\r\n2\r\n\0\0\r\n')];

it.each<[string, Turn[], string, string[], string]>([
  [
    'a replicated write',
    [...REPLICA, server(command('HSET', 'job:7', 'a', 'b'))],
    'write',
    ['job:7'],
    'HSET job:7',
  ],
  ['a replicated heartbeat', [...REPLICA, server(command('PING'))], 'none', [], 'PING'],
  ['an acknowledgment', [...REPLICA, client(command('REPLCONF', 'ACK', '9'))], 'none', [], 'REPLCONF'],
  ['a chunk without words', [...STREAM, server('2\r\n\0\0\r\n')], 'write', [], ''],
  ['a chunk with words', [...STREAM, server('9\r\n%k\0job:7\0\r\n')], 'write', ['job:7'], 'job:7'],
  ['a read of memcached', [client('gat 60 a b\r\n')], 'read', ['a', 'b'], 'gat 60 a'],
  ['the end of a quiet batch', [client('mn\r\n')], 'none', [], 'mn'],
  [
    'an answer in NATS',
    [server('INFO {}\r\nMSG _INBOX.x7 1 0\r\n\r\n')],
    'write',
    ['_INBOX.x7'],
    'MSG _INBOX',
  ],
])('says what %s does', (_, turns, access, keys, head) => {
  const dissector = dissect();
  const message = turns.flatMap((turn) => dissector.read(...turn)).at(-1);
  const { meaning } = sampleEvent(1, {
    from: 'a',
    to: 'b',
    words: message?.words ?? '',
    decode: message?.decode,
  });
  expect(meaning).toMatchObject({ access, keys, head });
});

it('finds the next line of a stream after a chunk that is too long', () => {
  const long = `{"a":"${'x'.repeat(2 * MAX_MESSAGE_BYTES)}"}\n`;
  const lines = transcript([...STREAM, server(`${long.length.toString(16)}\r\n${long}\r\n2\r\n{}\r\n`)]);
  expect(lines.slice(2).map((line) => line.slice(0, 10))).toEqual(['< {"a":"xx', '< {}']);
});

it.each([
  ['expands a thousandfold', Buffer.alloc(20_000_000, 'x')],
  ['is longer than a message', Buffer.from(Array.from({ length: 200_000 }, (_, i) => `x${i ** 2}`).join())],
])('decodes the start of a body in zstd that %s', (_, plain) => {
  const packed = zstdCompressSync(plain, { params: { [constants.ZSTD_c_compressionLevel]: 1 } });
  const head = `PUT / HTTP/1.1\r\nContent-Encoding: zstd\r\nContent-Length: ${packed.length}\r\n\r\n`;
  const [message] = dissect().read(...client(head, packed));
  expect(message?.words.slice(0, 35)).toBe(`PUT / HTTP/1.1 ${plain.toString('latin1', 0, 20)}`);
  expect(message?.words.length).toBeLessThan(MAX_MESSAGE_BYTES + 100);
});
