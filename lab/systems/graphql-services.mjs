// GraphQL federation: a record shop; nginx, two Apollo gateways, three GraphQL Yoga subgraphs with Prisma, PostgreSQL.
import { execFileSync } from 'node:child_process';
import { cpSync, existsSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { crash, cutOff, cutPair, fillDisk, pause, planned, restartEach } from '../faults.mjs';
import { once } from '../once.mjs';
import { installPackages, PACKAGES_FOLDER } from '../packages.mjs';
import { badDeploy, startService, wrongPassword } from '../services/deploys.mjs';
import { everydayScenarios } from '../services/everyday/graphql-services.mjs';
import {
  APPS,
  addSite,
  install,
  listening,
  preparePostgres,
  proxy,
  psql,
  startNginx,
  startPostgres,
} from '../services/sites/site.mjs';

const CODE = fileURLToPath(new URL('../services/records/', import.meta.url));
const MODULES = join(PACKAGES_FOLDER, 'node_modules');
const PACKAGES = {
  '@apollo/gateway': 2,
  '@apollo/server': 5,
  '@apollo/subgraph': 2,
  '@prisma/adapter-pg': 7,
  '@prisma/client': 7,
  express: 5,
  graphql: 16,
  'graphql-yoga': 5,
  morgan: 1,
  pino: 10,
  prisma: 7,
};
const SUBGRAPHS = ['catalog', 'reviews', 'orders'];
/** As under a supervisor: when it fails, it is started again; SIGTERM is waited out. */
const SUPERVISED = 'trap exit TERM; for i in $(seq 30); do node --max-old-space-size=160 "$@"; sleep 3; done';
const TIMES = { before: 15, seconds: 24, after: 13 };
const TABLES = `create table albums (id int primary key, title text, stock int);
create table reviews (id serial primary key, album int, stars int, text text);
create table orders (id serial primary key, album int);
insert into albums select n, 'Album ' || n, 500 from generate_series(1, 40) n;
`;

export const system = {
  name: 'graphql-services',
  packages: ['nginx', 'postgresql-15', 'curl'],
  version: ['node', '-p', `'Apollo Gateway ' + require('${MODULES}/@apollo/gateway/package.json').version`],
  logFormat:
    'gateways: pino\'s JSON; subgraphs: morgan\'s combined lines, Yoga\'s "ERR" and "prisma:error" without times; nginx access and error logs; PostgreSQL stderr',
  async prepare(lab) {
    const missing = Object.keys(PACKAGES).filter((name) => !existsSync(join(MODULES, name)));
    installPackages(missing.map((name) => `${name}@${PACKAGES[name]}`));
    await addSite(lab, ['db', ...SUBGRAPHS, ...APPS]);
    preparePostgres(lab.host('db'));
    for (const host of [...SUBGRAPHS, ...APPS].map(lab.host)) {
      host.env = { PACKAGES: PACKAGES_FOLDER, NODE_ENV: 'production' };
      install(host, `../records/${APPS.includes(host.name) ? 'gateway' : 'subgraph'}.mjs`, 'server.mjs');
      if (APPS.includes(host.name)) continue;
      await once('records', CODE, join(host.dir, 'srv/app/prisma'), generateClient);
      execFileSync('chmod', ['-R', 'a+rX', join(host.dir, 'srv/app')]);
    }
  },
  async startHost(lab, host) {
    if (host.name === 'db') return startPostgres(lab, host, 'records', TABLES);
    if (host.name === 'www') return startNginx(lab, host, 4000, proxy(15));
    if (host.name === 'visitors') return;
    startService(lab, host, ['sh', '-c', SUPERVISED, 'sh', '/srv/app/server.mjs', host.name]);
    await listening(lab, host, 4000);
  },
  ready: (lab) =>
    lab.until('the site', () => /"reviews":\[/.test(ask(lab, '{ album(id: 1) { reviews { id } } }'))),
  load: (lab) => startShoppers(lab),
  scenarios: {
    'healthy-rolling-restart': { ...restartEach(APPS, { settleSeconds: 10 }), before: 15, after: 6 },
    'healthy-steady': planned(
      'the usual shoppers, a query for a field that does not exist, one that meets an old bug',
      async (lab) => {
        ask(lab, 'query Cover { album(id: 3) { cover } }');
        await lab.sleep(20);
        ask(lab, 'query Shelf { albums(sort: "artist") { id } }');
      },
      { ...TIMES, seconds: 3 },
    ),
    'reviews-killed': crash('reviews', TIMES),
    'catalog-pause': pause('catalog', TIMES),
    'database-cut-off': cutOff('db', { ...TIMES, after: 18 }),
    'subgraph-link-cut': cutPair('app2', 'orders', {
      ...TIMES,
      also: ['network-partition'],
      culpritsAccepted: ['app2', 'orders'],
      seconds: 30,
    }),
    'disk-full': fillDisk('db', '/srv/disk', TIMES),
    'wrong-password': wrongPassword('catalog', TIMES),
    'pool-leak': badDeploy(
      'orders',
      { RELEASE: '1.9.0' },
      {
        fault:
          "a release on {culprits} leaves transactions open until Prisma's pool is empty, later taken back",
        pattern: 'connection-exhaustion',
        ...TIMES,
        seconds: 40,
      },
    ),
    'out-of-memory': badDeploy(
      'reviews',
      { RELEASE: '1.9.0' },
      {
        fault: 'a release on {culprits} leaks until its heap is full, and is started again; later taken back',
        pattern: 'memory-exhaustion',
        also: ['memory-leak', 'node-crash', 'crash-loop'],
        ...TIMES,
        seconds: 40,
      },
    ),
    'table-locked': {
      fault:
        'a migration on {culprits} holds an exclusive lock on the table of albums: queries wait behind it',
      pattern: 'latency-spike',
      also: ['throughput-collapse', 'connection-exhaustion'],
      pick: 'db',
      ...TIMES,
      inject: (lab, [host]) => {
        const migration = `alter table albums add column label text; select pg_sleep(${TIMES.seconds})`;
        lab.start(host, [...psql('records'), '-c', migration], { user: 'postgres', log: null });
      },
      heal: () => {},
    },
    ...everydayScenarios(startShoppers),
  },
};

function startShoppers(lab, ...words) {
  lab.start(lab.host('visitors'), [process.execPath, `${CODE}shoppers.mjs`, ...words], { log: null });
}

function ask(lab, query) {
  const request = ['-sm', '10', '--json', JSON.stringify({ query }), 'http://www/graphql'];
  return lab.ask(lab.host('visitors'), ['curl', ...request]);
}

/** Prisma would download its engine for migrations, which generating does not use: any program stands in for it. */
function generateClient(folder) {
  cpSync(`${CODE}schema.prisma`, join(folder, 'schema.prisma'));
  symlinkSync(MODULES, join(folder, 'node_modules'));
  const env = { ...process.env, PRISMA_SCHEMA_ENGINE_BINARY: '/bin/true', CHECKPOINT_DISABLE: '1' };
  execFileSync(join(MODULES, '.bin/prisma'), ['generate', '--schema', 'schema.prisma'], { cwd: folder, env });
}
