// etcd, Patroni with its PostgreSQL, and HAProxy on each of three whole machines, by Debian's units and with the
// default timeouts; an application on a fourth. The logs are each machine's whole journal.

import { readFileSync } from 'node:fs';
import { addVolume, volumeFull } from '../crowded-machines.mjs';
import { cutOff, planned } from '../faults.mjs';
import { blockPorts } from '../grey-faults.mjs';
import {
  append,
  boot,
  inside,
  journal,
  onBastion,
  operate,
  PACKAGES,
  powerLoss,
  rolling,
  startVisits,
  steady,
} from '../machines.mjs';
import { addApplication, addStack, frozen, killed, patient, paused, startApplication } from '../stacks.mjs';

const HOSTS = ['pg1', 'pg2', 'pg3'];
const HOME = '/var/lib/postgresql';
const CONF = '/etc/patroni/config.yml';
const CLIENT = new URL('../services/sql_client.py', import.meta.url);
const DSN = `host=${HOSTS} port=5000 user=postgres password=pg connect_timeout=3`;
const SCHEMA = `create role app login password 'app';
create table orders (id bigserial primary key, note text); alter table orders owner to app;`;
const PROXY = `
listen primary
  bind *:5000
  mode tcp
  option tcplog
  timeout client 30m
  timeout server 30m
  option httpchk GET /primary
  http-check expect status 200
  default-server inter 3s fall 3 rise 2 on-marked-down shutdown-sessions
${HOSTS.map((name) => `  server ${name} ${name}:5432 check port 8008\n`).join('')}`;

const etcd = ({ ip }, hosts) => `ETCD_LISTEN_PEER_URLS=http://${ip}:2380
ETCD_INITIAL_ADVERTISE_PEER_URLS=http://${ip}:2380
ETCD_LISTEN_CLIENT_URLS=http://${ip}:2379,http://127.0.0.1:2379
ETCD_ADVERTISE_CLIENT_URLS=http://${ip}:2379
ETCD_INITIAL_CLUSTER=${hosts.map((one) => `${one.name}=http://${one.ip}:2380`)}
`;

const patroni = ({ name, ip }, hosts) => `scope: shop
name: ${name}
restapi: {listen: '${ip}:8008', connect_address: '${ip}:8008'}
etcd3: {hosts: '${hosts.map((one) => `${one.ip}:2379`)}'}
bootstrap:
  dcs:
    ttl: 30
    loop_wait: 10
    retry_timeout: 10
    maximum_lag_on_failover: 1048576
    postgresql: {use_pg_rewind: true, use_slots: true}
  initdb: [encoding: UTF8, data-checksums]
  pg_hba: [local all all peer, 'host all,replication all samenet scram-sha-256']
postgresql:
  listen: '0.0.0.0:5432'
  connect_address: '${ip}:5432'
  data_dir: ${HOME}/15/shop
  bin_dir: /usr/lib/postgresql/15/bin
  pgpass: /tmp/pgpass
  basebackup: {checkpoint: fast}
  authentication:
    superuser: {username: postgres, password: pg}
    replication: {username: replicator, password: copy}
  parameters: {unix_socket_directories: /tmp}
`;

export const system = {
  name: 'patroni-stack',
  packages: [...PACKAGES, ...'etcd-server etcd-client patroni python3-etcd postgresql-15 haproxy'.split(' ')],
  version: ['patroni', '--version'],
  logFormat:
    "journalctl (short) of whole machines, with etcd, Patroni, PostgreSQL, HAProxy and the application's JSON",
  async prepare(lab) {
    await addStack(lab, HOSTS, ['etcd', 'patroni', 'haproxy'], (host, save) =>
      save(`${host.name}/journal.txt`, journal(host, 'short')),
    );
    const hosts = HOSTS.map(lab.host);
    for (const host of hosts) {
      addVolume(host, HOME, '400m');
      append(host, '/etc/default/etcd', etcd(host, hosts));
      append(host, CONF, patroni(host, hosts));
      append(host, '/etc/haproxy/haproxy.cfg', PROXY);
    }
    const program = readFileSync(CLIENT, 'utf8').replace(
      "'client', 'name': 'client'",
      "'app1', 'name': 'orders'",
    );
    append(lab.host('app1'), '/opt/shop/orders.py', program);
    addApplication(
      lab,
      'orders',
      'Order intake',
      `env PGPORT=5000 python3 /opt/shop/orders.py writer ${HOSTS}`,
    );
  },
  startHost: boot,
  async ready(lab) {
    const sql = (text) => lab.ask(lab.host('bastion'), ['psql', DSN, '-Atc', text]);
    await lab.until('two standbys', async () => {
      await lab.sleep(1);
      return leader(lab) && sql("select count(*) from pg_stat_replication where state = 'streaming'") === '2';
    });
    sql(SCHEMA);
    await startApplication(lab, 'orders');
  },
  load: startVisits,
  scenarios: patient({
    'healthy-steady': steady(),
    'healthy-rolling-restart': rolling('systemctl restart etcd', HOSTS, (lab, host) =>
      operate(lab, host, 'systemctl restart etcd'),
    ),
    'healthy-switchover': planned('patronictl switchover', (lab) =>
      operate(
        lab,
        lab.host('pg1'),
        `patronictl -c ${CONF} switchover --master ${leader(lab)} --candidate ${replica(lab)} --force`,
      ),
    ),
    'etcd-killed': killed(replica, 'etcd', 'a standby'),
    'etcd-pause': paused(etcdLeader, 'etcd', "etcd's leader"),
    'postgres-killed': {
      fault: 'kill -9 to the postmaster alone on {culprits}, the primary; Patroni starts it again',
      pattern: 'node-crash',
      pick: leader,
      seconds: 12,
      inject: (_lab, [host]) => inside(host, `kill -KILL $(head -1 ${HOME}/15/shop/postmaster.pid)`),
      heal: () => {},
    },
    'patroni-pause': paused(leader, 'patroni', 'the primary, whose PostgreSQL goes on', {
      also: ['split-brain'],
    }),
    'postgres-port-blocked': blockPorts(leader, [5432], {
      fault: "packets to port 5432 of {culprits}, the primary, dropped; Patroni's and etcd's ports work",
      seconds: 70,
    }),
    'postgres-disk-full': volumeFull(leader, HOME, {
      seconds: 30,
      leadUp: (lab) => {
        const sql = "insert into orders (note) select repeat('x', 500) from generate_series(1, 2000)";
        onBastion(lab, `for i in $(seq 15); do psql '${DSN}' -c "${sql}"; sleep 2; done`);
      },
    }),
    'isolate-primary': cutOff(leader),
    'power-loss': powerLoss(leader),
    frozen: frozen(replica, 'a standby'),
  }),
};

function leader(lab) {
  const asked = (name) => ['curl', '-sf', '--noproxy', '*', '-m', '2', `${name}:8008/primary`];
  return HOSTS.find((name) => lab.ask(lab.host('bastion'), asked(name)));
}

function replica(lab) {
  const first = leader(lab);
  return HOSTS.findLast((name) => name !== first);
}

function etcdLeader(lab) {
  return HOSTS.find((name) => inside(lab.host(name), 'etcdctl endpoint status').split(', ')[4] === 'true');
}
