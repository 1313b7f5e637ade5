// etcd on three whole machines, by Debian's unit; the logs are what `journalctl` prints on each.

import { cutOff } from '../faults.mjs';
import {
  addMachines,
  append,
  boot,
  journal,
  onBastion,
  operate,
  override,
  PACKAGES,
  powerLoss,
  reboot,
  rolling,
  signalled,
  startVisits,
  steady,
  unhurried,
} from '../machines.mjs';

const HOSTS = ['kv1', 'kv2', 'kv3'];
const ETCDCTL = ['etcdctl', `--endpoints=${HOSTS.map((name) => `${name}:2379`).join(',')}`];

export const system = {
  name: 'etcd-systemd',
  packages: [...PACKAGES, 'etcd-server', 'etcd-client'],
  version: ['etcd', '--version'],
  logFormat: "journalctl (short) of whole machines, with etcd's capnslog text",
  async prepare(lab) {
    await addMachines(lab, Object.fromEntries(HOSTS.map((name) => [name, ['etcd']])), {
      syncing: ['kv3'],
      collect: (host, save) => save(`${host.name}.log`, journal(host, 'short')),
    });
    const peers = lab.hosts().map(({ name, ip }) => `${name}=http://${ip}:2380`);
    for (const host of lab.hosts()) {
      append(
        host,
        '/etc/default/etcd',
        `ETCD_LISTEN_PEER_URLS=http://${host.ip}:2380
ETCD_INITIAL_ADVERTISE_PEER_URLS=http://${host.ip}:2380
ETCD_LISTEN_CLIENT_URLS=http://0.0.0.0:2379
ETCD_ADVERTISE_CLIENT_URLS=http://${host.ip}:2379
ETCD_LISTEN_METRICS_URLS=http://0.0.0.0:2381
ETCD_INITIAL_CLUSTER=${peers.join(',')}
`,
      );
      lab.node(host.name, host);
    }
  },
  startHost: boot,
  ready: (lab) => lab.until('all members healthy', () => etcdctl(lab, 'endpoint health') !== undefined),
  load(lab) {
    startVisits(lab);
    onBastion(
      lab,
      `for i in $(seq 600); do timeout 3 ${ETCDCTL.join(' ')} put k$((i % 20)) $i; sleep 0.5; done`,
    );
  },
  scenarios: unhurried({
    'healthy-rolling-restart': rolling('systemctl restart etcd', HOSTS, (lab, host) =>
      operate(lab, host, 'systemctl restart etcd'),
    ),
    'healthy-rolling-reboot': rolling('planned reboot', HOSTS, reboot),
    'healthy-steady': steady(),
    'killed-and-restarted': signalled(leader, 'etcd', 'KILL', {
      fault: 'kill -9 etcd on {culprits}, the leader; systemd starts it again at once',
      seconds: 5,
      after: 40,
      heal: () => {},
    }),
    'process-pause': signalled(leader, 'etcd', 'STOP', {
      fault: 'SIGSTOP etcd on {culprits}, the leader, later SIGCONT',
    }),
    'isolate-follower': cutOff(follower),
    'power-loss': powerLoss(leader),
    'start-limit-hit': {
      fault:
        'etcd on {culprits} (Restart=always) restarted with an election timeout that it refuses, until systemd gives up; later mended',
      pattern: 'crash-loop',
      also: ['node-crash'],
      pick: follower,
      setUp: (lab) => {
        for (const host of lab.hosts()) override(host, 'etcd', 'Restart=always\nRestartSec=1');
      },
      inject: (lab, [host]) => {
        append(host, '/etc/default/etcd', 'ETCD_ELECTION_TIMEOUT=100\n');
        return operate(lab, host, 'systemctl restart etcd');
      },
      heal: (lab, [host]) =>
        operate(
          lab,
          host,
          "sed -i '$d' /etc/default/etcd",
          'systemctl reset-failed etcd',
          'systemctl start etcd',
        ),
    },
    'open-files-limit': {
      fault:
        'a monitor leaks 300 connections to the metrics port of etcd on {culprits}, whose unit has LimitNOFILE=256; etcd ends for want of files and is later started',
      pattern: 'connection-exhaustion',
      also: ['node-crash'],
      seconds: 35,
      pick: 'kv2',
      setUp: (lab) => override(lab.host('kv2'), 'etcd', 'LimitNOFILE=256'),
      inject: (lab, [host]) =>
        onBastion(lab, `for i in $(seq 300); do exec {fd}<>/dev/tcp/${host.ip}/2381; done; sleep 35`),
      heal: (lab, [host]) => operate(lab, host, 'systemctl start etcd'),
    },
  }),
};

const etcdctl = (lab, words) => lab.ask(lab.host('bastion'), [...ETCDCTL, ...words.split(' ')]);

function leader(lab) {
  return etcdctl(lab, 'endpoint status')
    .split('\n')
    .find((row) => row.split(', ')[4] === 'true')
    .split(':')[0];
}

function follower(lab) {
  const first = leader(lab);
  return HOSTS.find((name) => name !== first);
}
