// Apache Kvrocks: a master and two replicas; parcel lockers that write to the one and read from the others.

import { fileURLToPath } from 'node:url';
import { edited, failsOnce, memberAdded, reconfigured, unreachable } from '../changes.mjs';
import { installFromConda } from '../conda.mjs';
import { rot } from '../damage.mjs';
import { failingDisk } from '../disks.mjs';
import {
  crash,
  crashLoop,
  cutOff,
  fillDisk,
  flap,
  pause,
  planned,
  restartEach,
  smallDisk,
} from '../faults.mjs';
import { absent, lateMember, walledOff, wrongSecret } from '../first-start.mjs';
import { outOfMemory } from '../limits.mjs';
import { run, signal, writeFile } from '../network.mjs';
import { terminate } from '../operations.mjs';
import { narrowLink, repeat } from '../rare-faults.mjs';
import { fenced, killedByProbe } from '../responses.mjs';
import { allKilled, briefPause, duringRestart } from '../timings.mjs';

const HOSTS = ['kv1', 'kv2', 'kv3'];
const PASSWORD = 'lockers';
const CONFIG = '/srv/kvrocks.conf';
const LOCKERS = fileURLToPath(new URL('../services/lockers.py', import.meta.url));
const LONG = { seconds: 32, after: 20 };
const FULL = fillDisk('kv1', '/srv/data', { disk: '200m', ...LONG });

export const system = {
  name: 'kvrocks',
  packages: ['conda-forge::kvrocks', 'redis-tools', 'python3-redis'],
  version: ['kvrocks', '-v'],
  logFormat: 'Kvrocks: "[time][L][file:line] message"; Python logging',
  async prepare(lab) {
    lab.usePrograms([`${installFromConda('kvrocks')}/bin`]);
    await lab.addHosts([...HOSTS, 'lockers'], { own: ['/srv'] });
    lab.shareNames();
    for (const host of lab.hosts()) lab.node(host.name, host);
    for (const host of HOSTS.map(lab.host)) {
      if (lab.scenario.disk) smallDisk(host, '/srv/data', lab.scenario.disk);
      configure(host);
    }
  },
  async startHost(lab, host) {
    if (!HOSTS.includes(host.name)) return;
    lab.start(host, ['kvrocks', '-c', CONFIG]);
    await lab.sleep(1);
  },
  ready: (lab) =>
    lab.until('two replicas', () =>
      lab.ask(lab.host('kv1'), cli('kv1', 'info replication'))?.includes('connected_slaves:2'),
    ),
  load: (lab) => lab.start(lab.host('lockers'), ['/usr/bin/python3', '-B', LOCKERS, PASSWORD, ...HOSTS]),
  scenarios: {
    'healthy-rolling-restart': restartEach(HOSTS.toReversed(), { stop: terminate }),
    'healthy-compaction': planned('a bulk import, then a compaction and a backup on each', async (lab) => {
      startImport(lab);
      await lab.sleep(10);
      for (const command of HOSTS.flatMap((name) => [cli(name, 'compact'), cli(name, 'bgsave')])) {
        lab.ask(lab.host('lockers'), command);
        await lab.sleep(3);
      }
    }),
    isolate: cutOff('kv3', { ...LONG, seconds: 40 }),
    crash: crash('kv1', LONG),
    pause: pause('kv2', LONG),
    flapping: flap('kv1', { times: 4, downSeconds: 10, upSeconds: 10 }),
    'crash-loop': crashLoop('kv2', {
      everySeconds: 5,
      spoil: (_lab, host) => run(host, ['sh', '-c', 'cd /srv/data/db; cp CURRENT ..; printf x > CURRENT']),
      mend: (_lab, host) => run(host, ['mv', '/srv/data/CURRENT', '/srv/data/db']),
    }),
    'disk-full': {
      ...FULL,
      fault: '/srv/data of {culprits} filled to the last byte as a bulk import begins, later freed',
      // Only an import uses up the room that RocksDB has set aside.
      inject: (lab, hosts) => {
        FULL.inject(lab, hosts);
        startImport(lab);
      },
    },
    'wrong-password': {
      fault: '{culprits} restarted with a wrong password for its master, later with the right one',
      pattern: 'tls-auth-failure',
      pick: 'kv3',
      ...LONG,
      inject: (lab, [host]) => restartWith(lab, host, 'locker'),
      heal: (lab, [host]) => restartWith(lab, host),
    },
    'unknown-name': {
      fault: '{culprits} restarted, and no longer resolves any name; later it does again',
      pattern: 'dns-failure',
      pick: 'kv2',
      ...LONG,
      inject: (lab, [host]) => {
        writeFile(host, '/etc/hosts', '127.0.0.1 localhost\n');
        return restartWith(lab, host);
      },
      heal: (lab) => lab.shareNames(),
    },
    'setting-mistyped': failsOnce('kv2', edited(CONFIG, 'log-level info', 'log-level inof')),
    'bound-to-localhost': unreachable('kv1', edited(CONFIG, '0.0.0.0', '127.0.0.1')),
    'healthy-setting-changed': reconfigured('kv3', edited(CONFIG, 'workers 2', 'workers 4'), 12),
    'from-start-isolate': walledOff('kv2'),
    'from-start-absent': absent('kv1'),
    'from-start-wrong-password': wrongSecret('kv3', edited(CONFIG, 'masterauth lockers', 'masterauth old')),
    'healthy-late-member': lateMember('kv3', 30, { patience: 45 }),
    'pause-killed-by-probe': killedByProbe(pause('kv1')),
    'isolate-fenced': fenced(cutOff('kv2')),
    'all-killed': allKilled(HOSTS, { also: [] }),
    'crash-during-restart': duringRestart(crash('kv1'), HOSTS, { stop: terminate }),
    'brief-pause': briefPause('kv1', 6),
    'second-master': {
      fault:
        '{culprits} made a master by hand while kv1 lives; both take writes; later it is made a replica again',
      pattern: 'split-brain',
      also: ['state-divergence'],
      pick: 'kv2',
      culpritsAccepted: ['kv1', 'kv2'],
      seconds: 25,
      inject: async (lab, [host]) => {
        run(host, cli(host.name, 'slaveof no one'));
        await lab.until('a write', () => lab.ask(host, cli(host.name, 'set parcel:0 taken')) === 'OK');
        repeat(lab, lab.host('lockers'), cli(host.name, 'set parcel:$i taken').join(' '), { seconds: 24 });
      },
      heal: (_lab, [host]) => run(host, cli(host.name, 'slaveof kv1 6666')),
    },
    'many-connections': {
      fault:
        'a program leaks connections to {culprits}, which allows 40; then kv3 is restarted and has to connect anew',
      pattern: 'connection-exhaustion',
      also: ['replication-lag'],
      pick: 'kv1',
      culpritsAccepted: ['kv1', 'lockers'],
      seconds: 25,
      leadUp: (_lab, [host]) => run(host, cli(host.name, 'config set maxclients 40')),
      inject: async (lab, [host]) => {
        repeat(lab, lab.host('lockers'), `exec {leak}<>/dev/tcp/${host.ip}/6666`, {
          seconds: 60,
          apartSeconds: 0.05,
        });
        await lab.sleep(4);
        await restartWith(lab, lab.host('kv3'));
      },
      heal: (lab) => signal(lab.host('lockers'), 'SIGKILL', 'leak'),
    },
    'disk-io-errors': failingDisk('kv1', '/srv/data'),
    'damaged-data': rot('kv1', 'the table files', {
      leadUp: async (lab, [host]) => {
        run(host, cli(host.name, 'compact'));
        await lab.sleep(4);
      },
      where: () => ({ files: '/srv/data/db/*.sst', at: 20 }),
      meet: (_lab, host) => run(host, cli(host.name, 'compact')),
      mended: async (lab, host) => {
        await terminate(lab, host);
        await lab.startHost(host);
      },
    }),
    'replica-behind': narrowLink('kv3', '500kbit', startImport, { also: ['stale-read'], seconds: 30 }),
    'healthy-replica-added': memberAdded('kv4', (lab, host) => {
      configure(host);
      lab.start(host, ['kvrocks', '-c', CONFIG]);
    }),
    'out-of-memory': outOfMemory('kv1', 5, startImport, { match: 'kvrocks' }),
  },
};

function cli(name, command) {
  return `redis-cli -h ${name} -p 6666 -a ${PASSWORD} ${command}`.split(' ');
}

function startImport(lab) {
  const line = `redis-benchmark -h kv1 -p 6666 -a ${PASSWORD} -t set -n 12000 -r 20000 -d 2000 -c 2`;
  lab.start(lab.host('lockers'), line.split(' '), { log: null });
}

async function restartWith(lab, host, password) {
  await terminate(lab, host);
  configure(host, password);
  await lab.startHost(host);
}

function configure(host, password = PASSWORD) {
  const text = `bind 0.0.0.0
dir /srv/data
log-dir stdout
log-level info
workers 2
requirepass ${PASSWORD}
rocksdb.write_buffer_size 16
`;
  writeFile(host, CONFIG, host.name === 'kv1' ? text : `${text}masterauth ${password}\nslaveof kv1 6666\n`);
}
