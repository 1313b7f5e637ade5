// What a tap makes of ioredis and pg, talking to real servers.
import { execFileSync } from 'node:child_process';
import { once } from 'node:events';
import { rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { Redis } from 'ioredis';
import pg from 'pg';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { relayTo } from '../experiments/taps/protocols/conversation.ts';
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

describe('pg', () => {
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
});
