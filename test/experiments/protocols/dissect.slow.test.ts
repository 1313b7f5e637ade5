import { gzipSync } from 'node:zlib';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { dissect } from '#experiments/protocols/dissect';
import { MAX_MESSAGE_BYTES } from '#experiments/protocols/dissector';
import { client, server, split, type Turn, transcript } from './conversation.ts';
import { CHUNKED, command, frame, PREFACE, pg, READY, SAMPLES, STARTUP, WEBSOCKET } from './samples.ts';
import { STREAM_SAMPLES } from './stream-samples.ts';

const SEED = 20_270_108;
const chunkSizes = fc.array(fc.integer({ min: 1, max: 60 }), { minLength: 1 });

describe.each(Object.entries({ ...SAMPLES, ...STREAM_SAMPLES }))('%s', (_, { turns, lines }) => {
  it('is worded', () => {
    expect(transcript(turns)).toEqual(lines);
  });

  it('is worded the same in any chunks', async () => {
    const property = fc.property(chunkSizes, (sizes) => {
      expect(transcript(split(turns, sizes))).toEqual(lines);
    });
    await fc.assert(property, { seed: SEED, examples: [[[1]]] });
  });

  it('can be damaged or followed by random bytes without an exception', async () => {
    const changes = fc.array(fc.tuple(fc.nat(), fc.nat(), fc.nat(255)), { maxLength: 4 });
    const property = fc.property(changes, fc.uint8Array(), chunkSizes, (edits, noise, sizes) => {
      const damaged = turns.map(([side, bytes]): Turn => [side, Buffer.from(bytes)]);
      for (const [turn, at, byte] of edits) {
        const bytes = damaged[turn % damaged.length]?.[1];
        bytes?.writeUInt8(byte, at % bytes.length);
      }
      damaged.push(client(Buffer.from(noise)), server(Buffer.from(noise)));
      expect(() => transcript(split(damaged, sizes))).not.toThrow();
    });
    await fc.assert(property, { seed: SEED, numRuns: 200 });
  });
});

it.each([
  ['CLIENT', "ERR unknown subcommand 'SETINFO'", ''],
  ['HELLO', 'NOPROTO unsupported protocol version', ''],
  ['EVALSHA', 'NOSCRIPT No matching script', ' (rejected)'],
  ['GET', 'MOVED 3999 127.0.0.1:6381', ' (rejected)'],
  ['XGROUP', 'BUSYGROUP Consumer Group name already exists', ' (rejected)'],
  ['HELLO', 'WRONGPASS invalid username-password pair', ' (failed)'],
  ['CLIENT', 'ERR No such client', ' (failed)'],
  ['NOPE', "ERR unknown command 'NOPE'", ' (failed)'],
])('words the reply of Redis to %s as %s%s', (name, error, outcome) => {
  const turns = [client(`*1\r\n$${name.length}\r\n${name}\r\n`), server(`-${error}\r\n`)];
  expect(transcript(turns).at(-1)).toBe(`< ${error}${outcome} @${name}`);
});

describe('chunks', () => {
  it('are made of random bytes without an exception', async () => {
    const turns = fc.array(fc.tuple(fc.boolean(), fc.uint8Array({ size: 'medium' })));
    const property = fc.property(turns, (all) => {
      expect(() =>
        transcript(all.map(([isClient, bytes]) => (isClient ? client : server)(Buffer.from(bytes)))),
      ).not.toThrow();
    });
    await fc.assert(property, { seed: SEED, numRuns: 500 });
  });

  it.each<[string, Turn[], string[]]>([
    [
      'printable words',
      [client('\x01\xffget\0x\0key7'), server('\0\x09')],
      ['> 12 bytes get key7', '< 2 bytes'],
    ],
    ['only the size of TLS', [client('\x16\x03\x01example'), server('words')], ['> 10 bytes', '< 5 bytes']],
    [
      'TLS after an SSLRequest',
      [client('\0\0\0\x08\x04\xd2\x16\x2f'), server('S'), client('\x16\x03\x01example')],
      ['> SSLRequest {SSLRequest}', '< S @SSLRequest', '> 10 bytes'],
    ],
    ['TLS after a greeting', [server('INFO {}\r\n'), client('\x16\x03\x01name')], ['< INFO {}', '> 7 bytes']],
    [
      'the rest after a parser fails, without a password',
      [client(command('PING'), '*1\r\n?what\r\n'), server('+PONG\r\n'), client(command('AUTH', 'pw'))],
      ['> PING {PING}', '> 11 bytes *1 ?what', '< 7 bytes +PONG', '> 22 bytes *2 $4 AUTH [REDACTED]'],
    ],
    ['text without a line end', [client('hello'), server('yes')], ['< 3 bytes yes', '> 5 bytes hello']],
    [
      'the words of AMQP 1.0 after its login',
      [
        client('AMQP\x03\x01\0\0'),
        server('\x01PLAIN'),
        client('\0ann\0pw'),
        server('\x01'),
        client('\0queue'),
      ],
      ['> 8 bytes AMQP', '< 6 bytes PLAIN', '> 7 bytes [REDACTED]', '< 1 byte', '> 6 bytes queue'],
    ],
    ['a word that only ends like a mechanism', [client('\x03EXPLAIN it')], ['> 11 bytes EXPLAIN it']],
  ])('give %s', (_, turns, lines) => {
    expect(transcript(turns)).toEqual(lines);
  });
});

describe('the start of a message', () => {
  it('is its offset in the chunk, or 0 if it began earlier', () => {
    const dissector = dissect();
    const starts = (text: string): number[] =>
      dissector.read('client', Buffer.from(text)).map(({ start }) => start);
    expect(starts('*1')).toEqual([]);
    expect(starts(`\r\n$1\r\na\r\n${command('b')}*1\r\n`)).toEqual([0, 9]);
    expect([dissector.isInMessage('client'), dissector.isInMessage('server')]).toEqual([true, false]);
    expect(starts(`$1\r\nc\r\n${command('d')}`)).toEqual([0, 7]);
    expect(dissector.isInMessage('client')).toBe(false);
  });

  it('is the first of its adjacent frames in HTTP/2', () => {
    const request = (id: number): string => frame(1, 4, id, '\x83\x84') + frame(0, 1, id, 'a');
    const messages = dissect().read(...client(PREFACE, frame(4, 0, 0), request(1), request(3)));
    expect(messages.map(({ start }) => start)).toEqual([33, 54]);
  });
});

describe('a long message', () => {
  const long = 'x'.repeat(3 * MAX_MESSAGE_BYTES);

  it.each<[string, Turn[], Turn, string, string]>([
    [
      'HTTP',
      [],
      client(`PUT / HTTP/1.1\r\nContent-Length: ${long.length}\r\n\r\n`, long),
      'GET /next HTTP/1.1\r\n\r\n',
      'PUT / HTTP/1.1 xx',
    ],
    [
      'chunked HTTP',
      [client('GET / HTTP/1.1\r\n\r\n')],
      server(CHUNKED, 'Content-Type: text/html\r\n\r\n', '2\r\nxx\r\n'.repeat(30_000), '0\r\n\r\n'),
      'HTTP/1.1 204 next\r\n\r\n',
      'OK xx',
    ],
    ['WebSocket', WEBSOCKET, server('\x81\x7f\0\0\0\0\0\x03\0\0', long), '\x81\x04next', 'xx'],
    [
      'HTTP/2',
      [client(PREFACE)],
      client(frame(1, 4, 1, '\x83\x84'), frame(0, 1, 1, long)),
      frame(1, 5, 3, '\x82\x04\x05/next'),
      'HTTP/2 xx',
    ],
    ['RESP', [], client(command('SET', 'k', long, 'EX', '1')), command('next'), 'SET k xx'],
    ['PostgreSQL', [STARTUP, server(READY)], client(pg('Q', long)), pg('Q', 'next\0'), 'xx'],
    ['lines', [client('say\n')], client(long, '\n'), 'next\n', 'xx'],
  ])('of %s is complete at the limit, and its rest is skipped', (_, before, [side, bytes], next, words) => {
    const dissector = dissect();
    for (const turn of before) dissector.read(...turn);
    const limit = MAX_MESSAGE_BYTES + 100;
    const [first, ...others] = dissector.read(side, bytes.subarray(0, limit));
    expect(first?.words).toContain(words);
    expect(first?.words.length).toBeLessThan(limit);
    expect([...others, ...dissector.read(side, bytes.subarray(limit))]).toEqual([]);
    const after = dissector.read(side, Buffer.from(next, 'latin1'));
    expect(after.map((message) => message.words)).toEqual([expect.stringContaining('next')]);
    const turns: Turn[] = [...before, [side, bytes]];
    expect(transcript(split(turns, [1000, 1, 77]))).toEqual(transcript(turns));
  });

  it('is decompressed only in part', () => {
    const zipped = gzipSync(Buffer.alloc(20_000_000, 'x'));
    const head = `PUT / HTTP/1.1\r\nContent-Encoding: gzip\r\nContent-Length: ${zipped.length}\r\n\r\n`;
    const [message] = dissect().read(...client(head, zipped));
    expect(message?.words).toContain('HTTP/1.1 xxx');
    expect(message?.words.length).toBeLessThan(MAX_MESSAGE_BYTES + 100);
  });
});

describe('too many unanswered requests', () => {
  it('lose the oldest, and the replies to the others still find theirs', () => {
    const dissector = dissect();
    const count = 100_000;
    const requests = dissector.read(...client(command('PING').repeat(count)));
    const replies = dissector.read(...server('+PONG\r\n'.repeat(count)));
    expect(replies[0]?.request).toBeUndefined();
    expect(replies[count - 1]?.request).toBe(requests[count - 1]);
  });
});
