// MongoDB as another team has it: three members in two cities, a hidden one for backups and an arbiter, known by
// their addresses, with TLS and short timeouts; an arcade saves its scores there. Only the servers' logs are kept.
import { fileURLToPath } from 'node:url';
import { certify, TLS } from '../certificates.mjs';
import { installFromConda } from '../conda.mjs';
import {
  crash,
  cutOff,
  cutPair,
  fillDisk,
  limit,
  pause,
  planned,
  restartEach,
  smallDisk,
} from '../faults.mjs';
import { pidsOn, run, writeFile } from '../network.mjs';
import { terminate } from '../operations.mjs';
import { installPackages, PACKAGES_FOLDER } from '../packages.mjs';
import { system as mongodb } from './mongodb.mjs';

const MEMBERS = {
  'mdb-fra-01': { _id: 10, priority: 3 },
  'mdb-fra-02': { _id: 11, priority: 2 },
  'mdb-ams-01': { _id: 20, priority: 1 },
  'mdb-ams-bak': { _id: 29, priority: 0, hidden: true },
  'mdb-lon-arb': { _id: 99, arbiterOnly: true },
};
const HOSTS = Object.keys(MEMBERS);
const [PRIMARY] = HOSTS;
const PORT = 27117;
const APPLICATION = fileURLToPath(new URL('../services/arcade.mjs', import.meta.url));
const SETTINGS = { electionTimeoutMillis: 6000, heartbeatIntervalMillis: 1000, chainingAllowed: false };

export const system = {
  name: 'mongodb-b',
  packages: [...mongodb.packages, 'faketime'],
  version: mongodb.version,
  logFormat: 'MongoDB: JSON, one object a line, in a file of its own, times with Z',
  async prepare(lab) {
    installPackages(['mongodb']);
    const folder = installFromConda('mongodb');
    await lab.addHosts([...HOSTS, 'client'], { own: ['/srv'] });
    certify(lab);
    for (const host of HOSTS.map(lab.host)) {
      run(host, ['ln', '-s', `${folder}/bin`, '/srv/bin']);
      run(host, ['mkdir', '/srv/data', '/srv/log']);
      if (lab.scenario.disk !== undefined) smallDisk(host, '/srv/data', lab.scenario.disk);
      useCertificate(host, TLS.own);
      writeFile(host, '/srv/mongod.conf', settings(host));
      lab.node(host.name, host, `${host.name}/mongod.log`);
      lab.collect(host, '/srv/log/mongod.log', `${host.name}/mongod.log`);
    }
  },
  startHost(lab, host) {
    if (HOSTS.includes(host.name))
      lab.start(host, ['/srv/bin/mongod', '-f', '/srv/mongod.conf'], { log: null });
  },
  async ready(lab) {
    const members = HOSTS.map((name) => ({ ...MEMBERS[name], host: addressOf(lab, name) }));
    const replSetInitiate = { _id: 'rs-arcade-prod', members, settings: SETTINGS };
    await lab.sleep(3);
    await lab.until('a replica set', () => command(lab, PRIMARY, { replSetInitiate }));
    await lab.until('all members', async () => {
      await lab.sleep(2);
      const states = command(lab, PRIMARY, { replSetGetStatus: 1 })?.members.map(({ state }) => state);
      return states?.join() === '1,2,2,2,7';
    });
  },
  load: (lab) => startApplication(lab, 'play'),
  scenarios: {
    'healthy-rolling-restart': restartEach(['mdb-lon-arb', 'mdb-ams-01', 'mdb-fra-02', PRIMARY], {
      stop: terminate,
      settleSeconds: 9,
    }),
    'healthy-steady': planned('steady load', () => {}, { seconds: 20 }),
    'isolate-secondary': cutOff('mdb-ams-01', { seconds: 28 }),
    'primary-pause': pause(PRIMARY, { seconds: 24 }),
    'majority-lost': crash(['mdb-fra-02', 'mdb-ams-01', 'mdb-lon-arb'], {
      pattern: 'quorum-loss',
      also: ['node-crash'],
      seconds: 25,
      after: 20,
    }),
    'cut-pair': cutPair('mdb-ams-bak', PRIMARY, {
      also: ['network-partition', 'replication-lag'],
      culpritsAccepted: ['mdb-ams-bak', PRIMARY],
      seconds: 30,
    }),
    'disk-full': {
      ...fillDisk(PRIMARY, '/srv/data', { disk: '900m', also: ['node-crash'], seconds: 38, after: 18 }),
      heal: async (lab, [host]) => {
        run(host, ['rm', '/srv/data/ballast']);
        if (isDown(host)) await lab.startHost(host);
      },
    },
    'expired-certificate': {
      fault:
        'the certificate of {culprits} expires and the members connect to it anew; later it gets a new one',
      pattern: 'tls-auth-failure',
      also: ['certificate-rotation'],
      pick: 'mdb-fra-02',
      seconds: 22,
      inject: expireCertificate,
      heal: async (lab, [host]) => {
        await terminate(lab, host);
        useCertificate(host, TLS.own);
        await lab.startHost(host);
      },
    },
    'open-files': {
      fault:
        'a worker opens ever more connections, and {culprits} may have only 60 more files open; it dies of that and is later started again',
      pattern: 'connection-exhaustion',
      also: ['node-crash'],
      pick: PRIMARY,
      seconds: 29,
      inject: (lab, [host]) => {
        const open = Number(run(host, ['sh', '-c', 'ls /proc/$(pgrep -x mongod)/fd | wc -l']));
        limit(host, 'nofile', `${open + 60}:`);
        startApplication(lab, 'hoard');
      },
      heal: (lab, [host]) => (isDown(host) ? lab.startHost(host) : limit(host, 'nofile', '4096:')),
    },
    'out-of-memory': {
      fault: '{culprits} gets hardly more memory while a report groups much; later started without the limit',
      pattern: 'memory-exhaustion',
      also: ['node-crash'],
      pick: PRIMARY,
      inject: (lab, [host]) => {
        const kilobytes = run(host, ['sh', '-c', 'grep VmData /proc/$(pgrep -x mongod)/status']).match(/\d+/);
        limit(host, 'data', Number(kilobytes[0]) * 1024 + 60e6);
        startApplication(lab, 'report');
      },
      heal: async (lab, [host]) => {
        await terminate(lab, host);
        await lab.startHost(host);
      },
      after: 20,
    },
  },
};

const addressOf = (lab, name) => `${lab.host(name).ip}:${PORT}`;
const isDown = (host) => pidsOn(host, 'mongod').length === 0;

const environment = (lab, names, option) => ({
  PACKAGES: PACKAGES_FOLDER,
  MONGODB_URI: `mongodb://${names.map((name) => addressOf(lab, name))}/?${option}&tls=true&tlsCAFile=${TLS.authority}`,
});

function startApplication(lab, role) {
  const env = environment(lab, HOSTS.slice(0, 3), 'replicaSet=rs-arcade-prod');
  lab.start(lab.host('client'), ['node', APPLICATION, role], { env, log: null });
}

/** Runs a command on one member; undefined when that fails. */
function command(lab, name, text) {
  const env = environment(lab, [name], 'directConnection=true');
  const answer = lab.ask(lab.host('client'), ['node', APPLICATION, 'command', JSON.stringify(text)], { env });
  return answer && JSON.parse(answer);
}

function useCertificate(host, certificate) {
  run(host, ['sh', '-c', `cat ${certificate} ${TLS.key} > /srv/tls/mongod.pem`]);
}

/** A member does not load a certificate that has expired: it gets one that has eight seconds left. */
async function expireCertificate(lab, [host]) {
  const sign = 'x509 -req -in request -CA ca.pem -CAkey ca.key -extfile names -days 1 -out last.pem';
  run(host, ['sh', '-c', `cd /srv/tls && faketime -f -86392 openssl ${sign}`]);
  useCertificate(host, '/srv/tls/last.pem');
  await lab.until('the certificate is loaded', () => command(lab, host.name, { rotateCertificates: 1 }), 2);
  await lab.sleep(7);
  for (const name of HOSTS.filter((other) => other !== host.name))
    command(lab, name, { dropConnections: 1, hostAndPort: [addressOf(lab, host.name)] });
}

const settings = (host) => `systemLog:
  destination: file
  path: /srv/log/mongod.log
  logAppend: true
  timeStampFormat: iso8601-utc
storage:
  dbPath: /srv/data
  directoryPerDB: true
  wiredTiger: {engineConfig: {cacheSizeGB: 0.5}}
net:
  port: ${PORT}
  bindIp: 127.0.0.1,${host.ip}
  unixDomainSocket: {enabled: false}
  tls:
    mode: requireTLS
    certificateKeyFile: /srv/tls/mongod.pem
    CAFile: ${TLS.authority}
    allowConnectionsWithoutCertificates: true
operationProfiling: {slowOpThresholdMs: 250}
replication: {replSetName: rs-arcade-prod, oplogSizeMB: 990}
setParameter: {shutdownTimeoutMillisForSignaledShutdown: 2000}
`;
