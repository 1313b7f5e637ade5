// Fastify and Mongoose: a hotel's bookings on two hosts behind nginx, which call rates; the replica set of `mongodb.mjs`.
import { crash, cutOff, cutPair, pause, restartEach } from '../faults.mjs';
import { installPackages, PACKAGES_FOLDER } from '../packages.mjs';
import { badDeploy, startService, wrongPassword } from '../services/deploys.mjs';
import { everydayScenarios } from '../services/everyday/mongoose-services.mjs';
import {
  APPS,
  addSite,
  install,
  listening,
  proxy,
  startNginx,
  startVisitors,
  steady,
  visit,
} from '../services/sites/site.mjs';
import { system as cluster, command, stateOf } from './mongodb.mjs';

const MEMBERS = ['db1', 'db2', 'db3'];
const SERVICES = ['rates', ...APPS];
/** As under a supervisor: when it fails, it is started again; SIGTERM is waited out. */
const SUPERVISED =
  'trap exit TERM; for i in $(seq 30); do node --max-old-space-size=96 /srv/app/hotel.mjs "$0"; sleep 3; done';
const TIMES = { before: 14, seconds: 22, after: 12 };
const PAGES = {
  'GET /rooms/#/bookings': 18,
  'POST /rooms/#/bookings': 20,
  'GET /favicon.ico': 1,
  'GET /.env': 1,
};

export const system = {
  name: 'mongoose-services',
  packages: [...cluster.packages, 'nginx', 'curl'],
  version: [
    'node',
    '-p',
    `'Mongoose ' + require('${PACKAGES_FOLDER}/node_modules/mongoose/package').version`,
  ],
  logFormat:
    'Fastify\'s pino: {"level" (a number),"time" (ms),"reqId","req","res","err","msg"}; nginx access and error logs; MongoDB: JSON',
  async prepare(lab) {
    installPackages(['fastify', 'mongoose']);
    // The members alone, without the applications of that system.
    const addHosts = (_names, options) => lab.addHosts(MEMBERS, options);
    await cluster.prepare({ ...lab, addHosts, shareNames: () => {} });
    await addSite({ ...lab, hosts: () => [...SERVICES, 'www'].map(lab.host) }, SERVICES);
    for (const host of SERVICES.map(lab.host)) {
      host.env = { PACKAGES: PACKAGES_FOLDER, NODE_ENV: 'production' };
      install(host, '../hotel.mjs', 'hotel.mjs');
    }
  },
  async startHost(lab, host) {
    if (MEMBERS.includes(host.name)) cluster.startHost(lab, host);
    if (host.name === 'www') startNginx(lab, host, 8000, proxy(15));
    if (SERVICES.includes(host.name) && lab.hasUsers) await startApplication(lab, host);
  },
  async ready(lab) {
    await cluster.ready(lab);
    lab.hasUsers = true;
    await Promise.all(SERVICES.map(lab.host).map(lab.startHost));
    await lab.until('the site', () => visit(lab, '/rooms/1/bookings', 'POST'));
  },
  load: (lab) => startVisitors(lab, 3, PAGES),
  scenarios: {
    'healthy-rolling-restart': { ...restartEach(APPS, { settleSeconds: 10 }), before: 14, after: 6 },
    'healthy-steady': { ...steady('/rooms/undefined/bookings'), before: 8, seconds: 1, after: 3 },
    'primary-killed': crash(primary, TIMES),
    'primary-cut-off': cutOff(primary, { ...TIMES, seconds: 26 }),
    'secondaries-killed': crash((lab) => others(primary(lab)), {
      ...TIMES,
      pattern: 'quorum-loss',
      also: ['node-crash'],
      seconds: 26,
      after: 20,
    }),
    'rates-killed': crash('rates', TIMES),
    'rates-pause': pause('rates', TIMES),
    'rates-link-cut': cutPair('app1', 'rates', {
      ...TIMES,
      also: ['network-partition'],
      culpritsAccepted: ['app1', 'rates'],
    }),
    'wrong-password': wrongPassword('app2', { ...TIMES, also: ['crash-loop'] }),
    'out-of-memory': badDeploy(
      'rates',
      { RELEASE: '1.9.0' },
      {
        fault: 'a release on {culprits} leaks until its heap is full, and is started again; later taken back',
        pattern: 'memory-exhaustion',
        also: ['memory-leak', 'node-crash'],
        ...TIMES,
        seconds: 36,
      },
    ),
    'backup-locks-primary': {
      fault:
        'a backup takes fsyncLock on the primary, {culprits}, instead of a secondary: writes wait; later unlocked',
      pattern: 'latency-spike',
      pick: primary,
      ...TIMES,
      inject: (lab, [host]) => command(lab, host.name, { fsync: 1, lock: true }),
      heal: (lab, [host]) => command(lab, host.name, { fsyncUnlock: 1 }),
    },
    ...everydayScenarios(primary),
  },
};

function primary(lab) {
  return MEMBERS.find((name) => stateOf(lab, name) === 'PRIMARY');
}

const others = (member) => MEMBERS.filter((name) => name !== member);

async function startApplication(lab, host) {
  host.deployed = { DATABASE_PASSWORD: 'parcels', ...host.deployed };
  startService(lab, host, ['sh', '-c', SUPERVISED, host.name === 'rates' ? 'rates' : 'bookings']);
  if (host.deployed.DATABASE_PASSWORD === 'parcels') await listening(lab, host, 8000);
}
