// Patroni as another team has it: four PostgreSQL servers in synchronous mode over three etcd members, Patroni's
// own timeouts, PostgreSQL's log as JSON; pgbench is the load. Only the servers' logs are kept.
import { crash, cutOff, fillDisk, pause, planned, smallDisk } from '../faults.mjs';
import { run, writeFile } from '../network.mjs';
import { plannedOn, stopBy } from '../operations.mjs';

const DATABASES = ['pgbill01', 'pgbill02', 'pgbill03', 'pgbill04'];
const REPORTING = 'pgbill04';
const STORES = ['dcs01', 'dcs02', 'dcs03'];
const BIN = '/usr/lib/postgresql/15/bin';
const [PORT, API] = [5433, 8011];
const dsn = (user) =>
  `host=${DATABASES} port=${PORT} target_session_attrs=read-write connect_timeout=2 dbname=billing user=${user} password=${user}`;

export const system = {
  name: 'patroni-b',
  packages: ['patroni', 'postgresql-15', 'etcd-server', 'python3-etcd', 'curl'],
  version: ['patroni', '--version'],
  logFormat: 'Patroni: "[time] LEVEL [pid] logger: message"; PostgreSQL jsonlog; etcd: JSON (zap)',
  async prepare(lab) {
    await lab.addHosts([...STORES, ...DATABASES, 'client'], { own: ['/srv', '/run'], reaps: true });
    lab.shareNames();
    for (const name of STORES) lab.node(name, lab.host(name), `${name}/etcd.log`);
    for (const host of DATABASES.map(lab.host)) {
      smallDisk(host, '/srv/pgsql', '400m');
      run(host, ['install', '-d', '-o', 'postgres', '/run/postgresql', '/srv/log']);
      writeFile(host, '/srv/patroni.yml', settings(host.name));
      lab.node(host.name, host, `${host.name}/patroni.log`);
      lab.collect(host, '/srv/log/postgresql.json', `${host.name}/postgresql.json`);
    }
  },
  async startHost(lab, host) {
    if (STORES.includes(host.name)) startEtcd(lab, host);
    if (host.name === STORES.at(-1)) await lab.sleep(2);
    if (DATABASES.includes(host.name))
      lab.start(host, ['/usr/bin/patroni', '/srv/patroni.yml'], {
        user: 'postgres',
        log: `${host.name}/patroni.log`,
        env: { HOME: '/srv', PATH: `${BIN}:/usr/bin:/bin` },
      });
  },
  async ready(lab) {
    const isUp = () => members(lab).filter(({ state }) => state === 'running').length === DATABASES.length;
    await lab.until('four members, one synchronous', () => isUp() && synchronous(lab), 80);
    const create = [
      '-c',
      "create role invoicer login password 'invoicer'",
      '-c',
      'create database billing owner invoicer',
    ];
    run(lab.host(leader(lab)), ['psql', '-p', String(PORT), ...create], { user: 'postgres' });
    run(lab.host('client'), ['pgbench', '-i', '-q', dsn('invoicer')]);
  },
  load: (lab) =>
    onClient(
      lab,
      `for i in $(seq 100); do timeout 12 pgbench -n -c 3 -R 12 -T 10 "${dsn('invoicer')}"; sleep 1; done`,
    ),
  scenarios: {
    'healthy-switchover': plannedOn(
      synchronous,
      'patronictl switchover to {culprits}',
      (lab, host) => {
        const words = `switchover --master ${leader(lab)} --candidate ${host.name} --force`;
        run(host, ['patronictl', '-c', '/srv/patroni.yml', ...words.split(' ')], { seconds: 60 });
      },
      { seconds: 15 },
    ),
    'healthy-steady': planned('steady load', () => {}, { seconds: 20 }),
    'isolate-leader': cutOff(leader, { seconds: 42, after: 25 }),
    'standby-crash': crash(synchronous, { seconds: 35, after: 20 }),
    'leader-pause': pause(leader, { seconds: 42, after: 25 }),
    'etcd-majority-lost': crash(['dcs01', 'dcs03'], {
      pattern: 'quorum-loss',
      also: ['node-crash', 'cascading-failure'],
      seconds: 35,
      after: 25,
    }),
    'leader-disk-full': fillDisk(leader, '/srv/pgsql', { seconds: 30, after: 20 }),
    'wrong-password': {
      fault: '{culprits} restarted with a wrong password for replication, later with the right one',
      pattern: 'tls-auth-failure',
      also: ['replication-lag'],
      pick: REPORTING,
      seconds: 28,
      inject: (lab, [host]) => restartWith(lab, host, 'last-year'),
      heal: (lab, [host]) => restartWith(lab, host),
    },
    'idle-connections': {
      fault: 'a program opens 70 connections to {culprits}, which allows 60, and leaves them idle',
      pattern: 'connection-exhaustion',
      pick: leader,
      seconds: 32,
      inject: (lab) =>
        onClient(
          lab,
          `for i in $(seq 70); do sleep $((31 - i / 10)) | ${BIN}/psql "${dsn('invoicer')}" & sleep 0.1; done; wait`,
        ),
      heal: () => {},
    },
    deadlocks: {
      fault: 'a job on the client moves money between the same few accounts on {culprits}, in either order',
      pattern: 'distributed-deadlock',
      also: ['concurrent-update-conflict'],
      pick: leader,
      seconds: 30,
      inject: (lab) => {
        writeFile(lab.host('client'), '/srv/transfer.sql', TRANSFER);
        onClient(lab, `pgbench -n -c 4 -T 27 --max-tries 3 -f /srv/transfer.sql "${dsn('invoicer')}"`);
      },
      heal: () => {},
    },
    'promoted-while-paused': {
      fault:
        'Patroni paused, and {culprits} promoted with pg_ctl while the leader lives; both take writes; later Patroni is resumed',
      pattern: 'split-brain',
      also: ['state-divergence'],
      pick: REPORTING,
      seconds: 28,
      after: 22,
      leadUp: (_lab, [host]) =>
        run(host, ['patronictl', '-c', '/srv/patroni.yml', 'pause', '--wait'], { seconds: 60 }),
      inject: (lab, [host]) => {
        const hosts = [lab.host(leader(lab)), host];
        run(host, [`${BIN}/pg_ctl`, '-D', '/srv/pgsql/15', 'promote'], { user: 'postgres' });
        const update = 'set synchronous_commit = local; update pgbench_branches set bbalance = 0';
        for (const one of hosts)
          run(one, ['psql', '-p', String(PORT), 'billing', '-c', update], { user: 'postgres' });
      },
      heal: (_lab, [host]) => run(host, ['patronictl', '-c', '/srv/patroni.yml', 'resume']),
    },
  },
};

const TRANSFER = `\\set a random(1, 4)
\\set b random(1, 4)
begin;
update pgbench_accounts set abalance = abalance - 5 where aid = :a;
\\sleep 150 ms
update pgbench_accounts set abalance = abalance + 5 where aid = :b;
commit;
`;

const onClient = (lab, script) => lab.start(lab.host('client'), ['bash', '-c', script], { log: null });

function members(lab) {
  const answer = lab.ask(lab.host('client'), [
    'curl',
    '-sf',
    '-m',
    '2',
    `http://${DATABASES[0]}:${API}/cluster`,
  ]);
  return answer ? JSON.parse(answer).members : [];
}

function leader(lab) {
  return members(lab).find(({ role }) => role === 'leader')?.name;
}

function synchronous(lab) {
  return members(lab).find(({ role }) => role === 'sync_standby')?.name;
}

async function restartWith(lab, host, password) {
  await stopBy('SIGTERM', '/usr/bin/patroni')(lab, host);
  writeFile(host, '/srv/patroni.yml', settings(host.name, password));
  await lab.startHost(host);
}

function startEtcd(lab, host) {
  const env = {
    ETCD_NAME: host.name,
    ETCD_DATA_DIR: '/srv/etcd',
    ETCD_LOGGER: 'zap',
    ETCD_HEARTBEAT_INTERVAL: '250',
    ETCD_ELECTION_TIMEOUT: '2500',
    ETCD_LISTEN_PEER_URLS: 'http://0.0.0.0:2380',
    ETCD_LISTEN_CLIENT_URLS: 'http://0.0.0.0:2379',
    ETCD_INITIAL_ADVERTISE_PEER_URLS: `http://${host.name}:2380`,
    ETCD_ADVERTISE_CLIENT_URLS: `http://${host.name}:2379`,
    ETCD_INITIAL_CLUSTER: STORES.map((name) => `${name}=http://${name}:2380`).join(','),
  };
  lab.start(host, ['etcd'], { env, log: `${host.name}/etcd.log` });
}

const settings = (name, password = 'replicator') => `scope: billing-prod
namespace: /postgres/
name: ${name}
log:
  format: '[%(asctime)s] %(levelname)s [%(process)d] %(name)s: %(message)s'
  dateformat: '%Y-%m-%dT%H:%M:%S%z'
restapi: {listen: '0.0.0.0:${API}', connect_address: '${name}:${API}'}
etcd3: {hosts: '${STORES.map((store) => `${store}:2379`)}'}
tags: {nofailover: ${name === REPORTING}, nosync: ${name === REPORTING}}
bootstrap:
  dcs:
    synchronous_mode: true
    postgresql:
      use_pg_rewind: true
      parameters: {max_connections: 60}
  initdb: [encoding: UTF8, locale: C.UTF-8, data-checksums]
  pg_hba:
    - local all all peer
    - host replication replicator all scram-sha-256
    - host all all all scram-sha-256
postgresql:
  listen: '0.0.0.0:${PORT}'
  connect_address: '${name}:${PORT}'
  data_dir: /srv/pgsql/15
  bin_dir: ${BIN}
  pgpass: /srv/pgpass
  basebackup: {checkpoint: fast}
  authentication:
    superuser: {username: postgres, password: postgres}
    replication: {username: replicator, password: ${password}}
  parameters:
    shared_buffers: 48MB
    unix_socket_directories: /run/postgresql
    logging_collector: 'on'
    log_destination: jsonlog
    log_directory: /srv/log
    log_filename: postgresql.log
    log_lock_waits: 'on'
    log_min_duration_statement: 1s
    log_timezone: UTC
`;
