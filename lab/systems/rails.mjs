// Ruby on Rails: a pottery's shop under Puma on two hosts behind nginx, a Sidekiq worker, PostgreSQL and Redis.
import { cutOff, pause, restartEach } from '../faults.mjs';
import { signal, writeFile } from '../network.mjs';
import { everydayScenarios } from '../services/everyday/rails.mjs';
import {
  APPS,
  addSite,
  ended,
  install,
  killMain,
  listening,
  PASSWORD,
  POSTGRES_PID,
  preparePostgres,
  proxy,
  psql,
  signalMain,
  sql,
  startNginx,
  startPostgres,
  startVisitors,
  steady,
  TIMES,
  visit,
} from '../services/sites/site.mjs';

const PACKAGES =
  'ruby-railties ruby-activerecord ruby-actionpack puma ruby-sidekiq ruby-pg nginx postgresql-15 redis-server curl';
const PID = '/srv/puma.pid';
const PUMA = `bind 'tcp://0.0.0.0:3000'
workers 2
threads 5, 5
preload_app!
pidfile '${PID}'
`;
const TABLES = `create table products (id serial primary key, name text, price int);
create table orders (id serial primary key, product_id int references products, quantity int, total int);
insert into products (name, price) select 'Bowl ' || i, 10 + i from generate_series(1, 39) i;
`;
const PAGES = {
  'GET /products': 14,
  'GET /products/#': 14,
  'POST /orders?product_id=7&quantity=#': 10,
  'GET /favicon.ico': 1,
  'GET /wp-login.php': 1,
};

export const system = {
  name: 'rails',
  packages: PACKAGES.split(' '),
  version: ['ruby', '-e', 'require "rails/version"; puts "Rails " + Rails.version'],
  logFormat:
    'Rails: "L, [time #pid] LEVEL -- : [request id] message"; Puma, without times; Sidekiq: "time pid= tid= LEVEL: message"; nginx access and error logs; PostgreSQL stderr; Redis',
  async prepare(lab) {
    await addSite(lab, ['db', 'redis', ...APPS, 'worker']);
    preparePostgres(lab.host('db'), 'log_lock_waits = on\n');
    for (const host of [...APPS, 'worker'].map(lab.host)) {
      install(host, 'pottery.rb');
      writeFile(host, '/srv/app/config.ru', "require_relative 'pottery'\nrun Rails.application\n");
      writeFile(host, '/srv/app/config/puma.rb', PUMA);
      writeFile(host, '/srv/app/config/database.yml', 'production:\n  adapter: postgresql\n  pool: 5\n');
    }
  },
  async startHost(lab, host) {
    if (host.name === 'db') await startPostgres(lab, host, 'pottery', TABLES);
    if (host.name === 'redis')
      lab.start(host, ['redis-server', '--dir', '/srv', '--protected-mode', 'no'], {
        log: 'redis/redis-server.log',
      });
    if (host.name === 'worker') startRuby(lab, host, 'sidekiq', '-r ./pottery.rb -c 5');
    if (host.name === 'www') startNginx(lab, host, 3000, proxy(20));
    if (!APPS.includes(host.name)) return;
    startRuby(lab, host, 'puma', '-C config/puma.rb');
    await listening(lab, host, 3000);
  },
  ready: (lab) => lab.until('the site', () => visit(lab, '/products')),
  load: (lab) => startVisitors(lab, 2.2, PAGES),
  scenarios: {
    'healthy-rolling-restart': {
      ...restartEach([...APPS, 'worker'], { stop, settleSeconds: 14 }),
      before: 30,
    },
    'healthy-steady': steady('/products?page=last'),
    'database-killed': killMain('db', 'the postmaster', POSTGRES_PID),
    'puma-killed': killMain('app1', "Puma's master", PID),
    'redis-pause': pause('redis', TIMES),
    'app-cut-off': cutOff('app2', TIMES),
    'pool-timeout': {
      fault:
        "a release on {culprits} takes connections from Active Record's pool and keeps them, later taken back",
      pattern: 'connection-exhaustion',
      pick: 'app2',
      ...TIMES,
      seconds: 60,
      inject: (lab, [host]) => release(lab, host, 'counts'),
      heal: (lab, [host]) => release(lab, host, ''),
    },
    'migration-not-run': {
      fault: 'a release on {culprits} asks for a column whose migration has not run; it is run later',
      pattern: 'version-skew',
      pick: APPS,
      culpritsAccepted: [...APPS, 'db'],
      ...TIMES,
      seconds: 25,
      inject: async (lab, hosts) => {
        for (const host of hosts) {
          await release(lab, host, 'archive');
          await lab.sleep(12);
        }
      },
      heal: (lab) => sql(lab, 'pottery', 'alter table products add archived boolean default false'),
    },
    'table-locked': {
      fault: 'a long transaction on {culprits} alters the table of orders and keeps its lock',
      pattern: 'latency-spike',
      pick: 'db',
      ...TIMES,
      seconds: 45,
      inject: (lab, [host]) => {
        const change = 'begin; alter table orders add note text; select pg_sleep(45); commit';
        lab.start(host, [...psql('pottery'), '-c', change], { user: 'postgres', log: null });
      },
      heal: () => {},
    },
    'job-always-fails': {
      fault:
        'three orders without a quantity: their jobs fail on {culprits} at every try, until the rows are mended',
      pattern: 'poison-message',
      pick: 'worker',
      ...TIMES,
      seconds: 75,
      inject: async (lab) => {
        for (const product of [3, 12, 21]) {
          visit(lab, `/orders?product_id=${product}`, 'POST');
          await lab.sleep(3);
        }
      },
      heal: (lab) => sql(lab, 'pottery', 'update orders set quantity = 1 where quantity is null'),
    },
    ...everydayScenarios(release),
  },
};

function startRuby(lab, host, program, words) {
  const env = {
    RAILS_ENV: 'production',
    DATABASE_URL: `postgres://pottery:${PASSWORD}@db/pottery`,
    REDIS_URL: 'redis://redis:6379/0',
    RELEASE: host.release ?? '',
    HOME: '/srv',
  };
  const argv = ['setsid', 'env', '-C', '/srv/app', program, ...words.split(' ')];
  lab.start(host, argv, { user: 'www-data', env, log: `${host.name}/${program}.log` });
}

function stop(lab, host) {
  if (host.name === 'worker') signal(host, 'SIGTERM');
  else signalMain(host, 'TERM', PID);
  return ended(lab, host);
}

async function release(lab, host, name) {
  await stop(lab, host);
  host.release = name;
  await lab.startHost(host);
}
