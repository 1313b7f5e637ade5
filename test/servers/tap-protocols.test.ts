// What a tap makes of ioredis, pg and psycopg, talking to real servers.
import { execFile, execFileSync } from 'node:child_process';
import { once } from 'node:events';
import { rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import * as fc from 'fast-check';
import { Redis } from 'ioredis';
import pg from 'pg';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { relayTo } from '../experiments/protocols/conversation.ts';
import { fromConda } from './support/install.ts';
import { freePort, type RunningServer, serverFolder, startServer } from './support/process.ts';

const host = '127.0.0.1';
const password = 'open-sesame';
const folder = serverFolder('taps');
const servers: RunningServer[] = [];

afterAll(async () => {
  for (const server of servers) await server.kill();
  rmSync(folder, { recursive: true, force: true, maxRetries: 5 });
});

describe.each([2, 3] as const)('ioredis with RESP %i', (protocol) => {
  let serverPort = 0;

  beforeAll(async () => {
    const bin = join(fromConda('valkey-server'), 'bin');
    serverPort = await freePort();
    const args = ['--bind', host, '--port', `${serverPort}`, '--save', '', '--requirepass', password];
    const ready = async (): Promise<boolean> => {
      const probe = new Redis({
        host,
        port: serverPort,
        password,
        lazyConnect: true,
        retryStrategy: () => null,
      });
      await probe.on('error', () => undefined).connect();
      return (await probe.quit()) === 'OK';
    };
    servers.push(await startServer({ program: join(bin, 'valkey-server'), args, folder, ready }));
  });

  async function open(port: number): Promise<Redis> {
    const redis = new Redis({ host, port, password, protocol, lazyConnect: true, retryStrategy: () => null });
    onTestFinished(() => redis.disconnect());
    await redis.on('error', () => undefined).connect();
    return redis;
  }

  it('has commands, transactions and errors worded, without the password', async () => {
    const { port, lines } = await relayTo(serverPort);
    const redis = await open(port);
    const before = lines().length;
    await redis.multi().hset('job:7', 'status', 'active').incr('job:7').exec();
    await redis.xack('orders', 'group', '1-1');
    await redis.eval('return KEYS', 2, 'bull:mail:wait', 'bull:mail:active');
    await redis.config('SET', 'requirepass', password);
    expect(lines().slice(before)).toEqual([
      ...['> multi {MULTI}', '> hset job:7 status active {HSET}', '> incr job:7 {INCR}', '> exec {EXEC}'],
      ...['< OK @MULTI', '< QUEUED @HSET', '< QUEUED @INCR'],
      '< 1 WRONGTYPE Operation against a key holding the wrong kind of value (failed) @EXEC',
      ...['> xack orders group 1-1 {XACK}', '< 0 @XACK'],
      '> eval return KEYS 2 bull:mail:wait bull:mail:active {EVAL}',
      '< bull:mail:wait bull:mail:active @EVAL',
      ...['> config SET requirepass [REDACTED] {CONFIG}', '< OK @CONFIG'],
    ]);
    expect(lines().join('\n')).not.toContain(password);
  });

  it('has published messages answer nothing', async () => {
    const { port, lines } = await relayTo(serverPort);
    const [subscriber, publisher] = [await open(port), await open(serverPort)];
    const before = lines().length;
    await subscriber.subscribe('oil', 'gas');
    await Promise.all([once(subscriber, 'message'), publisher.publish('oil', '70')]);
    await subscriber.unsubscribe();
    await subscriber.get('none');
    expect(lines().slice(before)).toEqual([
      ...['> subscribe oil gas {SUBSCRIBE}', '< subscribe oil 1 @SUBSCRIBE', '< subscribe gas 2'],
      '< message oil 70',
      '> unsubscribe {UNSUBSCRIBE}',
      expect.stringMatching(/^< unsubscribe \w+ 1 @UNSUBSCRIBE$/),
      expect.stringMatching(/^< unsubscribe \w+ 0$/),
      ...['> get none {GET}', '< (nil) @GET'],
    ]);
  });

  it("has MONITOR's lines answer nothing", async () => {
    const { port, lines } = await relayTo(serverPort);
    const redis = await open(port);
    const monitor = await redis.monitor();
    onTestFinished(() => monitor.disconnect());
    await Promise.all([once(monitor, 'monitor'), redis.get('watched')]);
    expect(lines()).toContainEqual(expect.stringMatching(/^< [\d.]+ \[0 [\d.:]+\] "get" "watched"$/));
  });
});

describe('PostgreSQL', () => {
  let serverPort = 0;
  const clientOf = (port: number): pg.Client =>
    new pg.Client({ host, port, user: 'ann', password, database: 'postgres' }).on('error', () => undefined);

  beforeAll(async () => {
    const bin = join(fromConda('postgresql'), 'bin');
    serverPort = await freePort();
    writeFileSync(join(folder, 'password'), password);
    const script = `"$0/initdb" -D data -U ann -A scram-sha-256 --pwfile password --no-sync --no-locale -E UTF8 &&
      exec "$0/postgres" -D data -h ${host} -p ${serverPort} -k '' -F`;
    const ready = async (): Promise<boolean> =>
      execFileSync(join(bin, 'pg_isready'), ['-h', host, '-p', `${serverPort}`]).length > 0;
    servers.push(
      await startServer({ program: 'sh', args: ['-c', script, bin], folder, unprivileged: true, ready }),
    );
  });

  it('has its login, queries, errors and notifications worded', async () => {
    const { port, lines } = await relayTo(serverPort);
    const [database, other] = [clientOf(port), clientOf(serverPort)];
    await Promise.all([database.connect(), other.connect()]);
    await database.query('BEGIN; CREATE TABLE jobs (id int PRIMARY KEY, name text); LISTEN news');
    const insert = { name: 'add', text: 'INSERT INTO jobs\n  VALUES ($1, $2)' };
    await database.query({ ...insert, values: [1, 'mail'] });
    await database.query({ ...insert, values: [2, null] });
    await database.query('COMMIT');
    await database.query('select * from jobs where id < $1', [3]);
    await database.query('COPY jobs TO STDOUT');
    await Promise.all([once(database, 'notification'), other.query("NOTIFY news, 'hello'")]);
    await expect(database.query({ ...insert, values: [1, 'again'] })).rejects.toThrow('duplicate key');
    await database.query('SELECT 1');
    await Promise.all([database.end(), other.end()]);
    expect(lines()).toEqual([
      expect.stringMatching(/^> StartupMessage user ann database postgres/),
      '< AuthenticationSASL @StartupMessage',
      '> PasswordMessage [REDACTED] {PasswordMessage}',
      '< AuthenticationSASLContinue [REDACTED] @PasswordMessage',
      '> PasswordMessage [REDACTED] {PasswordMessage}',
      '< AuthenticationSASLFinal [REDACTED] AuthenticationOk @PasswordMessage',
      '> BEGIN; CREATE TABLE jobs (id int PRIMARY KEY, name text); LISTEN news {BEGIN}',
      '< BEGIN CREATE TABLE LISTEN @BEGIN',
      ...['> INSERT INTO jobs VALUES ($1, $2) 1 mail {INSERT}', '< INSERT 0 1 @INSERT'],
      ...['> INSERT INTO jobs VALUES ($1, $2) 2 NULL {INSERT}', '< INSERT 0 1 @INSERT'],
      ...['> COMMIT {COMMIT}', '< COMMIT @COMMIT'],
      ...['> select * from jobs where id < $1 3 {SELECT}', '< 1 mail 2 NULL SELECT 2 @SELECT'],
      ...['> COPY jobs TO STDOUT {COPY}', '< 1 mail 2 \\N COPY 2 @COPY'],
      '< NotificationResponse news hello',
      '> INSERT INTO jobs VALUES ($1, $2) 1 again {INSERT}',
      '< ERROR 23505 duplicate key value violates unique constraint "jobs_pkey" Key (id)=(1) already exists. (failed) @INSERT',
      ...['> SELECT 1 {SELECT}', '< 1 SELECT 1 @SELECT', '> Terminate'],
    ]);
  });

  async function psycopg(port: number, task: string, input: unknown = []): Promise<string[]> {
    const python = join(fromConda('psycopg'), 'bin/python');
    const address = `host=${host} port=${port} user=ann password=${password} dbname=postgres`;
    const running = promisify(execFile)(python, [
      join(import.meta.dirname, 'postgres-client.py'),
      address,
      task,
    ]);
    running.child.stdin.end(JSON.stringify(input));
    return (await running).stdout.trim().split('\n');
  }

  it("has psycopg's binary parameters and rows worded as the server writes them in text", async () => {
    const { port, lines } = await relayTo(serverPort);
    const texts = await psycopg(port, 'values');
    const exchanges = lines().flatMap((line, i, all) =>
      line.includes('AS sent') ? [[line, all[i + 1]]] : [],
    );
    expect(texts.length).toBeGreaterThan(10);
    expect(exchanges).toEqual(
      texts.map((text) => [`> SELECT $1 AS sent ${text} {SELECT}`, `< ${text} SELECT 1 @SELECT`]),
    );
  });

  it('has nothing fail when a client cancels its statement', async () => {
    const { port, lines } = await relayTo(serverPort);
    expect(await psycopg(port, 'cancel')).toEqual(['canceled']);
    expect(lines()).toContain('> CancelRequest [REDACTED]');
    expect(lines().join('\n')).toMatch(/canceling statement due to user request @SELECT/);
    expect(lines().join('\n')).not.toContain('(failed)');
  });

  const withPg = async (port: number, session: [string, string[]][]): Promise<void> => {
    const database = clientOf(port);
    await database.connect();
    for (const [text, values] of session.filter(([statement]) => !statement.includes('STDIN')))
      await database
        .query({ text, values, ...(values.length > 0 && { name: text.slice(0, 60) }) })
        .catch(() => {});
    await database.end();
  };

  it.each([
    ['pg', withPg],
    ['psycopg', (port, session) => psycopg(port, 'statements', session)],
  ])('has no planted secret in the lines of %s, in any order of statements', async (_, run) => {
    const stepsWith = (name: string, value: string): [string, string[]][][] => [
      [[`INSERT INTO accounts (${name}, age) VALUES ($1, 1)`, [value]]],
      [[`INSERT INTO accounts (${name}, age) VALUES ($1, NULL)`, [value]]],
      [[`UPDATE accounts SET ${name} = E'${value}' WHERE id = 1`, []]],
      [['UPDATE accounts SET age = NULL', []]],
      [['SELECT * FROM accounts WHERE age = $1', ['1']]],
      [[`SELECT upper(${name}) || ${name} AS shown FROM accounts WHERE age = $1`, ['1']]],
      [[`SELECT ${name}::int FROM accounts`, []]],
      [[`COPY accounts (id, ${name}) TO STDOUT`, []]],
      [[`COPY accounts (${name}, age) FROM STDIN`, [value, '1']]],
      ['BEGIN', `DECLARE c CURSOR FOR SELECT ${name} AS shown FROM accounts`, 'FETCH ALL c', 'COMMIT'].map(
        (text) => [text, []],
      ),
    ];
    const names = fc.constantFrom('password', 'api_key', 'refresh_token');
    const orders = fc.shuffledSubarray([...Array(20).keys()], { minLength: 20 });
    const linesOf = async (name: string, value: string, order: number[]): Promise<string> => {
      const { port, lines } = await relayTo(serverPort);
      const table = `CREATE TEMPORARY TABLE accounts (id serial, age int NOT NULL, ${name} text UNIQUE DEFERRABLE INITIALLY DEFERRED)`;
      const steps = stepsWith(name, value);
      await run(port, [[table, []], ...steps[0], ...order.flatMap((i) => steps[i % steps.length])]);
      return lines().join('\n');
    };
    const property = fc.asyncProperty(
      names,
      fc.stringMatching(/^[a-z]{12}$/),
      orders,
      async (name, value, order) => {
        expect(await linesOf(name, value, order)).not.toContain(value);
      },
    );
    await fc.assert(property, { seed: 1, numRuns: 4, endOnFailure: true });
    expect(await linesOf('color', 'turquoise', [4])).toContain('< 1 1 turquoise SELECT 1');
  });
});
