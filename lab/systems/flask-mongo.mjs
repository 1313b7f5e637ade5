// Flask: parcel tracking under gunicorn on two hosts behind nginx; PyMongo on the replica set of `mongodb.mjs`.
import { crash, cutOff, cutPair, pause, restartEach } from '../faults.mjs';
import { pidsOn, run } from '../network.mjs';
import { badDeploy, startService } from '../services/deploys.mjs';
import { everydayScenarios } from '../services/everyday/flask-mongo.mjs';
import {
  APPS,
  addSite,
  ended,
  install,
  listening,
  proxy,
  signalMain,
  startNginx,
  startVisitors,
  steady,
  visit,
} from '../services/sites/site.mjs';
import { system as cluster, stateOf } from './mongodb.mjs';

const MEMBERS = ['db1', 'db2', 'db3'];
const PID = '/srv/gunicorn.pid';
const GUNICORN = `gunicorn --chdir /srv/app --bind 0.0.0.0:8000 --pid ${PID} --workers 2 --threads 8 --access-logfile - tracking:app`;
const MEMORY = ['prlimit', '--data=450000000'];
const TIMES = { before: 16, seconds: 25, after: 14 };
const PAGES = {
  'GET /parcels?page=#': 8,
  'GET /parcels/#': 18,
  'POST /parcels/#/scans': 12,
  'GET /favicon.ico': 1,
  'GET /.env': 1,
};

export const system = {
  name: 'flask-mongo',
  packages: [...cluster.packages, 'python3-flask', 'python3-pymongo', 'gunicorn', 'nginx', 'curl'],
  version: ['/usr/bin/python3', '-c', 'import flask; print("Flask", flask.__version__)'],
  logFormat:
    'Flask: "[time] LEVEL in module: message", tracebacks, among gunicorn\'s "[time] [pid] [LEVEL] message" and access lines; nginx access and error logs; MongoDB: JSON',
  async prepare(lab) {
    // The members alone, without the applications of that system.
    const addHosts = (_names, options) => lab.addHosts(MEMBERS, options);
    await cluster.prepare({ ...lab, addHosts, shareNames: () => {} });
    await addSite({ ...lab, hosts: () => [...APPS, 'www'].map(lab.host) }, APPS);
    for (const host of APPS.map(lab.host)) install(host, '../tracking.py', 'tracking.py');
  },
  async startHost(lab, host) {
    if (MEMBERS.includes(host.name)) cluster.startHost(lab, host);
    if (host.name === 'www') startNginx(lab, host, 8000, proxy(15));
    if (APPS.includes(host.name) && lab.hasUsers) await startApplication(lab, host);
  },
  async ready(lab) {
    await cluster.ready(lab);
    lab.hasUsers = true;
    for (const host of APPS.map(lab.host)) await lab.startHost(host);
    await lab.until('the site', () => visit(lab, '/parcels/1'));
  },
  load: (lab) => startVisitors(lab, 2.5, PAGES),
  scenarios: {
    'healthy-rolling-restart': { ...restartEach(APPS, { stop, settleSeconds: 11 }), before: 16, after: 8 },
    'healthy-steady': { ...steady('/parcels?page=last'), before: 10, seconds: 2, after: 5 },
    'primary-killed': crash(primary, TIMES),
    'primary-pause': pause(primary, TIMES),
    'secondaries-killed': crash(secondaries, {
      ...TIMES,
      pattern: 'quorum-loss',
      also: ['node-crash'],
      after: 22,
    }),
    'app-cut-off': cutOff('app1', TIMES),
    'primary-link-cut': cutPair('app2', 'db1', {
      ...TIMES,
      also: ['network-partition'],
      culpritsAccepted: ['app2', 'db1'],
      leadUp: (lab) => lab.until('db1 is the primary', () => stateOf(lab, 'db1') === 'PRIMARY', 5),
    }),
    'wrong-password': released(
      'app2',
      { DATABASE_PASSWORD: 'of-last-year' },
      {
        fault: '{culprits} is deployed with an old password for the database, later with the right one',
        pattern: 'tls-auth-failure',
      },
    ),
    'missing-library': released(
      'app1',
      { RELEASE: '1.9.0' },
      {
        fault:
          'a release on {culprits} imports a library that is not installed: gunicorn ends at each of six starts; later taken back',
        pattern: 'crash-loop',
        also: ['node-crash'],
        seconds: 1,
        starts: 6,
      },
    ),
    'out-of-memory': released(
      'app2',
      { RELEASE: '1.10.0' },
      {
        fault:
          'a release on {culprits} leaks until its workers reach their limit of memory, later taken back',
        pattern: 'memory-exhaustion',
        also: ['memory-leak'],
        seconds: 42,
      },
    ),
    'disk-full': {
      ...cluster.scenarios['disk-full'],
      fault: '/srv/db of the primary, {culprits}, filled to the last byte; later freed, and it is started',
      pick: primary,
      ...TIMES,
      seconds: 20,
      // Its journal has room set aside: it ends only when it next writes another file.
      inject: async (lab, [host]) => {
        run(host, ['sh', '-c', 'cat /dev/zero > /srv/db/ballast || true'], { seconds: 60 });
        await lab.until('the end of mongod', () => pidsOn(host, 'mongod').length === 0, 80);
      },
    },
    ...everydayScenarios(stop, primary),
  },
};

function primary(lab) {
  return MEMBERS.find((name) => stateOf(lab, name) === 'PRIMARY');
}

function secondaries(lab) {
  const first = primary(lab);
  return MEMBERS.filter((name) => name !== first);
}

async function startApplication(lab, host) {
  host.deployed = { DATABASE_PASSWORD: 'parcels', MALLOC_ARENA_MAX: '2', ...host.deployed };
  startService(lab, host, [...MEMORY, ...GUNICORN.split(' ')]);
  await (host.deployed.RELEASE === '1.9.0' ? lab.sleep(4) : listening(lab, host, 8000));
}

/** SIGTERM to gunicorn's master, which lets its workers finish. */
async function stop(lab, host) {
  if (pidsOn(host, 'gunicorn').length > 0) signalMain(host, 'TERM', PID);
  await ended(lab, host);
}

/** A deploy with the environment `deployed`, tried `starts` times; later with the old one. */
function released(pick, deployed, { starts = 1, ...truth }) {
  const deploy = async (lab, host, settings) => {
    await stop(lab, host);
    host.deployed = settings;
    await lab.startHost(host);
  };
  return badDeploy(pick, deployed, {
    ...TIMES,
    ...truth,
    inject: async (lab, [host]) => {
      for (let i = 0; i < starts; i += 1) await deploy(lab, host, deployed);
    },
    heal: (lab, [host]) => deploy(lab, host, {}),
  });
}
