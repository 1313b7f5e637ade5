// MLflow: two tracking servers over one PostgreSQL database, and three machines that train models of crop yields.
import { execFileSync } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { installFromConda } from '../conda.mjs';
import { crash, cutOff, cutPair, flap, pause, planned, restartEach } from '../faults.mjs';
import { pidsOn, run, signal, writeFile } from '../network.mjs';

const CODE = fileURLToPath(new URL('../services/crop_yields.py', import.meta.url));
const POSTGRES = '/usr/lib/postgresql/15/bin';
const AS_POSTGRES = { user: 'postgres', env: { HOME: '/srv' } };
const SERVERS = ['tracking1', 'tracking2'];
/** Each trainer's server and crop. */
const TRAINERS = {
  trainer1: ['tracking1', 'wheat'],
  trainer2: ['tracking2', 'barley'],
  trainer3: ['tracking1', 'oats'],
};
const SERVE = 'mlflow server --host 0.0.0.0 --workers 1 --artifacts-destination /srv/artifacts';
const SETTINGS = {
  MLFLOW_DISABLE_TELEMETRY: 'true',
  MLFLOW_SERVER_ENABLE_JOB_EXECUTION: 'false',
  MLFLOW_HTTP_REQUEST_TIMEOUT: '5',
  MLFLOW_HTTP_REQUEST_MAX_RETRIES: '4',
  PYTHONUNBUFFERED: '1',
};
const FAULT = { before: 15, seconds: 30, after: 18 };

export const system = {
  name: 'mlflow',
  packages: ['conda-forge::mlflow', 'conda-forge::psycopg2', 'postgresql-15'],
  version: ['python', '-c', 'from importlib.metadata import version; print("mlflow", version("mlflow"))'],
  logFormat:
    'MLflow: "YYYY/MM/DD HH:MM:SS LEVEL logger: message", stack traces; uvicorn: "LEVEL: message", without a time; PostgreSQL stderr; Python logging of the trainers',
  async prepare(lab) {
    lab.usePrograms([`${installWithDriver()}/bin`]);
    await lab.addHosts(['database', ...SERVERS, ...Object.keys(TRAINERS)], { own: ['/srv'], reaps: true });
    lab.shareNames();
    for (const host of lab.hosts()) lab.node(host.name, host);
    const database = lab.host('database');
    run(database, [`${POSTGRES}/initdb`, '--no-sync', '-E', 'UTF8', '-D', '/srv/pg'], AS_POSTGRES);
    writeFile(database, '/srv/pg/pg_hba.conf', 'local all all trust\nhost all all samenet scram-sha-256\n');
    const input = "CREATE USER mlflow PASSWORD 'furrow'\nCREATE DATABASE mlflow OWNER mlflow\n";
    run(database, [`${POSTGRES}/postgres`, '--single', '-D', '/srv/pg'], { ...AS_POSTGRES, input });
  },
  async startHost(lab, host) {
    if (host.name === 'database') {
      lab.start(host, [`${POSTGRES}/postgres`, '-D', '/srv/pg', '-h', '*', '-k', '/srv'], AS_POSTGRES);
      await lab.until('PostgreSQL answers', () =>
        lab.ask(host, [`${POSTGRES}/pg_isready`, '-h', '/srv'], AS_POSTGRES),
      );
    }
    if (!SERVERS.includes(host.name)) return;
    startServer(lab, host);
    await lab.until(`${host.name} listens`, () => lab.ask(host, ['ss', '-Hltn', 'sport = 5000']), 90);
  },
  async load(lab) {
    for (const [name, [, crop]] of Object.entries(TRAINERS)) train(lab, name, crop);
    const trained = (name) => readFileSync(lab.logOf(lab.host(name)), 'utf8').includes('finished');
    await lab.until('each has trained a model', () => Object.keys(TRAINERS).every(trained), 90);
  },
  scenarios: {
    'healthy-rolling-restart': {
      ...restartEach(SERVERS, { stop: stopServer, settleSeconds: 10 }),
      before: 15,
    },
    'healthy-second-sweep': planned(
      'trainer2 runs a second sweep of three trials besides',
      (lab) => train(lab, 'trainer2', 'rye', '3'),
      { before: 15, seconds: 15 },
    ),
    'database-crash': crash('database', { ...FAULT, seconds: 12, after: 22 }),
    'server-pause': pause('tracking1', FAULT),
    'server-cut-off': cutOff('tracking2', FAULT),
    'server-without-database': cutPair('tracking1', 'database', {
      ...FAULT,
      culpritsAccepted: ['tracking1', 'database'],
    }),
    'trainer-flapping': flap('trainer3', { before: 15, times: 4, downSeconds: 8, upSeconds: 6, after: 10 }),
    'wrong-password': {
      ...FAULT,
      fault: '{culprits} restarted with a password that the database does not take, later with the right one',
      pattern: 'tls-auth-failure',
      pick: 'tracking2',
      inject: async (lab, [host]) => {
        await stopServer(lab, host);
        startServer(lab, host, 'furrow-2025');
      },
      heal: async (lab, [host]) => {
        await stopServer(lab, host);
        await lab.startHost(host);
      },
    },
  },
};

/** MLflow's folder, with the PostgreSQL driver in it: that must fit its Python. */
function installWithDriver() {
  const folder = installFromConda('mlflow');
  if (!readdirSync(`${folder}/conda-meta`).some((name) => name.startsWith('psycopg2-')))
    execFileSync('micromamba', [
      ...'install -yq --override-channels -c conda-forge psycopg2 -p'.split(' '),
      folder,
    ]);
  return folder;
}

function startServer(lab, host, password = 'furrow') {
  const store = ['--backend-store-uri', `postgresql+psycopg2://mlflow:${password}@database/mlflow`];
  lab.start(host, [...SERVE.split(' '), ...store, '--allowed-hosts', `${host.name}:5000`], { env: SETTINGS });
}

async function stopServer(lab, host) {
  signal(host, 'SIGTERM');
  await lab.until(`${host.name} has ended`, () => pidsOn(host).length === 0);
}

function train(lab, name, ...words) {
  const env = { ...SETTINGS, MLFLOW_TRACKING_URI: `http://${TRAINERS[name][0]}:5000` };
  lab.start(lab.host(name), ['python', CODE, ...words], { env });
}
