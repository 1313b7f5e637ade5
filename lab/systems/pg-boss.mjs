// pg-boss (Node.js): a credit union's statements; an API and three workers round a PostgreSQL server.
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import {
  crash,
  cutOff,
  fillDisk,
  oneWay,
  pause,
  planned,
  restartEach,
  smallDisk,
  stopGently,
} from '../faults.mjs';
import { pidsOn, run } from '../network.mjs';
import { installPackages, PACKAGES_FOLDER } from '../packages.mjs';

const CODE = fileURLToPath(new URL('../services/statements.mjs', import.meta.url));
const MODULES = join(PACKAGES_FOLDER, 'node_modules');
/** Releases that run on Node.js 20. */
const PACKAGES = { 'pg-boss': 10, pino: 9 };
const BIN = '/usr/lib/postgresql/15/bin';
const DATA = '/srv/data/pg';
const AS = { user: 'postgres' };
const WORKERS = ['worker1', 'worker2', 'worker3'];
const PASSWORD = 'passbook';
const LONG = { seconds: 32, after: 18 };
const SETTINGS = `listen_addresses = '*'
unix_socket_directories = '/srv'
log_timezone = UTC
log_line_prefix = '%m [%p] %q%u@%d '
`;
const RESTARTED = ['sh', '-c', 'until node "$@"; do sleep 4; done', 'supervise'];

/** The fault comes while the picked worker has a job. */
const atWork = (scenario) => ({
  ...scenario,
  leadUp: (lab, [host]) => lab.until('a job runs', () => logOf(lab, host).endsWith('job started"}\n')),
});

export const system = {
  name: 'pg-boss',
  packages: ['postgresql-15'],
  version: ['node', '-p', `require('${MODULES}/pg-boss/package.json').version`],
  logFormat: 'pino: JSON with a numeric level and milliseconds; what Node.js prints as it dies; PostgreSQL',
  async prepare(lab) {
    const missing = Object.keys(PACKAGES).filter((name) => !existsSync(join(MODULES, name)));
    installPackages(missing.map((name) => `${name}@${PACKAGES[name]}`));
    await lab.addHosts(['db', ...WORKERS, 'api'], { own: ['/srv'], reaps: true });
    lab.shareNames();
    for (const host of lab.hosts()) lab.node(host.name, host);
    const db = lab.host('db');
    smallDisk(db, '/srv/data', '150m');
    run(db, [`${BIN}/initdb`, '-D', DATA, '--no-locale', '-E', 'UTF8', '--no-sync'], { ...AS, seconds: 60 });
    run(db, ['tee', '-a', `${DATA}/postgresql.conf`], { input: SETTINGS });
    run(db, ['tee', '-a', `${DATA}/pg_hba.conf`], { input: 'host all all 0.0.0.0/0 scram-sha-256\n' });
  },
  async startHost(lab, host) {
    if (host.name === 'db') return startDatabase(lab, host);
    lab.start(host, [...RESTARTED, CODE, host.name.replace(/\d/, '')], { env: environmentOf(host) });
    // The first one makes the tables.
    if (host.name === WORKERS[0]) await lab.until('tables', () => logOf(lab, host).includes('boss started'));
  },
  ready: (lab) => lab.until('a statement', () => logOf(lab, lab.host('api')).includes('delivered')),
  scenarios: {
    'healthy-rolling-restart': restartEach(WORKERS),
    'healthy-steady': planned(
      'an ordinary hour, with a VACUUM and a checkpoint',
      (lab) => sql(lab, 'bank', 'vacuum analyze', 'checkpoint'),
      { seconds: 20 },
    ),
    'db-crash': crash('db', { seconds: 22, after: 18 }),
    'worker-pause': atWork(pause('worker2', { seconds: 42, also: ['orphaned-task'] })),
    'worker-cut-off': cutOff('worker3', LONG),
    'one-way': oneWay('worker1', ['db'], {
      ...LONG,
      also: ['network-partition'],
      culpritsAccepted: ['worker1', 'db'],
    }),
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
      pick: 'worker2',
      seconds: 25,
      inject: (lab, [host]) => restartWith(lab, host, 'chequebook'),
      heal: (lab, [host]) => restartWith(lab, host, PASSWORD),
    },
  },
};

const logOf = (lab, host) => readFileSync(lab.logOf(host), 'utf8');
const environmentOf = ({ password = PASSWORD }) => ({
  PACKAGES: PACKAGES_FOLDER,
  DATABASE_URL: `postgres://bank:${password}@db/bank`,
});

function sql(lab, database, ...statements) {
  const commands = statements.flatMap((text) => ['-c', text]);
  run(lab.host('db'), [`${BIN}/psql`, '-h', '/srv', database, ...commands], AS);
}

async function startDatabase(lab, host) {
  lab.start(host, [`${BIN}/postgres`, '-D', DATA], { ...AS, cwd: '/' });
  await lab.sleep(2);
  await lab.until('PostgreSQL answers', () => lab.ask(host, [`${BIN}/pg_isready`, '-h', '/srv'], AS));
  if (host.furnished) return;
  sql(lab, 'postgres', `create user bank password '${PASSWORD}'`, 'create database bank owner bank');
  host.furnished = true;
}

async function restartWith(lab, host, password) {
  await stopGently(host);
  host.password = password;
  await lab.startHost(host);
}
