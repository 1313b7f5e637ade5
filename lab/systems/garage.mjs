// Garage: four nodes in three zones that keep each object three times, and a weather service that stores radar images.

import { fileURLToPath } from 'node:url';
import { edited, failsOnce, restartedTooFast, unreachable } from '../changes.mjs';
import { installFromConda } from '../conda.mjs';
import { rot } from '../damage.mjs';
import { failingDisk } from '../disks.mjs';
import {
  crash,
  crashLoop,
  cutOff,
  cutPair,
  fillDisk,
  flap,
  oneWay,
  pause,
  planned,
  restartEach,
  skewClock,
  smallDisk,
  stopGently,
} from '../faults.mjs';
import { run, writeFile } from '../network.mjs';
import { installPackages, PACKAGES_FOLDER } from '../packages.mjs';
import { allFrozen, allKilled, briefCrash } from '../timings.mjs';

const ZONES = { garage1: 'delft', garage2: 'delft', garage3: 'emmen', garage4: 'goes' };
const HOSTS = Object.keys(ZONES);
const APPLICATION = fileURLToPath(new URL('../services/radar.mjs', import.meta.url));
const KEY = { id: 'GK3a5f1c0e9b7d2468ace01357', secret: '7c'.repeat(32) };
const SECRET = '1f'.repeat(32);

let program;
/** What each node is reached by; a node that starts again looks for these. */
const peers = [];

export const system = {
  name: 'garage',
  packages: ['conda-forge::garage', 'libfaketime'],
  version: ['sh', '-c', 'cat /srv/version'],
  logFormat: 'Garage (Rust tracing): "time  LEVEL module: message"; pino JSON of the application',
  async prepare(lab) {
    installPackages(['@aws-sdk/client-s3', 'pino']);
    program = `${installFromConda('garage')}/bin/garage`;
    await lab.addHosts([...HOSTS, 'radar'], { own: ['/srv'] });
    lab.shareNames();
    writeFile(lab.host('garage1'), '/srv/version', lab.ask(lab.host('garage1'), [program, '--version']));
    for (const host of lab.hosts()) lab.node(host.name, host);
    for (const host of HOSTS.map((name) => lab.host(name))) {
      smallDisk(host, '/srv/disk', lab.scenario.disk ?? '1g');
      configure(host);
    }
  },
  startHost(lab, host) {
    if (host.name === 'radar') return;
    lab.start(host, [program, '-c', '/srv/garage.toml', 'server']);
  },
  async ready(lab) {
    for (const name of HOSTS) peers.push(await join(lab, name, ZONES[name]));
    for (const name of HOSTS) configure(lab.host(name));
    garage(lab, 'layout', 'apply', '--version', '1');
    await lab.until('a bucket', () => garage(lab, 'bucket', 'create', 'radar') !== undefined);
    garage(lab, 'key', 'import', KEY.id, KEY.secret, '-n', 'radar', '--yes');
    garage(lab, 'bucket', 'allow', '--read', '--write', 'radar', '--key', KEY.id);
  },
  load(lab) {
    const env = {
      PACKAGES: PACKAGES_FOLDER,
      AWS_ACCESS_KEY_ID: KEY.id,
      AWS_SECRET_ACCESS_KEY: KEY.secret,
    };
    lab.start(lab.host('radar'), ['node', APPLICATION, ...HOSTS], { env });
  },
  scenarios: {
    // The others connect anew to a node within half a minute.
    'healthy-rolling-restart': restartEach(['garage4', 'garage2'], { settleSeconds: 32 }),
    'healthy-import': planned(
      'a second bucket made, 40 old images imported, tables repaired, metadata saved',
      async (lab) => {
        garage(lab, 'bucket', 'create', 'old-images');
        garage(lab, 'bucket', 'allow', '--read', '--write', 'old-images', '--key', KEY.id);
        for (let i = 0; i < 40; i += 1) {
          upload(lab, `http://${HOSTS[i % 4]}:3900/old-images/${i}.png`);
          await lab.sleep(0.3);
        }
        garage(lab, 'repair', '-a', '--yes', 'tables');
        garage(lab, 'meta', 'snapshot', '--all');
      },
    ),
    'isolate-node': cutOff('garage3', { seconds: 36, after: 20 }),
    'node-crash': crash('garage2', { seconds: 20 }),
    'node-pause': pause('garage4', { seconds: 30, after: 20 }),
    'quorum-lost': {
      ...crash(['garage3', 'garage4'], { also: ['node-crash'], seconds: 25, after: 20 }),
      pattern: 'quorum-loss',
    },
    'cut-pair': cutPair('garage1', 'garage4', {
      also: ['network-partition'],
      culpritsAccepted: ['garage1', 'garage4'],
      seconds: 38,
    }),
    'one-way': oneWay('garage4', ['garage1', 'garage2', 'garage3'], {
      also: ['network-partition'],
      seconds: 34,
      after: 20,
    }),
    'disk-full': fillDisk(['garage3', 'garage4'], '/srv/disk', {
      disk: '160m',
      also: ['quorum-loss'],
      seconds: 30,
    }),
    'crash-loop': {
      ...crashLoop('garage1', {
        spoil: (_lab, host) => configure(host, { copies: 2 }),
        mend: (_lab, host) => configure(host),
      }),
      fault:
        'kill -9 on {culprits}, its configuration given another number of copies: started 5 times in vain, later mended and started',
    },
    'other-secret': {
      fault: '{culprits} restarted with another RPC secret than the other nodes have, later with theirs',
      pattern: 'tls-auth-failure',
      pick: 'garage2',
      seconds: 28,
      after: 20,
      inject: (lab, [host]) => restartWith(lab, host, { secret: '2e'.repeat(32) }),
      heal: (lab, [host]) => restartWith(lab, host),
    },
    'expired-key': {
      fault: 'the access key of {culprits} expires, later it is made to last',
      pattern: 'tls-auth-failure',
      pick: 'radar',
      culpritsAccepted: ['radar', ...HOSTS],
      seconds: 24,
      inject: (lab) => garage(lab, 'key', 'set', KEY.id, '--expires-in', '1s'),
      heal: (lab) => garage(lab, 'key', 'set', KEY.id, '--never-expires'),
    },
    'node-clock': skewClock('garage3', 90_000, { seconds: 26 }),
    flapping: flap('garage2', { times: 3, downSeconds: 26, upSeconds: 12 }),
    'setting-mistyped': failsOnce('garage4', edited('/srv/garage.toml', 'rpc_bind_addr', 'rpc_bind_address')),
    'bound-to-localhost': unreachable('garage3', edited('/srv/garage.toml', '0.0.0.0', '127.0.0.1')),
    'restarted-too-fast': restartedTooFast(['garage3', 'garage4']),
    'all-killed': allKilled(HOSTS),
    'all-frozen': allFrozen(HOSTS, { seconds: 30 }),
    'brief-crash': briefCrash('garage3'),
    'disk-io-errors': failingDisk('garage3', '/srv/disk'),
    'damaged-data': rot('garage1', 'all stored blocks', {
      where: () => ({ files: '$(find /srv/disk/data -mindepth 3 -type f)' }),
      meet: (lab) => garage(lab, 'repair', '--yes', 'scrub', 'start'),
      leadUp: (lab) => lab.sleep(8),
    }),
  },
};

/** A command for the cluster, given to its first node; undefined when that fails. */
const garage = (lab, ...argv) => ask(lab, 'garage1', ...argv);

const ask = (lab, name, ...argv) => lab.ask(lab.host(name), [program, '-c', '/srv/garage.toml', ...argv]);

/** Stores the application's own text as if it were an image. */
function upload(lab, url) {
  const account = ['--aws-sigv4', 'aws:amz:garage:s3', '-u', `${KEY.id}:${KEY.secret}`];
  const header = ['-H', 'x-amz-content-sha256: UNSIGNED-PAYLOAD'];
  run(lab.host('radar'), ['curl', '-sf', '-m', '9', ...account, ...header, '-T', APPLICATION, url]);
}

/** Connects a node to the first one and gives it a part in the next layout. */
async function join(lab, name, zone) {
  const id = await lab.until(
    `${name} answers`,
    () => ask(lab, name, 'status') && ask(lab, name, 'node', 'id', '-q'),
  );
  if (name !== 'garage1') await lab.until(`${name} is connected`, () => garage(lab, 'node', 'connect', id));
  await lab.until(`a part for ${name}`, () =>
    garage(lab, 'layout', 'assign', id.slice(0, 16), '-z', zone, '-c', '1G'),
  );
  return id;
}

async function restartWith(lab, host, settings) {
  await stopGently(host);
  configure(host, settings);
  await lab.startHost(host);
}

function configure(host, { secret = SECRET, copies = 3 } = {}) {
  run(host, ['mkdir', '-p', '/srv/disk/meta']);
  writeFile(
    host,
    '/srv/garage.toml',
    `metadata_dir = "/srv/disk/meta"
data_dir = "/srv/disk/data"
data_fsync = true
db_engine = "lmdb"
replication_factor = ${copies}
rpc_bind_addr = "0.0.0.0:3901"
rpc_public_addr = "${host.ip}:3901"
rpc_secret = "${secret}"
bootstrap_peers = ${JSON.stringify(peers)}
[s3_api]
s3_region = "garage"
api_bind_addr = "0.0.0.0:3900"
[admin]
api_bind_addr = "0.0.0.0:3903"
`,
    0o600,
  );
}
