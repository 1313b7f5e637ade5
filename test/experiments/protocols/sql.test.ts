import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { binaryValue } from '#experiments/protocols/postgres/values';
import { errorWords, namesSecret } from '#experiments/protocols/secrets';
import { statementReader } from '#experiments/protocols/sql';

const SECRET = 'Zq7sample';
const last = (dialect, ...texts: string[]) =>
  texts
    .map((text) => Buffer.from(text))
    .map(statementReader(dialect))
    .at(-1);

describe('a statement', () => {
  it.each([
    ['postgres', '-- name: GetOrder :one\nselect 1', 'SELECT'],
    ['postgres', '/* update */ /* from x */ (SELECT 1)', 'SELECT'],
    ['postgres', '/* a /* nested */ delete */ INSERT INTO t DEFAULT VALUES', 'INSERT'],
    ['mysql', '# delete it\nUPDATE t SET a = 1', 'UPDATE'],
    ['postgres', '-- only a comment', undefined],
  ])('of %s has its operation after its comments: %j', (dialect, text, operation) => {
    expect(last(dialect, text).operation).toBe(operation);
  });

  it.each([
    ['postgres', [`UPDATE u SET password = E'a\\'${SECRET}' WHERE id = 1`]],
    ['postgres', [`UPDATE u SET password = $x$it's ${SECRET}$x$ WHERE id = 1`]],
    ['postgres', [`UPDATE u SET "apiKey" = 'a''${SECRET}' WHERE id = 1`]],
    ['postgres', [`UPDATE s SET value = '${SECRET}' WHERE name = 'smtp.password' AND id = 1`]],
    ['postgres', ['PREPARE p AS UPDATE u SET token = $1', `EXECUTE p('${SECRET}') -- id = 1`]],
    ['mysql', [`UPDATE u SET secret = "a\\"${SECRET}" WHERE id = 1`]],
    ['mysql', [`CREATE USER a IDENTIFIED BY '${SECRET}' # id = 1`]],
  ])('of %s that names a secret has its strings masked: %j', (dialect, texts) => {
    const { words, isSecret } = last(dialect, ...texts);
    expect([isSecret, words.includes(SECRET), words.endsWith('id = 1')]).toEqual([true, false, true]);
  });

  it('that names none keeps its words', () => {
    const text = "UPDATE u SET token_count = 3, name = 'ann' -- not the password";
    expect(last('postgres', text)).toMatchObject({ words: text, isSecret: false });
  });

  it('may be any text', async () => {
    const parts = fc.constantFrom("'", '"', '\\', '--', '\n', '/*', '*/', '$a$', 'E', ' password ', '`', '#');
    const property = fc.property(fc.constantFrom('postgres', 'mysql'), fc.array(parts), (dialect, texts) => {
      expect(last(dialect, texts.join('')).words.length).toBeLessThan(20 * (texts.length + 1));
    });
    await fc.assert(property, { seed: 1, numRuns: 500 });
  });
});

it.each([
  ['refresh_token:user:42', true],
  ['/v1/kv/db/password', true],
  ['app.secret.rotated', true],
  ['user:7:jwt', true],
  ['/secrets/db', true],
  ['{token}:42', true],
  ['token_42', true],
  ['usage:tokens', false],
  ['tokenizer:7', false],
  ['stats:token_count', false],
])('each part of %s counts as a name: %s', (name, expected) => {
  expect(namesSecret(name)).toBe(expected);
});

it('an error ends before the values that it quotes, if a secret may be among them', () => {
  expect(errorWords(true, `invalid input syntax: "${SECRET}"`)).toBe('invalid input syntax [REDACTED]');
  expect(errorWords(false, `Key (api_key)=(${SECRET}) already exists.`)).toBe('Key [REDACTED]');
  expect(errorWords(false, 'Key (id)=(7) already exists.')).toBe('Key (id)=(7) already exists.');
});

it('a binary value of PostgreSQL may be any bytes', async () => {
  const types = fc.constantFrom(0, 16, 20, 700, 869, 1007, 1082, 1083, 1184, 1186, 1231, 1700, 2950, 3802);
  const property = fc.property(types, fc.uint8Array({ maxLength: 40 }), (type, bytes) => {
    expect(binaryValue(type, Buffer.from(bytes)).length).toBeLessThan(1_000);
  });
  await fc.assert(property, { seed: 1, numRuns: 5_000 });
});
