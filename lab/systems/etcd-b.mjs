// etcd as another team runs it: five members known by their full names, with client certificates, roles, pre-vote,
// longer timeouts and debug logs in text; a scheduler of trams keeps leases, locks and watches in it.
import { certify, TLS } from '../certificates.mjs';
import { installFromConda } from '../conda.mjs';
import {
  crash,
  cutOff,
  fillDisk,
  oneWay,
  pause,
  planned,
  restartEach,
  slowDisk,
  smallDisk,
} from '../faults.mjs';
import { run } from '../network.mjs';
import { terminate } from '../operations.mjs';
import { churn, narrowLink } from '../rare-faults.mjs';

const HOSTS = ['birch', 'cedar', 'larch', 'maple', 'rowan'].map((name) => `${name}.kv.tram.internal`);
const CLIENT = 'scheduler';
const TIMES = { before: 22, seconds: 28, after: 16 };
const ETCDCTL = {
  ETCDCTL_CACERT: TLS.authority,
  ETCDCTL_CERT: TLS.own,
  ETCDCTL_KEY: TLS.key,
  ETCDCTL_COMMAND_TIMEOUT: '4s',
};
const ROLES = [
  'user add root:depot-key',
  'user grant-role root root',
  `user add ${CLIENT} --no-password`,
  `user grant-role ${CLIENT} root`,
  'auth enable',
];
const WORK = `etcdctl watch --prefix /trams/ &
etcdctl elect /dispatcher scheduler &
all=$ETCDCTL_ENDPOINTS
for i in $(seq 300); do
  ETCDCTL_ENDPOINTS=$(cut -d, -f$((i % 5 + 1)) <<< $all)
  lease=$(etcdctl lease grant 15 | cut -d' ' -f2)
  head -c 3000 /dev/urandom | base64 | etcdctl put --lease=$lease /trams/$((i % 40))
  etcdctl get --prefix --keys-only /trams/
  ((i % 5)) || timeout 5 etcdctl lock /points/$((i % 3)) true
  sleep 0.8
done`;
const MAPS = `while ((SECONDS < 33)); do
  head -c 200000 /dev/urandom | base64 | etcdctl put /maps/$((RANDOM % 9))
  sleep 0.3
done`;

export const system = {
  name: 'etcd-b',
  packages: ['conda-forge::etcd', 'openssl'],
  version: ['etcd', '--version'],
  logFormat: 'capnslog: "2006-01-02 15:04:05.000000 L | package: message", with debug lines',
  async prepare(lab) {
    lab.usePrograms([`${installFromConda('etcd')}/bin`]);
    await lab.addHosts([CLIENT, ...HOSTS.toReversed()], { own: ['/srv'] });
    lab.shareNames();
    certify(lab);
    for (const host of HOSTS.map(lab.host)) {
      lab.node(host.name, host);
      if (lab.scenario.disk) smallDisk(host, '/srv/kv', lab.scenario.disk);
    }
  },
  startHost(lab, host) {
    if (host.name === CLIENT) return;
    const env = {
      ETCD_NAME: shortName(host.name),
      ETCD_DATA_DIR: '/srv/kv/data',
      ETCD_LISTEN_PEER_URLS: 'https://0.0.0.0:7001',
      ETCD_LISTEN_CLIENT_URLS: 'https://0.0.0.0:4001',
      ETCD_INITIAL_ADVERTISE_PEER_URLS: `https://${host.name}:7001`,
      ETCD_ADVERTISE_CLIENT_URLS: `https://${host.name}:4001`,
      ETCD_INITIAL_CLUSTER: HOSTS.map((name) => `${shortName(name)}=https://${name}:7001`).join(','),
      ETCD_INITIAL_CLUSTER_TOKEN: 'tram-prod',
      ETCD_HEARTBEAT_INTERVAL: '250',
      ETCD_ELECTION_TIMEOUT: '2500',
      ETCD_PRE_VOTE: 'true',
      ETCD_SNAPSHOT_COUNT: '100',
      ETCD_AUTO_COMPACTION_RETENTION: '30s',
      ETCD_DEBUG: 'true',
      ...tls('ETCD', TLS.own),
      ...tls('ETCD_PEER', host.certificate ?? TLS.own),
    };
    lab.start(host, ['etcd'], { env });
  },
  async ready(lab) {
    await lab.until('all members healthy', () => etcdctl(lab, 'endpoint health') !== undefined);
    for (const command of ROLES) await lab.until(command, () => etcdctl(lab, command));
  },
  load: (lab) => startWork(lab, WORK),
  scenarios: {
    'healthy-rolling-restart': { ...restartEach(HOSTS, { settleSeconds: 7 }), before: TIMES.before },
    'healthy-steady': planned('a steady load', () => {}, TIMES),
    'isolate-follower': cutOff(follower, TIMES),
    'leader-pause': pause(leader, TIMES),
    'majority-lost': crash([HOSTS[0], HOSTS[2], HOSTS[3]], {
      ...TIMES,
      pattern: 'quorum-loss',
      also: ['node-crash'],
    }),
    'one-way': oneWay(HOSTS[1], HOSTS.toSpliced(1, 1), { ...TIMES, also: ['network-partition'] }),
    'slow-disk': slowDisk(follower, TIMES),
    'disk-full': {
      ...fillDisk(follower, '/srv/kv', { ...TIMES, disk: '160m', also: ['node-crash'] }),
      fault: '/srv/kv of {culprits} filled to the last byte; later freed, and the member started again',
      heal: async (lab, [host]) => {
        run(host, ['rm', '/srv/kv/ballast']);
        await restartWith(lab, host, TLS.own);
      },
    },
    'expired-certificate': {
      ...TIMES,
      fault: '{culprits} restarted with an expired certificate for its peers, later with a good one',
      pattern: 'tls-auth-failure',
      also: ['certificate-rotation'],
      pick: follower,
      inject: (lab, [host]) => restartWith(lab, host, TLS.expired),
      heal: (lab, [host]) => restartWith(lab, host, TLS.own),
    },
    'leader-churn': churn(leader, 'cut off', { awaySeconds: 8, backSeconds: 7 }),
    'follower-behind': narrowLink(follower, '1mbit', (lab) =>
      startWork(lab, `export ETCDCTL_ENDPOINTS=https://${leader(lab)}:4001; ${MAPS}`),
    ),
  },
};

const shortName = (name) => name.split('.')[0];

const tls = (prefix, certificate) => ({
  [`${prefix}_CERT_FILE`]: certificate,
  [`${prefix}_KEY_FILE`]: TLS.key,
  [`${prefix}_TRUSTED_CA_FILE`]: TLS.authority,
  [`${prefix}_CLIENT_CERT_AUTH`]: 'true',
});

const clientEnv = () => ({
  ...ETCDCTL,
  ETCDCTL_ENDPOINTS: HOSTS.map((name) => `https://${name}:4001`).join(','),
});

/** What etcdctl answers on the client; undefined when it fails. */
const etcdctl = (lab, command) =>
  lab.ask(lab.host(CLIENT), ['etcdctl', ...command.split(' ')], { env: clientEnv() });

function startWork(lab, script) {
  lab.start(lab.host(CLIENT), ['bash', '-c', script], { log: null, env: clientEnv() });
}

function leader(lab) {
  const rows = JSON.parse(etcdctl(lab, 'endpoint status -w json') ?? '[]');
  const row = rows.find(({ Status }) => Status.header.member_id === Status.leader);
  return row && new URL(row.Endpoint).hostname;
}

function follower(lab) {
  const first = leader(lab);
  return HOSTS[(HOSTS.indexOf(first) + 2) % HOSTS.length];
}

async function restartWith(lab, host, certificate) {
  await terminate(lab, host);
  host.certificate = certificate;
  await lab.startHost(host);
}
