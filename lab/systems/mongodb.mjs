// MongoDB: a replica set of three members that know each other by a key file, a depot that writes, an office that reads.
import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { fileURLToPath } from 'node:url';
import {
  clientRedeployed,
  edited,
  failsAgain,
  failsOnce,
  hardened,
  inSteps,
  misconfigured,
  ownedByRoot,
  restartedTooFast,
  startedWith,
  unreachable,
} from '../changes.mjs';
import { installFromConda } from '../conda.mjs';
import { rotAtRest } from '../damage.mjs';
import { failingDisk } from '../disks.mjs';
import {
  crash,
  crashLoop,
  cutOff,
  fillDisk,
  flap,
  oneWay,
  pause,
  planned,
  restartEach,
  smallDisk,
} from '../faults.mjs';
import { loseLargePackets, losePackets, reboot, reject, starve } from '../grey-faults.mjs';
import { foundedApart, otherCluster } from '../identity.mjs';
import { namesLost } from '../names.mjs';
import { pidsOn, run, signal, writeFile } from '../network.mjs';
import { rebuild } from '../operations.mjs';
import { installPackages, PACKAGES_FOLDER } from '../packages.mjs';
import { churn, narrowLink } from '../rare-faults.mjs';
import { allFrozen, allKilled, successorCrash } from '../timings.mjs';

const HOSTS = ['db1', 'db2', 'db3'];
const SERVER = 'mongod';
const AS = { user: 'daemon' };
const APPLICATION = fileURLToPath(new URL('../services/parcels.mjs', import.meta.url));
const KEY = 'c2VjcmV0IG9mIHRoZSBwYXJjZWwgc2VydmljZQ==';
const REPLICA_SET = { _id: 'parcels', members: HOSTS.map((name, i) => ({ _id: i, host: `${name}:27017` })) };
const URI = `mongodb://app:parcels@${HOSTS.join(',')}/?replicaSet=parcels`;
/** Runs a command and prints its answer. */
const ASK = `const { BSON, MongoClient } = require('${PACKAGES_FOLDER}/node_modules/mongodb');
const [uri, db, text] = process.argv.slice(1);
new MongoClient(uri, { serverSelectionTimeoutMS: 3000 }).db(db).command(BSON.EJSON.parse(text)).then(
  (answer) => { console.log(BSON.EJSON.stringify(answer)); process.exit(0); },
  (error) => { console.error(error.message); process.exit(1); })`;

export const system = {
  name: 'mongodb',
  packages: ['conda-forge::mongodb'],
  version: ['/srv/bin/mongod', '--version'],
  logFormat: 'MongoDB: JSON, one object a line; log4js ("[time] [LEVEL] name - message") of the applications',
  async prepare(lab) {
    installPackages(['mongodb', 'log4js']);
    const folder = installFromConda('mongodb');
    await lab.addHosts([...HOSTS, 'depot', 'office'], { own: ['/srv'] });
    lab.shareNames();
    for (const host of lab.hosts()) {
      lab.node(host.name, host);
      run(host, ['ln', '-s', `${folder}/bin`, '/srv/bin']);
    }
    for (const name of HOSTS) {
      const host = lab.host(name);
      if (lab.scenario.disk !== undefined) smallDisk(host, '/srv/db', lab.scenario.disk);
      run(host, ['mkdir', '-p', '/srv/db']);
      run(host, ['chown', 'daemon', '/srv/db']);
      writeKey(host, KEY);
      configure(lab, host);
    }
  },
  startHost(lab, host) {
    if (HOSTS.includes(host.name)) lab.start(host, ['/srv/bin/mongod', '--config', '/srv/mongod.conf'], AS);
  },
  async ready(lab) {
    for (const name of HOSTS) await lab.until(`${name} answers`, () => command(lab, name, { ping: 1 }, ''));
    command(lab, 'db1', { replSetInitiate: REPLICA_SET }, '');
    const user = { createUser: 'app', pwd: 'parcels', roles: ['root'] };
    await lab.until('a primary', () => command(lab, 'db1', user, ''));
    for (const name of HOSTS)
      await lab.until(`${name} is a member`, () => /PRIMARY|SECONDARY/.test(stateOf(lab, name)), 60);
    const documents = Array.from({ length: 400 }, (_, i) => ({ _id: i + 1, station: 'Breda', seen: at() }));
    command(lab, 'db1', { insert: 'parcels', documents }, 'parcels');
  },
  load(lab) {
    for (const role of ['depot', 'office']) startApplication(lab, role);
  },
  scenarios: {
    'healthy-rolling-restart': restartEach(['db2', 'db3', 'db1'], {
      stop: stopMember,
      settleSeconds: 12,
    }),
    'healthy-import': planned(
      'an index made, 18000 old scans imported, the primary stepped down',
      async (lab) => {
        const index = { key: { parcel: 1, at: -1 }, name: 'parcel_at' };
        command(lab, 'db1', { createIndexes: 'scans', indexes: [index] }, 'parcels');
        for (let i = 0; i < 12; i += 1) {
          const documents = Array.from({ length: 1500 }, (_, j) => ({
            parcel: 1000 + j,
            station: 'Utrecht',
            old: i,
          }));
          command(lab, 'db1', { insert: 'scans', documents }, 'parcels');
          await lab.sleep(1);
        }
        command(lab, 'db1', { replSetStepDown: 60 });
      },
    ),
    'isolate-primary': cutOff(primary, { seconds: 35, after: 25 }),
    'primary-crash': crash(primary, { match: SERVER, seconds: 25, after: 20 }),
    'secondary-pause': pause('db3', { match: SERVER, seconds: 30, after: 20 }),
    'majority-lost': {
      ...crash(['db1', 'db3'], { match: SERVER, also: ['node-crash'], seconds: 30, after: 25 }),
      pattern: 'quorum-loss',
    },
    'crash-loop': crashLoop('db2', {
      match: SERVER,
      spoil: (_lab, host) => run(host, ['chown', '-R', 'root', '/srv/db']),
      mend: (_lab, host) => run(host, ['chown', '-R', 'daemon', '/srv/db']),
      after: 20,
    }),
    'one-way': oneWay('db2', ['db1', 'db3'], { also: ['network-partition'], seconds: 35, after: 20 }),
    'disk-full': {
      ...fillDisk('db3', '/srv/db', { disk: '1300m', also: ['node-crash'], seconds: 40, after: 20 }),
      heal: async (lab, [host]) => {
        run(host, ['rm', '-f', '/srv/db/ballast']);
        if (pidsOn(host, SERVER).length === 0) await lab.startHost(host);
      },
    },
    'other-key': {
      fault: '{culprits} restarted with another key file than the other members have, later with theirs',
      pattern: 'tls-auth-failure',
      pick: 'db2',
      seconds: 30,
      after: 20,
      inject: (lab, [host]) => restartWithKey(lab, host, 'YW5vdGhlciBzZWNyZXQgb2YgYW5vdGhlciBjbHVzdGVy'),
      heal: (lab, [host]) => restartWithKey(lab, host, KEY),
    },
    'many-connections': {
      fault:
        'an export on the host of the office opens connections and closes none; the members allow 80 each',
      pattern: 'connection-exhaustion',
      pick: 'office',
      culpritsAccepted: ['office', ...HOSTS],
      seconds: 28,
      settings: '  maxIncomingConnections: 80\n',
      inject: (lab) => startApplication(lab, 'export', 'office'),
      heal: () => {},
    },
    'long-transaction': {
      fault:
        'a program on {culprits} changes all parcels in one transaction of half a minute, the depot scans on',
      pattern: 'concurrent-update-conflict',
      pick: 'office',
      culpritsAccepted: ['office', 'depot', 'db1'],
      seconds: 0,
      after: 20,
      inject: (lab) => once(startApplication(lab, 'closing', 'office'), 'exit'),
      heal: () => {},
    },
    'locked-secondary': {
      fault: 'a backup on {culprits} locks it against writes for 35 s',
      pattern: 'replication-lag',
      also: ['stale-read'],
      pick: 'db3',
      seconds: 35,
      after: 20,
      inject: (lab, [host]) => command(lab, host.name, { fsync: 1, lock: true }),
      heal: (lab, [host]) => command(lab, host.name, { fsyncUnlock: 1 }),
    },
    flapping: flap('db2', { times: 4, downSeconds: 13, upSeconds: 8 }),
    'damaged-data': rotAtRest('db3', 'the collection of parcels', {
      also: ['node-crash', 'crash-loop'],
      match: SERVER,
      stop: stopMember,
      where: () => ({
        files: '$(grep -l Breda /srv/db/collection-*.wt | xargs ls -Sr | head -1)',
        at: 4096,
        bytes: 65536,
      }),
      everySeconds: 8,
      after: 20,
    }),
    'data-not-permitted': failsOnce('db3', ownedByRoot('/srv/db', 'daemon')),
    'setting-mistyped': failsAgain('db2', edited('/srv/mongod.conf', 'cacheSizeGB', 'cacheSizeGb')),
    'bound-to-localhost': unreachable('db3', edited('/srv/mongod.conf', '0.0.0.0', '127.0.0.1')),
    'restarted-too-fast': restartedTooFast(['db2', 'db3']),
    'healthy-settings-changed': inSteps(
      'a user made and its password changed, an index made and dropped, one command mistyped, the log level debug for a while',
      (lab, step) => command(lab, 'db1', step, 'setParameter' in step ? 'admin' : 'parcels'),
      [
        { createUser: 'anna', pwd: 'first', roles: ['read'] },
        { updateUser: 'anna', pwd: 'second' },
        { setParameter: 1, logLevel: 1 },
        { createIndexes: 'parcels', indexes: [{ key: { station: 1 }, name: 'station' }] },
        { dropIndexes: 'parcels', index: 'staton' },
        { setParameter: 1, logLevel: 0 },
        { dropIndexes: 'parcels', index: 'station' },
      ],
    ),
    'healthy-client-redeployed': clientRedeployed('depot', (lab) => startApplication(lab, 'depot')),
    'packet-loss': losePackets(primary, 60, { also: ['latency-spike'] }),
    'large-packets-lost': loseLargePackets('db3', 700, { also: ['replication-lag'] }),
    rejected: reject(primary, HOSTS, 'icmp-host-prohibited'),
    'cpu-starved': starve(primary, 0.2),
    'machine-rebooted': reboot(primary),
    'successor-crash': successorCrash(primary, { seconds: 18, after: 20 }),
    'all-frozen': allFrozen(HOSTS),
    'all-killed': allKilled(HOSTS, { after: 30 }),
    'primary-churn': churn(primary, 'cut off', { awaySeconds: 15, backSeconds: 7 }),
    'forced-reconfiguration': {
      fault:
        '{culprits} cut off, and 12 s later forced into a replica set of itself alone, while the others go on; both primaries take writes; it is not mended',
      pattern: 'split-brain',
      also: ['network-partition', 'state-divergence'],
      pick: 'db3',
      seconds: 20,
      after: 1,
      inject: async (lab, [host]) => {
        cutOff().inject(lab, [host]);
        await lab.sleep(12);
        const { config } = command(lab, host.name, { replSetGetConfig: 1 });
        const members = config.members.filter((member) => member.host.startsWith(host.name));
        command(lab, host.name, { replSetReconfig: { ...config, members }, force: true });
        const scan = { insert: 'scans', documents: [{ parcel: 1, station: 'Breda' }] };
        for (const name of [host.name, 'db1'])
          await lab.until(`a write on ${name}`, () => command(lab, name, scan, 'parcels')?.n);
      },
      heal: () => {},
    },
    'narrow-link': narrowLink(
      'db3',
      '500kbit',
      async (lab) => {
        for (let i = 0; i < 25; i += 1) {
          const documents = [{ label: randomBytes(80_000).toString('base64') }];
          command(lab, 'db1', { insert: 'labels', documents }, 'parcels');
        }
      },
      { seconds: 20, also: ['stale-read'] },
    ),
    'disk-io-errors': failingDisk('db1', '/srv/db'),
    'unknown-name': namesLost('db3'),
    'application-password': misconfigured('office', startedWith(URI.replace(':parcels@', ':packets@')), {
      fault:
        'the application on {culprits} started anew with a wrong password, again every 5 s when it ends; later with the right one',
      pattern: 'tls-auth-failure',
      seconds: 25,
      start: (lab, host) =>
        lab.start(host, ['sh', '-c', `for i in $(seq 9); do node ${APPLICATION} office; sleep 5; done`], {
          env: { PACKAGES: PACKAGES_FOLDER, MONGODB_URI: host.settings ?? URI },
        }),
    }),
    'healthy-hardened': hardened(
      HOSTS,
      ['/', '/srv/mongod.conf'],
      inSteps(
        'a collection validated, the profiler on for a while, the oplog resized, data flushed',
        (lab, step) =>
          command(lab, 'db1', step, 'validate' in step || 'profile' in step ? 'parcels' : 'admin'),
        [
          { validate: 'parcels' },
          { profile: 1, slowms: 50 },
          { replSetResizeOplog: 1, size: 1000 },
          { fsync: 1 },
          { profile: 0, slowms: 100 },
        ],
        { settings: '  unixDomainSocket: { enabled: false }\n' },
      ),
    ),
    'other-cluster': otherCluster('db3', foundedApart('/srv/db', foundAlone), {
      stop: stopMember,
      also: ['split-brain'],
      notes:
        'The driver has seen the other primary, and takes the right one for stale even after the mending.',
    }),
    'healthy-member-rebuilt': rebuild('db3', '/srv/db', { stop: stopMember, seconds: 20 }),
  },
};

const at = () => ({ $date: new Date().toISOString() });

/** Runs a command on a member itself; undefined when that fails. Before there are users, `user` is ''. */
export function command(lab, name, text, db = 'admin') {
  const uri = `mongodb://${db === '' ? '' : 'app:parcels@'}127.0.0.1/?directConnection=true`;
  const answer = lab.ask(lab.host(name), ['node', '-e', ASK, uri, db || 'admin', JSON.stringify(text)]);
  return answer && JSON.parse(answer);
}

export const stateOf = (lab, name) => {
  const status = command(lab, name, { replSetGetStatus: 1 });
  return status?.members.find((member) => member.self)?.stateStr ?? '';
};

function primary(lab) {
  return HOSTS.find((name) => stateOf(lab, name) === 'PRIMARY');
}

/** A member takes 15 s to let its clients go. */
export async function stopMember(lab, host) {
  signal(host, 'SIGTERM');
  await lab.until(`${host.name} has stopped`, () => pidsOn(host).length === 0);
}

function writeKey(host, text) {
  run(host, ['rm', '-f', '/srv/keyfile']);
  writeFile(host, '/srv/keyfile', `${text}\n`, 0o400);
  run(host, ['chown', 'daemon', '/srv/keyfile']);
}

async function restartWithKey(lab, host, text) {
  await stopMember(lab, host);
  writeKey(host, text);
  await lab.startHost(host);
}

function configure(lab, host) {
  writeFile(
    host,
    '/srv/mongod.conf',
    `storage:
  dbPath: /srv/db
  wiredTiger:
    engineConfig:
      cacheSizeGB: 0.25
net:
  port: 27017
  bindIp: 0.0.0.0
${lab.scenario.settings ?? ''}security:
  keyFile: /srv/keyfile
replication:
  replSetName: parcels
  oplogSizeMB: 100
`,
  );
}

function startApplication(lab, role, name = role) {
  const env = { PACKAGES: PACKAGES_FOLDER, MONGODB_URI: URI };
  return lab.start(lab.host(name), ['node', APPLICATION, role], { env });
}

/** A replica set of the same name, of this member alone. */
async function foundAlone(lab, host) {
  const set = { ...REPLICA_SET, members: [{ _id: 0, host: `${host.name}:27017` }] };
  await lab.startHost(host);
  await lab.until('a replica set', () => command(lab, host.name, { replSetInitiate: set }, ''));
  await lab.until('a user', () =>
    command(lab, host.name, { createUser: 'app', pwd: 'parcels', roles: ['root'] }, ''),
  );
  command(lab, host.name, { shutdown: 1, force: true, timeoutSecs: 0 });
  await stopMember(lab, host);
}
