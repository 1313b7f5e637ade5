// Express: a bookshop under pm2 on two hosts behind nginx; PostgreSQL (Sequelize), Redis (ioredis), a postage service (axios).
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { crash, cutOff, cutPair, fillDisk, pause, planned } from '../faults.mjs';
import { run, writeFile } from '../network.mjs';
import { installPackages, PACKAGES_FOLDER } from '../packages.mjs';
import { badDeploy, startRedis, TIMES, wrongPassword } from '../services/deploys.mjs';
import { everydayScenarios } from '../services/everyday/express.mjs';
import {
  APPS,
  addSite,
  install,
  killMain,
  listening,
  PASSWORD,
  POSTGRES_PID,
  preparePostgres,
  proxy,
  startNginx,
  startPostgres,
  startVisitors,
  steady,
  visit,
} from '../services/sites/site.mjs';

const PACKAGES = 'express@4 pm2@6 winston@3 morgan@1 sequelize@6 pg@8 ioredis@5 axios@1'.split(' ');
const MODULES = '/srv/app/node_modules';
const PM2 = ['env', 'HOME=/srv', 'node', `${MODULES}/pm2/bin/pm2`];
const ECOSYSTEM = '/srv/app/ecosystem.json';
const TABLES = `create table books (id int primary key, title text, grams int);
create table orders (id serial primary key, book int, invoice text);
insert into books select n, 'Book ' || n, 200 + 9 * n from generate_series(1, 39) n;
`;
const PAGES = {
  'GET /books': 12,
  'GET /books/#': 18,
  'POST /books/#/orders': 8,
  'GET /favicon.ico': 1,
  'GET /.env': 1,
};

export const system = {
  name: 'express',
  packages: ['nginx', 'postgresql-15', 'redis-server', 'curl'],
  version: ['node', '-p', `'Express ' + require('${PACKAGES_FOLDER}/node_modules/express/package').version`],
  logFormat:
    "winston's JSON and morgan's combined lines in pm2's files of each worker; pm2.log: \"time: PM2 log: message\"; nginx access and error logs; PostgreSQL stderr; Redis",
  async prepare(lab) {
    const modules = join(PACKAGES_FOLDER, 'node_modules');
    installPackages(PACKAGES.filter((name) => !existsSync(join(modules, name.split('@')[0]))));
    await addSite(lab, ['db', 'redis', 'postage', ...APPS]);
    preparePostgres(lab.host('db'));
    for (const host of ['postage', ...APPS].map(lab.host)) {
      install(host, '../bookshop.cjs', 'server.js');
      run(host, ['mount', '--bind', '--mkdir', modules, MODULES]);
      lab.collect(host, '/srv/.pm2/logs', host.name);
      lab.collect(host, '/srv/.pm2/pm2.log', `${host.name}/pm2.log`);
    }
  },
  async startHost(lab, host) {
    if (host.name === 'db') return startPostgres(lab, host, 'bookshop', TABLES);
    if (host.name === 'redis') return startRedis(lab, host);
    if (host.name === 'www') return startNginx(lab, host, 3000, proxy(15));
    if (host.name !== 'visitors') await release(lab, host);
  },
  ready: (lab) => lab.until('the site', () => visit(lab, '/books/1')),
  load: (lab) => startVisitors(lab, 3, PAGES),
  scenarios: {
    'healthy-rolling-deploy': planned(
      'a release with `pm2 reload` on app1, then on app2',
      async (lab) => {
        for (const host of APPS.map(lab.host)) {
          await release(lab, host, { RELEASE: '4.1.1' });
          await lab.sleep(12);
        }
      },
      { before: 25, seconds: 2 },
    ),
    'healthy-steady': { ...steady('/books?sort=author'), before: 20, seconds: 5, after: 10 },
    'database-killed': { ...killMain('db', 'the postmaster', POSTGRES_PID), ...TIMES },
    'redis-pause': pause('redis', TIMES),
    'app-cut-off': cutOff('app1', TIMES),
    'postage-killed': crash('postage', TIMES),
    'database-link-cut': cutPair('app2', 'db', {
      ...TIMES,
      also: ['network-partition'],
      culpritsAccepted: ['app2', 'db'],
    }),
    'pool-leak': reloaded(
      badDeploy('app1'),
      { RELEASE: '4.2.0' },
      {
        fault:
          "a release on {culprits} leaves transactions open until Sequelize's pool is empty, later taken back",
        pattern: 'connection-exhaustion',
        seconds: 55,
      },
    ),
    'out-of-memory': reloaded(
      badDeploy('app2'),
      { RELEASE: '4.3.0' },
      {
        fault:
          'a release on {culprits} leaks until the heap is full: workers abort, and pm2 starts them again; later taken back',
        pattern: 'memory-exhaustion',
        also: ['memory-leak', 'crash-loop', 'node-crash'],
        seconds: 45,
      },
    ),
    'wrong-password': reloaded(wrongPassword('app1'), { DATABASE_PASSWORD: 'of-last-year' }),
    'disk-full': fillDisk('db', '/srv/disk', TIMES),
    ...everydayScenarios(release),
  },
};

/** Starts a host's workers, or has pm2 replace them one by one. */
async function release(lab, host, settings) {
  const app = {
    name: host.name === 'postage' ? 'postage' : 'shop',
    script: '/srv/app/server.js',
    exec_mode: 'cluster',
    instances: host.name === 'postage' ? 1 : 2,
    node_args: '--max-old-space-size=128',
    env: { NODE_ENV: 'production', RELEASE: '4.1.0', DATABASE_PASSWORD: PASSWORD, ...settings },
  };
  writeFile(host, ECOSYSTEM, JSON.stringify({ apps: [app] }));
  run(host, [...PM2, 'startOrReload', ECOSYSTEM, '--update-env'], { user: 'www-data', seconds: 60 });
  await listening(lab, host, 3000);
}

/** A scenario of `deploys.mjs`, its deploys done by pm2. */
function reloaded(scenario, settings, truth) {
  return {
    ...scenario,
    ...truth,
    inject: (lab, [host]) => release(lab, host, settings),
    heal: (lab, [host]) => release(lab, host),
  };
}
