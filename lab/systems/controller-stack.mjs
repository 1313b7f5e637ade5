// Three whole machines as OpenStack's controllers are set up: MariaDB Galera, RabbitMQ, memcached, HAProxy and
// keepalived on each, by Debian's units and with the default timeouts; an application on a fourth.
// The logs are copies of /var/log.

import { readFileSync } from 'node:fs';
import { addVolume, volumeFull } from '../crowded-machines.mjs';
import { cutOff, planned } from '../faults.mjs';
import { blockPorts } from '../grey-faults.mjs';
import {
  append,
  attempt,
  boot,
  copyVarLog,
  inside,
  onDisk,
  operate,
  override,
  PACKAGES,
  powerLoss,
  reboot,
  rolling,
  startVisits,
  steady,
} from '../machines.mjs';
import { run } from '../network.mjs';
import {
  addApplication,
  addStack,
  frozen,
  killed,
  killedAndRestarted,
  patient,
  paused,
  startApplication,
} from '../stacks.mjs';

const HOSTS = ['os-ctl-01', 'os-ctl-02', 'os-ctl-03'];
const [FIRST, SECOND, THIRD] = HOSTS;
const ADDRESS = '10.90.1.100';
const QUEUES = '/var/lib/rabbitmq/mnesia';
const PROGRAM = new URL('../services/instances.py', import.meta.url);
const SCHEMA = `create database nova; create table nova.instances (id char(36) primary key, state text);
create user nova identified by 'nova'; grant all on nova.* to nova; create user haproxy;`;
const PROXY = `
listen galera_cluster
  bind ${ADDRESS}:3306
  mode tcp
  option tcplog
  timeout client 90m
  timeout server 90m
  option mysql-check user haproxy post-41
  default-server check inter 2000 rise 2 fall 5 on-marked-down shutdown-sessions
${HOSTS.map((name) => `  server ${name} ${name}:3306${name === FIRST ? '' : ' backup'}\n`).join('')}`;
const RABBIT = `cluster_formation.peer_discovery_backend = classic_config
${HOSTS.map((name, i) => `cluster_formation.classic_config.nodes.${i + 1} = rabbit@${name}`).join('\n')}
cluster_partition_handling = pause_minority
default_user = openstack
default_pass = rabbit
`;

const galera = ({ ip }) => `[mysqld]
bind_address = ${ip}
binlog_format = ROW
innodb_log_file_size = 16M
innodb_use_native_aio = 0
wsrep_on = ON
wsrep_provider = /usr/lib/galera/libgalera_smm.so
wsrep_provider_options = gcache.size=16M
wsrep_cluster_name = openstack
wsrep_cluster_address = gcomm://${HOSTS}
wsrep_node_address = ${ip}
`;

const vrrp = (priority) => `global_defs {
  enable_script_security
  script_user nobody nogroup
}
vrrp_script chk_haproxy {
  script "/usr/bin/pgrep -x haproxy"
  interval 2
}
vrrp_instance VI_1 {
  interface eth0
  virtual_router_id 51
  priority ${priority}
  virtual_ipaddress {
    ${ADDRESS}/24
  }
  track_script {
    chk_haproxy
  }
}
`;

export const system = {
  name: 'controller-stack',
  packages: [
    ...PACKAGES,
    ...'mariadb-server galera-4 rsync rabbitmq-server memcached haproxy keepalived'.split(' '),
    ...['python3-pika', 'python3-pymysql', 'python3-pymemcache'],
  ],
  version: ['mariadbd', '--version'],
  logFormat: "/var/log of whole machines: syslog, haproxy.log, RabbitMQ's and the application's own files",
  async prepare(lab) {
    await addStack(lab, HOSTS, ['rabbitmq-server', 'memcached', 'haproxy', 'keepalived'], copyVarLog);
    for (const [i, name] of HOSTS.entries()) installServers(lab.host(name), 103 - i);
    append(lab.host('app1'), '/opt/instances.py', readFileSync(PROGRAM));
    onDisk(lab.host('app1'), 'install -d -o deploy /var/log/instances');
    for (const [role, order] of Object.entries({ api: HOSTS, worker: [SECOND, THIRD, FIRST] })) {
      const command = `python3 /opt/instances.py ${role} ${ADDRESS} ${order.join(' ')}`;
      addApplication(lab, `instances-${role}`, `Instances ${role}`, command);
    }
  },
  startHost: boot,
  async ready(lab) {
    for (const host of HOSTS.map(lab.host)) {
      const start = host.name === FIRST ? 'galera_new_cluster' : 'systemctl start mariadb';
      await operate(lab, host, 'systemctl enable mariadb', start);
      if (host.name === FIRST) inside(host, 'mariadb', SCHEMA);
    }
    await untilWhole(lab);
    await startApplication(lab, 'instances-api instances-worker');
  },
  load: startVisits,
  scenarios: patient({
    'healthy-steady': steady(),
    'healthy-rolling-restart': rolling('systemctl restart rabbitmq-server', HOSTS, (lab, host) =>
      operate(lab, host, 'systemctl restart rabbitmq-server'),
    ),
    'healthy-reboot': planned(`planned reboot of ${THIRD}`, async (lab) => {
      await reboot(lab, lab.host(THIRD));
      await untilWhole(lab);
    }),
    'rabbitmq-killed': killed(SECOND, 'rabbitmq-server', "the worker's broker"),
    'mariadb-killed-and-restarted': killedAndRestarted(FIRST, 'mariadb', 'the writer'),
    'mariadb-pause': paused(THIRD, 'mariadb', 'a backup'),
    'memcached-pause': paused(SECOND, 'memcached', 'one of three caches'),
    'galera-port-blocked': blockPorts(SECOND, [3306, 4567], {
      fault: "packets to MariaDB's ports 3306 and 4567 of {culprits} dropped; the other services' ports work",
      seconds: 45,
    }),
    'rabbitmq-disk-full': volumeFull(THIRD, QUEUES),
    isolate: cutOff(FIRST, { seconds: 80 }),
    'power-loss': powerLoss(SECOND),
    frozen: frozen(THIRD, 'a controller without the shared address'),
  }),
};

function installServers(host, priority) {
  // Over the host's own network namespace, for the shared address.
  host.capability = 'CAP_NET_ADMIN';
  run(host, ['sysctl', 'net.ipv4.ip_nonlocal_bind=1']);
  addVolume(host, QUEUES, '300m');
  // A machine under systemd-nspawn has no CAP_IPC_LOCK to give.
  override(host, 'mariadb', 'AmbientCapabilities=');
  append(host, '/etc/mysql/mariadb.conf.d/99-openstack.cnf', galera(host));
  append(host, '/etc/rabbitmq/rabbitmq.conf', RABBIT);
  const calm = '+sbwt none +sbwtdcpu none +sbwtdio none';
  append(host, '/etc/rabbitmq/rabbitmq-env.conf', `SERVER_ADDITIONAL_ERL_ARGS="${calm}"\n`);
  append(host, '/etc/haproxy/haproxy.cfg', PROXY);
  append(host, '/etc/keepalived/keepalived.conf', vrrp(priority));
  onDisk(
    host,
    `echo DAEMON_ARGS=--vrrp > /etc/default/keepalived; sed -i 's/^-l 127.0.0.1/-l ${host.ip}/' /etc/memcached.conf
cd /var/lib/rabbitmq; printf LABCOOKIE > .erlang.cookie; chown rabbitmq: .erlang.cookie; chmod 400 .erlang.cookie`,
  );
}

function untilWhole(lab) {
  const ask = 'for unit in mariadb rabbitmq-server memcached haproxy; do systemctl is-active $unit; done';
  return lab.until('all services', () => HOSTS.every((name) => attempt(lab.host(name), ask)), 80);
}
