// PgBouncer: two poolers before a PostgreSQL server, two hosts that sell lift passes, each by the pooler it prefers.
import { fileURLToPath } from 'node:url';
import { crash, cutOff, cutPair, fillDisk, pause, planned, restartEach, smallDisk } from '../faults.mjs';
import { pidsOn, run, signal, writeFile } from '../network.mjs';

const CODE = fileURLToPath(new URL('../services/lift_passes.py', import.meta.url));
const POOLERS = ['pooler1', 'pooler2'];
const APPS = { app1: 'pooler1,pooler2', app2: 'pooler2,pooler1' };
const BIN = '/usr/lib/postgresql/15/bin';
const DATA = '/srv/disk/data';
const AS = { user: 'postgres', cwd: '/' };
const PASSWORD = 'chairlift';
// A pooler logs its statistics once a minute: one such line comes before the fault, one after it.
const LONG = { before: 64, seconds: 40, after: 20 };
const POSTGRES = `listen_addresses = '*'
log_line_prefix = '%m [%p] %q%u@%d '
log_timezone = 'UTC'
shared_buffers = 32MB
unix_socket_directories = '/srv'
`;
const SETTINGS = `[databases]
resort = host=db port=5432
[pgbouncer]
listen_addr = *
listen_port = 6432
unix_socket_dir = /srv
auth_type = scram-sha-256
auth_file = /srv/userlist.txt
pool_mode = transaction
default_pool_size = 5
max_client_conn = 30
query_wait_timeout = 10
`;
const SCHEMA = `create user sales password '${PASSWORD}';
create database resort owner sales;
\\c resort sales
create table passes (id serial primary key, days int, sold timestamptz default now());
`;

/** A job with `count` connections runs on an application's host, and is ended later. */
const job = (app, work, count, truth) => ({
  pattern: 'connection-exhaustion',
  culpritsAccepted: [truth.pick, app],
  ...LONG,
  ...truth,
  inject: (lab, [pooler]) => startApp(lab, app, work, count, pooler.name),
  heal: (lab) => signal(lab.host(app), 'SIGTERM', `.py ${work}`),
});

export const system = {
  name: 'pgbouncer',
  packages: ['pgbouncer', 'postgresql-15', 'python3-psycopg2'],
  version: ['/usr/sbin/pgbouncer', '--version'],
  logFormat:
    'PgBouncer: "date time UTC [pid] LEVEL message"; PostgreSQL stderr; Python logging of the application',
  async prepare(lab) {
    await lab.addHosts(['db', ...POOLERS, ...Object.keys(APPS)], { own: ['/srv'], reaps: true });
    lab.shareNames();
    for (const host of lab.hosts()) lab.node(host.name, host);
    for (const host of POOLERS.map(lab.host)) {
      writeFile(host, '/srv/pgbouncer.ini', SETTINGS);
      writeUsers(host, PASSWORD);
    }
    const db = lab.host('db');
    smallDisk(db, '/srv/disk', '120m');
    run(db, [`${BIN}/initdb`, '-D', DATA, '-A', 'trust', '-N'], { ...AS, seconds: 60 });
    const allow = `echo 'host resort sales samenet scram-sha-256' >> ${DATA}/pg_hba.conf`;
    run(db, ['sh', '-c', `cat >> ${DATA}/postgresql.conf && ${allow}`], { ...AS, input: POSTGRES });
  },
  async startHost(lab, host) {
    if (POOLERS.includes(host.name)) lab.start(host, ['/usr/sbin/pgbouncer', '/srv/pgbouncer.ini'], AS);
    if (host.name !== 'db') return;
    lab.start(host, [`${BIN}/postgres`, '-D', DATA], AS);
    await lab.until('PostgreSQL has started', () =>
      lab.ask(host, ['grep', 'ready', `${DATA}/postmaster.pid`]),
    );
  },
  ready: (lab) => run(lab.host('db'), [`${BIN}/psql`, '-h', '/srv'], { ...AS, input: SCHEMA }),
  load(lab) {
    for (const [app, poolers] of Object.entries(APPS)) startApp(lab, app, 'sell', 3, poolers);
  },
  scenarios: {
    'healthy-rolling-restart': { ...restartEach(POOLERS, { stop: drain, settleSeconds: 22 }), before: 64 },
    'healthy-steady': planned('passes are sold as on any day', () => {}, LONG),
    'pooler-crash': crash('pooler1', LONG),
    'pooler-pause': pause('pooler2', LONG),
    'pooler-cut-off': cutOff('pooler2', LONG),
    'cut-pair': cutPair('pooler1', 'db', {
      ...LONG,
      also: ['network-partition'],
      culpritsAccepted: ['pooler1', 'db'],
    }),
    'database-crash': crash('db', { ...LONG, seconds: 34, after: 26 }),
    'disk-full': {
      ...fillDisk('db', '/srv/disk', LONG),
      // A table needs a new page only every so many rows: these are long.
      leadUp: (_lab, [db]) => {
        const sql = "alter table passes add barcode text, alter barcode set default repeat('|', 1500)";
        run(db, [`${BIN}/psql`, '-h', '/srv', 'resort', '-c', sql], AS);
      },
    },
    'pool-exhausted': job('app2', 'report', 6, {
      fault: 'long transactions of a report on app2 take all 5 server connections of {culprits}',
      pick: 'pooler2',
    }),
    'clients-at-maximum': job('app1', 'wait', 32, {
      fault: '32 idle workers on app1 connect to {culprits}, whose max_client_conn is 30',
      pick: 'pooler1',
      also: ['limit-reached'],
    }),
    'userlist-wrong': {
      fault: '{culprits} reloaded with a wrong password in its userlist, later with the right one',
      pattern: 'tls-auth-failure',
      pick: 'pooler1',
      ...LONG,
      inject: (_lab, [host]) => reloadWith(host, 'chairlift-2'),
      heal: (_lab, [host]) => reloadWith(host, PASSWORD),
    },
  },
};

/** SIGINT, as Debian's unit sends it: a pooler lets its transactions end. */
async function drain(lab, host) {
  signal(host, 'SIGINT');
  await lab.until(`${host.name} has ended`, () => pidsOn(host).length === 0);
}

function writeUsers(host, password) {
  writeFile(host, '/srv/userlist.txt', `"sales" "${password}"\n`);
}

function reloadWith(host, password) {
  writeUsers(host, password);
  signal(host, 'SIGHUP');
}

function startApp(lab, app, work, count, poolers) {
  const env = {
    PGHOST: poolers,
    PGPORT: '6432',
    PGDATABASE: 'resort',
    PGUSER: 'sales',
    PGPASSWORD: PASSWORD,
  };
  lab.start(lab.host(app), ['/usr/bin/python3', CODE, work, String(count)], { env });
}
