// CockroachDB: three nodes that know each other by certificates, and the tills of a canteen that charge meals to cards.
import { cpSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { failsAgain, readOnly, restartedTooFast } from '../changes.mjs';
import { installFromConda } from '../conda.mjs';
import { failingDisk, fullOwnDisk } from '../disks.mjs';
import {
  crash,
  crashLoop,
  cutOff,
  cutPair,
  flap,
  pause,
  planned,
  restartEach,
  slowDisk,
} from '../faults.mjs';
import { absent, lateMember, walledOff, wrongSecret } from '../first-start.mjs';
import { losePackets, reject, starve } from '../grey-faults.mjs';
import { foundedApart, otherCluster } from '../identity.mjs';
import { pidsOn, run, signal } from '../network.mjs';
import { repeat } from '../rare-faults.mjs';
import { allFrozen, duringRestart, repeatedPauses } from '../timings.mjs';

const HOSTS = ['roach1', 'roach2', 'roach3'];
const COCKROACH = '/srv/bin/cockroach';
const CERTS = '/srv/certs';
const STORE = '/srv/store';
const APPLICATION = fileURLToPath(new URL('../services/canteen.py', import.meta.url));
const NO_REPORTS = {
  COCKROACH_SKIP_ENABLING_DIAGNOSTIC_REPORTING: 'true',
  COCKROACH_SKIP_UPDATE_CHECK: 'true',
};
const SCHEMA = [
  'CREATE DATABASE canteen',
  'CREATE TABLE cards (id INT PRIMARY KEY, cents INT)',
  'CREATE TABLE meals (id UUID PRIMARY KEY DEFAULT gen_random_uuid(), card INT, cents INT)',
  'INSERT INTO cards SELECT generate_series(1, 300), 50000',
  'ALTER TABLE cards SPLIT AT VALUES (100), (200)',
];
const ADMINISTRATION = [
  'INSERT INTO meals (card, cents) SELECT i % 300, 450 FROM generate_series(1, 5000) AS g (i)',
  'CREATE INDEX ON meals (card)',
  'ALTER TABLE cards ADD COLUMN holder STRING',
  'CREATE USER accounts',
  'GRANT SELECT ON meals TO accounts',
  'ALTER TABLE meals CONFIGURE ZONE USING gc.ttlseconds = 3600',
  'ALTER TABLE cards SCATTER',
  'CREATE STATISTICS weekly FROM meals',
];

export const system = {
  name: 'cockroach',
  packages: ['conda-forge::go-cockroach', 'postgresql-client', 'python3'],
  version: [COCKROACH, 'version'],
  logFormat: 'CockroachDB: "Lyymmdd time goroutine file:line [tags] message"; Python logging of the tills',
  async prepare(lab) {
    const folder = installFromConda('go-cockroach');
    await lab.addHosts([...HOSTS, 'tills'], { own: ['/srv'] });
    lab.shareNames();
    for (const host of lab.hosts()) {
      lab.node(host.name, host);
      run(host, ['ln', '-s', `${folder}/bin`, '/srv/bin']);
    }
    const tills = lab.host('tills');
    certify(tills, CERTS, ['create-ca']);
    certify(tills, CERTS, ['create-client', 'root']);
    for (const host of HOSTS.map(lab.host)) {
      for (const path of [CERTS, `${CERTS}.key`])
        cpSync(tills.dir + path, host.dir + path, { recursive: true });
      certify(host, CERTS, ['create-node', host.name, host.ip]);
    }
  },
  startHost(lab, host) {
    if (!HOSTS.includes(host.name)) return;
    const places = [`--store=${STORE}`, `--certs-dir=${host.certs ?? CERTS}`];
    const cluster = [`--advertise-addr=${host.name}`, `--join=${HOSTS.join(',')}`];
    const log = ['--logtostderr=INFO', '--log-dir='];
    lab.start(host, [COCKROACH, 'start', ...places, ...cluster, ...log], { env: NO_REPORTS });
  },
  async ready(lab) {
    await lab.sleep(2);
    await lab.until('the cluster is founded', () => client(lab, ['init']));
    const few = 'SELECT count(*) FROM crdb_internal.ranges_no_leases WHERE array_length(replicas, 1) < 3';
    await lab.sleep(6);
    for (const statement of SCHEMA) await lab.until(statement, () => sql(lab, statement));
    await lab.until('three copies of each range', () => sql(lab, few)?.endsWith('\n0'), 60);
  },
  load(lab) {
    lab.start(lab.host('tills'), ['python3', APPLICATION, ...HOSTS]);
  },
  scenarios: {
    'healthy-rolling-restart': restartEach(['roach3', 'roach2', 'roach1'], {
      stop: stopNode,
      settleSeconds: 14,
    }),
    'healthy-administration': planned(
      'meals imported; an index, a column, a user and statistics made; ranges spread',
      async (lab) => {
        for (const statement of ADMINISTRATION) {
          await lab.until(statement, () => sql(lab, statement));
          await lab.sleep(3);
        }
      },
    ),
    'node-crash': crash('roach2', { seconds: 30 }),
    'isolate-node': cutOff('roach1', { seconds: 35, after: 20 }),
    'process-pause': pause('roach3', { seconds: 28 }),
    'cut-pair': cutPair('roach2', 'roach3', { culpritsAccepted: ['roach2', 'roach3'], seconds: 35 }),
    'majority-lost': crash(['roach1', 'roach3'], {
      pattern: 'quorum-loss',
      also: ['node-crash'],
      seconds: 40,
      after: 20,
    }),
    'crash-loop': crashLoop('roach3', {
      spoil: (_lab, host) =>
        run(host, ['sh', '-c', `cp ${STORE}/CURRENT /srv && truncate -s 5 ${STORE}/CURRENT`]),
      mend: (_lab, host) => run(host, ['cp', '/srv/CURRENT', STORE]),
    }),
    flapping: flap('roach2', { times: 4, downSeconds: 11, upSeconds: 9 }),
    'slow-disk': slowDisk('roach1', { also: ['latency-spike'], seconds: 40 }),
    'other-authority': {
      fault: '{culprits} restarted with a certificate of another authority, later with its own',
      pattern: 'tls-auth-failure',
      pick: 'roach2',
      seconds: 28,
      inject: (lab, [host]) => {
        certify(host, '/srv/certs-new', ['create-ca']);
        certify(host, '/srv/certs-new', ['create-node', host.name, host.ip]);
        return restartWithCertificates(lab, host, '/srv/certs-new');
      },
      heal: (lab, [host]) => restartWithCertificates(lab, host, CERTS),
    },
    'data-not-permitted': failsAgain('roach2', readOnly(STORE), { stop: stopNode }),
    'restarted-too-fast': restartedTooFast(['roach3', 'roach2'], { stop: stopNode }),
    rejected: reject('roach2', HOSTS, 'tcp-reset'),
    'packet-loss': losePackets('roach3', 50, { also: ['latency-spike'] }),
    'cpu-starved': starve('roach1', 0.5),
    'from-start-isolate': walledOff('roach3'),
    'from-start-absent': absent('roach2'),
    'from-start-other-authority': wrongSecret('roach3', {
      what: 'the certificate is of another authority',
      make: certifyAnew,
    }),
    'healthy-late-member': lateMember('roach3', 30, { seconds: 75 }),
    'crash-during-restart': duringRestart(crash('roach1'), HOSTS, { stop: stopNode, settleSeconds: 14 }),
    'all-frozen': allFrozen(HOSTS),
    'repeated-pauses': repeatedPauses('roach2', 8),
    'disk-io-errors': failingDisk('roach3', STORE),
    'wrong-password': {
      fault:
        'a report job on {culprits} logs in to the nodes with a password that is no longer valid; later it is ended',
      pattern: 'tls-auth-failure',
      pick: 'tills',
      seconds: 25,
      leadUp: (lab) => sql(lab, "CREATE USER reports WITH PASSWORD 'soup'"),
      inject: (lab, [host]) => {
        const ask = 'psql "postgresql://reports:salad@$node:26257/canteen?sslmode=require" -c "SELECT 1"';
        lab.start(host, [
          'timeout',
          '25',
          'sh',
          '-c',
          `while :; do for node in ${HOSTS.join(' ')}; do ${ask}; sleep 1; done; done`,
        ]);
      },
      heal: () => {},
    },
    'disk-full': fullOwnDisk('roach2', STORE, {
      meet: (lab) => {
        sql(lab, 'CREATE TABLE menus (picture STRING)');
        const insert = 'INSERT INTO menus SELECT repeat(random()::STRING, 5000) FROM generate_series(1, 60)';
        repeat(
          lab,
          lab.host('tills'),
          `${COCKROACH} sql --certs-dir=${CERTS} --host=roach1 -d canteen -e "${insert}"`,
          { seconds: 22 },
        );
      },
      seconds: 35,
    }),
    'other-cluster': otherCluster('roach3', foundedApart(STORE, foundAlone), { stop: stopNode }),
  },
};

function certify(host, folder, argv) {
  run(host, [COCKROACH, 'cert', ...argv, `--certs-dir=${folder}`, `--ca-key=${folder}.key`]);
}

function certifyAnew(_lab, host) {
  host.certs = '/srv/certs-new';
  certify(host, host.certs, ['create-ca']);
  certify(host, host.certs, ['create-node', host.name, host.ip]);
}

function client(lab, argv) {
  return lab.ask(lab.host('tills'), [COCKROACH, ...argv, `--certs-dir=${CERTS}`, '--host=roach1']);
}

const sql = (lab, statement) => client(lab, ['sql', '-d', 'canteen', '-e', statement]);

/** A node hands over its leases before it ends; one that cannot is killed after 25 s. */
async function stopNode(lab, host) {
  signal(host, 'SIGTERM');
  for (let i = 0; i < 50 && pidsOn(host).length > 0; i += 1) await lab.sleep(0.5);
  if (pidsOn(host).length > 0) lab.say(`${host.name} did not stop in time: SIGKILL`);
  signal(host, 'SIGKILL');
  await lab.sleep(0.5);
}

async function restartWithCertificates(lab, host, folder) {
  await stopNode(lab, host);
  host.certs = folder;
  await lab.startHost(host);
}

/** Without `--join`, a node founds a cluster. */
async function foundAlone(lab, host) {
  const options = [`--store=${STORE}`, `--certs-dir=${CERTS}`];
  lab.start(host, [COCKROACH, 'start', ...options, `--advertise-addr=${host.name}`], { env: NO_REPORTS });
  await lab.sleep(6);
  await stopNode(lab, host);
}
