// What the decoders say that messages read and write.
import { describe, expect, it } from 'vitest';
import { Event } from '#experiments/events/event';
import { shareKey } from '#experiments/events/keys';
import { namerFrom } from '#experiments/events/names';
import { containing, hasWords } from '#experiments/faults/matcher';
import { dissect } from '#experiments/taps/protocols/dissect';

function sent(...chunks: (string | Buffer)[]): Event {
  const dissector = dissect();
  const { words, decode } = chunks.flatMap((chunk) => dissector.read('client', Buffer.from(chunk))).at(-1);
  return new Event(1, { from: 'app', to: 'db', words, decode });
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
    [
      resp(['EVAL', 'return redis.call("get", KEYS[1])', '1', 'lock:a', 'ann']),
      'write',
      ['lock:a'],
      '1 lock:a',
    ],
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
    [
      redis('evalsha 0a 2 wait active'),
      redis('eval x 2 wait active'),
      'wait active',
      [redis('lpush wait 1')],
    ],
  ])('has the operation and its key, and fits no unrelated message: %#', (event, other, name, unrelated) => {
    expect(namerFrom([other])(event)).toBe(name);
    const fits = (one: Event) => hasWords(one, containing(name));
    expect([fits(event), fits(other), unrelated.some(fits)]).toEqual([true, true, false]);
  });
});
