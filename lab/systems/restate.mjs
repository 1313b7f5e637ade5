// Restate: three nodes with all roles, a service with the loyalty cards of car washes, tills that stamp them.

import { execFileSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import {
  crash,
  cutOff,
  cutPair,
  fillDisk,
  oneWay,
  pause,
  planned,
  restartEach,
  smallDisk,
  stopGently,
} from '../faults.mjs';
import { run, writeFile } from '../network.mjs';
import { PACKAGES_FOLDER } from '../packages.mjs';

const HOSTS = ['rs1', 'rs2', 'rs3'];
const MODULES = `${PACKAGES_FOLDER}/node_modules`;
const LIBRARIES = ['restate-server', 'restatectl', 'restate-sdk'].map((name) => `@restatedev/${name}`);
const TIMES = { before: 25, seconds: 30, after: 20 };
const CLUSTER = 'carwash';
const PHOTOS = `printf '"%s"' $(head -c 1500000 /dev/urandom | base64 -w0) > /srv/photo
for i in $(seq 110); do curl -sm 5 --json @/srv/photo http://rs1:8080/Card/fleet-$i/stamp; sleep 0.3; done`;
const program = (file) => fileURLToPath(new URL(`../services/restate/${file}`, import.meta.url));
const setRate = (lab, rate) => writeFile(lab.host('tills'), '/srv/rate', String(rate));

/** The leader of the metadata servers' Raft group. Each node leads some partitions besides. */
function leader(lab) {
  const table = run(lab.host('rs1'), ['restatectl', '-s', 'http://rs1:5122', 'metadata-server', 'list']);
  const [, id] = table.match(/Member\s+v\d+\s+N(\d)/);
  lab.say(`the metadata leader is rs${id}`);
  return `rs${id}`;
}

const follower = (lab) => {
  const led = leader(lab);
  return HOSTS.findLast((name) => name !== led);
};

const scenarios = {
  'healthy-rolling-restart': {
    ...restartEach(HOSTS.toReversed(), { settleSeconds: 14 }),
    after: 8,
  },
  'healthy-steady': planned('the usual calls', () => {}, { seconds: 25 }),
  'healthy-rush': {
    ...planned('five times as many calls for a while', (lab) => setRate(lab, 10), { seconds: 25 }),
    heal: (lab) => setRate(lab, 2),
  },
  'crash-leader': crash(leader),
  'crash-follower': crash(follower),
  'pause-leader': pause(leader),
  'pause-follower': pause(follower),
  'isolate-leader': cutOff(leader),
  'isolate-follower': cutOff(follower),
  'cut-pair': cutPair('rs1', 'rs3', { culpritsAccepted: ['rs1', 'rs3'] }),
  'one-way': oneWay('rs2', ['rs1', 'rs3'], { also: ['network-partition'] }),
  'majority-killed': crash(['rs2', 'rs3'], { pattern: 'quorum-loss', also: ['node-crash'], after: 25 }),
  'disk-full': fillDisk('rs2', '/srv/data', {
    disk: '900m',
    seconds: 50,
    // Only large writes use up the room that RocksDB has set aside.
    leadUp: async (lab) => {
      lab.start(lab.host('tills'), ['sh', '-c', PHOTOS], { log: null });
      await lab.sleep(5);
    },
  }),
  'wrong-cluster-name': {
    fault:
      "{culprits} restarted with the staging cluster's name in its configuration, later with the right one",
    pattern: 'cluster-id-mismatch',
    pick: 'rs3',
    inject: (lab, [host]) => restartWith(lab, host, `${CLUSTER}-staging`),
    heal: (lab, [host]) => restartWith(lab, host, CLUSTER),
  },
};

export const system = {
  name: 'restate',
  packages: ['curl'],
  version: ['restate-server', '--version'],
  logFormat: 'Restate: tracing\'s "pretty", several lines an entry; its SDK\'s console; "time LEVEL message"',
  async prepare(lab) {
    if (!LIBRARIES.every((name) => existsSync(`${MODULES}/${name}`)))
      execFileSync('npm', ['install', '--ignore-scripts', '--prefix', PACKAGES_FOLDER, ...LIBRARIES]);
    lab.usePrograms(LIBRARIES.slice(0, 2).map((name) => `${MODULES}/${name}-linux-${process.arch}/bin`));
    await lab.addHosts([...HOSTS, 'cards', 'tills'], { own: ['/srv'], reaps: true });
    lab.shareNames();
    for (const host of lab.hosts()) lab.node(host.name, host);
    for (const host of HOSTS.map(lab.host)) {
      if (lab.scenario.disk) smallDisk(host, '/srv/data', lab.scenario.disk);
      configure(host, CLUSTER);
    }
    setRate(lab, 2);
  },
  startHost(lab, host) {
    if (HOSTS.includes(host.name)) lab.start(host, ['restate-server', '--config-file', '/srv/restate.toml']);
    if (host.name === 'cards')
      lab.start(host, [process.execPath, program('cards.cjs')], { env: { NODE_PATH: MODULES } });
  },
  async ready(lab) {
    const post = (url, ...more) => lab.ask(lab.host('tills'), ['curl', '-sfm', '8', '-XPOST', url, ...more]);
    await lab.sleep(6);
    const deployment = ['--json', '{"uri":"http://cards:9080"}'];
    await lab.until('the service registered', () => post('http://rs1:9070/deployments', ...deployment));
    for (const name of HOSTS)
      await lab.until(`a call through ${name}`, () => post(`http://${name}:8080/Card/${name}/stamp`));
  },
  load: (lab) => lab.start(lab.host('tills'), [process.execPath, program('tills.cjs'), ...HOSTS]),
  scenarios: Object.fromEntries(Object.entries(scenarios).map(([name, one]) => [name, { ...TIMES, ...one }])),
};

async function restartWith(lab, host, cluster) {
  await stopGently(host);
  configure(host, cluster);
  await lab.startHost(host);
}

function configure(host, cluster) {
  const text = `cluster-name = "${cluster}"
node-name = "${host.name}"
force-node-id = ${host.name.at(-1)}
base-dir = "/srv/data"
advertised-address = "http://${host.name}:5122"
auto-provision = ${host.name === 'rs1'}
default-num-partitions = 4
default-replication = 2
rocksdb-total-memory-size = "512 MiB"
disable-telemetry = true

[metadata-client]
addresses = [${HOSTS.map((name) => `"http://${name}:5122"`).join(', ')}]
`;
  writeFile(host, '/srv/restate.toml', text);
}
