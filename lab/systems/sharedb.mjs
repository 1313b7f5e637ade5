// ShareDB: three servers over MongoDB that hear of each other's edits through Redis, three clerks who write minutes.
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { installFromConda } from '../conda.mjs';
import { crash, cutOff, cutPair, fillDisk, pause, planned, restartEach, smallDisk } from '../faults.mjs';
import { terminate } from '../operations.mjs';
import { installPackages, PACKAGES_FOLDER } from '../packages.mjs';
import { revivedAmong } from '../responses.mjs';

const CODE = fileURLToPath(new URL('../services/minutes.mjs', import.meta.url));
const SERVERS = ['share1', 'share2', 'share3'];
const CLERKS = ['clerk1', 'clerk2', 'clerk3'];
const REDIS = '--dir /srv/redis --requirepass gavel --bind 0.0.0.0';
const MONGO = '--dbpath /srv/db --bind_ip_all --nounixsocket --wiredTigerCacheSizeGB 0.25';
const LONG = { seconds: 30, after: 14 };

const revived = revivedAmong(['mongo', ...SERVERS], ' ');

export const system = {
  name: 'sharedb',
  packages: ['conda-forge::mongodb', 'redis-server'],
  version: ['node', '-p', `require('${join(PACKAGES_FOLDER, 'node_modules/sharedb/package.json')}').version`],
  logFormat: 'servers and clerks: "time level: message" (ShareDB itself logs little); MongoDB: JSON; Redis',
  async prepare(lab) {
    installPackages(['sharedb', 'sharedb-mongo', 'sharedb-redis-pubsub', 'ws']);
    lab.usePrograms([`${installFromConda('mongodb')}/bin`]);
    await lab.addHosts(['mongo', 'redis', ...SERVERS, ...CLERKS], { own: ['/srv'], reaps: true });
    lab.shareNames();
    for (const host of lab.hosts()) lab.node(host.name, host);
    smallDisk(lab.host('mongo'), '/srv/db', '1g');
    smallDisk(lab.host('redis'), '/srv/redis', '8m');
  },
  async startHost(lab, host) {
    if (CLERKS.includes(host.name)) return;
    if (host.name === 'mongo') lab.start(host, ['mongod', ...MONGO.split(' ')]);
    else if (host.name === 'redis') lab.start(host, ['redis-server', ...REDIS.split(' ')]);
    else lab.start(host, ['node', CODE, 'server'], { env: environment(host.password) });
    await lab.until(`${host.name} listens`, () => host.password || lab.ask(host, ['ss', '-Hltn']));
  },
  async load(lab) {
    for (const name of CLERKS) {
      clerk(lab, name, 700);
      await lab.sleep(1.5);
    }
  },
  scenarios: {
    'healthy-rolling-restart': restartEach(SERVERS, { stop: terminate, settleSeconds: 7 }),
    'healthy-heated-debate': planned(
      'each clerk opens a second window and types fast',
      (lab) => {
        for (const name of CLERKS) clerk(lab, name, 250);
      },
      { seconds: 20, after: 8 },
    ),
    'server-crash': crash('share2', LONG),
    'server-pause': pause('share1', LONG),
    'isolate-server': revived(cutOff('share3', LONG)),
    'cut-pair': revived(
      cutPair('share1', 'mongo', {
        also: ['network-partition'],
        culpritsAccepted: ['share1', 'mongo'],
        seconds: 55,
        after: 14,
      }),
    ),
    'redis-crash': revived(crash('redis', LONG)),
    'mongo-pause': revived(pause('mongo', { seconds: 45, after: 14 })),
    'mongo-disk-full': revived(
      fillDisk('mongo', '/srv/db', { also: ['node-crash'], seconds: 50, after: 16 }),
    ),
    'wrong-password': {
      fault: '{culprits} restarted with an old password for Redis, later with the right one',
      pattern: 'tls-auth-failure',
      also: ['node-crash'],
      pick: 'share2',
      ...LONG,
      inject: (lab, [host]) => restartWith(lab, host, 'mallet'),
      heal: (lab, [host]) => restartWith(lab, host, undefined),
    },
  },
};

const environment = (password = 'gavel') => ({
  PACKAGES: PACKAGES_FOLDER,
  MONGO_URL: 'mongodb://mongo:27017/council',
  REDIS_URL: `redis://:${password}@redis:6379`,
});

function clerk(lab, name, everyMs) {
  const argv = ['node', CODE, 'clerk', SERVERS[CLERKS.indexOf(name)], String(everyMs)];
  lab.start(lab.host(name), argv, { env: { PACKAGES: PACKAGES_FOLDER } });
}

async function restartWith(lab, host, password) {
  await terminate(lab, host);
  host.password = password;
  await lab.startHost(host);
}
