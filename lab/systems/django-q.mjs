// Django Q: a translation agency's site under Gunicorn on two hosts behind nginx, three hosts with a `qcluster`; Redis, PostgreSQL.
import { crash, cutOff, cutPair, fillDisk, pause, restartEach } from '../faults.mjs';
import { run } from '../network.mjs';
import { badDeploy, startRedis, startService, wrongPassword } from '../services/deploys.mjs';
import { tableLocked } from '../services/locks.mjs';
import {
  APPS,
  addSite,
  ended,
  install,
  listening,
  PASSWORD,
  preparePostgres,
  proxy,
  signalMain,
  startNginx,
  startPostgres,
  startVisitors,
  steady,
  visit,
} from '../services/sites/site.mjs';

const PACKAGES =
  'python3-django-q python3-redis python3-psycopg2 gunicorn nginx postgresql-15 redis-server curl';
const WORKERS = ['worker1', 'worker2', 'worker3'];
const MANAGE = '/usr/bin/python3 /srv/app/agency.py';
const GUNICORN =
  'gunicorn --chdir /srv/app --pid /srv/main.pid -b 0.0.0.0:8000 --threads 4 --access-logfile - agency:application';
const TABLES = `create table terms (id serial primary key, term text);
create table jobs (id serial primary key, source text, words int);
insert into terms (term) select 'Term ' || i from generate_series(1, 40) i;
create table glossary as select * from terms;
`;
const PAGES = { 'GET /terms/#': 18, 'POST /jobs': 20, 'GET /favicon.ico': 1, 'GET /.env': 1 };
const TIMES = { before: 16, seconds: 24, after: 14 };

export const system = {
  name: 'django-q',
  packages: PACKAGES.split(' '),
  version: ['dpkg-query', '-W', 'python3-django-q'],
  logFormat:
    'Django Q: "HH:MM:SS [Q] LEVEL message", tracebacks; Django: "LEVEL time module pid thread message"; Gunicorn with access lines; nginx access and error logs; PostgreSQL stderr; Redis',
  async prepare(lab) {
    await addSite(lab, ['db', 'redis', ...WORKERS, ...APPS]);
    preparePostgres(lab.host('db'));
    for (const host of [...WORKERS, ...APPS].map(lab.host))
      install(host, '../translations/agency.py', 'agency.py');
  },
  async startHost(lab, host) {
    if (host.name === 'db') {
      await startPostgres(lab, host, 'agency', TABLES);
      run(lab.host('app1'), ['env', `DATABASE_PASSWORD=${PASSWORD}`, ...MANAGE.split(' '), 'migrate'], {
        seconds: 60,
      });
    }
    if (host.name === 'redis') startRedis(lab, host);
    if (host.name === 'www') startNginx(lab, host, 8000, proxy(12));
    if (WORKERS.includes(host.name))
      startService(lab, host, ['sh', '-c', `echo $$ > /srv/main.pid; exec ${MANAGE} qcluster`]);
    if (!APPS.includes(host.name)) return;
    startService(lab, host, GUNICORN.split(' '));
    await listening(lab, host, 8000);
  },
  ready: (lab) => lab.until('the site', () => visit(lab, '/jobs', 'POST')),
  load: (lab) => startVisitors(lab, 3, PAGES),
  scenarios: {
    'healthy-rolling-restart': { ...restartEach(WORKERS, { stop, settleSeconds: 8 }), before: 14, after: 4 },
    'healthy-steady': { ...steady('/terms/77'), before: 8, seconds: 1, after: 5 },
    'worker-killed': crash('worker2', TIMES),
    'redis-pause': pause('redis', TIMES),
    'database-cut-off': cutOff('db', TIMES),
    'redis-link-cut': cutPair('worker3', 'redis', {
      ...TIMES,
      seconds: 28,
      also: ['network-partition'],
      culpritsAccepted: ['worker3', 'redis'],
    }),
    'database-disk-full': fillDisk('db', '/srv/disk', TIMES),
    'wrong-password': {
      ...wrongPassword('worker1', TIMES),
      inject: (lab, [host]) => deploy(lab, host, { DATABASE_PASSWORD: 'of-last-year' }),
      heal: (lab, [host]) => deploy(lab, host, {}),
    },
    'redis-memory-full': {
      fault:
        'an import fills {culprits} beyond its maxmemory with keys that never expire; later they are removed',
      pattern: 'memory-exhaustion',
      pick: 'redis',
      ...TIMES,
      leadUp: (_lab, [host]) => run(host, ['redis-cli', 'config', 'set', 'maxmemory', '24mb']),
      inject: (_lab, [host]) => {
        const fill = "for i = 1, 300 do redis.call('set', 'corpus:' .. i, string.rep('x', 100000)) end";
        run(host, ['redis-cli', '-n', '1', 'eval', fill, '0']);
      },
      heal: (_lab, [host]) => run(host, ['redis-cli', '-n', '1', 'flushdb']),
    },
    'connections-leaked': badDeploy(
      'app1',
      { RELEASE: '1.9.0' },
      {
        fault:
          'a release on {culprits} opens a connection to redis a request and closes none; redis allows 10 more than were in use; later taken back',
        pattern: 'connection-exhaustion',
        culpritsAccepted: ['app1', 'redis'],
        ...TIMES,
        seconds: 42,
        leadUp: (lab) => {
          const ask = (...words) => run(lab.host('redis'), ['redis-cli', ...words]);
          ask('config', 'set', 'maxclients', String(ask('client', 'list').trim().split('\n').length + 9));
        },
      },
    ),
    'table-locked': tableLocked('agency', 'glossary', { ...TIMES, seconds: 28 }),
  },
};

async function stop(lab, host) {
  signalMain(host, 'TERM', '/srv/main.pid');
  await ended(lab, host);
}

async function deploy(lab, host, deployed) {
  await stop(lab, host);
  host.deployed = deployed;
  await lab.startHost(host);
}
