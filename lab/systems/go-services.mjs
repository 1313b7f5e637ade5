// Go: an HTTP gateway that asks two instances of a wallet service over gRPC; PostgreSQL (pgx), Redis (go-redis), zap.
import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { crash, cutOff, cutPair, pause, restartEach } from '../faults.mjs';
import { run } from '../network.mjs';
import { buildGo, once } from '../once.mjs';
import { deploy, startRedis, startService, TIMES, wrongPassword } from '../services/deploys.mjs';
import { everydayScenarios } from '../services/everyday/go-services.mjs';
import {
  APPS,
  addSite,
  killMain,
  listening,
  POSTGRES_PID,
  preparePostgres,
  psql,
  startPostgres,
  startVisitors,
  steady,
  visit,
} from '../services/sites/site.mjs';

const PACKAGES =
  'golang-go golang-github-jackc-pgx-v4-dev golang-gopkg-redis.v5-dev golang-google-grpc-dev golang-go.uber-zap-dev postgresql-15 redis-server curl';
const FOLDER = fileURLToPath(new URL('../services/wallets', import.meta.url));
const TABLES = 'create table topups (id serial primary key, wallet int, cents int);\n';
const PAGES = {
  'GET /balance?wallet=#': 26,
  'POST /topups?wallet=#': 12,
  'GET /favicon.ico': 1,
  'GET /.env': 1,
};

export const system = {
  name: 'go-services',
  packages: PACKAGES.split(' '),
  version: ['go', 'version'],
  logFormat:
    'zap\'s production JSON: {"level","ts" (seconds),"caller","msg",…,"stacktrace"}; PostgreSQL stderr; Redis',
  async prepare(lab) {
    await addSite(lab, ['db', 'redis', ...APPS]);
    preparePostgres(lab.host('db'), 'log_lock_waits = on\n');
    for (const host of ['www', ...APPS].map(lab.host))
      await once('wallets', FOLDER, join(host.dir, 'srv/app'), (target) => build(FOLDER, target));
  },
  async startHost(lab, host) {
    if (host.name === 'db') await startPostgres(lab, host, 'wallets', TABLES);
    if (host.name === 'redis') startRedis(lab, host);
    if (host.name === 'www')
      lab.start(host, ['/srv/app/wallets', 'gateway'], { log: 'www/gateway.log', env: { RELEASE: '2.3.1' } });
    if (!APPS.includes(host.name)) return;
    startService(lab, host, ['/srv/app/wallets', 'wallet']);
    if (!host.deployed?.DATABASE_PASSWORD) await listening(lab, host, 50051);
  },
  ready: (lab) => lab.until('the site', () => visit(lab, '/balance?wallet=1')),
  load: (lab) => startVisitors(lab, 4, PAGES),
  scenarios: {
    'healthy-rolling-restart': { ...restartEach(APPS, { settleSeconds: 12 }), before: 25 },
    'healthy-steady': { ...steady('/balance?wallet=mine'), before: 20, seconds: 5, after: 10 },
    'database-killed': { ...killMain('db', 'the postmaster', POSTGRES_PID), ...TIMES },
    'redis-pause': pause('redis', TIMES),
    'backend-pause': pause('app1', TIMES),
    'backend-killed': crash('app2', {
      ...TIMES,
      notes:
        "No error anywhere: gRPC sends all calls to app1. The only traces are that app2's log falls silent and that it starts again without having shut down.",
    }),
    'backend-cut-off': cutOff('app2', TIMES),
    'database-link-cut': cutPair('app1', 'db', {
      ...TIMES,
      also: ['network-partition'],
      culpritsAccepted: ['app1', 'db'],
    }),
    'table-locked': {
      fault:
        'a long transaction on {culprits} alters the table of top-ups and keeps its lock: queries wait until their deadline',
      pattern: 'latency-spike',
      pick: 'db',
      ...TIMES,
      inject: (lab, [host]) => {
        const change = `begin; alter table topups add note text; select pg_sleep(${TIMES.seconds}); commit`;
        lab.start(host, [...psql('wallets'), '-c', change], { user: 'postgres', log: null });
      },
      heal: () => {},
    },
    'redis-memory-full': {
      fault:
        'keys without expiry fill {culprits} beyond its maxmemory, and it evicts none; later they are deleted',
      pattern: 'memory-exhaustion',
      pick: 'redis',
      ...TIMES,
      leadUp: (_lab, [host]) => run(host, ['redis-cli', 'config', 'set', 'maxmemory', '16mb']),
      inject: (_lab, [host]) => run(host, ['redis-cli', 'setrange', 'export', '20000000', 'x']),
      heal: (_lab, [host]) => run(host, ['redis-cli', 'del', 'export']),
    },
    'wrong-password': wrongPassword('app1', {
      fault:
        '{culprits} is deployed with an old password for the database and ends at each of six starts; later it gets the right one',
      also: ['crash-loop'],
      seconds: 1,
      inject: async (lab, [host]) => {
        for (let i = 0; i < 6; i += 1) {
          await deploy(lab, host, { DATABASE_PASSWORD: 'of-last-year' });
          await lab.sleep(5);
        }
      },
    }),
    ...everydayScenarios(FOLDER, build),
  },
};

function build(sources, target) {
  process.env.GOFLAGS = '-trimpath';
  buildGo(join(sources, 'main.go'), join(target, 'wallets'));
  execFileSync('chmod', ['755', target]);
}
