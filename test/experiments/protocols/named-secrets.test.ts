import { expect, it } from 'vitest';
import { client, server, transcript } from './conversation.ts';
import { command, pg } from './samples.ts';

const SECRET = 'Zq7sample';
const bulk = (text: string) => `$${text.length}\r\n${text}\r\n`;
const int = (value: number, bytes: number) => String.fromCharCode(value).padStart(bytes, '\0');
const values = (...texts: string[]) =>
  int(texts.length, 2) + texts.map((text) => int(text.length, 4) + text).join('');
const columns = (...names: string[]) =>
  int(names.length, 2) + names.map((name) => name + '\0'.repeat(19)).join('');
const LOGIN = [client(`${int(18, 4)}\0\x03\0\0user\0bob\0\0`), server(pg('R', int(0, 4)), pg('Z', 'I'))];
const form = (name: string) => {
  const part = (field: string, value: string) =>
    `--b1\r\nContent-Disposition: form-data; name="${field}"\r\n\r\n${value}\r\n`;
  const body = `${part(name, SECRET)}${part('user', 'bob')}--b1--`;
  return `POST /login HTTP/1.1\r\nContent-Length: ${body.length}\r\n\r\n${body}`;
};

it.each([
  ['a field of a hash', (name) => [client(command('hset', 'user:1', 'name', 'bob', name, SECRET))]],
  ['a key', (name) => [client(command('setex', `bob:${name}`, '60', SECRET))]],
  ['the reply for a key', (name) => [client(command('get', `bob:${name}`)), server(bulk(SECRET))]],
  ['a field of a reply', (name) => [client(command('hgetall', 'bob')), server(command(name, SECRET))]],
  ['a part of a form', (name) => [client(form(name))]],
  [
    'a column',
    (name) => [
      ...LOGIN,
      client(pg('Q', 'SELECT * FROM users\0')),
      server(pg('T', columns('name', name)), pg('D', values('bob', SECRET)), pg('Z', 'I')),
    ],
  ],
  [
    'a parameter',
    (name) => [
      ...LOGIN,
      client(
        pg('P', `\0UPDATE users SET ${name} = $1 -- bob\0\0\0`),
        pg('B', `\0\0\0\0${values(SECRET)}\0\0`),
        pg('S'),
      ),
    ],
  ],
])('masks %s only if it is named like a secret', (_, turns) => {
  const [secret, plain] = ['password', 'color'].map((name) => transcript(turns(name)).join('\n'));
  expect(plain).toContain(SECRET);
  expect(secret).not.toContain(SECRET);
  expect(secret).toContain('bob');
});

const post = (body: string) => `POST /kv HTTP/1.1\r\nContent-Length: ${body.length}\r\n\r\n${body}`;
const ANSWER = server(`HTTP/1.1 500 Error\r\nContent-Length: ${SECRET.length}\r\n\r\n${SECRET}`);
const query = (text: string) => [...LOGIN, client(pg('Q', `${text}\0`))];

it.each([
  ['a member of the body', (name) => [client(post(`{"${name}":"x"}`)), ANSWER]],
  ['a value in the body', (name) => [client(post(`{"key":"${name}","value":"${SECRET}"}`)), ANSWER]],
  ['a value in a form', (name) => [client(post(`key=${name}&value=${SECRET}`)), ANSWER]],
  ['a query of GraphQL', (name) => [client(post(`{"query":"{ user { p: ${name} } }"}`)), ANSWER]],
  ['a value in the URL', (name) => [client(`GET /set?key=${name}&value=${SECRET} HTTP/1.1\r\n\r\n`), ANSWER]],
  ['a setting', (name) => query(`SET app.${name} TO ${SECRET}`)],
  ['an assigned setting', (name) => query(`set local ${name}=${SECRET}`)],
  ['a PIN', (name) => query(`UPDATE users SET ${name.replace('password', 'card_pin')} = '${SECRET}'`)],
  [
    'the block that raises a notice',
    (name) => [
      ...query(`DO $$ ${name} $$`),
      server(pg('N', `Mv ${SECRET}\0Rexec_stmt_raise\0\0`), pg('Z', 'I')),
    ],
  ],
  ['a channel', (name) => [client(command('publish', `${name}_reset`, SECRET))]],
  ['a table', (name) => [...query(`SELECT v FROM ${name}s`), server(pg('D', values(SECRET)), pg('Z', 'I'))]],
  ['a cell', (name) => [...query('TABLE kv'), server(pg('D', values(name, SECRET)), pg('Z', 'I'))]],
  [
    'the header of copied rows',
    (name) => [
      ...query('COPY users TO STDOUT'),
      server(pg('d', `id,${name}`), pg('d', `1,${SECRET}`), pg('Z', 'I')),
    ],
  ],
  [
    'the header of rows that a client copies',
    (name) => [
      ...query('COPY users FROM STDIN'),
      server(pg('G')),
      client(pg('d', `id,${name}`), pg('d', `1,${SECRET}`)),
    ],
  ],
])('masks what goes with a secret that is named by %s', (_, turns) => {
  const [secret, plain] = ['password', 'color'].map((name) => transcript(turns(name)).join('\n'));
  expect(plain).toContain(SECRET);
  expect(secret).not.toContain(SECRET);
});

it('does not take a sentence in a body for the name of a secret', () => {
  const turns = [client(post('{"prompt":"I forgot my password","max_tokens":5}')), ANSWER];
  expect(transcript(turns).join('\n')).toContain(SECRET);
});
