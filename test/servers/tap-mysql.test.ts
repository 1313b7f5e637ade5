// What a tap makes of mysql2, MariaDB's connector and MySQL's own programs, talking to MariaDB and to MySQL.
import { execFile } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { connect } from 'node:net';
import { userInfo } from 'node:os';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import { promisify } from 'node:util';
import * as mariadb from 'mariadb';
import mysql2 from 'mysql2/promise';
import { afterAll, beforeAll, describe, expect, it, onTestFinished, vi } from 'vitest';
import { type Relay, relayTo } from '../experiments/protocols/conversation.ts';
import { login, packet } from '../experiments/protocols/mysql-packets.ts';
import { debianEnv, fromConda, fromDebian } from './support/install.ts';
import { plantedValues } from './support/planted.ts';
import { freePort, type RunningServer, serverFolder, startServer } from './support/process.ts';

const PATIENCE = { timeout: 60_000 };
const host = '127.0.0.1';
const [password = '', ...planted] = await plantedValues(3306, 8);
const account = { host, user: 'ann', password, database: 'shop', allowPublicKeyRetrieval: true };
const mysqlProgram = (name: string): string => join(fromConda('mysql-server', 'mysql-client'), 'bin', name);
const SETUP = `FLUSH PRIVILEGES;
CREATE DATABASE shop;
CREATE USER ann@'%' IDENTIFIED BY '${password}';
CREATE USER guest@'%';
GRANT ALL ON *.* TO ann@'%', guest@'%';
`;

function startMariadb(folder: string, options: string[]) {
  const root = fromDebian(['mariadb-server-core', 'mariadb-client-core']);
  const script = `"$0/bin/mariadb-install-db" --no-defaults --basedir="$0" --skip-test-db --datadir="$PWD/data" \
    --user="$1" --innodb-log-file-size=8M && shift && exec "$0/sbin/mariadbd" --no-defaults --basedir="$0" "$@"`;
  const args = [
    '-c',
    script,
    join(root, 'usr'),
    userInfo().username,
    ...options,
    '--innodb-log-file-size=8M',
  ];
  return { program: 'sh', args, folder, env: debianEnv(root) };
}

function startMysql(folder: string, options: string[]) {
  const script = `"$0" --no-defaults --initialize-insecure --datadir="$PWD/data" --user="$1" && shift &&
    exec "$0" --no-defaults --mysqlx=OFF "$@"`;
  return {
    program: 'sh',
    args: ['-c', script, mysqlProgram('mysqld'), userInfo().username, ...options],
    folder,
  };
}

describe.each([
  ['MariaDB', startMariadb],
  ['MySQL', startMysql],
])('%s', (product, start) => {
  const folder = serverFolder('mysql');
  let server: RunningServer | undefined;
  let serverPort = 0;

  beforeAll(async () => {
    serverPort = await freePort();
    mkdirSync(join(folder, 'data'));
    writeFileSync(join(folder, 'setup.sql'), SETUP);
    const options = [
      ...[`--user=${userInfo().username}`, `--datadir=${folder}/data`, `--socket=${folder}/socket`],
      ...[
        `--bind-address=${host}`,
        `--port=${serverPort}`,
        `--init-file=${folder}/setup.sql`,
        '--skip-name-resolve',
      ],
      ...[
        '--local-infile=1',
        '--log-bin=log',
        '--server-id=1',
        '--binlog-format=ROW',
        '--max-allowed-packet=64M',
      ],
      ...['--innodb-flush-log-at-trx-commit=0', '--sync-binlog=0'],
    ];
    const ready = async (): Promise<boolean> => {
      await (await mysql2.createConnection({ ...account, port: serverPort })).end();
      return true;
    };
    server = await startServer({ ...start(folder, options), ready });
  });

  afterAll(async () => {
    await server?.kill();
    rmSync(folder, { recursive: true, force: true, maxRetries: 5 });
  });

  async function withMysql2(port: number, options: mysql2.ConnectionOptions = {}) {
    const connection = await mysql2.createConnection({ ...account, port, ...options });
    onTestFinished(() => connection.destroy());
    return connection;
  }

  async function withConnector(port: number) {
    const options = { ...account, port };
    const connection = await mariadb.createConnection(options);
    onTestFinished(() => connection.end());
    return connection;
  }

  function runProgram(name: string, port: number, ...args: string[]) {
    const options = [`--host=${host}`, `--port=${port}`, '--user=ann', `--password=${password}`];
    const plain = ['--ssl-mode=DISABLED', '--get-server-public-key'];
    return promisify(execFile)(mysqlProgram(name), ['--no-defaults', ...options, ...plain, ...args]);
  }

  it('has the queries, executions and errors of mysql2 worded', async () => {
    const { port, lines } = await relayTo(serverPort);
    const database = await withMysql2(port, { multipleStatements: true });
    await database.query('CREATE TABLE jobs (id int AUTO_INCREMENT PRIMARY KEY, name text)');
    await database.execute('INSERT INTO jobs (name) VALUES (?)', ['mail']);
    await database.execute('INSERT INTO jobs (name) VALUES (?)', [null]);
    await database.execute('SELECT * FROM jobs WHERE id < ?', [4711]);
    await database.query(
      'SELECT name FROM jobs WHERE id = 1; DELETE FROM jobs WHERE id = 9; SELECT 1 FROM jobs LIMIT 0',
    );
    await expect(database.query("INSERT INTO jobs VALUES (1, 'again')")).rejects.toThrow('Duplicate');
    await expect(database.execute('SELECT * FROM gone')).rejects.toThrow('exist');
    database.unprepare('SELECT * FROM jobs WHERE id < ?');
    const infileStreamFactory = () => Readable.from(['7\tfax\n', '8\tcall\n'].map((row) => Buffer.from(row)));
    await database.query({ sql: "LOAD DATA LOCAL INFILE 'new.tsv' INTO TABLE jobs", infileStreamFactory });
    await database.ping();
    await database.end();
    await vi.waitFor(() => expect(lines().at(-1)).toBe('> Quit'), PATIENCE);
    const prepare = ['> Prepare {Prepare}', '< OK @Prepare'];
    expect(lines()).toEqual([
      expect.stringMatching(/^< Handshake \d/),
      ...['> Login [REDACTED] {Login}', '< OK @Login'],
      '> CREATE TABLE jobs (id int AUTO_INCREMENT PRIMARY KEY, name text) {CREATE}',
      '< OK 0 rows affected @CREATE',
      ...prepare,
      ...['> INSERT INTO jobs (name) VALUES (?) mail {INSERT}', '< OK 1 row affected, insert id 1 @INSERT'],
      ...['> INSERT INTO jobs (name) VALUES (?) NULL {INSERT}', '< OK 1 row affected, insert id 2 @INSERT'],
      ...prepare,
      ...['> SELECT * FROM jobs WHERE id < ? 4711 {SELECT}', '< 1 mail, 2 NULL (2 rows) @SELECT'],
      '> SELECT name FROM jobs WHERE id = 1; DELETE FROM jobs WHERE id = 9; SELECT 1 FROM jobs LIMIT 0 {SELECT}',
      '< mail (1 row) OK 0 rows affected (0 rows) @SELECT',
      "> INSERT INTO jobs VALUES (1, 'again') {INSERT}",
      expect.stringMatching(/^< ERROR 1062 23000 Duplicate entry '1' for key .* \(failed\) @INSERT$/),
      '> Prepare {Prepare}',
      "< ERROR 1146 42S02 Table 'shop.gone' doesn't exist (preparing SELECT * FROM gone) (failed) @Prepare",
      ...['> CloseStatement', '> CloseStatement'],
      "> LOAD DATA LOCAL INFILE 'new.tsv' INTO TABLE jobs {LOAD}",
      ...['< LocalInfile new.tsv', '> LocalInfileData 7 fax 8 call'],
      expect.stringMatching(/^< OK 2 rows affected.* @LOAD$/),
      ...['> Ping {Ping}', '< OK @Ping', '> Quit'],
    ]);
  });

  it('has binary values worded by their types, for both drivers', async () => {
    const { port, lines } = await relayTo(serverPort);
    const [first, second] = [await withMysql2(port), await withConnector(port)];
    await first.query(`CREATE TABLE kinds (a tinyint, b smallint unsigned, c mediumint, d bigint unsigned, e float,
      f double, g decimal(6,2), h date, i datetime(6), j time, k year, l binary(2), m text, n int)`);
    const row = [-1, 65_535, -70_000, '18446744073709551615', 0.1, 2.5, '12.30', '2024-02-29'];
    row.push('2024-02-29 01:02:03.000004', '-25:00:01', 2024);
    await first.execute(`INSERT INTO kinds VALUES (${'?, '.repeat(13)}?)`, [
      ...row,
      Buffer.of(0, 255),
      'größe',
      null,
    ]);
    await first.query('SELECT * FROM kinds');
    await first.execute('SELECT * FROM kinds');
    // MariaDB leaves the columns out of these replies.
    for (const limit of [-5, 4711n]) await second.execute('SELECT * FROM kinds WHERE a <> ?', [limit]);
    const words = `< ${row.join(' ')} 0x00ff größe NULL (1 row) @SELECT`;
    expect(lines().filter((line) => line.includes('größe NULL ('))).toEqual([words, words, words, words]);
    expect(lines()).toContain('> SELECT * FROM kinds WHERE a <> ? -5 {SELECT}');
    expect(lines()).toContain('> SELECT * FROM kinds WHERE a <> ? 4711 {SELECT}');
    expect(lines().join('\n')).not.toMatch(/\(failed\)|\d bytes/);
  });

  it("has the connector's batches, streams and procedures worded", async () => {
    const { port, lines } = await relayTo(serverPort);
    const database = await withConnector(port);
    await database.query('CREATE TABLE notes (id int, body longtext)');
    await database.query('CREATE PROCEDURE two() BEGIN SELECT 1; SELECT 2, 3; END');
    const rows = [
      [1, 'a'],
      [2, null],
    ];
    await database.batch('INSERT INTO notes VALUES (?, ?)', rows);
    await database.execute('INSERT INTO notes VALUES (?, ?)', [3, Readable.from([Buffer.from('streamed')])]);
    await database.execute('CALL two()');
    await database.query("SELECT REPEAT('x', 50000) FROM notes");
    await database.reset();
    await database.query('SELECT COUNT(*) FROM notes');
    const batch = product === 'MariaDB' ? '1 a, 2 NULL' : '2 NULL';
    expect(lines()).toEqual(
      expect.arrayContaining([
        `> INSERT INTO notes VALUES (?, ?) ${batch} {INSERT}`,
        '> SendLongData streamed',
        '> INSERT INTO notes VALUES (?, ?) 3 (long data) {INSERT}',
        '< 1 (1 row) 2 3 (1 row) OK 0 rows affected @CALL',
        expect.stringMatching(/^< x{50000}.* @SELECT$/),
      ]),
    );
    expect(lines().at(-1)).toBe('< 3 (1 row) @SELECT');
    expect(lines().join('\n')).not.toMatch(/\(failed\)|\d bytes/);
  });

  /** A client for what no driver here does. It returns a function that sends a packet and awaits lines. */
  async function withSocket({ port, lines }: Relay, capabilities: number) {
    const socket = connect(port, host);
    onTestFinished(() => void socket.destroy());
    const [greeting] = await once(socket, 'data');
    const plugin = /(\w+)\0?$/.exec(greeting.toString('latin1'))?.[1];
    const ask = async (bytes: string): Promise<Buffer> => {
      const count = lines().length;
      const reply = once(socket, 'data');
      socket.write(bytes, 'latin1');
      await vi.waitUntil(() => lines().length >= count + 2, PATIENCE);
      return (await reply)[0];
    };
    await ask(login(capabilities, `guest\0\0${plugin}\0`));
    return ask;
  }

  it.each([0, 1 << 24])('has a cursor worded with the capabilities %i', async (capabilities) => {
    const relay = await relayTo(serverPort);
    const { lines } = relay;
    const ask = await withSocket(relay, capabilities);
    const id = (await ask(packet(0, '\x16SELECT 4711 UNION SELECT 12'))).toString('latin1', 5, 9);
    await ask(packet(0, `\x17${id}\x01\x01\0\0\0`));
    for (const count of ['\x01', '\x05']) await ask(packet(0, `\x1c${id}${count}\0\0\0`));
    expect(lines().slice(5)).toEqual([
      ...['> SELECT 4711 UNION SELECT 12 {SELECT}', '< OK cursor opened @SELECT'],
      ...['> Fetch {Fetch}', '< 4711 (1 row) @Fetch', '> Fetch {Fetch}', '< 12 (1 row) @Fetch'],
    ]);
  });

  it('has no planted secret in its lines', async () => {
    const { port, lines } = await relayTo(serverPort);
    const [first, second] = [await withMysql2(port), await withConnector(port)];
    const [a, b, c, d, e, f, g] = planted;
    await first.query('CREATE TABLE users (name text, api_token varchar(40) UNIQUE)');
    await first.beginTransaction();
    await first.query(`INSERT INTO users (name, api_token) VALUES ('ann', "${a}")`);
    for (const value of [b, c])
      await first.execute("INSERT INTO users SET name = 'ben', api_token = ?", [value ?? '']);
    await first.commit();
    const insert = 'INSERT INTO users (api_token) VALUES (?)';
    await expect(second.execute(insert, [a])).rejects.toThrow(a);
    await second.batch(insert, [[d], [`${d}2`]]);
    await second.execute(insert, [Readable.from([Buffer.from(`${e}`)])]);
    await second.query(`PREPARE addition FROM '${insert}'`);
    if (product === 'MariaDB') await second.query(`EXECUTE addition USING '${f}'`);
    const infileStreamFactory = () => Readable.from([Buffer.from(`${g}\n`)]);
    await first.query({
      sql: "LOAD DATA LOCAL INFILE 'f' INTO TABLE users (api_token)",
      infileStreamFactory,
    });
    await first.query('CREATE TABLE settings (k text, v text)');
    await first.execute('INSERT INTO settings VALUES (?, ?)', ['api_key', `${a}`]);
    await second.batch('INSERT INTO settings VALUES (?, ?)', [
      ['color', 'red'],
      ['db_password', b],
    ]);
    await first.execute('SELECT v FROM settings WHERE k = ?', ['api_key']);
    await first.query('SELECT * FROM settings');
    await first.query('CREATE VIEW holders AS SELECT * FROM users');
    for (const sql of ['SELECT * FROM holders', 'SELECT upper(api_token), api_token AS t FROM users'])
      for (const database of [first, second, second]) await (database as mariadb.Connection).execute(sql);
    await first.query(`CREATE USER cy IDENTIFIED BY '${password}'`);
    await first.changeUser({ user: 'ann', password });
    await expect(withMysql2(port, { password: `${a}` })).rejects.toThrow('Access denied');
    await runProgram('mysql', port, 'shop', '--execute=SELECT * FROM users');
    expect(lines()).toContainEqual(expect.stringMatching(/^< ann \[REDACTED\], ben \[REDACTED\], /));
    expect(lines()).toContain('> ChangeUser [REDACTED] {ChangeUser}');
    expect(lines().filter((line) => line.includes('(failed)'))).toEqual(
      [
        '< ERROR 1062 23000 Duplicate entry [REDACTED] (failed)',
        '< ERROR 1045 28000 Access denied for user [REDACTED] (failed)',
      ].map((line) => expect.stringContaining(line)),
    );
    const all = lines().join('\n').toLowerCase();
    for (const value of [password, ...planted]) expect(all).not.toContain(value);
  });

  it('has query attributes left out', async () => {
    const { port, lines } = await relayTo(serverPort);
    await runProgram(
      'mysql',
      port,
      '--commands',
      '--named-commands',
      '--execute=query_attributes trace abc\nSELECT 4711',
    );
    const database = await withMysql2(port);
    await database.execute({ sql: 'SELECT ? + 1', attributes: { trace: 'abc' } }, [7]);
    expect(lines()).toEqual(
      expect.arrayContaining([
        '> SELECT 4711 {SELECT}',
        '< 4711 (1 row) @SELECT',
        '> SELECT ? + 1 7 {SELECT}',
      ]),
    );
  });

  it('has the binary log worded as a stream', async () => {
    const database = await withMysql2(serverPort);
    await database.query('FLUSH BINARY LOGS');
    await database.query('CREATE TABLE stock (count int)');
    await database.query('INSERT INTO stock VALUES (1)');
    await database.query('UPDATE stock SET count = 0');
    const [logs] = await database.query<mysql2.RowDataPacket[]>('SHOW BINARY LOGS');
    const relay = await relayTo(serverPort);
    const { port, lines } = relay;
    const log = logs.at(-1)?.Log_name;
    if (product === 'MySQL')
      await runProgram(
        'mysqlbinlog',
        port,
        '--read-from-remote-server',
        '--raw',
        `--result-file=${folder}/copy-`,
        log,
      );
    else {
      const ask = await withSocket(relay, 0);
      await ask(packet(0, "\x03SET @master_binlog_checksum = 'CRC32', @mariadb_slave_capability = 4"));
      await ask(packet(0, `\x12\x04\0\0\0\x01\0\x02\0\0\0${log}`));
    }
    await vi.waitUntil(() => lines().includes('< Binlog end'), PATIENCE);
    expect(lines()).toEqual(
      expect.arrayContaining([
        '> BinlogDump',
        '< Binlog Query CREATE TABLE stock (count int)',
        ...['< Binlog Write_rows stock', '< Binlog Update_rows stock', '< Binlog Xid', '< Binlog end'],
      ]),
    );
  });
});
