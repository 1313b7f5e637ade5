// A joinery's three whole machines, no two alike: MongoDB on all, and nginx, Redis and four services of its own
// (services/joinery.py) spread over them. The logs are flat files, HOST-SERVICE.log.

import { readFileSync } from 'node:fs';
import { installFromConda } from '../conda.mjs';
import { addVolume, volumeFull } from '../crowded-machines.mjs';
import { cutOff, planned } from '../faults.mjs';
import { blockPorts } from '../grey-faults.mjs';
import {
  addMachines,
  append,
  attempt,
  boot,
  onBastion,
  onDisk,
  operate,
  override,
  PACKAGES,
  powerLoss,
  reboot,
  rolling,
  startVisits,
  steady,
} from '../machines.mjs';
import { run } from '../network.mjs';
import { addUnit, frozen, killed, killedAndRestarted, patient, paused } from '../stacks.mjs';

const UNITS = { oak: ['nginx'], walnut: ['redis-server'], larch: [] };
const HOSTS = Object.keys(UNITS);
const OWN = {
  storefront: ['oak', 8000],
  quotes: ['walnut', 8101],
  stockroom: ['larch', 8102],
  bookkeeper: ['larch', ''],
};
const PROGRAM = new URL('../services/joinery.py', import.meta.url);
const FILES = {
  syslog: 'syslog',
  mongod: 'mongodb/mongod.log',
  redis: 'redis/redis-server.log',
  'nginx-access': 'nginx/access.log',
  'nginx-error': 'nginx/error.log',
  ...Object.fromEntries(Object.keys(OWN).map((name) => [name, `${name}.log`])),
};
const SET = { _id: 'rs0', members: HOSTS.map((name, _id) => ({ _id, host: name })) };
const MONGOD = `storage: {dbPath: /var/lib/mongodb}
systemLog: {destination: file, logAppend: true, path: /var/log/mongodb/mongod.log}
net: {bindIp: 0.0.0.0}
replication: {replSetName: rs0}
`;
const SETTINGS = `MONGO_URL=mongodb://${HOSTS}/?replicaSet=rs0
REDIS_HOST=walnut
QUOTES_URL=http://walnut:8101
STOCKROOM_URL=http://larch:8102
`;
const SITE = 'server { listen 80; server_name oak; location / { proxy_pass http://127.0.0.1:8000; } }\n';

export const system = {
  name: 'mixed-stack',
  packages: [
    ...PACKAGES,
    'conda-forge::mongodb',
    'nginx',
    'redis-server',
    'python3-pymongo',
    'python3-redis',
  ],
  get version() {
    return [`${installFromConda('mongodb')}/bin/mongod`, '--version'];
  },
  logFormat: "flat files HOST-SERVICE.log: syslog, MongoDB's JSON, nginx, Redis, in-house services",
  async prepare(lab) {
    await addMachines(lab, UNITS, {
      collect(host, save) {
        for (const [name, file] of Object.entries(FILES)) {
          const text = attempt(host, `cat /var/log/${file}`);
          if (text) save(`${host.name}-${name}.log`, `${text}\n`);
        }
      },
    });
    for (const host of lab.hosts()) {
      lab.node(host.name, host, `${host.name}-syslog.log`);
      installMongod(host);
      append(host, '/opt/joinery/joinery.py', readFileSync(PROGRAM));
      append(host, '/etc/default/joinery', SETTINGS);
    }
    for (const [name, [on, port]] of Object.entries(OWN))
      addUnit(
        lab.host(on),
        name,
        `Joinery ${name}`,
        `User=deploy\nEnvironmentFile=/etc/default/joinery\nExecStart=/usr/bin/python3 -u /opt/joinery/joinery.py ${name} ${port}\nStandardOutput=append:/var/log/${name}.log\nRestart=on-failure\nRestartSec=3`,
      );
    append(lab.host('oak'), '/etc/nginx/sites-enabled/shop', SITE);
    addVolume(lab.host('walnut'), '/var/lib/redis', '50m');
    append(lab.host('walnut'), '/etc/redis/redis.conf', 'bind 0.0.0.0\nprotected-mode no\nappendonly yes\n');
  },
  startHost: boot,
  async ready(lab) {
    await lab.until('the replica set', () => mongo(lab, `'replSetInitiate', ${JSON.stringify(SET)})['ok']`));
    await lab.until('a primary', () => primary(lab));
    await Promise.all(
      Object.entries(OWN).map(([name, [on]]) => operate(lab, lab.host(on), `systemctl enable --now ${name}`)),
    );
    await lab.sleep(2);
  },
  load(lab) {
    startVisits(lab);
    visit(lab, 'oak/order', 600, 0.7);
  },
  scenarios: patient({
    'healthy-steady': steady(),
    'healthy-rolling-restart': rolling('systemctl restart mongod', HOSTS.toReversed(), (lab, host) =>
      operate(lab, host, 'systemctl restart mongod'),
    ),
    'healthy-reboot': planned('planned reboot of larch; orders fail while its stockroom is away', (lab) =>
      reboot(lab, lab.host('larch')),
    ),
    'mongod-killed': killed(primary, 'mongod', "MongoDB's primary"),
    'stockroom-killed-and-restarted': killedAndRestarted('larch', 'stockroom', 'its only instance'),
    'redis-pause': paused('walnut', 'redis-server', 'the only Redis server'),
    'stockroom-port-blocked': blockPorts('larch', [8102], {
      fault: "packets to port 8102 (stockroom) of {culprits} dropped; MongoDB's port works",
      seconds: 45,
    }),
    'redis-disk-full': volumeFull('walnut', '/var/lib/redis', { seconds: 55 }),
    'quotes-memory-limit': {
      fault:
        'quotes on {culprits} keeps every drawing it is sent, and is killed at its MemoryMax again and again',
      pattern: 'memory-exhaustion',
      also: ['memory-leak', 'crash-loop', 'node-crash'],
      notes: 'No log names memory: the machines have no kernel log, and systemd sees only SIGKILL.',
      pick: 'walnut',
      setUp: (lab) => override(lab.host('walnut'), 'quotes', 'MemoryMax=100M'),
      inject: (lab) => visit(lab, 'walnut:8101/drawing', 28, 1),
      heal: () => {},
    },
    isolate: cutOff('walnut'),
    'power-loss': powerLoss('larch'),
    frozen: frozen('walnut', 'with MongoDB, Redis and quotes'),
  }),
};

function installMongod(host) {
  const folders = '/var/lib/mongodb /var/log/mongodb';
  onDisk(host, `useradd --system --no-log-init mongodb; install -d -o mongodb ${folders} /opt/mongodb`);
  run(host, ['mount', '--bind', '-r', installFromConda('mongodb'), `${host.root}/opt/mongodb`]);
  append(host, '/etc/mongod.conf', MONGOD);
  const command = '/opt/mongodb/bin/mongod --config /etc/mongod.conf';
  addUnit(host, 'mongod', 'MongoDB Database Server', `User=mongodb\nExecStart=${command}`);
  onDisk(host, 'systemctl enable mongod');
}

function visit(lab, url, times, seconds) {
  onBastion(lab, `for i in $(seq ${times}); do curl -s --noproxy '*' -m 20 ${url} & sleep ${seconds}; done`);
}

function mongo(lab, call) {
  const code = `import pymongo; print(pymongo.MongoClient('walnut', directConnection=True).admin.command(${call})`;
  return lab.ask(lab.host('bastion'), ['/usr/bin/python3', '-c', code]);
}

function primary(lab) {
  return mongo(lab, "'isMaster')['primary']")?.split(':')[0];
}
