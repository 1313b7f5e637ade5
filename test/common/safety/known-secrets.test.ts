import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { KnownSecrets } from '#common/safety/known-secrets';

function knowing(...values: string[]): KnownSecrets {
  const secrets = new KnownSecrets();
  for (const value of values) secrets.learn(value, 'named');
  return secrets;
}

describe('a known value', () => {
  const value = 'Ot"t\'er+ü/4 1&\\x';

  it.each([
    ['as it is', value],
    ['in JSON', JSON.stringify(value).slice(1, -1)],
    ['in JSON within JSON', JSON.stringify(JSON.stringify(value).slice(1, -1)).slice(1, -1)],
    ['in JSON of ASCII', JSON.stringify(value).slice(1, -1).replace('ü', '\\u00fc').replace('/', '\\/')],
    ['in a URL', encodeURIComponent(value)],
    ['in a URL within a URL', encodeURIComponent(encodeURIComponent(value))],
    ['in a form', new URLSearchParams({ a: value }).toString().slice(2)],
    ['in SQL', value.replace("'", "''")],
    ['in a shell', value.replace("'", "'\\''")],
  ])('is masked %s', (_, written) => {
    expect(knowing(value).hide(`say ${written} twice`)).toBe('say [REDACTED] twice');
  });

  it('is masked where a quote cuts it short, and not where a text only begins alike', () => {
    const secrets = knowing('Invented-Otter-41');
    expect(secrets.hide('a Invented-Ot…')).toBe('a [REDACTED]…');
    expect(secrets.hide('a Invented-Otto')).toBe('a Invented-Otto');
  });

  it('is no part of a longer number', () => {
    expect(knowing('73920184').hide('73920184 at 1739201845')).toBe('[REDACTED] at 1739201845');
  });

  it('is found among any others that begin alike', async () => {
    const text = (maxLength: number) =>
      fc.string({ unit: fc.constantFrom('b', 'c'), maxLength, size: 'max' });
    const values = fc.array(
      text(5).map((end) => `bcbcbbcc${end}`),
      { minLength: 1, maxLength: 12 },
    );
    const property = fc.property(values, text(6), (known, end) => {
      const given = `bcbcbbcc${end}`;
      const longest = Math.max(
        0,
        ...known.filter((one) => given.startsWith(one)).map(({ length }) => length),
      );
      expect(
        knowing(...known)
          .find(given)
          .find(({ start }) => start === 0)?.end ?? 0,
      ).toBe(longest);
    });
    await fc.assert(property, { seed: 1, numRuns: 300 });
  });

  it('does not hide the rest of a longer secret from its name', () => {
    expect(knowing('Invented-Otter').mask('password=Invented-Otter-41')).toBe('password=[REDACTED]');
  });

  it('is forgotten among very many later ones, unless it is kept', () => {
    const secrets = knowing('Invented-Otter-41');
    secrets.learn('Invented-Heron-52', 'named', true);
    for (let i = 0; i <= 1_000; i++) secrets.learn(`t${i}-`.padEnd(4_000, 'xy'), 'named');
    expect(secrets.hide('Invented-Otter-41 Invented-Heron-52')).toBe('Invented-Otter-41 [REDACTED]');
  });
});

describe('a text', () => {
  it.each([
    ['{"password":"marmalade"}', 'marmalade'],
    ['postgres://app:p%40ss-word@db/shop', 'p@ss-word'],
    ['redis-cli -a marmalade ping', 'marmalade'],
    ['GET refresh_token:f3a9c2b1d7e64f08', 'f3a9c2b1d7e64f08'],
    ['access_token=0b5e7c1a-3f2d-4e8b-9a6c-1d2e3f4a5b6c', '0b5e7c1a-3f2d-4e8b-9a6c-1d2e3f4a5b6c'],
  ])('teaches its secret: %s', (text, value) => {
    const secrets = knowing();
    secrets.learnFrom(text);
    expect(secrets.hide(`got ${value}`)).toBe('got [REDACTED]');
  });

  it.each([
    ['password=hunter2', 'hunter2'],
    ['password=postgres', 'postgres'],
    ['password=password', 'password'],
    ['GET refresh_token:user:12345', 'user:12345'],
    ['Unexpected token: identifier', 'identifier'],
    ['{"credentials":"same-origin"}', 'same-origin'],
    ['password: process.env.DB_PASSWORD,', 'process.env.DB_PASSWORD'],
  ])('teaches no short value, name, id or word of a program: %s', (text, value) => {
    const secrets = knowing();
    secrets.learnFrom(text);
    expect(secrets.hide(`got ${value}`)).toBe(`got ${value}`);
  });
});

it('spares the name of a user, also one that is told later, unless it looks random', () => {
  const secrets = knowing('shopkeeper', 'f3a9c2b1d7e64f08a1b2');
  for (const name of ['shopkeeper', 'f3a9c2b1d7e64f08a1b2']) secrets.spare(name);
  expect(secrets.mask('shopkeeper f3a9c2b1d7e64f08a1b2 password=shopkeeper')).toBe(
    'shopkeeper [REDACTED] password=[REDACTED]',
  );
});
