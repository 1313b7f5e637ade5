// A cooperative's grain store: six Go services (logrus, lib/pq, amqp), three etcd members, RabbitMQ, PostgreSQL with a replica.
// gateway > intake > grading over HTTP; the elected relay > settler over a queue; gateway > statements > the replica

import { chmodSync, readFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import { fileURLToPath } from 'node:url';
import { redeployer } from '../changes.mjs';
import {
  crash,
  cutOff,
  cutPair,
  fillDisk,
  oneWay,
  pause,
  planned,
  restartEach,
  smallDisk,
} from '../faults.mjs';
import { run, signal, writeFile } from '../network.mjs';
import { buildGo, once } from '../once.mjs';
import { listening, PASSWORD, preparePostgres, psql, sql, startPostgres } from '../services/sites/site.mjs';
import { lastingToTheEnd } from '../timings.mjs';

const MEMBERS = ['etcd-1', 'etcd-2', 'etcd-3'];
const [SETTLERS, RELAYS, INTAKES] = ['settler', 'relay', 'intake'].map((name) => [`${name}-1`, `${name}-2`]);
const SERVICES = ['grading', 'statements', ...SETTLERS, ...RELAYS, ...INTAKES, 'gateway'];
const FOLDER = fileURLToPath(new URL('../services/grain-store/', import.meta.url));
const BIN = '/usr/lib/postgresql/15/bin';
const SETTINGS = { VERSION: '2.6.1', DB_PASSWORD: PASSWORD };
const TIMES = { before: 18, seconds: 24, after: 12 };
const POSTGRES = 'max_connections = 40\nwal_sender_timeout = 10s\nwal_receiver_timeout = 10s\n';
const AS_BROKER = {
  user: 'daemon',
  env: {
    HOME: '/srv',
    LANG: 'C.UTF-8',
    RABBITMQ_CONFIG_FILE: '/srv/rabbitmq',
    RABBITMQ_MNESIA_BASE: '/srv/mnesia',
    RABBITMQ_LOG_BASE: '/srv/log',
    RABBITMQ_LOGS: '-',
    RABBITMQ_ENABLED_PLUGINS_FILE: '/srv/plugins',
  },
};

const program = (lab, host) => [join(lab.dir, 'app/grain'), host.name.replace(/-\d$/, '')];
const setRate = (lab, rate) => writeFile(lab.host('lorries'), '/srv/rate', String(rate));
const leader = (lab) =>
  run(lab.host('etcd-1'), 'etcdctl get --prefix /grain/relay --sort-by CREATE'.split(' ')).match(
    /relay-\d/,
  )[0];
const onReplica = (lab, input) => run(lab.host('db-replica'), psql('grain'), { user: 'postgres', input });
const watermark = (host, ...value) =>
  run(host, ['/usr/lib/rabbitmq/bin/rabbitmqctl', 'set_vm_memory_high_watermark', ...value], AS_BROKER);
/** Somebody's script of the shell against the database, from the office, until it is ended. */
const fromOffice = (script) => ({
  inject: (lab) => {
    const env = { PGHOST: 'db', PGUSER: 'grain', PGPASSWORD: PASSWORD, PATH: `${BIN}:${process.env.PATH}` };
    lab.start(lab.host('office'), ['sh', '-c', script], { env, log: null });
  },
  heal: (lab) => signal(lab.host('office'), 'SIGTERM'),
});

const lasting = lastingToTheEnd(30);
const redeploy = redeployer(SETTINGS);

const scenarios = {
  'healthy-steady': planned('the usual lorries', () => {}, { seconds: 10 }),
  'healthy-rolling-restart': {
    ...restartEach([...INTAKES, ...RELAYS, ...SETTLERS], { settleSeconds: 3 }),
    after: 4,
  },
  'healthy-harvest': {
    ...planned('six times as many lorries for a while', (lab) => setRate(lab, 12), { seconds: 16 }),
    heal: (lab) => setRate(lab, 2),
  },
  'leader-killed': crash(leader),
  'broker-frozen': pause('mq'),
  'database-cut-off': cutOff('db', { after: 16 }),
  'cut-pair': cutPair('settler-1', 'mq', {
    also: ['network-partition'],
    culpritsAccepted: ['settler-1', 'mq'],
  }),
  'one-way': oneWay('grading', ['intake-2'], {
    also: ['network-partition'],
    culpritsAccepted: ['grading', 'intake-2'],
  }),
  'majority-lost': crash(MEMBERS.slice(1), { pattern: 'quorum-loss', also: ['node-crash'], after: 16 }),
  'disk-full': lasting(
    fillDisk('db', '/srv/disk', { setUp: (lab) => setRate(lab, 12) }),
    'the disk of the primary on {culprits} filled to the last byte, on a busy day',
  ),
  'replay-paused': lasting({
    fault: 'replay is paused on {culprits} and forgotten: statements do not find new deliveries',
    pattern: 'replication-lag',
    also: ['stale-read'],
    pick: 'db-replica',
    inject: (lab) => onReplica(lab, 'select pg_wal_replay_pause()'),
  }),
  'memory-alarm': {
    fault:
      'the memory that {culprits} may use is set below what it uses: publishers are blocked; later set back',
    pattern: 'memory-exhaustion',
    pick: 'mq',
    inject: (_lab, [host]) => watermark(host, 'absolute', '40MB'),
    heal: (_lab, [host]) => watermark(host, '0.4'),
  },
  'connections-used-up': {
    fault:
      'a reporting script opens connections to {culprits} and keeps them, until none is left; later ended',
    pattern: 'connection-exhaustion',
    pick: 'db',
    ...fromOffice('for i in $(seq 200); do (sleep 60 | psql) & sleep 0.15; done; wait'),
  },
  deadlocks: {
    fault:
      'a job that charges storage fees on {culprits} locks farms and the fund in the other order than the settlers',
    pattern: 'distributed-deadlock',
    pick: 'db',
    culpritsAccepted: ['db', ...SETTLERS],
    ...fromOffice(`for i in $(seq 60); do psql -c 'update farms set balance = balance - 5; select pg_sleep(0.8);
      update fund set balance = balance + 40'; sleep 0.5; done`),
  },
  'new-event-format': lasting({
    fault: 'a release to {culprits} writes farms as texts, which the settlers of the old version cannot read',
    pattern: 'version-skew',
    also: ['message-loss'],
    pick: RELAYS,
    culpritsAccepted: [...RELAYS, ...SETTLERS],
    inject: (lab, hosts) => redeploy(lab, hosts, { VERSION: '2.7.0', EVENT_FORMAT: '2' }),
  }),
};

function startMember(lab, host) {
  const peers = MEMBERS.map((name) => `${name}=http://${name}:2380`).join(',');
  const options = `--name ${host.name} --data-dir /srv/disk/etcd --logger zap --initial-cluster ${peers}
    --listen-peer-urls http://0.0.0.0:2380 --initial-advertise-peer-urls http://${host.name}:2380
    --listen-client-urls http://0.0.0.0:2379 --advertise-client-urls http://${host.name}:2379`;
  lab.start(host, ['etcd', ...options.split(/\s+/)]);
}

function startReplica(lab, host) {
  sql(lab, 'postgres', `create user copy replication password '${PASSWORD}'`);
  const copy = ['-d', `host=db user=copy password=${PASSWORD}`, '-D', '/srv/disk/data', '-RN', '-c', 'fast'];
  run(host, [`${BIN}/pg_basebackup`, ...copy], { user: 'postgres' });
  lab.start(host, [`${BIN}/postgres`, '-D', '/srv/disk/data'], { user: 'postgres' });
}

function build(target) {
  buildGo(`./${relative('.', FOLDER)}`, join(target, 'grain'));
  chmodSync(target, 0o755);
}

export const system = {
  name: 'grain-store',
  packages: [
    'etcd-server',
    'etcd-client',
    'rabbitmq-server',
    'postgresql-15',
    'golang-go',
    'golang-etcd-server-dev',
    ...['sirupsen-logrus', 'streadway-amqp', 'lib-pq'].map((name) => `golang-github-${name}-dev`),
  ],
  version: ['dpkg-query', '-W', 'rabbitmq-server'],
  logFormat: 'logrus logfmt, zap JSON of etcd and its client; RabbitMQ; PostgreSQL',
  async prepare(lab) {
    await once('grain-store', FOLDER, join(lab.dir, 'app'), build);
    const names = ['mq', 'db', 'db-replica', ...MEMBERS, ...SERVICES];
    await lab.addHosts([...names, 'lorries', 'office'], { own: ['/srv'], reaps: true });
    lab.shareNames();
    for (const name of names) lab.node(name, lab.host(name), name === 'db' ? 'db' : undefined);
    for (const name of [...MEMBERS, 'db-replica']) smallDisk(lab.host(name), '/srv/disk', '200m');
    for (const name of SERVICES) lab.host(name).env = SETTINGS;
    writeFile(
      lab.host('mq'),
      '/srv/rabbitmq.conf',
      'loopback_users = none\nlog.console = true\nlog.console.use_colors = off\n',
    );
    preparePostgres(lab.host('db'), POSTGRES);
    const input = 'host replication copy samenet scram-sha-256\n';
    run(lab.host('db'), ['tee', '-a', '/srv/disk/data/pg_hba.conf'], { input });
  },
  async startHost(lab, host) {
    if (host.name === 'mq') lab.start(host, ['/usr/lib/rabbitmq/bin/rabbitmq-server'], AS_BROKER);
    else if (host.name === 'db')
      await startPostgres(lab, host, 'grain', readFileSync(`${FOLDER}tables.sql`, 'utf8'));
    else if (host.name === 'db-replica') startReplica(lab, host);
    else if (MEMBERS.includes(host.name)) startMember(lab, host);
    else if (SERVICES.includes(host.name)) {
      await listening(lab, lab.host('mq'), 5672);
      lab.start(host, program(lab, host));
    }
  },
  ready: (lab) => listening(lab, lab.host('gateway'), 8080),
  load: (lab) => lab.start(lab.host('lorries'), program(lab, lab.host('lorries')), { log: null }),
  scenarios: Object.fromEntries(Object.entries(scenarios).map(([name, one]) => [name, { ...TIMES, ...one }])),
};
