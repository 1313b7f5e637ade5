// MinIO: four servers with a disk each that hold every object together, and an archive of scanned letters.

import { fileURLToPath } from 'node:url';
import { edited, failsAgain, misconfigured, portTaken, restartedTooFast } from '../changes.mjs';
import { installFromConda } from '../conda.mjs';
import { failingDisk, slowOwnDisk } from '../disks.mjs';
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
import { absent, lateMember, majorityAbsent, walledOff, wrongSecret } from '../first-start.mjs';
import { reject } from '../grey-faults.mjs';
import { foundedApart, otherCluster } from '../identity.mjs';
import { run, writeFile } from '../network.mjs';
import { rebuild } from '../operations.mjs';
import { killedByProbe } from '../responses.mjs';
import { allFrozen, allKilled, briefCrash } from '../timings.mjs';

const HOSTS = ['minio1', 'minio2', 'minio3', 'minio4'];
const ACCOUNT = { user: 'archive', password: 'letters-and-scans' };
const APPLICATION = fileURLToPath(new URL('../services/letters.py', import.meta.url));

let program;

export const system = {
  name: 'minio',
  packages: ['conda-forge::minio-server', 'python3-boto3', 'libfaketime'],
  version: ['sh', '-c', 'cat /srv/version'],
  logFormat:
    'MinIO console: lines without time, errors in blocks with "Time: HH:MM:SS UTC MM/DD/YYYY"; Python logging of the application',
  async prepare(lab) {
    program = `${installFromConda('minio-server')}/bin/minio`;
    await lab.addHosts([...HOSTS, 'archive'], { own: ['/srv'] });
    lab.shareNames();
    writeFile(lab.host('minio1'), '/srv/version', lab.ask(lab.host('minio1'), [program, '--version']));
    for (const host of lab.hosts()) {
      lab.node(host.name, host);
      if (!HOSTS.includes(host.name)) continue;
      smallDisk(host, '/srv/disk', lab.scenario.disk ?? '1g');
      configure(host);
    }
  },
  startHost(lab, host) {
    if (HOSTS.includes(host.name))
      lab.start(host, [program, 'server'], { env: { MINIO_CONFIG_ENV_FILE: '/srv/minio.env' } });
    else if (lab.isUp) startApplication(lab);
  },
  async ready(lab) {
    for (const name of HOSTS)
      await lab.until(`${name} answers`, () => http(lab, name, '/minio/health/ready') !== undefined, 60);
    await lab.sleep(5);
    await lab.until('a bucket', () => http(lab, 'minio1', '/letters', '-X', 'PUT') !== undefined);
    lab.isUp = true;
  },
  load: startApplication,
  scenarios: {
    'healthy-rolling-restart': restartEach(['minio3', 'minio1'], { settleSeconds: 22 }),
    'healthy-import': planned(
      'a bucket with versions added, 60 old letters imported, 20 deleted again',
      async (lab) => {
        http(lab, 'minio2', '/old-letters', '-X', 'PUT');
        const versions = '<VersioningConfiguration><Status>Enabled</Status></VersioningConfiguration>';
        http(lab, 'minio2', '/old-letters?versioning=', '-X', 'PUT', '-d', versions);
        for (let i = 0; i < 60; i += 1) {
          http(lab, HOSTS[i % 4], `/old-letters/${i}.txt`, '-T', APPLICATION);
          if (i % 3 === 0) http(lab, HOSTS[i % 4], `/old-letters/${i}.txt`, '-X', 'DELETE');
          await lab.sleep(0.3);
        }
      },
    ),
    'isolate-server': cutOff('minio3', { seconds: 40, after: 25 }),
    'server-crash': crash('minio2', { seconds: 18 }),
    'server-pause': pause('minio4', { seconds: 32, after: 20 }),
    'write-quorum-lost': {
      ...crash(['minio1', 'minio4'], { also: ['node-crash'], seconds: 25, after: 20 }),
      pattern: 'quorum-loss',
    },
    'cut-pair': cutPair('minio1', 'minio3', {
      also: ['network-partition'],
      culpritsAccepted: ['minio1', 'minio3'],
      seconds: 40,
    }),
    'one-way': oneWay('minio2', ['minio1', 'minio3', 'minio4'], {
      also: ['network-partition'],
      seconds: 38,
      after: 20,
    }),
    'disk-full': fillDisk('minio2', '/srv/disk', { disk: '300m', seconds: 35 }),
    'crash-loop': {
      ...crashLoop('minio3', {
        spoil: (_lab, host) => configure(host, 'short'),
        mend: (_lab, host) => configure(host),
      }),
      fault:
        'kill -9 on {culprits}, its configuration given a password that is too short: started 5 times in vain, later mended and started',
    },
    'wrong-password': {
      fault:
        '{culprits} restarted with another root password than the other servers have, later with the right one',
      pattern: 'tls-auth-failure',
      pick: 'minio4',
      seconds: 30,
      after: 20,
      inject: (lab, [host]) => restartWith(lab, host, 'letters-of-2027'),
      heal: (lab, [host]) => restartWith(lab, host),
    },
    'client-clock': skewClock('archive', -1500, { seconds: 25 }),
    flapping: flap('minio1', { times: 3, downSeconds: 24, upSeconds: 10 }),
    'port-taken': failsAgain('minio2', portTaken(9000), { match: 'minio' }),
    'restarted-too-fast': restartedTooFast(['minio3', 'minio4']),
    rejected: reject('minio2', HOSTS, 'tcp-reset'),
    'from-start-isolate': walledOff('minio2'),
    'from-start-absent': absent('minio4'),
    'from-start-alone': majorityAbsent(['minio2', 'minio3', 'minio4'], { patience: 5 }),
    'from-start-wrong-password': wrongSecret('minio3', edited('/srv/minio.env', 'and-scans', 'of-2027')),
    'healthy-late-member': lateMember('minio3', 30, { patience: 45 }),
    'pause-killed-by-probe': killedByProbe(pause('minio2')),
    'all-frozen': allFrozen(HOSTS, { seconds: 32 }),
    'all-killed': allKilled(HOSTS),
    'brief-crash': briefCrash('minio3'),
    'disk-io-errors': failingDisk('minio3', '/srv/disk', { seconds: 32 }),
    'slow-disk': slowOwnDisk('minio2', '/srv/disk', { seconds: 40 }),
    'settings-differ': misconfigured(
      'minio4',
      edited('/srv/minio.env', '^MINIO_VOLUMES', 'MINIO_STORAGE_CLASS_STANDARD=EC:1\\nMINIO_VOLUMES'),
      {
        pattern: 'version-skew',
        seconds: 28,
        notes: 'A setting that must be the same on all servers, not a version.',
      },
    ),
    'other-cluster': otherCluster('minio3', foundedApart('/srv/disk', foundAlone)),
    'healthy-member-rebuilt': rebuild('minio3', '/srv/disk', { seconds: 25 }),
  },
};

/** Asks a server as the archive's user; undefined when it refuses. */
const http = (lab, name, path, ...more) =>
  lab.ask(lab.host('archive'), [
    ...[
      'curl',
      '-sf',
      '-m',
      '5',
      '--aws-sigv4',
      'aws:amz:us-east-1:s3',
      '-u',
      `${ACCOUNT.user}:${ACCOUNT.password}`,
    ],
    ...more,
    `http://${name}:9000${path}`,
  ]);

function startApplication(lab) {
  const env = { ARCHIVE_USER: ACCOUNT.user, ARCHIVE_PASSWORD: ACCOUNT.password };
  lab.start(lab.host('archive'), ['/usr/bin/python3', APPLICATION, ...HOSTS], { env });
}

function configure(host, password = ACCOUNT.password) {
  writeFile(
    host,
    '/srv/minio.env',
    `MINIO_ROOT_USER=${ACCOUNT.user}
MINIO_ROOT_PASSWORD=${password}
MINIO_VOLUMES="http://minio{1...4}:9000/srv/disk"
`,
  );
}

async function restartWith(lab, host, password) {
  await stopGently(host);
  configure(host, password);
  await lab.startHost(host);
}

/** The disk becomes the third of four of another deployment. */
async function foundAlone(lab, host) {
  lab.start(host, [program, 'server', '/srv/other/{1...4}'], { env: { MINIO_CI_CD: 'on' } });
  await lab.sleep(5);
  await stopGently(host);
  run(host, ['cp', '-a', '/srv/other/3/.', '/srv/disk']);
}
