// What the decoders say that messages read and write.
import { hash } from 'node:crypto';
import { describe, expect, it } from 'vitest';
import type { Event } from '#experiments/events/event';
import { shareKey } from '#experiments/events/keys';
import { BRIEF_CHARS } from '#experiments/events/meaning';
import { namerFrom } from '#experiments/events/names';
import { sqlDecoder, tablesIn } from '#experiments/events/sql-meaning';
import { testOf } from '#experiments/faults/matcher';
import { dissect } from '#experiments/protocols/dissect';
import { sampleEvent } from './sample-event.ts';

function sent(...chunks: (string | Buffer)[]): Event {
  const dissector = dissect();
  const { words, decode } = chunks.flatMap((chunk) => dissector.read('client', Buffer.from(chunk))).at(-1);
  return sampleEvent(1, { from: 'app', to: 'db', words, decode });
}

const http = (line: string, body = '') =>
  sent(`${line} HTTP/1.1\r\nContent-Length: ${body.length}\r\n\r\n${body}`);
const resp = (...commands: string[][]) =>
  sent(
    ...commands.map(
      (items) => `*${items.length}\r\n${items.map((item) => `$${item.length}\r\n${item}\r\n`).join('')}`,
    ),
  );
const redis = (line: string) => resp(...line.split('; ').map((command) => command.split(' ')));
const query = (text: string) =>
  Buffer.from(`Q\0\0\0${String.fromCharCode(text.length + 5)}${text}\0`, 'latin1');
const sql = (...statements: string[]) =>
  sent(Buffer.from('\0\0\0\x09\0\x03\0\0\0'), ...statements.map(query));

describe('a decoder', () => {
  it.each([
    [
      http('PUT /api/v1/tasks/lint/owner', '{"agent":"ada"}'),
      'write',
      ['/tasks/lint'],
      'PUT /api/v1/tasks/lint/owner',
    ],
    [http('GET /orders?order_id=A7'), 'read', ['/orders', 'A7'], 'GET /orders'],
    [http('GET /api/health'), 'none', [], 'GET /api/health'],
    [redis('hget job:7 status'), 'read', ['job:7'], 'hget job:7'],
    [redis('MSET a 1 b 2'), 'write', ['a', 'b'], 'MSET a'],
    [
      redis('XREADGROUP GROUP g c STREAMS orders >'),
      'write',
      ['orders'],
      'XREADGROUP GROUP g c STREAMS orders',
    ],
    [redis('MULTI; SET a 1; INCR b; EXEC'), 'write', ['a', 'b'], 'EXEC'],
    [sql('UPDATE OR IGNORE stock SET n = 1'), 'write', ['stock'], 'UPDATE OR IGNORE stock'],
    [
      sql('UPDATE LOW_PRIORITY IGNORE a, b SET x = 1, y = 2'),
      'write',
      ['a', 'b'],
      'UPDATE LOW_PRIORITY IGNORE a',
    ],
    [sql('SELECT 2 FROM orders o, stock s WHERE a'), 'read', ['orders', 'stock'], 'SELECT 2 FROM orders'],
    [sql('SELECT 2 FROM a AS x,shop."B", unnest(c) ORDER BY d, e'), 'read', ['a', 'b'], 'SELECT 2 FROM a'],
    [sql('SELECT 2 FROM a ORDER BY d, e'), 'read', ['a'], 'SELECT 2 FROM a'],
    [sql('SELECT 2 FROM a WHERE b IS DISTINCT FROM c'), 'read', ['a'], 'SELECT 2 FROM a'],
    [sql('DELETE FROM a USING b x WHERE a.id = x.id'), 'write', ['a', 'b'], 'DELETE FROM a'],
    [sql('TRUNCATE jobs, locks'), 'write', ['jobs', 'locks'], 'TRUNCATE jobs'],
    [redis('AUTH Zq7sample9Value3'), 'none', [], 'AUTH'],
    [
      sql('SELECT n FROM public."Stock" WHERE id = 1 FOR UPDATE'),
      'read',
      ['stock'],
      'SELECT n FROM public."Stock"',
    ],
    [
      sql('WITH d AS (DELETE FROM jobs RETURNING 1) SELECT 2'),
      'write',
      ['jobs'],
      'WITH d AS (DELETE FROM jobs',
    ],
    [sql('BEGIN', 'SELECT 1 FROM a', 'INSERT INTO users VALUES (1)', 'COMMIT'), 'write', ['users'], 'COMMIT'],
    [sql('SELECT 1'), 'none', [], 'SELECT 1'],
    [sent('signup ann now\n'), 'write', ['ann'], 'signup ann'],
    [sent('health\n'), 'none', [], 'health'],
  ])('gives the access, the keys and the head of message %#', ({ meaning, text }, access, keys, head) => {
    expect(meaning).toMatchObject({ access, keys, head });
    expect(text).toContain(head);
  });
});

it('a path shares its key with those below it, and not with its neighbors', () => {
  const shares = (a: string, b: string) => shareKey(http(a).meaning.keys, http(b).meaning.keys);
  expect(
    ['GET /tasks', 'GET /tasks/lint', 'GET /tasks/docs', 'GET /tasksets'].map((line) =>
      shares(line, 'PUT /tasks/lint/owner'),
    ),
  ).toEqual([true, true, false, false]);
});

it.each([
  [http('PUT /orders/71/state'), http('PUT /orders/72/state'), 'PUT /orders/'],
  [http('PUT /tasks/lint'), http('PUT /tasks/lint'), 'PUT /tasks/lint'],
  [redis('SET sess:abc 1'), redis('SET sess:xyz 1'), 'SET sess:'],
  [redis('GET t:1700000000123'), redis('GET t:1700000000123'), 'GET t:'],
])('an event is named by the start that another run shares: %#', (event, other, name) => {
  expect(namerFrom([other])(event)).toBe(name);
});

describe('a script', () => {
  const [TAKE, PLAIN] = ['--[[\n  Take the next job. It is locked.\n]]\nreturn 1', 'return 2'];
  const [take, plain] = [TAKE, PLAIN].map((source) => hash('sha1', source));
  const call = (verb: string, script: string) => [verb, script, '2', 'wait', 'active', 'ann'];

  it('is named by its comment, if any, and by its hash, however it is sent', () => {
    const events = [
      resp(call('EVAL', TAKE)),
      resp(call('EVAL', TAKE), call('evalsha', take)),
      resp(['SCRIPT', 'LOAD', TAKE], call('EVALSHA', take)),
      resp(call('EVAL', PLAIN)),
      resp(call('EVALSHA', plain)),
    ];
    const [comment, short] = ['Take the next job', plain.slice(0, 8)];
    expect(events.map((event) => [namerFrom([event])(event), event.meaning.brief()])).toEqual([
      ...['EVAL', 'evalsha', 'EVALSHA'].map((verb) => [
        `script: ${comment} (${take.slice(0, 8)})`,
        `${verb} "${comment}" ${take.slice(0, 8)}… 2 wait active ann`,
      ]),
      ...['EVAL', 'EVALSHA'].map((verb) => [`script: ${short}`, `${verb} ${short}… 2 wait active ann`]),
    ]);
  });

  it.each(['-- Copyright 2024 Acme Inc. MIT', '--[[ Part of Acme ]]', '-- Built at 1700000000 by Acme'])(
    'shares no name with another that begins with %s',
    (comment) => {
      const events = [1, 2].map((n) => resp(call('EVAL', `${comment}\nreturn ${n}`)));
      const found = events.map(namerFrom(events)).map((on) => events.map(testOf({ on })));
      expect(found).toEqual([
        [true, false],
        [false, true],
      ]);
    },
  );

  it('keeps its hash in its name if another run sends its source on another connection', () => {
    const [sent, called] = [resp(call('EVAL', TAKE)), resp(call('EVALSHA', take))];
    for (const on of [namerFrom([sent])(called), namerFrom([called])(sent)]) {
      expect(on).toContain(take.slice(0, 8));
      expect([sent, called].map(testOf({ on }))).toEqual([true, true]);
    }
  });

  it('is found by either name, and no other with the same keys is', () => {
    const events = [
      resp(call('EVAL', TAKE)),
      resp(call('EVAL', TAKE), call('EVALSHA', take)),
      resp(call('EVALSHA', take)),
      resp(call('EVAL', PLAIN)),
    ];
    for (const on of ['script: Take the next job', `script: ${take.slice(0, 8)}`])
      expect(events.map(testOf({ on }))).toEqual([true, true, true, false]);
  });
});

it.each([
  ['SELECT * FROM orders o JOIN a ON a.id = o.id, stock s', 'orders a stock'],
  ['SELECT * FROM orders JOIN a USING (b, c), stock ORDER BY d, e', 'orders a stock'],
  ['SELECT * FROM (SELECT b, c FROM a) x, stock s', 'a stock'],
  ['SELECT * FROM unnest(x, y) u, stock s, LATERAL (SELECT 1) z', 'unnest stock'],
  ['SELECT extract(epoch from updated_at), b FROM stock', 'stock'],
  ['SELECT substring(a FROM b), trim(BOTH f(c) FROM d) FROM stock', 'stock'],
  ['SELECT extract(day FROM (SELECT b FROM a)), "c(" FROM stock', 'a stock'],
  // What is left of `SELECT a, 'b' FROM stock`.
  ['SELECT a, FROM stock', 'stock'],
  ['SELECT DISTINCT ON (a) a, b FROM stock WINDOW v AS (), w AS ()', 'stock'],
  ['INSERT INTO a SELECT b FROM stock ON DUPLICATE KEY UPDATE c = 1, d = 2', 'a stock'],
  ['CREATE TABLE stock (a int REFERENCES b ON UPDATE CASCADE, c int)', 'stock'],
  ['DROP TABLE IF EXISTS a, stock; ALTER TABLE b ADD c int, ADD d int', 'a stock b'],
])('the tables of %s are %s', (code, tables) => {
  expect(tablesIn(code).join(' ')).toBe(tables);
});

describe('a long statement', () => {
  const joins = (count: number) =>
    Array.from({ length: count }, (_, i) => `LEFT JOIN shipping_address_${i} ON a${i}.id = jobs.id`).join(
      ' ',
    );
  const list = (word: string) => Array.from({ length: 9 }, (_, i) => `"jobs"."${word}_${i}"`).join(', ');

  it.each([
    [
      `SELECT ${list('column')} FROM "jobs" WHERE "state" = 'new' FOR UPDATE`,
      /^SELECT .*… FROM jobs WHERE state = 'new' FOR UPDATE$/,
    ],
    [
      `/* ${'x'.repeat(99)} */ update jobs set ${list('a')} where id = 7 returning ${list('b')}`,
      /^update jobs set .*… where id = 7 returning/,
    ],
    [
      `INSERT INTO jobs (${list('a')}) VALUES (${list('b')}) ON CONFLICT DO NOTHING`,
      /^INSERT INTO jobs \(.*VALUES .* ON CONFLICT DO NOTHING$/,
    ],
    [
      `DELETE FROM jobs WHERE id IN (SELECT ${list('a')} FROM done WHERE n > 1)`,
      /^DELETE FROM jobs WHERE id IN \(SELECT .*FROM done WHERE n > 1\)$/,
    ],
    [
      `SELECT jobs.n FROM jobs ${joins(3)} WHERE jobs.id = 7`,
      /^SELECT … FROM jobs .*_0 .*_1 .*_2 .*… WHERE jobs.id = 7$/,
    ],
    [
      `SELECT ${list('a')} FROM jobs ${joins(9)} WHERE jobs.id = 7`,
      /^SELECT … FROM jobs … WHERE jobs.id = 7$/,
    ],
    [
      `WITH x AS (SELECT 1 FROM a ${joins(9)} WHERE b) UPDATE jobs SET n = 1 WHERE id IN (${list('a')}, ${list('b')})`,
      /^WITH … UPDATE jobs … WHERE id IN \(jobs.a_0, .*…$/,
    ],
    [
      `SELECT ${list('a')}, extract(epoch from at), count(*) FILTER (WHERE b) FROM jobs WHERE id = 7`,
      /^SELECT [^(]*… FROM jobs WHERE id = 7$/,
    ],
    [
      `UPDATE jobs SET ${list('a')}, b = 'left where it\\'s from, for now', c = $$ from d $$ WHERE id = 7`,
      /^UPDATE jobs SET [^']*… WHERE id = 7$/,
    ],
  ])('keeps its verb, its table and its condition: %#', (statement, short) => {
    const brief = sqlDecoder()('SELECT', statement, () => 'db')(statement).brief();
    expect(brief).toMatch(short);
    expect(brief.length).toBeLessThanOrEqual(BRIEF_CHARS);
  });
});

describe('a name', () => {
  const columns = Array.from({ length: 12 }, (_, i) => `"u"."column_${'abcdefghijkl'[i]}"`).join(', ');
  const select = (table: string) => sql(`SELECT ${columns} FROM "${table}" u`);

  it.each([
    [
      select('users'),
      select('users'),
      'SELECT ... users',
      [sql('DELETE FROM "users"'), select('users_roles')],
    ],
    [select('users_a1'), select('users_b2'), 'SELECT ... users_', [sql('DELETE FROM "users_a1"')]],
    [select('a1'), select('b2'), 'SELECT', [sql('DELETE FROM "a1"')]],
    [
      redis('multi; set job:7 a; exec'),
      redis('multi; set job:8 a; exec'),
      'exec ... job:',
      [redis('multi; set mail:7 a; exec'), redis('set job:7 executed')],
    ],
    [
      sql('BEGIN', 'UPDATE stock SET n = 1', 'COMMIT'),
      sql('BEGIN', 'UPDATE stock SET n = 2', 'COMMIT'),
      'COMMIT ... stock',
      [sql('BEGIN', 'UPDATE orders SET n = 1', 'COMMIT')],
    ],
  ])('has the operation and its key, and fits no unrelated message: %#', (event, other, name, unrelated) => {
    expect(namerFrom([other])(event)).toBe(name);
    const fits = (one: Event) => testOf({ on: name })(one);
    expect([fits(event), fits(other), unrelated.some(fits)]).toEqual([true, true, false]);
  });
});
