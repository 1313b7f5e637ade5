// Django: a theatre's box office under gunicorn on two hosts behind nginx, PostgreSQL, memcached, a payment service.
import { crash, fillDisk, pause, restartEach } from '../faults.mjs';
import { run, signal } from '../network.mjs';
import { everydayScenarios } from '../services/everyday/django.mjs';
import {
  APPS,
  addSite,
  ended,
  install,
  killMain,
  listening,
  PASSWORD,
  preparePostgres,
  proxy,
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
  'python3-django gunicorn python3-psycopg2 python3-pymemcache nginx postgresql-15 memcached curl';
const PID = '/srv/gunicorn.pid';
const GUNICORN = `setsid gunicorn --chdir /srv/app --bind 0.0.0.0:8000 --pid ${PID} --capture-output --access-logfile /srv/log/gunicorn-access.log --error-logfile /srv/log/gunicorn-error.log`;
const CONNECTIONS = 20;
const TABLES = `create table boxoffice_play (id serial primary key, title text);
create table boxoffice_ticket (id serial primary key, play_id int references boxoffice_play, barcode text);
insert into boxoffice_play (title) select 'Play ' || i from generate_series(1, 39) i;
`;
const PAGES = {
  'GET /plays/': 20,
  'GET /plays/#/': 10,
  'POST /plays/#/buy/': 8,
  'GET /favicon.ico': 1,
  'GET /.env': 1,
};
// Each request that fails leaves a long traceback.
const SHORT = { ...TIMES, seconds: 24 };

export const system = {
  name: 'django',
  packages: PACKAGES.split(' '),
  version: ['/usr/bin/python3', '-c', 'import django; print("Django", django.__version__)'],
  logFormat:
    'Django: "LEVEL time module pid thread message", tracebacks; gunicorn: "[time] [pid] [LEVEL] message" and its access log; nginx access and error logs; PostgreSQL stderr',
  async prepare(lab) {
    await addSite(lab, ['db', 'cache', 'payments', ...APPS]);
    preparePostgres(lab.host('db'), `max_connections = ${CONNECTIONS}\n`);
    install(lab.host('payments'), 'payments.py');
    for (const host of APPS.map(lab.host)) install(host, 'theatre.py');
  },
  async startHost(lab, host) {
    if (host.name === 'db') await startPostgres(lab, host, 'theatre', TABLES);
    if (host.name === 'cache')
      lab.start(host, ['memcached', '-u', 'memcache'], { log: 'cache/memcached.log' });
    if (host.name === 'payments') await startGunicorn(lab, host, '--threads 40 payments');
    if (APPS.includes(host.name)) await startGunicorn(lab, host, '--workers 3 --timeout 15 theatre');
    if (host.name === 'www') startNginx(lab, host, 8000, proxy(30));
  },
  ready: (lab) => lab.until('the site', () => visit(lab, '/plays/')),
  load: (lab) => startVisitors(lab, 2.2, PAGES),
  scenarios: {
    'healthy-rolling-restart': { ...restartEach(APPS, { stop, settleSeconds: 15 }), before: 30 },
    'healthy-steady': steady('/plays/?page=last'),
    'gunicorn-killed': { ...killMain('app2', "gunicorn's master", PID), seconds: 40 },
    'database-pause': pause('db', { ...TIMES, seconds: 42 }),
    // pymemcache leaves a server alone for a minute once it has failed.
    'cache-crash': crash('cache', { ...SHORT, after: 70 }),
    'payments-slow': {
      fault: '{culprits} takes up to 50 s to answer, longer than the timeout of the workers that ask it',
      pattern: 'latency-spike',
      also: ['cascading-failure'],
      pick: 'payments',
      ...TIMES,
      seconds: 55,
      inject: (_lab, [host]) => run(host, ['touch', '/srv/slow']),
      heal: (_lab, [host]) => run(host, ['rm', '/srv/slow']),
    },
    'migration-not-run': {
      fault: 'a release on {culprits} asks for a column whose migration has not run; it is run later',
      pattern: 'version-skew',
      pick: 'app1',
      culpritsAccepted: ['app1', 'db'],
      ...TIMES,
      seconds: 40,
      inject: async (lab, [host]) => {
        await stop(lab, host);
        host.release = 'subtitles';
        await lab.startHost(host);
      },
      heal: (lab) => sql(lab, 'theatre', 'alter table boxoffice_play add subtitle text'),
    },
    'password-changed': {
      fault: "the application's password changed on {culprits} alone, later changed back",
      pattern: 'tls-auth-failure',
      pick: 'db',
      culpritsAccepted: ['db', ...APPS],
      ...SHORT,
      inject: (lab) => sql(lab, 'theatre', "alter user theatre password 'of-next-year'"),
      heal: (lab) => sql(lab, 'theatre', `alter user theatre password '${PASSWORD}'`),
    },
    'disk-full': fillDisk('db', '/srv/disk', TIMES),
    'connections-used-up': {
      fault:
        'idle sessions of a script on {culprits} take all connections that PostgreSQL gives to its users',
      pattern: 'connection-exhaustion',
      pick: 'db',
      ...SHORT,
      inject: (lab, [host]) => {
        const code = `import psycopg2, time
kept = []
for _ in range(${CONNECTIONS} + 5):
    try: kept.append(psycopg2.connect('host=db user=theatre password=${PASSWORD}'))
    except psycopg2.OperationalError: time.sleep(0.5)
time.sleep(600)`;
        lab.start(host, ['/usr/bin/python3', '-c', code], { log: null });
      },
      heal: (_lab, [host]) => signal(host, 'SIGTERM', 'psycopg2'),
    },
    ...everydayScenarios(stop),
  },
};

function startGunicorn(lab, host, words) {
  const env = { DATABASE_PASSWORD: PASSWORD, RELEASE: host.release ?? '', HOME: '/srv' };
  lab.start(host, `${GUNICORN} ${words}`.split(' '), { user: 'www-data', env, log: null });
  return listening(lab, host, 8000);
}

function stop(lab, host) {
  signalMain(host, 'TERM', PID);
  return ended(lab, host);
}
