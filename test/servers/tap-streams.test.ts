// What `record` logs of replication, quiet commands and streams, between real servers and their clients.
import { execFile } from 'node:child_process';
import { createHash } from 'node:crypto';
import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { promisify } from 'node:util';
import { describe, expect, it, onTestFinished } from 'vitest';
import { debianEnv, fromConda, fromDebian, fromNpm } from './support/install.ts';
import { freePort, serverFolder } from './support/process.ts';

const CLI = resolve(import.meta.dirname, '../../dist/cli.js');
const SCENARIOS = resolve(import.meta.dirname, 'stream-scenarios.mjs');
/** Plain letters, which nothing but the name of their key shows to be a secret. */
const SECRET = createHash('sha256').update('seed 7').digest('hex').replace(/\d/g, '').slice(0, 12);

/** Records a scenario that is healthy and has the secret planted in it, and returns the messages without their times. */
async function record(
  scenario: string,
  system: object,
  env: Record<string, string | number>,
): Promise<string> {
  const cwd = serverFolder('streams');
  onTestFinished(() => rmSync(cwd, { recursive: true, force: true, maxRetries: 5 }));
  const command = `"${process.execPath}" "${SCENARIOS}" ${scenario}`;
  writeFileSync(join(cwd, 'system.yaml'), JSON.stringify({ ...system, command, timeout: 60 }));
  const all = {
    PATH: process.env.PATH,
    HOME: cwd,
    DSDEBUG_DB: join(cwd, 'memory.db'),
    PLANTED: SECRET,
    ...env,
  };
  const args = [CLI, 'record', '--system', 'system.yaml', '--port', '0', '--out', 'out'];
  await promisify(execFile)(process.execPath, args, { cwd, env: all as NodeJS.ProcessEnv });
  const log = readFileSync(join(cwd, 'out/wire.log'), 'utf8');
  expect(
    log.split('\n').filter((line) => line.includes(SECRET) || /\(failed (?:in|after) /.test(line)),
  ).toEqual([]);
  return log.replace(/^\S+ | #\d+(?=:)| [\d.]+ ms(?=:)/gm, '');
}

describe('Valkey with ioredis and valkey-cli', () => {
  it.each([
    ['streamed', '--repl-diskless-sync yes', /RDB snapshot$/m],
    ['read from a file', '--repl-diskless-sync no', /RDB snapshot \d+ bytes$/m],
    [
      'on a connection for itself',
      '--dual-channel-replication-enabled yes',
      /ENDOFF.*\n(?:.*\n)*.*RDB snapshot$/m,
    ],
  ])('replicates after a snapshot that is %s', async (_, option, snapshot) => {
    const bin = join(fromConda('valkey-server'), 'bin');
    const [primary, replica] = [await freePort(), await freePort()];
    const run = `${bin}/valkey-server --bind 127.0.0.1 --port $PORT --save '' --repl-diskless-sync-delay 0 ${option}`;
    const services = {
      primary: { run, tap: primary },
      replica: { run: `${run} --dbfilename copy.rdb`, tap: replica },
    };
    const faults = [{ action: 'hold', ms: 50, on: 'SET job:7', from: 'primary', to: 'replica' }];
    const log = await record(
      'valkey',
      { services, faults },
      { BIN: bin, PRIMARY: primary, REPLICA: replica },
    );
    expect(log).toMatch(snapshot);
    expect(log).toMatch(/^primary -> replica: SET job:7 done \(held \d+ ms\)$/m);
    expect(log).toMatch(/^primary -> replica: SET refresh_token:\S+ \[REDACTED\]( \(held \d+ ms\))?$/m);
    expect(log).toMatch(/^replica -> primary: REPLCONF ACK \d+/m);
    expect(log).toContain(': done [REDACTED] (answered in: EXEC)');
    expect(log).toContain('"SET" "token:42" [REDACTED]');
    expect(log).toMatch(/no longer awaited: .* \(canceled after: BLPOP\)/);
  });
});

const debian = (): string => fromDebian(['memcached', 'libmemcached-tools', 'nats-server']);

it("pairs the replies of memcached to quiet commands, and to libmemcached's", async () => {
  const [root, port] = [debian(), await freePort()];
  const services = { cache: { run: `${root}/usr/bin/memcached -u nobody -l 127.0.0.1 -p $PORT`, tap: port } };
  const log = await record(
    'memcached',
    { services },
    { ...debianEnv(root), BIN: `${root}/usr/bin`, CACHE: port },
  );
  const replies = log.match(/(?<=^cache -> \S+: ).*/gm);
  expect(replies?.slice(0, 5)).toEqual([
    'VA 4 kjob:7 done (answered in: mg)',
    'NS (answered in: ms)',
    'MN (answered in: mn)',
    'VALUE job:7 0 4 done VALUE token:42 0 12 [REDACTED] END (answered in: get)',
    'VA 12 [REDACTED] (answered in: mg)',
  ]);
  expect(log).toContain('set api_key 0 0 12 [REDACTED]');
  expect(log).toContain('VALUE api_key 0 12 [REDACTED] END (answered in: get)');
});

it('masks the secret subjects of NATS, and their answers', async () => {
  const [root, port] = [debian(), await freePort()];
  const services = { bus: { run: `${root}/usr/sbin/nats-server -a 127.0.0.1 -p $PORT`, tap: port } };
  const log = await record('nats', { services }, { MODULES: fromNpm('@nats-io/transport-node'), BUS: port });
  expect(log).toMatch(/: MSG _INBOX\S+ \d+ 12 \[REDACTED\]$/m);
  expect(log).toMatch(/: MSG _INBOX\S+ \d+ 5 seven$/m);
  expect(log).toContain('PONG (answered in: PING)');
});

it("holds an entry of etcd's Raft, and takes the end of a watch for no failure", async () => {
  const bin = join(fromConda('etcd'), 'bin');
  const ports = { CLIENT: await freePort(), LISTEN: await freePort(), OTHER: await freePort() };
  const [one, two] = [await freePort(), await freePort()];
  const url = (port: number | string): string => `http://127.0.0.1:${port}`;
  const member = (name: string, tap: number, clients: number) => ({
    tap,
    run: `${bin}/etcd --name ${name} --listen-peer-urls ${url('$PORT')} --initial-advertise-peer-urls ${url(tap)} --listen-client-urls ${url(clients)} --advertise-client-urls ${url(clients)} --initial-cluster one=${url(one)},two=${url(two)}`,
    stop_timeout: 1,
  });
  const services = {
    one: member('one', one, ports.LISTEN),
    two: member('two', two, ports.OTHER),
    // A service has one tap, so this one stands for the first member's port for clients.
    api: { run: 'sleep 600', tap: `${ports.CLIENT}:${ports.LISTEN}` },
  };
  const faults = ['one', 'two'].map((from) => ({ action: 'hold', ms: 50, on: 'second-entry', from }));
  const log = await record('etcd', { services, faults }, { BIN: bin, ...ports });
  expect(log).toMatch(/^(?:one -> two|two -> one): (?!HTTP).*second-entry.*\(held \d+ ms\)$/m);
  expect(log).toMatch(/^(?:one -> two|two -> one): .*db\/password \[REDACTED\]/m);
  expect(log).toMatch(/no longer awaited: .* \(canceled after: \/etcdserverpb.Watch\/Watch\)/);
  expect(log).toContain('gRPC OK (answered in: /etcdserverpb.KV/Put)');
});
