// Graphile Worker (Node.js): a publisher of newsletters; a producer and three workers round a PostgreSQL server.
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { crash, cutOff, fillDisk, pause, planned, restartEach, smallDisk, stopGently } from '../faults.mjs';
import { pidsOn, run, signal } from '../network.mjs';
import { installPackages, PACKAGES_FOLDER } from '../packages.mjs';

const CODE = fileURLToPath(new URL('../services/newsletters.mjs', import.meta.url));
const LIBRARY = join(PACKAGES_FOLDER, 'node_modules', 'graphile-worker');
const BIN = '/usr/lib/postgresql/15/bin';
const AS = { user: 'postgres' };
const WORKERS = ['worker1', 'worker2', 'worker3'];
const PASSWORD = 'inkwell';
const LONG = { seconds: 35, after: 22 };
const SETTINGS = `listen_addresses = '*'
unix_socket_directories = '/srv'
log_timezone = UTC
log_line_prefix = '%m [%p] %q%u@%d '
max_connections = 50
`;
/** As in a container that is restarted on failure: the library's lines have no time, the runtime puts one before each. */
const SUPERVISED = `exec &> >(trap '' TERM; while IFS= read -r line; do now=$EPOCHREALTIME; printf '%(%FT%T)T.%sZ %s\\n' \${now%.*} \${now#*.} "$line"; done)
until node "$@"; do sleep 3; done`;

export const system = {
  name: 'graphile-worker',
  packages: ['postgresql-15'],
  version: ['node', '-p', `require('${LIBRARY}/package.json').version`],
  logFormat:
    'Graphile Worker: "[scope] LEVEL: message" and stacks, each line after a time as by `docker logs -t`; PostgreSQL',
  async prepare(lab) {
    if (!existsSync(LIBRARY)) installPackages(['graphile-worker@0.16']);
    await lab.addHosts(['db', ...WORKERS, 'producer'], { own: ['/srv'], reaps: true });
    lab.shareNames();
    for (const host of lab.hosts()) lab.node(host.name, host);
    const db = lab.host('db');
    smallDisk(db, '/srv/data', '150m');
    run(db, [`${BIN}/initdb`, '-D', '/srv/data/pg', '--no-locale', '-E', 'UTF8', '--no-sync'], {
      ...AS,
      seconds: 60,
    });
    run(db, ['tee', '-a', '/srv/data/pg/postgresql.conf'], { input: SETTINGS });
    run(db, ['tee', '-a', '/srv/data/pg/pg_hba.conf'], { input: 'host all all 0.0.0.0/0 scram-sha-256\n' });
  },
  startHost: (lab, host) => (host.name === 'db' ? startDatabase(lab, host) : startProgram(lab, host)),
  ready: (lab) =>
    lab.until('issues are sent', () => Number(sql(lab, 'select count(sent_at) from issues')) > 5, 60),
  scenarios: {
    'healthy-rolling-restart': restartEach([...WORKERS, 'producer']),
    'healthy-steady': planned(
      'an ordinary hour, with a VACUUM and a checkpoint',
      (lab) => sql(lab, 'vacuum analyze', 'checkpoint'),
      { seconds: 25 },
    ),
    'healthy-busy': planned('a second producer adds four times as many issues for 25 s', async (lab) => {
      const env = { ...environmentOf({}), EVERY_MS: '150' };
      lab.start(lab.host('producer'), ['timeout', '25', ...supervised('producer')], { env });
      await lab.sleep(25);
    }),
    'worker-crash': crash('worker2', LONG),
    'db-crash': crash('db', LONG),
    'db-pause': pause('db', { ...LONG, timeouts: true }),
    'worker-cut-off': cutOff('worker3', { seconds: 60, after: 35, timeouts: true }),
    'db-disk-full': {
      ...fillDisk('db', '/srv/data', LONG),
      heal: (lab, [host]) => {
        run(host, ['rm', '/srv/data/ballast']);
        if (pidsOn(host).length === 0) return lab.startHost(host);
      },
    },
    'wrong-password': {
      fault:
        '{culprits} restarted with a wrong password for the database, so it ends at each start; later with the right one',
      pattern: 'tls-auth-failure',
      also: ['crash-loop'],
      pick: 'worker1',
      ...LONG,
      inject: (lab, [host]) => restartWithPassword(lab, host, 'quill'),
      heal: (lab, [host]) => restartWithPassword(lab, host, PASSWORD),
    },
    'connections-taken': {
      fault:
        'reports on the host of the producer take all connections that {culprits} has left and keep them, and worker2 is restarted meanwhile; later they are stopped',
      pattern: 'connection-exhaustion',
      pick: 'db',
      culpritsAccepted: ['db', 'producer'],
      ...LONG,
      inject: async (lab) => {
        const report = `while :; do ${BIN}/psql ${environmentOf({}).DATABASE_URL} -c 'select pg_sleep(300)'; sleep 4; done`;
        lab.start(lab.host('producer'), ['bash', '-c', `for i in {1..45}; do ${report} & done; wait`], {
          log: null,
        });
        await lab.sleep(5);
        await stopGently(lab.host('worker2'));
        await lab.sleep(5);
        await lab.startHost(lab.host('worker2'));
      },
      heal: (lab) => {
        signal(lab.host('producer'), 'SIGKILL', 'for i in');
        signal(lab.host('producer'), 'SIGINT', 'pg_sleep');
      },
    },
    'poison-job': {
      fault:
        'a job is added on {culprits} with an article that has no title: it fails at each attempt; later it is deleted',
      pattern: 'poison-message',
      pick: 'db',
      culpritsAccepted: ['db', 'producer', ...WORKERS],
      notes: 'The job is at fault, not a host.',
      seconds: 45,
      inject: (lab) =>
        sql(
          lab,
          `select graphile_worker.add_job('render_issue', '{"issue":4711,"articles":[{"title":null}]}')`,
        ),
      heal: (lab) => sql(lab, `delete from graphile_worker._private_jobs where payload->>'issue' = '4711'`),
    },
  },
};

const psql = (database, statements) => [
  `${BIN}/psql`,
  '-h',
  '/srv',
  '-At',
  database,
  ...statements.flatMap((text) => ['-c', text]),
];
const sql = (lab, ...statements) => lab.ask(lab.host('db'), psql('news', statements), AS);
const supervised = (role) => ['bash', '-c', SUPERVISED, 'supervise', CODE, role];
/** A query waits for ever, unless the scenario has `timeouts`. */
const environmentOf = ({ password = PASSWORD }, { timeouts } = {}) => ({
  PACKAGES: PACKAGES_FOLDER,
  DATABASE_URL: `postgres://news:${password}@db/news${timeouts ? '?query_timeout=10000' : ''}`,
});

/** The role, the database and the library's tables are made at the first start. */
async function startDatabase(lab, host) {
  lab.start(host, [`${BIN}/postgres`, '-D', '/srv/data/pg'], { ...AS, cwd: '/' });
  await lab.sleep(2);
  await lab.until('PostgreSQL answers', () => lab.ask(host, [`${BIN}/pg_isready`, '-h', '/srv'], AS));
  if (host.furnished) return;
  run(
    host,
    psql('postgres', [`create user news password '${PASSWORD}'`, 'create database news owner news']),
    AS,
  );
  sql(lab, 'set role news', 'create table issues (id int primary key, html text, sent_at timestamptz)');
  run(host, ['node', `${LIBRARY}/dist/cli.js`, '--schema-only'], { env: environmentOf({}), seconds: 60 });
  host.furnished = true;
}

function startProgram(lab, host) {
  lab.start(host, supervised(host.name.replace(/\d/, '')), { env: environmentOf(host, lab.scenario) });
}

async function restartWithPassword(lab, host, password) {
  await stopGently(host);
  host.password = password;
  await lab.startHost(host);
}
