import { deflateSync, zstdCompressSync } from 'node:zlib';
import { Binary, BSONRegExp, Decimal128, type Document, ObjectId, serialize, Timestamp, UUID } from 'bson';
import { describe, expect, it } from 'vitest';
import { MAX_MESSAGE_BYTES } from '#experiments/protocols/dissector';
import { readDocument } from '#experiments/protocols/mongodb/documents';
import { client, server, split, type Turn, transcript } from './conversation.ts';
import { itIsWorded, meaningsOf } from './store-fuzzing.ts';

const [CHECKSUM, MORE_TO_COME] = [1, 2];
const ID = '0123456789abcdef01234567';
const lsid = { id: new UUID('00000000-0000-4000-8000-000000000001') };
const noise = { lsid, $clusterTime: { signature: { keyId: 1 } }, $db: 'shop' };

const integers = (...values: number[]): Buffer => Buffer.from(Int32Array.from(values).buffer);
const join = (...parts: (Uint8Array | string)[]): Buffer =>
  Buffer.concat(parts.map((part) => Buffer.from(part)));
const frame = (id: number, responseTo: number, opcode: number, content: Buffer): Buffer =>
  join(integers(16 + content.length, id, responseTo, opcode), content);
const sections = (body: Document, flags = 0, rest: Buffer = join()): Buffer =>
  join(integers(flags), '\0', serialize(body), rest);
const ask = (id: number, body: Document, flags?: number, rest?: Buffer): Turn =>
  client(frame(id, 0, 2013, sections({ ...body, ...noise }, flags, rest)));
const answer = (to: number, body: Document, flags?: number): Turn =>
  server(frame(to + 100, to, 2013, sections({ ok: 1, ...body, operationTime: 1 }, flags)));

function sequence(name: string, ...documents: Document[]): Buffer {
  const content = join(`${name}\0`, ...documents.map((document) => serialize(document)));
  return join('\x01', integers(4 + content.length), content);
}

function compressed(id: number, compressor: number, pack: (bytes: Buffer) => Buffer, body: Document): Turn {
  const content = sections(body);
  return client(
    frame(id, 0, 2012, join(integers(2013, content.length), Buffer.of(compressor), pack(content))),
  );
}

const VALUES = {
  _id: new ObjectId(ID),
  'a b': [2n ** 62n, Decimal128.fromString('1.10'), null, true, new Date(0), new Timestamp({ t: 1, i: 2 })],
  c: { d: new BSONRegExp('^a', 'i'), e: new Binary(Buffer.of(1, 2)), f: 'two\nlines' },
};

describe.each<[string, Turn[], string[]]>([
  [
    'a handshake and a login',
    [
      client(
        frame(
          1,
          0,
          2004,
          join(
            integers(0),
            'admin.$cmd\0',
            integers(0, -1),
            serialize({ isMaster: 1, speculativeAuthenticate: { payload: 'nonce' } }),
          ),
        ),
      ),
      server(
        frame(
          9,
          1,
          1,
          join(
            integers(0, 0, 0, 0, 1),
            serialize({ ismaster: true, speculativeAuthenticate: { payload: 'salt' }, ok: 1 }),
          ),
        ),
      ),
      ...[ask(2, { saslContinue: 1, payload: 'proof' }), answer(2, { payload: 'signature' })],
    ],
    [
      ...['> isMaster speculativeAuthenticate [REDACTED] {isMaster}', '< ok {ismaster: true} @isMaster'],
      ...['> saslContinue [REDACTED] {saslContinue}', '< ok [REDACTED] @saslContinue'],
    ],
  ],
  [
    'commands whose replies change places',
    [
      ask(1, { find: 'kinds', filter: {} }),
      ask(
        2,
        { insert: 'jobs', ordered: true },
        CHECKSUM,
        join(sequence('documents', { a: 1 }, { a: 2 }), '\0sum'),
      ),
      ask(3, { delete: 'jobs' }, MORE_TO_COME),
      answer(2, { n: 1, writeErrors: [{ code: 11_000, errmsg: 'duplicate' }] }),
      answer(1, { cursor: { firstBatch: [VALUES], id: 0n } }),
      ...[ask(4, { count: 'jobs' }), answer(4, { ok: 0, code: 11_601, errmsg: 'interrupted' })],
      ...[ask(5, { drop: 'jobs' }), answer(5, { ok: 0, code: 26, errmsg: 'ns not found' })],
      ...[ask(6, { collMod: 'jobs' }), answer(6, { ok: 0, code: 26, errmsg: 'ns not found' })],
    ],
    [
      ...[
        '> find kinds {filter: {}} {find}',
        '> insert jobs {documents: [{a: 1}, {a: 2}]} {insert}',
        '> delete jobs',
      ],
      '< ERROR 11000 duplicate {n: 1} (failed) @insert',
      '< {"a b": [4611686018427387904, 1.10, null, true, 1970-01-01T00:00:00.000Z, Timestamp(1, 2)], ' +
        `c: {d: /^a/i, e: Binary(2 bytes), f: "two\\nlines"}, _id: ObjectId(${ID})} (1 document) @find`,
      ...['> count jobs {count}', '< ERROR 11601 interrupted (rejected) @count'],
      ...['> drop jobs {drop}', '< ERROR 26 ns not found @drop'],
      ...['> collMod jobs {collMod}', '< ERROR 26 ns not found (failed) @collMod'],
    ],
  ],
  [
    'streams',
    [
      ask(1, { hello: 1, maxAwaitTimeMS: 10_000 }),
      ...[answer(1, { isWritablePrimary: true }, MORE_TO_COME), answer(101, { isWritablePrimary: false })],
      ...[
        ask(2, { find: 'log', tailable: true, awaitData: true }),
        answer(2, { cursor: { firstBatch: [], id: 71n } }),
      ],
      ...[
        ask(3, { getMore: 71n, collection: 'log' }),
        answer(3, { cursor: { nextBatch: [{ a: 1 }], id: 71n } }),
      ],
      ...[ask(4, { getMore: 71n, collection: 'log' }), answer(4, { ok: 0, code: 237, errmsg: 'killed' })],
      ...[ask(5, { getMore: 71n, collection: 'log' }), answer(5, { ok: 0, code: 136, errmsg: 'lost' })],
    ],
    [
      ...['> hello', '< hello ok {isWritablePrimary: true}', '< hello ok {isWritablePrimary: false}'],
      ...['> find log {tailable: true, awaitData: true} {find}', '< (0 documents) @find'],
      ...[
        '> getMore log',
        '< nextBatch log {a: 1} (1 document)',
        '> getMore log',
        '< nextBatch log ERROR 237 killed',
      ],
      ...['> getMore log', '< ERROR 136 lost (failed) @undefined'],
    ],
  ],
  [
    'compression',
    [
      compressed(1, 2, deflateSync, { count: 'zlib' }),
      compressed(2, 3, zstdCompressSync, { count: 'zstd' }),
      ...[compressed(3, 1, (bytes) => bytes, { count: 'snappy' }), answer(3, { n: 4, values: ['hidden'] })],
    ],
    [
      '> count zlib {count}',
      '> count zstd {count}',
      '> OP_COMPRESSED snappy {OP_COMPRESSED}',
      '< {n: 4} [REDACTED] @OP_COMPRESSED',
    ],
  ],
])('%s', (_, turns, lines) => itIsWorded(turns, lines));

it('tells what commands read and write', () => {
  const meanings = meaningsOf([
    ask(1, { ping: 1 }),
    ask(2, { aggregate: 'a', pipeline: [{ $lookup: { from: 'b' } }] }),
    ask(3, { aggregate: 'a', pipeline: [{ $merge: { into: { db: 'shop', coll: 'c' } } }] }),
    ask(4, { findAndModify: 'a', query: { n: 1 } }),
    ask(5, { bulkWrite: 1 }, 0, sequence('nsInfo', { ns: 'shop.a.b' })),
  ]);
  expect(meanings.map((meaning) => `${meaning?.access} ${meaning?.head} [${meaning?.keys}]`)).toEqual([
    ...['none ping []', 'read aggregate a [a,b]', 'write aggregate a [c,a]'],
    ...['write findAndModify a [a]', 'write bulkWrite [a.b]'],
  ]);
});

it('commits what a transaction has changed on other connections', () => {
  const within = (txnNumber: bigint, body: Document): Turn =>
    ask(1, { ...body, txnNumber, autocommit: false });
  meaningsOf([
    within(1n, { insert: 'old' }),
    within(2n, { find: 'read' }),
    within(2n, { update: 'coupons' }),
  ]);
  expect(meaningsOf([within(2n, { commitTransaction: 1 })])).toMatchObject([
    { access: 'write', keys: ['coupons'] },
  ]);
});

it('masks the later batches of a secret on other connections', () => {
  transcript([
    ask(1, { find: 'users', projection: { p: '$password' } }),
    answer(1, { cursor: { firstBatch: [], id: 5n } }),
  ]);
  transcript([ask(1, { find: 'users' }), answer(1, { cursor: { firstBatch: [], id: 6n } })]);
  const batchOf = (id: bigint): string | undefined =>
    transcript([
      ask(1, { getMore: id, collection: 'users' }),
      answer(1, { cursor: { nextBatch: [{ p: 'x' }] } }),
    ])[1];
  expect([batchOf(5n), batchOf(6n)]).toEqual([
    '< [REDACTED] (1 document) @getMore',
    '< {p: "x"} (1 document) @getMore',
  ]);
});

it('masks the batches of a cursor whose id it has not seen, if that may be a secret', () => {
  transcript([
    ask(1, { find: 'both', projection: { p: '$password' } }),
    ask(2, { find: 'both' }),
    ask(3, { find: 'plain' }),
  ]);
  const batchOf = (collection: string): string | undefined =>
    transcript([ask(1, { getMore: 99n, collection }), answer(1, { cursor: { nextBatch: [{ p: 'x' }] } })])[1];
  expect(['both', 'unseen', 'plain'].map((collection) => batchOf(collection)?.includes('"x"'))).toEqual([
    false,
    false,
    true,
  ]);
});

it('reads every start of a document', () => {
  const bytes = Buffer.from(serialize({ first: 1, nested: [VALUES], last: 'text' }));
  const starts = Array.from({ length: bytes.length }, (_, end) => readDocument(bytes.subarray(0, end)));
  expect(starts.slice(15).every((start) => start.first === 1)).toBe(true);
  expect(starts.at(-4)).toMatchObject({ nested: [{ c: { f: 'two\nlines' } }], last: 'te' });
});

it('words the start of a long message, and counts no documents in it', () => {
  const text = 'x'.repeat(3 * MAX_MESSAGE_BYTES);
  const bomb = compressed(2, 2, deflateSync, { insert: 'big', documents: [{ text: text.repeat(40) }] });
  const turns = [
    ask(1, { find: 'big' }),
    answer(1, { cursor: { firstBatch: [{ text }, {}] } }),
    bomb,
    ask(3, { ping: 1 }),
  ];
  const lines = transcript(turns);
  expect(lines.map((line) => line.replace(/x{60000,}/, 'x'))).toEqual([
    ...[
      '> find big {find}',
      '< {text: "x"} @find',
      '> insert big {documents: [{text: "x"}]} {insert}',
      '> ping {ping}',
    ],
  ]);
  expect(transcript(split(turns, [1_000, 1, 77]))).toEqual(lines);
});

it('shows only sizes after bytes that it cannot read', () => {
  const turns = [ask(1, { ping: 1 }), client(frame(2, 0, 2002, join('some unknown words')))];
  expect(transcript(turns)).toEqual(['> ping {ping}', '> 34 bytes']);
});
