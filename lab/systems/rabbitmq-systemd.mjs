// RabbitMQ on three crowded machines, by Debian's unit; systemd names units by their description alone.
// The logs are the journal since the cluster is up, and /var/log/rabbitmq.

import { fileURLToPath } from 'node:url';
import {
  addCrowded,
  addVolume,
  badSetting,
  healthyRuns,
  PACKAGES,
  sinceUp,
  startBustle,
} from '../crowded-machines.mjs';
import { cutOff } from '../faults.mjs';
import {
  append,
  attempt,
  boot,
  copyVarLog,
  inside,
  journal,
  onBastion,
  onDisk,
  operate,
  powerLoss,
  signalled,
  unhurried,
} from '../machines.mjs';

const HOSTS = ['broker1', 'broker2', 'broker3'];
const UNIT = 'rabbitmq-server';
const CONF = '/etc/rabbitmq/rabbitmq.conf';
const DATA = '/var/lib/rabbitmq/mnesia';
const CLIENT = fileURLToPath(new URL('../services/amqp_client.py', import.meta.url));
const DECLARE = `import pika; pika.BlockingConnection(pika.ConnectionParameters('broker1')).channel().queue_declare('orders', durable=True, arguments={'x-queue-type': 'quorum'})`;

export const system = {
  name: 'rabbitmq-systemd',
  packages: [...PACKAGES, 'rabbitmq-server', 'python3-pika'],
  version: ['dpkg-query', '-W', 'rabbitmq-server'],
  logFormat:
    "journalctl --since -o short-iso of whole machines (StatusUnitFormat=description); RabbitMQ's own files",
  async prepare(lab) {
    await addCrowded(lab, HOSTS, [UNIT, 'collectd', 'sysstat', 'unattended-upgrades'], (host, save) => {
      save(`${host.name}/journal.log`, journal(host, 'short-iso', sinceUp(lab)));
      copyVarLog(host, save, 'rabbitmq');
    });
    const peers = HOSTS.map((name, i) => `cluster_formation.classic_config.nodes.${i + 1} = rabbit@${name}`);
    for (const host of lab.hosts()) {
      addVolume(host, DATA, '300m');
      append(host, '/etc/systemd/system.conf', 'StatusUnitFormat=description\n');
      append(
        host,
        '/etc/rabbitmq/rabbitmq-env.conf',
        'SERVER_ADDITIONAL_ERL_ARGS="+sbwt none +sbwtdcpu none +sbwtdio none"\n',
      );
      append(
        host,
        CONF,
        `cluster_formation.peer_discovery_backend = classic_config
${peers.join('\n')}
cluster_partition_handling = pause_minority
net_ticktime = 15
loopback_users = none
`,
      );
      onDisk(
        host,
        'cd /var/lib/rabbitmq; printf LABCOOKIE > .erlang.cookie; chown rabbitmq: .erlang.cookie; chmod 400 .erlang.cookie',
      );
      lab.node(host.name, host, host.name);
    }
  },
  async startHost(lab, host) {
    await boot(lab, host);
    if (host.name === HOSTS[0]) await lab.until('the first node', () => isActive(host), 80);
  },
  async ready(lab) {
    await lab.until('all nodes running', () => isWhole(lab), 80);
    await lab.until(
      'the queue',
      () => lab.ask(lab.host('bastion'), ['/usr/bin/python3', '-c', DECLARE]) === '',
    );
  },
  load(lab) {
    startBustle(lab);
    for (const role of ['publisher broker1', 'consumer broker2'])
      onBastion(lab, `/usr/bin/python3 '${CLIENT}' ${role}`);
  },
  scenarios: unhurried({
    ...healthyRuns(UNIT, ['broker3', 'broker2'], isWhole),
    'killed-and-restarted': signalled('broker1', UNIT, 'KILL', {
      fault: 'kill -9 to RabbitMQ on {culprits}; systemd starts it again after 10 s',
      seconds: 10,
      after: 40,
      heal: () => {},
    }),
    'process-pause': signalled('broker2', UNIT, 'STOP', {
      fault: 'SIGSTOP to RabbitMQ on {culprits}, later SIGCONT',
      notes: 'After SIGCONT Mnesia reports a partition, which lasts beyond the end.',
      seconds: 35,
    }),
    'isolate-node': cutOff('broker3', { seconds: 35, after: 28 }),
    'power-loss': powerLoss('broker2'),
    'disk-full': {
      fault: `${DATA} of {culprits} filled up to its last 10 MB, less than the broker's limit; later freed`,
      pattern: 'disk-full',
      pick: 'broker1',
      inject: (_lab, [host]) =>
        inside(host, `fallocate -l $(($(df --output=avail ${DATA} | tail -1) - 10000))K ${DATA}/ballast`),
      heal: (lab, [host]) => operate(lab, host, `rm ${DATA}/ballast`),
    },
    'bad-setting': badSetting('broker3', UNIT, CONF, 'vm_memory_high_watermark.relative = 60%', {
      pattern: 'crash-loop',
      also: ['node-crash'],
      notes: 'systemd tries again every 10 s.',
      seconds: 38,
      after: 12,
    }),
  }),
};

const isActive = (host) => attempt(host, `systemctl is-active ${UNIT}`);

function isWhole(lab) {
  return lab.hosts().every(isActive);
}
