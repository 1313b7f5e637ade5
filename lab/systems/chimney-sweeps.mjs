// Chimney sweeps: Apache httpd before two Mojolicious (Perl) sites, two Minion workers, a service of travel times;
// memcached, PgBouncer for the sites, PostgreSQL with the data and the jobs.

import { readFileSync } from 'node:fs';
import { redeployer } from '../changes.mjs';
import { crash, cutOff, cutPair, fillDisk, oneWay, pause, planned, restartEach } from '../faults.mjs';
import { run, signal, writeFile } from '../network.mjs';
import {
  APPS,
  addSite,
  ended,
  listening,
  PASSWORD,
  preparePostgres,
  psql,
  signalMain,
  sql,
  startPostgres,
  startVisitors,
} from '../services/sites/site.mjs';
import { lastingToTheEnd } from '../timings.mjs';

const WORKERS = ['worker1', 'worker2'];
const FOLDER = new URL('../services/chimney-sweeps/', import.meta.url);
const SETTINGS = {
  RELEASE: '4.2.0',
  MOJO_MODE: 'production',
  DB_PASSWORD: PASSWORD,
  ROUTES_URL: 'http://routes:3000',
};
const SUPERVISED = ['sh', '-c', 'for i in $(seq 100); do "$@"; sleep 3; done', 'sh'];
const TIMES = { before: 27, seconds: 24, after: 10 };
const PAGES = {
  'GET /districts/#': 20,
  'GET /districts/#/visits': 12,
  'GET /quotes/#': 12,
  'POST /districts/#/visits': 16,
  'GET /certificates/#': 4,
  'GET /apple-touch-icon.png': 1,
};
const TABLES = `create table districts as select i id, 'District ' || i as name, 60 + i fee from generate_series(1, 38) i;
create table visits (id serial primary key, district int, minutes int, state text default 'new');\n`;
const PGBOUNCER = `[databases]
sweeps = host=db
[pgbouncer]
listen_addr = *
unix_socket_dir =
auth_type = scram-sha-256
auth_file = /srv/users.txt
pool_mode = session
max_client_conn = 60
default_pool_size = 25
query_wait_timeout = 8
server_connect_timeout = 5
server_login_retry = 3
`;
const MODULES = 'mpm_event authz_core proxy proxy_http proxy_balancer slotmem_shm lbmethod_byrequests'.split(
  ' ',
);
const HTTPD = `${MODULES.map((name) => `LoadModule ${name}_module /usr/lib/apache2/modules/mod_${name}.so`).join('\n')}
ServerName www
Listen 80
User www-data
Group www-data
PidFile /srv/httpd.pid
DefaultRuntimeDir /srv
ErrorLog /srv/log/error.log
CustomLog /srv/log/access.log "%h %l %u %t \\"%r\\" %>s %b \\"%{Referer}i\\" \\"%{User-Agent}i\\" %D"
<Proxy balancer://sweeps>
${APPS.map((name) => `  BalancerMember http://${name}:3000 connectiontimeout=3 timeout=10 retry=5 disablereuse=On`).join('\n')}
</Proxy>
ProxyPass / balancer://sweeps/
`;

const source = (file) => readFileSync(new URL(file, FOLDER), 'utf8');
const fileOf = (host) => (host.name === 'routes' ? 'routes.pl' : 'sweeps.pl');
const pair = (...names) => ({ also: ['network-partition'], culpritsAccepted: names });
const lasting = lastingToTheEnd(30);
const redeploy = redeployer(SETTINGS, { source, fileOf });

async function stop(lab, host) {
  if (APPS.includes(host.name)) signalMain(host, 'QUIT', '/srv/prefork.pid');
  else signal(host, 'SIGTERM');
  await ended(lab, host);
}

const scenarios = {
  'healthy-steady': planned('the usual visitors', () => {}, { seconds: 15 }),
  'healthy-rush': {
    ...planned(
      'four times as many visitors for a while',
      (lab) => startVisitors(lab, 12, PAGES, 'SweepsApp/2.1'),
      {
        seconds: 20,
      },
    ),
    heal: (lab) => signal(lab.host('visitors'), 'SIGTERM', 'SweepsApp'),
  },
  'healthy-rolling-restart': { ...restartEach([...APPS, ...WORKERS], { stop, settleSeconds: 7 }), after: 3 },
  'pooler-killed': crash('pool'),
  'cache-frozen': pause('cache'),
  'app-cut-off': cutOff('app2'),
  'cut-pair': cutPair('app1', 'routes', pair('app1', 'routes')),
  'one-way': oneWay('db', ['pool'], { ...pair('db', 'pool'), after: 14 }),
  'disk-full': lasting(
    fillDisk('db', '/srv/disk'),
    'the disk of PostgreSQL on {culprits} filled to the last byte',
  ),
  'old-password': {
    fault: '{culprits} restarted with an old password for the database, later with the right one',
    pattern: 'tls-auth-failure',
    pick: 'app1',
    inject: (lab, hosts) => redeploy(lab, hosts, { DB_PASSWORD: 'of-last-year' }),
    heal: (lab, hosts) => redeploy(lab, hosts),
  },
  'faulty-release': lasting({
    fault: 'a release to {culprits} calls a method that the answers of routes do not have',
    pattern: 'faulty-release',
    pick: WORKERS,
    inject: (lab, hosts) =>
      redeploy(lab, hosts, { RELEASE: '4.3.0' }, (text) => text.replace('$res->is_success', '$res->is_ok')),
  }),
  'routes-slow': {
    fault: '{culprits} takes 2 to 6 s for an answer; its callers wait 4 s; later as usual',
    pattern: 'latency-spike',
    pick: 'routes',
    inject: (_lab, [host]) => writeFile(host, '/srv/delay', '4'),
    heal: (_lab, [host]) => run(host, ['rm', '/srv/delay']),
  },
  'table-locked': {
    fault: 'a migration on {culprits} alters the table of visits and is left uncommitted; later rolled back',
    pattern: 'latency-spike',
    also: ['throughput-collapse'],
    pick: 'db',
    inject: (lab, [host]) => {
      const migration = 'begin; alter table visits add flue text; select pg_sleep(24); rollback';
      lab.start(host, [...psql('sweeps'), '-U', 'sweeps', '-c', migration], { user: 'postgres', log: null });
    },
    heal: () => {},
  },
  'column-renamed': lasting({
    fault: 'a migration on {culprits} renames a column that the running release still reads',
    pattern: 'version-skew',
    pick: 'db',
    culpritsAccepted: ['db', ...APPS],
    inject: (lab) => sql(lab, 'sweeps', 'alter table districts rename fee to base_fee'),
  }),
  'connections-used-up': {
    fault:
      'a reporting script opens connections to {culprits} and keeps them, until none is left; later ended',
    pattern: 'connection-exhaustion',
    pick: 'db',
    inject: (lab) => {
      const script = 'for i in $(seq 120); do (sleep 60 | psql -h db -U sweeps) & sleep 0.2; done; wait';
      lab.start(lab.host('visitors'), ['sh', '-c', script], { env: { PGPASSWORD: PASSWORD }, log: null });
    },
    heal: (lab) => signal(lab.host('visitors'), 'SIGTERM', 'psql'),
  },
};

function startPerl(lab, host, words) {
  const env = { DB_HOST: APPS.includes(host.name) ? 'pool:6432' : 'db' };
  const argv = ['perl', `/srv/app/${fileOf(host)}`, ...words.split(' ')];
  lab.start(host, [...(WORKERS.includes(host.name) ? SUPERVISED : []), ...argv], {
    env,
    log: `${host.name}/production.log`,
  });
}

/** Minion makes its tables at its first use; two workers that do so at once collide. */
async function startDatabase(lab, host) {
  await startPostgres(lab, host, 'sweeps', TABLES);
  const env = { ...SETTINGS, DB_HOST: 'db' };
  run(lab.host('worker1'), ['perl', '/srv/app/sweeps.pl', 'minion', 'job', '-s'], { env });
}

export const system = {
  name: 'chimney-sweeps',
  packages: [
    ...['apache2', 'memcached', 'pgbouncer', 'postgresql-15'],
    ...['mojolicious', 'minion', 'mojo-pg', 'cache-memcached-fast'].map((name) => `lib${name}-perl`),
  ],
  version: ['dpkg-query', '-W', 'libmojolicious-perl'],
  logFormat:
    "Mojo::Log with Perl's errors; Apache httpd's access and error logs, PgBouncer, PostgreSQL, memcached",
  async prepare(lab) {
    await addSite(lab, ['db', 'pool', 'cache', 'routes', ...WORKERS, ...APPS]);
    preparePostgres(
      lab.host('db'),
      'max_connections = 40\nlog_lock_waits = on\nlog_min_duration_statement = 1s\n',
    );
    writeFile(lab.host('pool'), '/srv/pgbouncer.ini', PGBOUNCER);
    writeFile(lab.host('pool'), '/srv/users.txt', `"sweeps" "${PASSWORD}"\n`);
    writeFile(lab.host('www'), '/srv/httpd.conf', HTTPD);
    for (const host of ['routes', ...WORKERS, ...APPS].map(lab.host)) {
      host.env = SETTINGS;
      writeFile(host, `/srv/app/${fileOf(host)}`, source(fileOf(host)));
    }
  },
  async startHost(lab, host) {
    const { name } = host;
    if (name === 'db') await startDatabase(lab, host);
    else if (name === 'pool')
      lab.start(host, ['pgbouncer', '/srv/pgbouncer.ini'], { user: 'postgres', log: 'pool/pgbouncer.log' });
    else if (name === 'cache')
      lab.start(host, ['memcached', '-u', 'nobody', '-v'], { log: 'cache/memcached.log' });
    else if (name === 'routes') startPerl(lab, host, 'daemon');
    else if (WORKERS.includes(name)) startPerl(lab, host, 'minion worker -j 4 -D 1');
    else if (APPS.includes(name)) startPerl(lab, host, 'prefork -w 4 -P /srv/prefork.pid -H 15 -G 10');
    else if (name === 'www')
      lab.start(host, ['setsid', 'apache2', '-f', '/srv/httpd.conf', '-DFOREGROUND'], { log: null });
  },
  async ready(lab) {
    for (const name of ['routes', ...APPS]) await listening(lab, lab.host(name), 3000);
    await listening(lab, lab.host('www'), 80);
  },
  load: (lab) => startVisitors(lab, 4, PAGES),
  scenarios: Object.fromEntries(Object.entries(scenarios).map(([name, one]) => [name, { ...TIMES, ...one }])),
};
