// An allotment society: Varnish before two Pyramid applications under uWSGI (SQLAlchemy, pymemcache, Kombu), a mailer on
// a queue in Redis; PostgreSQL, memcached.

import { readFileSync } from 'node:fs';
import { redeployer } from '../changes.mjs';
import { crash, cutOff, cutPair, fillDisk, oneWay, pause, planned, restartEach } from '../faults.mjs';
import { starve } from '../grey-faults.mjs';
import { signal, writeFile } from '../network.mjs';
import {
  APPS,
  addSite,
  listening,
  PASSWORD,
  preparePostgres,
  psql,
  sql,
  startPostgres,
  startVisitors,
  visit,
} from '../services/sites/site.mjs';
import { lastingToTheEnd } from '../timings.mjs';

const FOLDER = new URL('../services/allotments/', import.meta.url);
const SETTINGS = { RELEASE: '3.8.1', DB_PASSWORD: PASSWORD, PYTHONUNBUFFERED: '1' };
const TIMES = { before: 26, seconds: 22, after: 8 };
const PAGES = {
  'GET /plots/#': 26,
  'GET /plots/#/rent': 10,
  'POST /plots/#/applications': 16,
  'GET /apple-touch-icon.png': 1,
};
const TABLES = `create table plots (id int primary key, site text, rods int, waiting int default 0);
insert into plots select n, 'Meadow ' || n % 4, n % 23 from generate_series(1, 38) n;
create table applications (id serial primary key, plot_id int references plots, state text, notes text);`;
const PROBE =
  '.probe = { .url = "/health"; .interval = 3s; .timeout = 2s; .window = 4; .threshold = 3; .initial = 3; }';
const VCL = `vcl 4.1;
import directors;
${APPS.map((name) => `backend ${name} { .host = "${name}"; .port = "6543"; .first_byte_timeout = 10s; ${PROBE} }`).join('\n')}
sub vcl_init { new site = directors.round_robin(); ${APPS.map((name) => `site.add_backend(${name});`).join(' ')} }
sub vcl_recv { set req.backend_hint = site.backend(); }
`;
const UWSGI = `uwsgi-core --plugin python3 --master --die-on-term --need-app --lazy-apps --http-socket :6543 --chdir /srv/app
  --module web --processes 2 --threads 4 --harakiri 15 --log-date --log-x-forwarded-for --uid www-data --gid www-data`;
const VARNISH =
  'varnishd -F -j none -n /srv/varnish -a :80 -f /srv/site.vcl -s malloc,32m -t 1 -p thread_pool_min=30';
const BACKEND_LOG = `varnishlog -n /srv/varnish -t off -g raw -i Backend_health,FetchError |
  while read -r line; do echo "$(date '+%b %e %T') www varnishlog: $line"; done`;

const source = (file) => readFileSync(new URL(file, FOLDER), 'utf8');
const fileOf = (host) => (host.name === 'mailer' ? 'mailer.py' : 'web.py');
const pair = (...names) => ({ also: ['network-partition'], culpritsAccepted: names });
const lasting = lastingToTheEnd(26);
const redeploy = redeployer(SETTINGS, { source, fileOf });

const scenarios = {
  'healthy-steady': planned('the usual visitors', () => {}, { seconds: 12 }),
  'healthy-rush': {
    ...planned('four times as many visitors for a while', (lab) =>
      startVisitors(lab, 15, PAGES, 'Plots/2.1'),
    ),
    seconds: 16,
    heal: (lab) => signal(lab.host('visitors'), 'SIGTERM', 'Plots/'),
  },
  'healthy-rolling-restart': { ...restartEach(['mailer', ...APPS], { settleSeconds: 8 }), after: 2 },
  'database-killed': crash('db'),
  'redis-frozen': pause('redis'),
  'app-cut-off': cutOff('app2', { after: 12 }),
  'cut-pair': cutPair('app1', 'cache', pair('app1', 'cache')),
  'one-way': oneWay('redis', ['mailer'], { ...pair('redis', 'mailer'), after: 12 }),
  'disk-full': lasting(fillDisk('db', '/srv/disk'), '/srv/disk of {culprits} filled to the last byte'),
  'connections-used-up': {
    fault: 'a reporting tool opens sessions on {culprits} and keeps them, until no slot is left; later ended',
    pattern: 'connection-exhaustion',
    pick: 'db',
    seconds: 26,
    inject: (lab) => {
      const hoard = `for i in $(seq 60); do sleep 90 | psql -h db -U allotments allotments & sleep 0.4; done; wait`;
      lab.start(lab.host('visitors'), ['sh', '-c', hoard], { log: null, env: { PGPASSWORD: PASSWORD } });
    },
    heal: (lab) => signal(lab.host('visitors'), 'SIGKILL', 'psql'),
  },
  'wrong-password': {
    fault: '{culprits} deployed with the database password of last year; later corrected',
    pattern: 'tls-auth-failure',
    also: ['faulty-release'],
    pick: 'app2',
    inject: (lab, hosts) => redeploy(lab, hosts, { DB_PASSWORD: 'of-last-year' }),
    heal: (lab, hosts) => redeploy(lab, hosts),
  },
  'release-before-migration': lasting({
    fault: 'a release to {culprits} reads a column that no migration has added yet',
    pattern: 'version-skew',
    also: ['faulty-release'],
    pick: 'app1',
    inject: (lab, hosts) => {
      const added = source('common.py').replace('    rods =', '    has_shed = Column(Integer)\n$&');
      writeFile(hosts[0], '/srv/app/common.py', added);
      return redeploy(lab, hosts, { RELEASE: '3.9.0' });
    },
  }),
  'app-starved': starve('app1', 0.5, { pattern: 'latency-spike', also: ['process-pause'], seconds: 24 }),
  'table-locked': {
    fault: 'a migration on {culprits} holds the lock of the table of plots, and all that reads it waits',
    pattern: 'latency-spike',
    also: ['cascading-failure'],
    pick: 'db',
    inject: (lab, [host]) => {
      const migration = 'begin; alter table plots add column water bool; select pg_sleep(22); commit';
      lab.start(host, [...psql('allotments'), '-c', migration], { user: 'postgres', log: null });
    },
    heal: () => {},
  },
  'poison-message': lasting({
    fault:
      'an application is deleted before its letter is written; {culprits} fails on it and puts it back, for ever',
    pattern: 'poison-message',
    also: ['livelock'],
    pick: 'mailer',
    inject: async (lab, [host]) => {
      signal(host, 'SIGSTOP');
      const remove = `delete from applications where id = (select max(id) from applications where state = 'new')`;
      await lab.until('an application is deleted', () => sql(lab, 'allotments', remove).includes('DELETE 1'));
      signal(host, 'SIGCONT');
    },
  }),
};

async function startVarnish(lab, host) {
  for (const app of APPS) await listening(lab, lab.host(app), 6543);
  lab.start(host, VARNISH.split(' '), { log: 'www/varnishd.log' });
  lab.start(host, ['sh', '-c', BACKEND_LOG], { log: 'www/backends.log' });
  lab.start(host, ['varnishncsa', '-n', '/srv/varnish', '-t', 'off'], { log: 'www/varnishncsa.log' });
}

export const system = {
  name: 'allotments',
  packages: [
    ...['varnish', 'postgresql-15', 'memcached', 'redis-server', 'uwsgi-core', 'uwsgi-plugin-python3'],
    ...['pyramid', 'sqlalchemy', 'psycopg2', 'pymemcache', 'kombu', 'redis'].map((name) => `python3-${name}`),
  ],
  version: ['dpkg-query', '-W', 'python3-pyramid'],
  logFormat:
    "Python's logging as Pyramid sets it up, uWSGI; varnishncsa, varnishlog, PostgreSQL, Redis, memcached",
  async prepare(lab) {
    await addSite(lab, ['db', 'redis', 'cache', 'mailer', ...APPS]);
    preparePostgres(
      lab.host('db'),
      'max_connections = 24\nlog_lock_waits = on\nlog_min_duration_statement = 1000\n',
    );
    writeFile(lab.host('www'), '/srv/site.vcl', VCL);
    for (const host of ['mailer', ...APPS].map(lab.host)) {
      host.env = SETTINGS;
      for (const file of ['common.py', fileOf(host)]) writeFile(host, `/srv/app/${file}`, source(file));
    }
  },
  async startHost(lab, host) {
    const { name } = host;
    const start = (command, file) => lab.start(host, command.split(/\s+/), { log: `${name}/${file}` });
    if (name === 'db') await startPostgres(lab, host, 'allotments', TABLES);
    else if (name === 'redis')
      start('redis-server --dir /srv --protected-mode no --save 30 1', 'redis-server.log');
    else if (name === 'cache') start('memcached -u memcache -m 32 -v', 'memcached.log');
    else if (name === 'mailer') start('/usr/bin/python3 /srv/app/mailer.py', 'mailer.log');
    else if (name === 'www') await startVarnish(lab, host);
    else if (APPS.includes(name)) start(UWSGI, 'uwsgi.log');
  },
  ready: (lab) => lab.until('the site answers', () => visit(lab, '/health')),
  load: (lab) => startVisitors(lab, 5, PAGES),
  scenarios: Object.fromEntries(Object.entries(scenarios).map(([name, one]) => [name, { ...TIMES, ...one }])),
};
