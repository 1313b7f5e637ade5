// etcd: three members.

import { certify, TLS } from '../certificates.mjs';
import {
  failsAgain,
  inSteps,
  memberAdded,
  misconfigured,
  portTaken,
  restartedTooFast,
  startedWith,
  unreachable,
  wiped,
} from '../changes.mjs';
import { rot, rotAtRest, supervise } from '../damage.mjs';
import { failingDisk, readOnlyDisk } from '../disks.mjs';
import {
  crash,
  crashLoop,
  cutOff,
  cutPair,
  flap,
  limit,
  memoryOf,
  oneWay,
  pause,
  planned,
  restartEach,
  slowDisk,
  stopGently,
} from '../faults.mjs';
import { absent, lateMember, majorityAbsent, portsClosed, walledOff, wrongSecret } from '../first-start.mjs';
import {
  blockPorts,
  largeWrites,
  loseLargePackets,
  losePackets,
  reboot,
  reject,
  starve,
} from '../grey-faults.mjs';
import { clonedFrom, lost, restored, sameId, secondCluster } from '../identity.mjs';
import { pidsOn, run } from '../network.mjs';
import { fullRestart, leftStopped, rebuild, staggeredStart } from '../operations.mjs';
import { churn, repeat } from '../rare-faults.mjs';
import { allRestarted, fenced, killedByProbe, restartedInVain, wrongOneRestarted } from '../responses.mjs';
import { allFrozen, briefIsolate, duringRestart, repeatedPauses, successorCrash } from '../timings.mjs';

const HOSTS = ['etcd-a', 'etcd-b', 'etcd-c'];
const PEER_TLS = {
  'peer-cert-file': TLS.own,
  'peer-key-file': TLS.key,
  'peer-trusted-ca-file': TLS.authority,
  'peer-client-cert-auth': true,
};

/** The system, without scenarios, with a member on each of `hosts`. */
export const etcdOn = (hosts) => ({
  packages: ['etcd-server', 'etcd-client'],
  version: ['etcd', '--version'],
  logFormat: 'zap JSON',
  async prepare(lab) {
    lab.members = hosts;
    await lab.addHosts([...hosts, 'client'], { own: ['/srv'] });
    if (lab.scenario.tls) certify(lab);
    for (const name of hosts) lab.node(name, lab.host(name));
  },
  startHost(lab, host) {
    if (host.name === 'client') return;
    const scheme = lab.scenario.tls ? 'https' : 'http';
    const peers = lab.members.map((name) => `${name}=${scheme}://${lab.host(name).ip}:2380`).join(',');
    const settings = {
      name: host.name,
      'data-dir': '/srv/etcd',
      'listen-peer-urls': `${scheme}://${host.ip}:2380`,
      'initial-advertise-peer-urls': `${scheme}://${host.ip}:2380`,
      'listen-client-urls': `http://${host.ip}:2379`,
      'advertise-client-urls': `http://${host.ip}:2379`,
      'initial-cluster': peers,
      logger: 'zap',
      ...(lab.scenario.tls ? PEER_TLS : {}),
      ...lab.scenario.settings,
      ...host.settings,
    };
    lab.start(host, ['etcd', ...Object.entries(settings).map(([key, value]) => `--${key}=${value}`)]);
  },
  async ready(lab) {
    await lab.until('all members healthy', () => isUp(lab));
  },
  load(lab) {
    const loop = `for i in $(seq 1 200); do timeout 3 etcdctl --endpoints=${endpoints(lab)} put k$((i % 20)) $i >/dev/null 2>&1; sleep 0.4; done`;
    lab.start(lab.host('client'), ['bash', '-c', loop], { log: null, env: API });
  },
});

export const system = {
  ...etcdOn(HOSTS),
  name: 'etcd',
  scenarios: {
    'healthy-rolling-restart': restartEach(HOSTS),
    'isolate-leader': cutOff(leader),
    'isolate-follower': cutOff(follower),
    'node-crash': crash('etcd-b'),
    'process-pause': pause(leader),
    'quorum-loss': { ...crash(['etcd-a', 'etcd-b'], { also: ['node-crash'] }), pattern: 'quorum-loss' },
    'one-way': oneWay('etcd-b', ['etcd-a', 'etcd-c'], { also: ['network-partition'] }),
    'cut-pair': cutPair('etcd-a', 'etcd-b', {
      culpritsAccepted: ['etcd-a', 'etcd-b'],
      also: ['network-partition', 'leader-election-churn'],
    }),
    flapping: flap(follower),
    'slow-disk': slowDisk(leader),
    'follower-pause': pause(follower, { seconds: 15 }),
    'quorum-paused': { ...pause(['etcd-b', 'etcd-c'], { also: ['process-pause'] }), pattern: 'quorum-loss' },
    'crash-loop': crashLoop(follower, {
      spoil: (_lab, host) =>
        inData(host, 'cp -r wal good && for f in wal/*.wal; do head -c 4096 /dev/urandom > $f; done'),
      mend: (_lab, host) => inData(host, 'rm -r wal && mv good wal'),
    }),
    'many-connections': {
      ...cutOff(leader, { pattern: 'connection-exhaustion', seconds: 25 }),
      fault: 'the client opens 150 connections to {culprits}, which may have 60 files open',
      inject: (lab, [host]) => {
        limit(host, 'nofile', 60, 'etcd');
        const open = `for i in $(seq 150); do exec {fd}<>/dev/tcp/${host.ip}/2379; sleep 0.05; done; sleep 25`;
        lab.start(lab.host('client'), ['timeout', '25', 'bash', '-c', open], { log: null });
      },
      heal: (_lab, [host]) => limit(host, 'nofile', 4096, 'etcd'),
    },
    'space-quota': {
      ...cutOff(HOSTS, { pattern: 'disk-full', seconds: 25 }),
      fault: 'the client writes 200 KB values until the database has reached its quota of 16 MB',
      settings: { 'quota-backend-bytes': 16_000_000 },
      inject: (lab) => lab.start(lab.host('client'), bulk(lab, 120), { log: null, env: API }),
      heal: () => {},
    },
    'out-of-memory': {
      ...crash(leader, { pattern: 'memory-exhaustion', also: ['node-crash'] }),
      fault:
        '{culprits} may have 30 MB more than it has, and the client writes 200 KB values; later started again',
      inject: (lab, [host]) => {
        limit(host, 'as', memoryOf(host) + 30_000_000, 'etcd');
        lab.start(lab.host('client'), bulk(lab, 600), { log: null, env: API });
      },
    },
    'expired-certificate': {
      ...cutOff(follower, { pattern: 'tls-auth-failure', seconds: 25 }),
      fault: '{culprits} restarted with a certificate that has expired, later with a good one',
      tls: true,
      inject: (lab, [host]) => restartWith(lab, host, { 'peer-cert-file': TLS.expired }),
      heal: (lab, [host]) => restartWith(lab, host, {}),
    },
    'healthy-leader-moved': planned('leadership moved twice by etcdctl move-leader', async (lab) => {
      for (let i = 0; i < 2; i += 1) {
        moveLeader(lab);
        await lab.sleep(8);
      }
    }),
    'healthy-maintenance': planned('snapshot, compaction and defragmentation under load', async (lab) => {
      etcdctl(lab, ['compact', '20']);
      await lab.sleep(4);
      etcdctl(lab, ['defrag']);
      await lab.sleep(4);
      lab.ask(
        lab.host('client'),
        ['etcdctl', `--endpoints=${endpoints(lab).split(',')[0]}`, 'snapshot', 'save', '/srv/backup'],
        { env: API },
      );
    }),
    'healthy-member-rebuilt': rebuild(follower, '/srv/etcd', {
      stop: async (lab, host) => {
        await leave(lab, host);
        await lab.until(`the end of ${host.name}`, () => pidsOn(host).length === 0);
      },
      start: join,
    }),
    'healthy-staggered-start': staggeredStart(HOSTS),
    'healthy-full-restart': fullRestart(HOSTS, { isUp }),
    'healthy-left-stopped': leftStopped(follower),
    'damaged-data': rot(leader, 'the database file', {
      fault:
        'pages of the database file on {culprits} overwritten while it runs; started again when it ends, later rebuilt from its peers',
      also: ['node-crash', 'crash-loop'],
      where: () => ({ files: '/srv/etcd/member/snap/db', at: 8192, bytes: 32768 }),
      meet: (lab, host) => supervise(lab, host, { times: 6 }),
      seconds: 1,
      heal: async (lab, [host]) => {
        await leave(lab, host);
        await stopGently(host);
        run(host, ['rm', '-r', '/srv/etcd']);
        await join(lab, host);
      },
    }),
    'damaged-log': rotAtRest(follower, 'the write-ahead log', {
      also: ['crash-loop'],
      where: () => ({ files: '/srv/etcd/member/wal/*.wal', at: 2000, bytes: 4 }),
    }),
    'port-taken': failsAgain(follower, portTaken(2380), { match: 'etcd' }),
    'bound-to-localhost': unreachable(follower, startedWith({ 'listen-peer-urls': 'http://127.0.0.1:2380' })),
    'other-cluster': misconfigured(
      follower,
      wiped('/srv/etcd', startedWith({ 'initial-cluster-token': 'staging' })),
      { pattern: 'cluster-id-mismatch', also: ['network-partition', 'state-divergence'] },
    ),
    'other-cluster-of-its-own': misconfigured(
      'etcd-c',
      wiped('/srv/etcd', startedWith({ 'initial-cluster': 'etcd-c=http://10.90.1.3:2380' })),
      { pattern: 'split-brain', also: ['cluster-id-mismatch', 'state-divergence', 'network-partition'] },
    ),
    'restarted-too-fast': restartedTooFast(['etcd-a', 'etcd-b']),
    'healthy-learner-added': memberAdded('etcd-d', joinAsLearner),
    'healthy-admin-mistakes': inSteps(
      'a user and a role made; four commands mistyped',
      (lab, step) => etcdctl(lab, step.split(' ')),
      [
        'user add shop:secret',
        'user grant-role shop writers',
        'role add writer',
        'user grant-role shop writer',
        'user add shop:other',
        'lease revoke 1234abcd',
        'compact 999999',
        'compact 20',
      ],
    ),
    'packet-loss': losePackets(leader, 55, { also: ['membership-flapping', 'leader-election-churn'] }),
    'large-packets-lost': loseLargePackets(follower, 1000, {
      also: ['replication-lag'],
      leadUp: largeWrites((lab, value) => `etcdctl --endpoints=${endpoints(lab)} put large ${value}`),
    }),
    rejected: reject(follower, HOSTS, 'tcp-reset'),
    'peer-port-blocked': blockPorts(leader, [2380]),
    'cpu-starved': starve(leader, 0.1),
    'machine-rebooted': reboot(follower),
    'isolate-restarted-in-vain': restartedInVain(cutOff(leader)),
    'certificate-restarted-in-vain': restartedInVain(
      misconfigured(follower, startedWith({ 'peer-cert-file': TLS.expired }), {
        pattern: 'tls-auth-failure',
        tls: true,
      }),
    ),
    'pause-wrong-one-restarted': wrongOneRestarted(pause(follower), HOSTS, { also: ['quorum-loss'] }),
    'pause-killed-by-probe': killedByProbe(pause(leader)),
    'isolate-fenced': fenced(cutOff(follower)),
    'crash-all-restarted': allRestarted(crash(leader), HOSTS, { also: ['quorum-loss'] }),
    'from-start-isolate': walledOff('etcd-b'),
    'from-start-port-blocked': portsClosed('etcd-a', [2380]),
    'from-start-absent': absent('etcd-c'),
    'from-start-alone': majorityAbsent(['etcd-b', 'etcd-c']),
    'from-start-expired-certificate': wrongSecret('etcd-c', startedWith({ 'peer-cert-file': TLS.expired }), {
      tls: true,
    }),
    'healthy-late-member': lateMember('etcd-b', 30),
    'brief-isolate': briefIsolate(leader, 4),
    'crash-during-restart': duringRestart(crash(leader), HOSTS),
    'successor-crash': successorCrash(leader),
    'all-frozen': allFrozen(HOSTS),
    'repeated-pauses': repeatedPauses(leader, 6),
    'leader-churn': churn(leader, 'cut off', { times: 5, awaySeconds: 4 }),
    'data-differs': {
      fault:
        'a value in the database file of {culprits} changed while it runs; the leader compares hashes every 10 s; it is not mended',
      pattern: 'state-divergence',
      also: ['data-corruption'],
      pick: follower,
      settings: { 'experimental-corrupt-check-time': '10s' },
      seconds: 30,
      after: 1,
      leadUp: (lab) => {
        etcdctl(lab, ['put', 'tea', 'price-100']);
        return lab.sleep(3);
      },
      inject: (_lab, [host]) =>
        inData(
          host,
          'for at in $(grep -abo price-100 snap/db | cut -d: -f1); do printf price-999 | dd of=snap/db bs=1 seek=$at conv=notrunc; done',
        ),
      heal: () => {},
    },
    'forced-new-cluster': {
      fault:
        '{culprits} cut off, and 10 s later restarted with --force-new-cluster while the others go on; both sides take writes; it is not mended',
      pattern: 'split-brain',
      also: ['network-partition', 'state-divergence'],
      pick: follower,
      seconds: 25,
      after: 1,
      inject: async (lab, [host]) => {
        cutOff().inject(lab, [host]);
        await lab.sleep(10);
        await restartWith(lab, host, { 'force-new-cluster': true });
        repeat(lab, host, `etcdctl --endpoints=${host.ip}:2379 put k1 $i`, { seconds: 25 });
      },
      heal: () => {},
    },
    'disk-io-errors': failingDisk(leader, '/srv/etcd'),
    'disk-read-only': readOnlyDisk('etcd-b', '/srv/etcd'),
    'peer-scheme-differs': misconfigured(
      'etcd-c',
      startedWith({
        'listen-peer-urls': 'http://10.90.1.3:2380',
        'peer-cert-file': '',
        'peer-key-file': '',
        'peer-trusted-ca-file': '',
        'peer-client-cert-auth': false,
      }),
      {
        pattern: 'tls-auth-failure',
        also: ['version-skew'],
        notes: 'One member speaks no TLS to its peers, the others do: a protocol setting, not a version.',
        tls: true,
        seconds: 25,
      },
    ),
    'same-id': sameId('etcd-c', 'etcd-b', clonedFrom('etcd-b', '/srv/etcd'), {
      also: ['membership-flapping'],
    }),
    'empty-data': failsAgain(follower, lost('/srv/etcd')),
    'old-data': restored(follower, '/srv/etcd', { ends: true }),
    'healthy-second-cluster': secondCluster(['etcd-x', 'etcd-y', 'etcd-z'], (lab, hosts) => {
      const peers = hosts.map(({ name, ip }) => `${name}=http://${ip}:2380`).join(',');
      for (const host of hosts) {
        host.settings = { 'initial-cluster': peers, 'initial-cluster-token': 'staging' };
        lab.startHost(host);
      }
    }),
  },
};

const API = { ETCDCTL_API: '3' };
const bulk = (lab, count) => [
  'bash',
  '-c',
  `for i in $(seq ${count}); do head -c 200000 /dev/zero | tr '\\0' x | timeout 3 etcdctl --endpoints=${endpoints(lab)} put big$i; done`,
];
const inData = (host, script) => run(host, ['sh', '-c', `cd /srv/etcd/member && ${script}`]);

export const endpoints = (lab) => lab.members.map((name) => `http://${lab.host(name).ip}:2379`).join(',');

async function restartWith(lab, host, settings) {
  await stopGently(host);
  host.settings = settings;
  await lab.startHost(host);
}

/** Moves leadership to the next member. */
function moveLeader(lab) {
  const from = leader(lab);
  const to = lab.members[(lab.members.indexOf(from) + 1) % lab.members.length];
  const status = etcdctl(lab, ['endpoint', 'status', '-w', 'simple']).split('\n');
  const id = status[lab.members.indexOf(to)].split(', ')[1];
  lab.ask(
    lab.host('client'),
    ['etcdctl', `--endpoints=http://${lab.host(from).ip}:2379`, 'move-leader', id],
    { env: API },
  );
}

/** What etcdctl answers on the client; undefined when it fails. */
export function etcdctl(lab, argv) {
  const answer = lab.ask(lab.host('client'), ['etcdctl', `--endpoints=${endpoints(lab)}`, ...argv], {
    env: { ETCDCTL_API: '3' },
  });
  return answer;
}

/** The name of the member that leads. */
export function leader(lab) {
  const rows = JSON.parse(
    run(
      lab.host('client'),
      ['etcdctl', `--endpoints=${endpoints(lab)}`, 'endpoint', 'status', '-w', 'json'],
      { env: API },
    ),
  );
  return lab.members[rows.findIndex((row) => row.Status.header.member_id === row.Status.leader)];
}

export function follower(lab) {
  const first = leader(lab);
  return lab.members.find((name) => name !== first);
}

/** A host is made a member, and started. */
export async function join(lab, host) {
  const add = ['member', 'add', host.name, `--peer-urls=http://${host.ip}:2380`];
  await lab.until(`${host.name} is added`, () => etcdctl(lab, add));
  lab.members = [...lab.members, host.name];
  host.settings = { 'initial-cluster-state': 'existing' };
  await lab.startHost(host);
}

/** A member that is removed ends by itself. */
export async function leave(lab, host) {
  lab.members = lab.members.filter((name) => name !== host.name);
  const rows = etcdctl(lab, ['member', 'list']).split('\n');
  const [id] = rows.find((row) => row.includes(host.name)).split(',');
  await lab.until(`${host.name} is removed`, () => etcdctl(lab, ['member', 'remove', id]));
}

function isUp(lab) {
  return etcdctl(lab, ['endpoint', 'health']) !== undefined;
}

/** The host is a learner first, and promoted once it has caught up. */
async function joinAsLearner(lab, host) {
  const add = ['member', 'add', host.name, '--learner', `--peer-urls=http://${host.ip}:2380`];
  const [, id] = etcdctl(lab, add).match(/Member +(\w+)/);
  lab.members = [...lab.members, host.name];
  host.settings = { 'initial-cluster-state': 'existing' };
  await lab.startHost(host);
  await lab.sleep(10);
  await lab.until(`${host.name} is promoted`, () => etcdctl(lab, ['member', 'promote', id]));
}
