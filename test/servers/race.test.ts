// `race` under Jest, and on pools that were connected to real databases before it began.
import { execFileSync } from 'node:child_process';
import { userInfo } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import * as mariadb from 'mariadb';
import mysql2 from 'mysql2/promise';
import pg from 'pg';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { expectRaceUnder, IMPORTS, REQUIRES } from '../e2e/race/runners.ts';
import { reportOf } from '../e2e/race/store.ts';
import { fromConda, fromNpm } from './support/install.ts';
import { freePort, type RunningServer, serverFolder, startServer } from './support/process.ts';

const host = '127.0.0.1';
const servers: RunningServer[] = [];
const ports = { postgres: 0, mysql: 0 };

describe('under Jest', () => {
  const jest = (): string =>
    join(fromNpm('jest', 'mocha', 'sonic-boom', 'proxyquire'), 'node_modules/jest/bin/jest.js');

  it('with require', () => expectRaceUnder([jest()], 'n.test.js', `${REQUIRES} const TIMEOUT = 120000;`));

  it('with ES modules', () =>
    expectRaceUnder(
      ['--experimental-vm-modules', jest(), '--testMatch', '**/*.test.mjs'],
      'n.test.mjs',
      `${IMPORTS} const TIMEOUT = 120000;`,
    ));
});

describe('on a pool', () => {
  beforeAll(async () => {
    Object.assign(ports, { postgres: await freePort(), mysql: await freePort() });
    const [postgres, mysql] = [
      join(fromConda('postgresql'), 'bin'),
      join(fromConda('mysql-server', 'mysql-client'), 'bin'),
    ];
    const succeeds = (program: string, args: string[]) => async () =>
      execFileSync(program, args, { stdio: 'pipe' }).length > 0;
    servers.push(
      await startServer({
        program: 'sh',
        args: [
          '-c',
          `"$0/initdb" -D data -U ann -A trust --no-sync --no-locale && exec "$0/postgres" -D data -h ${host} -p ${ports.postgres} -k '' -F`,
          postgres,
        ],
        folder: serverFolder('race-postgres'),
        unprivileged: true,
        ready: succeeds(join(postgres, 'pg_isready'), ['-h', host, '-p', `${ports.postgres}`]),
      }),
    );
    const options = `--no-defaults --datadir="$PWD/data" --user=${userInfo().username}`;
    servers.push(
      await startServer({
        program: 'sh',
        args: [
          '-c',
          `"$0" ${options} --initialize-insecure && exec "$0" ${options} --mysqlx=OFF --bind-address=${host} --port=${ports.mysql} --socket="$PWD/socket" --skip-log-bin`,
          join(mysql, 'mysqld'),
        ],
        folder: serverFolder('race-mysql'),
        ready: succeeds(join(mysql, 'mysql'), [
          '-h',
          host,
          '-P',
          `${ports.mysql}`,
          '-u',
          'root',
          '-e',
          'CREATE DATABASE IF NOT EXISTS shop; SELECT 1',
        ]),
      }),
    );
  });
  afterAll(() => Promise.all(servers.map((server) => server.kill())));

  it('a lost update is found on one client, which sends a request at a time', async () => {
    const client = new pg.Client({ host, port: ports.postgres, user: 'ann', database: 'postgres' });
    onTestFinished(() => client.end());
    await client.connect();
    const read = async () => (await client.query('SELECT n FROM seats')).rows[0].n;
    const { findings } = await reportOf({
      setup: () => client.query('DROP TABLE IF EXISTS seats; CREATE TABLE seats AS SELECT 0 AS n'),
      operations: {
        a: async () => void (await client.query(`UPDATE seats SET n = ${(await read()) + 1}`)),
        async b() {
          await read();
          await sleep(50);
          await client.query('UPDATE seats SET n = n + 1');
        },
      },
      observe: read,
    });
    expect(findings[0].outcome.observed).toBe(1);
    expect(findings[0].sequence.at(-1)).toContain('that waited in a queue may have the name');
  });

  const account = () => ({ host, port: ports.mysql, user: 'root', database: 'shop' });
  describe.each([
    [
      'pg',
      () => new pg.Pool({ host, port: ports.postgres, user: 'ann', database: 'postgres' }),
      (result) => result.rows,
    ],
    ['mysql2', () => mysql2.createPool(account()), ([rows]) => rows],
    ['mariadb', () => mariadb.createPool({ ...account(), connectionLimit: 3 }), (rows) => rows],
  ])('of %s', (_driver, newPool, rowsOf) => {
    async function raceWith(lock: string) {
      const pool = newPool();
      onTestFinished(() => pool.end());
      await pool.query('CREATE TABLE IF NOT EXISTS stock (n int)');
      await Promise.all([1, 2].map(() => pool.query('SELECT n FROM stock')));
      const take = async () => {
        const client = await (pool.getConnection?.() ?? pool.connect());
        await client.query('BEGIN');
        const [{ n }] = rowsOf(await client.query(`SELECT n FROM stock${lock}`));
        await client.query(`UPDATE stock SET n = ${n - 1}`);
        await client.query('COMMIT');
        await client.release();
      };
      return reportOf({
        setup: () => pool.query('DELETE FROM stock').then(() => pool.query('INSERT INTO stock VALUES (5)')),
        operations: { a: take, b: take },
        observe: async () => rowsOf(await pool.query('SELECT n FROM stock'))[0].n,
      });
    }

    it('a lost update is found, and its statements are worded', async () => {
      const { findings } = await raceWith('');
      expect(findings[0]).toMatchObject({ schedule: 'a:1 b a', repeated: 5, outcome: { observed: 4 } });
      expect(findings[0].sequence[0]).toMatch(/^a {2}SELECT n FROM stock = 5 /);
    });

    it('FOR UPDATE passes, with one waiting for the other', async () => {
      expect((await raceWith(' FOR UPDATE')).text).toMatch(
        /^Passed: all 14 orders .*\nIn \d+ of them, one had to wait/,
      );
    });
  });
});
