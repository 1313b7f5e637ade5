// SeaweedFS: three masters, three volume servers, a filer, and a radio station that archives its recordings.
import { fileURLToPath } from 'node:url';
import { installFromConda } from '../conda.mjs';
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
  smallDisk,
} from '../faults.mjs';
import { outOfMemory } from '../limits.mjs';
import { namesLost } from '../names.mjs';
import { pidsOn, run, signal, writeFile } from '../network.mjs';
import { churn, repeat } from '../rare-faults.mjs';
import { allKilled, briefCrash, successorCrash } from '../timings.mjs';

const MASTERS = ['master1', 'master2', 'master3'];
const VOLUMES = ['volume1', 'volume2', 'volume3'];
const KEY = 'on-air-since-1974';
const APPLICATION = fileURLToPath(new URL('../services/radio.mjs', import.meta.url));

let program;

export const system = {
  name: 'seaweedfs',
  packages: ['conda-forge::seaweedfs'],
  version: ['sh', '-c', 'cat /srv/version'],
  logFormat:
    'SeaweedFS (glog): "LMMDD HH:MM:SS.ffffff file.go:line message"; JSON lines of the application with "time"',
  async prepare(lab) {
    program = `${installFromConda('seaweedfs')}/bin/weed`;
    await lab.addHosts([...MASTERS, ...VOLUMES, 'filer', 'radio'], { own: ['/srv'] });
    lab.shareNames();
    const [first] = lab.hosts();
    writeFile(first, '/srv/version', lab.ask(first, [program, 'version']));
    for (const host of lab.hosts()) {
      lab.node(host.name, host);
      smallDisk(host, '/srv/data', lab.scenario.disk ?? '1g');
      if (VOLUMES.includes(host.name)) run(host, ['mkdir', '/srv/data/volumes']);
      configure(host);
    }
  },
  startHost(lab, host) {
    const role = rolesOf(host.name);
    if (role === undefined) return;
    lab.start(host, ['env', '-i', 'TZ=UTC', program, '-logtostderr', '-config_dir=/srv', ...role], {
      cwd: '/srv',
    });
  },
  async ready(lab) {
    await lab.until('a leader', () => leader(lab), 60);
    const topology = () => http(lab, `${leader(lab)}:9333/dir/status`);
    await lab.until(
      'all volume servers',
      () => VOLUMES.every((name) => topology()?.includes(`"${name}:8080"`)),
      60,
    );
    http(lab, `${leader(lab)}:9333/vol/grow?count=6&replication=001`);
    await lab.until(
      'a first file',
      () => http(lab, 'filer:8888/jingle.ogg', '-T', APPLICATION) !== undefined,
      60,
    );
  },
  load(lab) {
    lab.start(lab.host('radio'), [process.execPath, APPLICATION, 'http://filer:8888']);
  },
  scenarios: {
    'healthy-rolling-restart': restartEach(['volume2', 'master3', 'filer'], { stop, settleSeconds: 12 }),
    'healthy-operations': planned(
      '40 old recordings imported, the volumes balanced and vacuumed, a bucket made',
      async (lab) => {
        for (let i = 0; i < 40; i += 1) {
          http(lab, `filer:8888/old/${i}.ogg`, '-T', APPLICATION);
          await lab.sleep(0.2);
        }
        shell(lab, [
          'lock',
          'volume.balance -apply',
          'volume.vacuum',
          's3.bucket.create -name podcasts',
          'unlock',
        ]);
      },
    ),
    'isolate-volume': cutOff('volume3', { seconds: 35, after: 20 }),
    'isolate-leader': cutOff(leader, { seconds: 40, after: 25 }),
    'volume-crash': crash('volume1', { seconds: 20 }),
    'leader-pause': pause(leader, { seconds: 35, after: 20 }),
    'masters-lost': {
      ...crash(followers, { also: ['node-crash'], seconds: 40, after: 25 }),
      pattern: 'quorum-loss',
    },
    'cut-pair': cutPair('volume1', 'volume2', {
      also: ['network-partition'],
      culpritsAccepted: ['volume1', 'volume2'],
      seconds: 30,
    }),
    'one-way': oneWay('volume2', [...MASTERS, 'filer'], {
      also: ['network-partition'],
      seconds: 38,
      after: 20,
    }),
    'disk-full': fillDisk('volume3', '/srv/data', { seconds: 30 }),
    'crash-loop': {
      ...crashLoop('volume3', {
        spoil: (_lab, host) => smallDisk(host, '/srv/data', '1m'),
        mend: (_lab, host) => run(host, ['umount', '/srv/data']),
      }),
      fault:
        'kill -9 on {culprits}, its disk not mounted: started 5 times in vain, later mounted and started',
    },
    'wrong-key': {
      fault: '{culprits} restarted with another signing key than the masters have, later with the right one',
      pattern: 'tls-auth-failure',
      pick: 'volume1',
      seconds: 30,
      inject: (lab, [host]) => restartWithKey(lab, host, 'on-air-since-2026'),
      heal: (lab, [host]) => restartWithKey(lab, host, KEY),
    },
    flapping: flap('volume2', { times: 3, downSeconds: 18, upSeconds: 12 }),
    'successor-crash': successorCrash(leader, { seconds: 20, after: 22 }),
    'all-killed': allKilled([...MASTERS, ...VOLUMES, 'filer'], { after: 30 }),
    'brief-crash': briefCrash('volume2'),
    'leader-churn': churn(leader, 'stopped', { times: 3, awaySeconds: 26, backSeconds: 6 }),
    'disk-io-errors': failingDisk('volume2', '/srv/data'),
    'out-of-memory': outOfMemory(
      'filer',
      15,
      (lab) => {
        const upload = 'head -c 40M /dev/urandom | curl -m 8 -T - http://filer:8888/concerts/$n.wav';
        repeat(lab, lab.host('radio'), `for n in 1 2 3 4 5 6; do (${upload}) & done; wait`, {
          seconds: 10,
          apartSeconds: 3,
        });
      },
      { match: 'weed' },
    ),
    'unknown-name': namesLost('volume3', { stop }),
  },
};

/** The arguments that make a host what its name says; none for the application's. */
function rolesOf(name) {
  const at = [`-ip=${name}`, '-ip.bind=0.0.0.0'];
  const masters = MASTERS.map((master) => `${master}:9333`).join(',');
  if (MASTERS.includes(name))
    return [
      'master',
      ...at,
      `-peers=${masters}`,
      '-mdir=/srv/data',
      '-defaultReplication=001',
      '-volumeSizeLimitMB=64',
    ];
  if (VOLUMES.includes(name))
    return ['volume', ...at, `-master=${masters}`, '-dir=/srv/data/volumes', '-max=10'];
  if (name === 'filer')
    return [
      'filer',
      ...at,
      `-master=${masters}`,
      '-defaultStoreDir=/srv/data',
      '-localSocket=/srv/filer.sock',
    ];
}

/** SIGTERM; a volume server takes half a minute to end, as it lets others know and waits for its clients. */
async function stop(lab, host) {
  signal(host, 'SIGTERM');
  await lab.until(`the end of ${host.name}`, () => pidsOn(host).length === 0, 60);
}

/** Asks one of the servers; undefined when it refuses. */
const http = (lab, url, ...more) =>
  lab.ask(lab.host('radio'), ['curl', '-sf', '-m', '5', ...more, `http://${url}`]);

const shell = (lab, commands) =>
  lab.ask(lab.host('filer'), [program, '-config_dir=/srv', 'shell', `-master=${leader(lab)}:9333`], {
    seconds: 60,
    input: `${commands.join('\n')}\nexit\n`,
  });

function leader(lab) {
  return MASTERS.find((name) => http(lab, `${name}:9333/cluster/status`)?.includes('"IsLeader":true'));
}

function followers(lab) {
  const first = leader(lab);
  return MASTERS.filter((name) => name !== first);
}

function configure(host, key = KEY) {
  writeFile(host, '/srv/security.toml', `[jwt.signing]\nkey = "${Buffer.from(key).toString('base64')}"\n`);
}

async function restartWithKey(lab, host, key) {
  await stop(lab, host);
  configure(host, key);
  await lab.startHost(host);
}
