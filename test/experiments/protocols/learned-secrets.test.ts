// What one message teaches the rest of a run about secrets.
import { beforeEach, describe, expect, it } from 'vitest';
import { beginLearning, runSecrets } from '#experiments/events/run-secrets';
import { dissect } from '#experiments/protocols/dissect';
import { bindValues, statementReader } from '#experiments/protocols/sql';
import { sampleEvent } from '../events/sample-event.ts';
import { client, server, type Turn } from './conversation.ts';
import { command, pg, READY, STARTUP } from './samples.ts';

const SECRET = 'Invented-Otter-41';
/** It looks as random as a secret does. */
const ID = 'ord_8fK3aZ9c2B1d';

beforeEach(() => beginLearning({})());

const learned = (): string[] => [SECRET, ID].filter((value) => runSecrets().hide(value) !== value);

function words(...turns: Turn[]): string[] {
  const dissector = dissect();
  return turns.flatMap(([side, bytes]) => dissector.read(side, bytes).map((message) => message.words));
}

/** Runs each statement on a connection of its own. @returns whether the values of the last are masked */
function execute(dialect, statements: string[], parameters: string[] = []): boolean {
  const read = statements.map((text) => statementReader(dialect)(Buffer.from(text)));
  return bindValues(read.at(-1), parameters);
}

const USERS = 'CREATE TABLE users (id varchar(20), password text, PRIMARY KEY (id))';

describe('a statement', () => {
  it.each<[string, string[], string[]?]>([
    ['sqlite', ['INSERT INTO u (id, password) VALUES (?, ?)'], [ID, SECRET]],
    ['sqlite', ['UPDATE u SET password = :new WHERE id = :id OR parent = :id'], [SECRET, ID]],
    ['postgres', ['UPDATE u SET "apiKey" = $2::text WHERE u.id = $1'], [ID, SECRET]],
    ['postgres', [`INSERT INTO u (password, id) VALUES (NULL, 'a'), (crypt('${SECRET}', 'x'), '${ID}')`]],
    ['postgres', [`ALTER ROLE "${ID}" WITH PASSWORD '${SECRET}'`]],
    ['mysql', [`CREATE USER '${ID}' IDENTIFIED BY '${SECRET}'`]],
    ['mysql', ['INSERT INTO settings (owner, name, value) VALUES (?, ?, ?)'], [ID, 'api_key', SECRET]],
    ['sqlite', [USERS, 'INSERT OR REPLACE INTO users VALUES (?, ?)'], [ID, SECRET]],
    ['postgres', [USERS, `INSERT INTO public."users" VALUES ('${ID}', $$${SECRET}$$)`]],
    ['mysql', [USERS, 'REPLACE `users` VALUE (?, ?)'], [ID, SECRET]],
    [
      'mysql',
      ['CREATE TABLE u (id text)', 'ALTER TABLE u ADD COLUMN token text', 'INSERT INTO u VALUES (?, ?)'],
      [ID, SECRET],
    ],
    [
      'sqlite',
      [USERS, 'ALTER TABLE users RENAME TO people', 'INSERT INTO people VALUES (?, ?)'],
      [ID, SECRET],
    ],
  ])("of %s teaches only the value of the secret's column: %j", (dialect, statements, parameters) => {
    expect([execute(dialect, statements, parameters), learned()]).toEqual([true, [SECRET]]);
  });

  it('is masked if an earlier one named a secret in its table', () => {
    expect(
      execute('sqlite', ['UPDATE users SET password = NULL', 'INSERT INTO users VALUES (?)'], ['x']),
    ).toBe(true);
  });

  it.each([
    [[USERS, 'INSERT INTO orders VALUES (?, ?)']],
    [[`${USERS}; CREATE TABLE orders (id, note)`, 'INSERT INTO orders VALUES (?, ?)']],
    [
      [
        'CREATE TABLE orders (id, note)',
        'SELECT password FROM users JOIN orders',
        'INSERT INTO orders VALUES (?, ?)',
      ],
    ],
    [[USERS, 'INSERT INTO users (id, name) VALUES (?, ?)']],
    [[USERS, 'SELECT * FROM users WHERE id IN (?, ?)']],
  ])('is not masked for the columns that it does not fill: %j', (statements) => {
    expect([execute('sqlite', statements, [ID, SECRET]), learned()]).toEqual([false, []]);
  });
});

const query = (text: string): Turn => client(pg('Q', `${text}\0`));
const described = (...names: string[]): string =>
  pg('T', `\0${String.fromCharCode(names.length)}${names.map((name) => name + '\0'.repeat(19)).join('')}`);
const row = (...values: string[]): string =>
  pg(
    'D',
    `\0${String.fromCharCode(values.length)}${values.map((value) => `\0\0\0${String.fromCharCode(value.length)}${value}`).join('')}`,
  );
const LOGGED_IN = [STARTUP, server(READY)];
const text = (value: string): string => `\0${String.fromCharCode(value.length)}${value}`;
const mqttLogin = `${text('MQTT')}\x04\xc0\0\0${text(ID)}${text('ann')}${text(SECRET)}`;

it.each<[string, Turn[]]>([
  ['a field of a hash', [client(command('HSET', ID, 'password', SECRET, 'order', ID))]],
  ['a reply for a key', [client(command('GET', 'api_key')), server(`$17\r\n${SECRET}\r\n`)]],
  ['a login to Redis', [client(command('AUTH', ID, SECRET))]],
  ['a login to MQTT', [client(`\x10${String.fromCharCode(mqttLogin.length)}${mqttLogin}`)]],
  ['a header', [client(`GET / HTTP/1.1\r\nX-Order: ${ID}\r\nAuthorization: Bearer ${SECRET}\r\n\r\n`)]],
  ['a basic login', [client(`GET / HTTP/1.1\r\nAuthorization: Basic ${btoa(`${ID}:${SECRET}`)}\r\n\r\n`)]],
  [
    'a body',
    [client(`PUT /secrets/db HTTP/1.1\r\nContent-Length: 53\r\n\r\n{"id":"${ID}","value":"${SECRET}"}`)],
  ],
  [
    'a masked row',
    [
      ...LOGGED_IN,
      query('SELECT id, token FROM u'),
      server(described('id', 'token'), row(ID, SECRET), READY),
    ],
  ],
  [
    'copied rows',
    [
      ...LOGGED_IN,
      query(USERS),
      server(READY),
      query('COPY users TO STDOUT'),
      server(pg('d', `${ID}\t${SECRET}\n`), READY),
    ],
  ],
  [
    'columns that are described after a row was inserted',
    [
      ...LOGGED_IN,
      query(`INSERT INTO u VALUES ('${ID}', '${SECRET}')`),
      server(READY),
      query('SELECT * FROM u LIMIT 0'),
      server(described('id', 'password'), READY),
    ],
  ],
])('learns a secret, and not the id beside it, from %s', (_, turns) => {
  words(...turns);
  expect(learned()).toEqual([SECRET]);
});

it.each([
  'user:12345',
  'in_progress',
  '0b5e7c1a-3f2d-4e8b-9a6c-1d2e3f4a5b6c',
  'ann@shop.example',
  '1767225600',
])('keeps %s visible although it was stored under a token', (value) => {
  expect(words(client(command('SET', 'reset_token:7', value)))).toEqual(['SET reset_token:7 [REDACTED]']);
  expect(runSecrets().hide(value)).toBe(value);
});

it('masks an earlier event, and forgets the secret in the next recording', () => {
  const event = sampleEvent(1, { from: 'a', to: 'b', words: `say ${SECRET}` });
  expect(event.meaning.head).toBe(`say ${SECRET}`);
  words(client(command('AUTH', SECRET)));
  expect(event.meaning.head).toBe('say [REDACTED]');
  beginLearning({})();
  expect([learned(), event.text]).toEqual([[], 'say [REDACTED]']);
});
