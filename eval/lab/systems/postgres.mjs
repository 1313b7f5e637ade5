// PostgreSQL: a primary and two streaming standbys, an application that writes and one that watches.

import { rmSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { certify, renew, TLS } from '../certificates.mjs';
import {
  clientRedeployed,
  edited,
  failsAgain,
  failsOnce,
  inSteps,
  memberAdded,
  ownedByRoot,
  portTaken,
  unreachable,
} from '../changes.mjs';
import { rot, rotAtRest } from '../damage.mjs';
import { failingDisk, ownDisk, readOnlyDisk } from '../disks.mjs';
import {
  crash,
  crashLoop,
  cutOff,
  fillDisk,
  memoryOf,
  pause,
  planned,
  restartEach,
  skewClock,
  slowDisk,
  smallDisk,
} from '../faults.mjs';
import { absent, lateMember, portsClosed, unresolved, walledOff, wrongSecret } from '../first-start.mjs';
import { largeWrites, loseLargePackets, losePackets, reboot, reject } from '../grey-faults.mjs';
import { KEPT, otherCluster, refilled, restored, unmended } from '../identity.mjs';
import { mountFile, pidsOn, run, signal } from '../network.mjs';
import { fullRestart, plannedOn, rebuild } from '../operations.mjs';
import { narrowLink, repeat } from '../rare-faults.mjs';
import { allRestarted, fenced, killedByProbe, restartedInVain, wrongOneRestarted } from '../responses.mjs';
import { allKilled, briefCrash, briefPause, duringRestart, repeatedPauses } from '../timings.mjs';

const HOSTS = ['db1', 'db2', 'db3'];
const BIN = '/srv/bin';
const DATA = '/srv/pg/data';
const PRIMARY = 'host=db1 user=copy password=copy';
const PSQL = `${BIN}/psql 'host=db1 user=app password=app dbname=postgres' -c`;
const CLIENT = fileURLToPath(new URL('../services/sql_client.py', import.meta.url));
const AS = { user: 'postgres', env: { HOME: '/srv' } };

const settings = (lab) => `listen_addresses = '*'
unix_socket_directories = '/srv/pg'
log_line_prefix = '%m [%p] %q%u@%d '
log_timezone = UTC
log_connections = on
log_disconnections = on
log_replication_commands = on
log_lock_waits = on
max_connections = 40
max_wal_size = 64MB
min_wal_size = 32MB
shared_buffers = 32MB
hot_standby_feedback = on
wal_sender_timeout = 8s
wal_receiver_timeout = 8s
${lab.scenario.fromStart ? 'wal_keep_size = 128MB\n' : ''}${lab.scenario.tls ? `ssl = on\nssl_cert_file = '${TLS.own}'\nssl_key_file = '/srv/pg/key.pem'\n` : ''}${lab.scenario.settings ?? ''}`;

const isUp = (lab) => sql(lab, 'db1', 'select count(*) from pg_stat_replication') === '2';
const stop = (_lab, host) => stopFast(host);
/** The fast shutdown, for a response. */
const FAST = { by: 'SIGINT', main: `${BIN}/postgres` };

export const system = {
  name: 'postgres',
  packages: ['postgresql-15', 'python3-psycopg2'],
  version: [`${BIN}/postgres`, '--version'],
  logFormat: 'PostgreSQL stderr, log_line_prefix "%m [%p] %q%u@%d "; pino JSON of the application',
  async prepare(lab, programs = '/usr/lib/postgresql/15/bin') {
    await lab.addHosts([...HOSTS, 'client'], { own: ['/srv'] });
    for (const host of lab.hosts()) run(host, ['ln', '-s', programs, BIN]);
    lab.shareNames();
    if (lab.scenario.tls) certify(lab);
    for (const [i, name] of HOSTS.entries()) {
      const host = lab.host(name);
      smallDisk(host, '/srv/pg', lab.scenario.disk ?? '600m');
      if (lab.scenario.onDisk) run(host, ['umount', '/srv/pg']);
      if (lab.scenario.ownDisk) ownDisk(host, '/srv/pg');
      run(host, ['chown', 'postgres', '/srv/pg']);
      if (lab.scenario.tls) run(host, ['install', '-o', 'postgres', '-m', '600', TLS.key, '/srv/pg/key.pem']);
      lab.node(name, host);
      if (i === 0) await startPrimary(lab, host);
      else await copyPrimary(lab, host);
    }
    lab.node('client', lab.host('client'));
    if (lab.scenario.fromStart) await forgetSetUp(lab, lab.host('db1'));
  },
  startHost(lab, host) {
    if (host.name !== 'client' && pidsOn(host, BIN).length === 0)
      lab.start(host, [`${BIN}/postgres`, '-D', DATA], AS);
  },
  async ready(lab) {
    await lab.until('two standbys', () => isUp(lab));
  },
  load(lab) {
    startClient(lab, 'writer', ['db1']);
    startClient(lab, 'watcher', HOSTS);
  },
  scenarios: {
    'healthy-rolling-restart': restartEach(['db2', 'db3'], { stop }),
    'healthy-busy-day': planned('many clients, a vacuum, a checkpoint, an index', async (lab) => {
      const bench = (...more) => [
        `${BIN}/pgbench`,
        '-h',
        lab.host('db1').ip,
        '-U',
        'app',
        ...more,
        'postgres',
      ];
      lab.ask(lab.host('client'), bench('-iq'), { env: { PGPASSWORD: 'app' } });
      lab.start(lab.host('client'), bench('-c', '10', '-T', '12', '-R', '60'), {
        log: null,
        env: { PGPASSWORD: 'app' },
      });
      await lab.sleep(5);
      for (const text of ['vacuum analyze', 'checkpoint', 'create index on orders (at)'])
        sql(lab, 'db1', text);
      await lab.sleep(10);
    }),
    'primary-pause': pause('db1', { seconds: 20 }),
    'replica-crash': crash('db2'),
    'replica-pause': pause('db3'),
    'backend-killed': {
      ...crash('db1', { pattern: 'node-crash', also: ['memory-exhaustion'], seconds: 12 }),
      fault:
        'kill -9 to a backend of {culprits}, as the kernel does when memory runs out: all others end, recovery',
      inject: (_lab, [host]) => signal(host, 'SIGKILL', 'postgres: app'),
    },
    'disk-full': fillDisk('db1', '/srv/pg', { disk: '200m', also: ['node-crash'], seconds: 28 }),
    'slow-disk': slowDisk('db1', { onDisk: true }),
    'crash-loop': crashLoop('db3', {
      spoil: (_lab, host) =>
        run(host, [
          'sh',
          '-c',
          `cd ${DATA} && cp -r global ../good && head -c 8192 /dev/urandom > global/pg_control`,
        ]),
      mend: (_lab, host) => run(host, ['sh', '-c', `cd ${DATA} && cp ../good/pg_control global/pg_control`]),
    }),
    'replay-paused': {
      ...cutOff('db2', { pattern: 'replication-lag', also: ['stale-read'], seconds: 28 }),
      fault: '{culprits} receives changes without applying them',
      inject: (lab, [host]) => sql(lab, host.name, 'select pg_wal_replay_pause()'),
      heal: (lab, [host]) => sql(lab, host.name, 'select pg_wal_replay_resume()'),
    },
    'stale-read': {
      ...cutOff('db3', {
        pattern: 'stale-read',
        also: ['replication-lag'],
        seconds: 25,
        culpritsAccepted: HOSTS,
      }),
      fault: 'the application reads its own writes from {culprits}, which is 6 s behind',
      inject: (lab, [host]) => {
        setAnew(lab, host, "recovery_min_apply_delay = '6s'");
        startClient(lab, 'reader', ['db1', 'db3'], 25);
      },
      heal: (lab, [host]) => setAnew(lab, host, 'recovery_min_apply_delay = 0'),
    },
    'log-removed': {
      ...cutOff('db3', {
        pattern: 'replication-lag',
        also: ['network-partition', 'state-divergence'],
        seconds: 25,
      }),
      fault: '{culprits} cut off while the primary writes and removes its log: it can never catch up',
      settings: 'wal_keep_size = 0\nmax_wal_size = 32MB\nmin_wal_size = 32MB\n',
      inject: async (lab, hosts) => {
        cutOff('db3').inject(lab, hosts);
        for (let i = 0; i < 8; i += 1) {
          sql(lab, 'db1', 'create table if not exists bulk as select generate_series(1, 400000)');
          sql(lab, 'db1', 'drop table bulk');
          sql(lab, 'db1', 'checkpoint');
        }
      },
    },
    'long-lock': {
      ...cutOff('client', {
        pattern: 'latency-spike',
        seconds: 18,
        culpritsAccepted: ['client', 'db1'],
        also: ['throughput-collapse', 'distributed-deadlock'],
      }),
      fault: 'the application locks a table for 15 s, for which all writers wait',
      inject: (lab) => startClient(lab, 'keeper', ['db1'], 18),
      heal: () => {},
    },
    'concurrent-updates': {
      ...cutOff('client', {
        pattern: 'concurrent-update-conflict',
        seconds: 22,
        culpritsAccepted: ['client', 'db1'],
      }),
      fault: 'five workers of the application raise one row with repeatable reads',
      inject: (lab) => startClient(lab, 'counter', ['db1'], 22),
      heal: () => {},
    },
    'two-primaries': {
      ...cutOff('db2', {
        pattern: 'split-brain',
        also: ['state-divergence'],
        seconds: 28,
        culpritsAccepted: ['db1', 'db2'],
      }),
      fault: '{culprits} promoted while db1 goes on as primary; applications write to both',
      inject: async (lab, [host]) => {
        sql(lab, host.name, 'select pg_promote()');
        await lab.sleep(1);
        startClient(lab, 'writer', [host.name], 28);
      },
      heal: () => {},
    },
    'expired-certificate': {
      ...cutOff('db1', { pattern: 'tls-auth-failure', seconds: 25, culpritsAccepted: ['db1', 'client'] }),
      fault: '{culprits} given a certificate that has expired; the application demands a good one',
      tls: true,
      inject: (lab, [host]) => changeCertificate(lab, host, TLS.expired),
      heal: (lab, [host]) => changeCertificate(lab, host, TLS.own),
    },
    'unknown-name': {
      ...cutOff('db3', { pattern: 'dns-failure', seconds: 25 }),
      fault: '{culprits} no longer resolves the name of its primary',
      inject: (_lab, [host]) => {
        mountFile(host, '/etc/hosts', '127.0.0.1 localhost\n');
        signal(host, 'SIGTERM', 'walreceiver');
      },
      heal: (lab) => lab.shareNames(),
    },
    'healthy-member-rebuilt': rebuild('db3', DATA, { stop, start: copyPrimary }),
    'healthy-full-restart': fullRestart(HOSTS.toReversed(), { stop, isUp }),
    'healthy-backup': plannedOn('db1', 'a base backup of {culprits}, verified, and a dump', backUp),
    'damaged-data': rot('db1', 'a page of a table that a report reads', {
      leadUp: startReport,
      where: (lab, host) => ({
        files: `${DATA}/${sql(lab, host.name, "select pg_relation_filepath('archive')")}`,
        at: 100 * 8192,
        bytes: 512,
      }),
    }),
    'damaged-log': rotAtRest('db1', 'the last checkpoint in the write-ahead log', {
      also: ['crash-loop'],
      stop,
      where: lastCheckpoint,
    }),
    'port-taken': failsOnce('db2', portTaken(5432), { stop, match: BIN }),
    'data-not-permitted': failsAgain('db3', ownedByRoot(DATA, 'postgres'), { stop }),
    'bound-to-localhost': unreachable('db1', edited(`${DATA}/postgresql.conf`, "'[*]'", "'localhost'"), {
      stop,
    }),
    'healthy-standby-added': memberAdded('db4', addStandby),
    'healthy-migration': inSteps(
      'a schema migration with two mistyped statements, VACUUM FULL and REINDEX',
      (lab, step) => sql(lab, 'db1', step),
      [
        'create table items as select i, md5(i::text) from generate_series(1, 100000) i',
        'alter table order add note text',
        'alter table orders add note text',
        'create index concurrently on orders (created)',
        'create index concurrently on orders (at)',
        'vacuum full',
        'reindex table concurrently orders',
        'drop table items',
      ],
    ),
    'healthy-password-changed': inSteps(
      'a role made, its password changed and then mistyped twice; the log level debug for a while',
      asRole,
      [
        ['app', 'app', "create role anna login password 'first'"],
        ['app', 'app', 'alter system set log_min_messages = debug1'],
        ['app', 'app', 'select pg_reload_conf()'],
        ['anna', 'first', "alter role anna password 'second'"],
        ['anna', 'first', 'select 1'],
        ['anna', 'secnod', 'select 1'],
        ['anna', 'second', 'select 1'],
        ['app', 'app', 'alter system reset log_min_messages'],
        ['app', 'app', 'select pg_reload_conf()'],
      ],
    ),
    'healthy-client-redeployed': clientRedeployed('client'),
    'packet-loss': losePackets('db2', 60),
    'large-packets-lost': loseLargePackets('db3', 1200, {
      also: ['replication-lag'],
      leadUp: largeWrites(
        (_lab, value) =>
          `${BIN}/psql 'host=db1 user=app password=app dbname=postgres' -c "select pg_logical_emit_message(true, 'lab', '${value}')"`,
      ),
    }),
    rejected: reject('db1', HOSTS, 'tcp-reset'),
    'machine-rebooted': reboot('db1'),
    'disk-full-restarted-in-vain': restartedInVain(
      fillDisk('db1', '/srv/pg', { disk: '200m', also: ['node-crash'] }),
      { ...FAST, waitSeconds: 22 },
    ),
    'isolate-restarted-in-vain': restartedInVain(cutOff('db3'), FAST),
    'pause-wrong-one-restarted': wrongOneRestarted(pause('db1'), ['client'], {
      start: (lab) => lab.startLoad(),
    }),
    'pause-killed-by-probe': killedByProbe(pause('db1')),
    'isolate-fenced': fenced(cutOff('db2')),
    'crash-all-restarted': allRestarted(crash('db1'), HOSTS, FAST),
    'from-start-isolate': walledOff('db3'),
    'from-start-port-blocked': portsClosed('db1', [5432]),
    'from-start-absent': absent('db1'),
    'from-start-unknown-name': unresolved('db2'),
    'from-start-wrong-password': wrongSecret(
      'db3',
      edited(`${DATA}/postgresql.auto.conf`, 'password=copy', 'password=wrong'),
    ),
    'healthy-late-member': lateMember('db2', 25),
    'brief-pause': briefPause('db1', 10),
    'brief-crash': briefCrash('db1'),
    'crash-during-restart': duringRestart(crash('db1'), HOSTS, { stop }),
    'all-killed': allKilled(HOSTS, { also: [] }),
    'repeated-pauses': repeatedPauses('db2', 10),
    deadlocks: {
      fault: 'two jobs on {culprits} change the same two rows in opposite order, again and again',
      pattern: 'distributed-deadlock',
      pick: 'client',
      culpritsAccepted: ['client', 'db1'],
      seconds: 27,
      leadUp: (lab) => sql(lab, 'db1', 'insert into counters values (2, 0)'),
      inject: (lab) => {
        const raise = (id) => `update counters set value = value + 1 where id = ${id}`;
        for (const [first, second] of [
          [1, 2],
          [2, 1],
        ])
          repeatSql(lab, `${raise(first)}; select pg_sleep(0.7); ${raise(second)}`, 25);
      },
      heal: () => {},
    },
    'many-connections': {
      fault: 'a job on the client opens some 70 connections to {culprits} and keeps them; it allows 40',
      pattern: 'connection-exhaustion',
      pick: 'db1',
      culpritsAccepted: ['db1', 'client'],
      seconds: 27,
      inject: (lab) => {
        for (let i = 0; i < 6; i += 1)
          repeat(lab, lab.host('client'), `(${PSQL} 'select pg_sleep('$((27 - SECONDS))')' &)`, {
            seconds: 25,
            apartSeconds: i === 0 ? 1 : 2.5,
          });
      },
      heal: () => {},
    },
    'out-of-memory': {
      fault:
        'processes of {culprits} may have 60 MB more than they have, and a report builds a huge array again and again',
      pattern: 'memory-exhaustion',
      pick: 'db1',
      culpritsAccepted: ['db1', 'client'],
      seconds: 26,
      inject: (lab, [host]) => {
        const bytes = memoryOf(host, BIN) + 60_000_000;
        run(host, ['sh', '-c', `prlimit --pid $(head -1 ${DATA}/postmaster.pid) --as=${bytes}:`], AS);
        repeatSql(
          lab,
          'select cardinality(array_agg(repeat(i::text, 2000))) from generate_series(1, 40000) i',
          25,
        );
      },
      heal: () => {},
    },
    'standby-set-lower': failsAgain(
      'db2',
      edited(`${DATA}/postgresql.conf`, 'max_connections = 40', 'max_connections = 20'),
      {
        stop,
        pattern: 'version-skew',
        also: ['crash-loop', 'node-crash'],
        notes: 'A setting that may not be lower than that of the primary, not a version.',
      },
    ),
    'disk-io-errors': failingDisk('db1', '/srv/pg', { setUp: undefined, ownDisk: true }),
    'standby-disk-read-only': readOnlyDisk('db3', '/srv/pg', { setUp: undefined, ownDisk: true }),
    'clock-skew': skewClock('db2', -420, { stop }),
    'healthy-certificates-renewed': inSteps(
      'the certificate of each server renewed and reloaded',
      (lab, name) => {
        renew(lab.host(name));
        return sql(lab, name, 'select pg_reload_conf()');
      },
      HOSTS,
      { apartSeconds: 5, tls: true },
    ),
    'replica-behind': narrowLink(
      'db2',
      '500kbit',
      (lab) => repeatSql(lab, 'insert into orders select from generate_series(1, 5000)', 26),
      { seconds: 28 },
    ),
    'other-cluster': otherCluster('db3', initialisedAnew(BIN, DATA), {
      stop,
      also: ['replication-lag', 'tls-auth-failure'],
    }),
    'old-data': unmended(
      restored('db1', DATA, {
        stop,
        start: (lab, host) => {
          // The snapshot is of a running server; a machine that boots would have other process ids.
          run(host, ['rm', `${DATA}/postmaster.pid`]);
          return lab.startHost(host);
        },
        pattern: 'state-divergence',
        notes: 'The standbys, which are ahead, connect without an error and then stand still.',
        also: ['lost-update', 'replication-lag', 'stale-read'],
        meanwhile: (lab) => sql(lab, 'db1', 'insert into orders select from generate_series(1, 20000)'),
      }),
    ),
  },
};

async function startPrimary(lab, host) {
  run(host, [`${BIN}/initdb`, '-D', DATA, '-E', 'UTF8', '--no-locale', '--no-sync', '-A', 'trust'], AS);
  configure(host, lab);
  system.startHost(lab, host);
  await lab.until('a primary', () => sql(lab, host.name, 'select 1') === '1');
  for (const text of [
    "create role copy replication login password 'copy'",
    "create role app superuser login password 'app'",
    'create table orders (id serial primary key, at timestamptz default now())',
    'create table counters (id int primary key, value int)',
    'insert into counters values (1, 0)',
  ])
    sql(lab, host.name, text);
}

export async function copyPrimary(lab, host) {
  run(
    host,
    [
      `${BIN}/pg_basebackup`,
      '-D',
      DATA,
      '-R',
      '-c',
      'fast',
      '-d',
      `${PRIMARY} application_name=${host.name}`,
    ],
    AS,
  );
  if (lab.scenario.fromStart) return;
  system.startHost(lab, host);
  await lab.until(`${host.name} as a standby`, () => sql(lab, host.name, 'select 1') === '1');
}

/** The primary ran only to be copied: it is stopped, and its log begins anew. */
async function forgetSetUp(lab, host) {
  await stopFast(host);
  rmSync(lab.logOf(host));
}

function configure(host, lab) {
  const access =
    'local all all trust\nhost replication copy all scram-sha-256\nhost all all all scram-sha-256\n';
  for (const [name, text] of [
    ['pg_hba.conf', access],
    ['postgresql.conf', settings(lab)],
  ])
    run(host, ['sh', '-c', `cat > ${DATA}/${name}`], { ...AS, input: text });
}

export const sql = (lab, name, text) =>
  lab.ask(lab.host(name), [`${BIN}/psql`, '-h', '/srv/pg', '-Atqc', text, 'postgres'], AS);

export function setAnew(lab, host, setting) {
  sql(lab, host.name, `alter system set ${setting}`);
  sql(lab, host.name, 'select pg_reload_conf()');
}

/** The old connections of the application end with the change. */
function changeCertificate(lab, host, path) {
  setAnew(lab, host, `ssl_cert_file = '${path}'`);
  sql(lab, host.name, "select pg_terminate_backend(pid) from pg_stat_activity where usename = 'app'");
}

function startClient(lab, role, names, seconds = 1200) {
  const log = ['writer', 'watcher'].includes(role) ? 'client.log' : `${role}.log`;
  const env = lab.scenario.tls ? { SSLMODE: 'verify-full' } : {};
  lab.start(lab.host('client'), ['timeout', String(seconds), '/usr/bin/python3', CLIENT, role, ...names], {
    log,
    env,
  });
}

/** The fast shutdown, as service managers ask for it. */
export async function stopFast(host) {
  signal(host, 'SIGINT', `${BIN}/postgres`);
  for (let i = 0; i < 60 && pidsOn(host).length > 0; i += 1) await new Promise((r) => setTimeout(r, 200));
}

function backUp(_lab, host) {
  run(host, [`${BIN}/pg_basebackup`, '-D', '/srv/backup', '-c', 'fast', '-r', '4M', '-d', PRIMARY], AS);
  run(host, [`${BIN}/pg_verifybackup`, '/srv/backup'], AS);
  run(host, [`${BIN}/pg_dumpall`, '-h', '/srv/pg', '-f', '/srv/dump.sql'], AS);
}

/** A table too large to stay in the server's buffers, and a report that reads it every two seconds. */
async function startReport(lab, [host]) {
  sql(lab, host.name, 'create table archive as select i, md5(i::text) from generate_series(1, 200000) i');
  for (const text of ['vacuum analyze archive', 'checkpoint']) sql(lab, host.name, text);
  const report = `${BIN}/psql -h ${host.name} -U app -c 'select count(*) from archive' postgres`;
  lab.start(lab.host('client'), ['bash', '-c', `for i in $(seq 300); do ${report}; sleep 2; done`], {
    log: null,
    env: { PGPASSWORD: 'app' },
  });
  await lab.sleep(10);
}

/** Where the record of a stopped server's last checkpoint is, behind its header. */
function lastCheckpoint(_lab, host) {
  const control = run(host, [`${BIN}/pg_controldata`, DATA], AS);
  const [, file] = control.match(/REDO WAL file: +(\w+)/);
  const [, position] = control.match(/checkpoint location: +\w+\/(\w+)/);
  return { files: `${DATA}/pg_wal/${file}`, at: (Number.parseInt(position, 16) % 2 ** 24) + 32 };
}

function addStandby(lab, host) {
  run(host, ['ln', '-s', run(lab.host('db1'), ['readlink', BIN]).trim(), BIN]);
  run(host, ['install', '-d', '-o', 'postgres', '/srv/pg']);
  return copyPrimary(lab, host);
}

/** A statement sent to the primary from the client's host; undefined when it fails. */
function asRole(lab, [user, password, text]) {
  const address = `host=db1 dbname=postgres user=${user} password=${password}`;
  return lab.ask(lab.host('client'), [`${BIN}/psql`, address, '-c', text]);
}

function repeatSql(lab, text, seconds) {
  repeat(lab, lab.host('client'), `${PSQL} '${text}'`, { seconds, apartSeconds: 1 });
}

/** A change: `initdb` ran in place of a base backup, and the standby's settings were put back. */
export function initialisedAnew(programs, data) {
  return refilled(data, 'is made anew by initdb, with the settings of a standby', (_lab, host) => {
    run(host, [`${programs}/initdb`, '-N', '-D', data], AS);
    run(host, ['sh', '-c', `cp ${KEPT}/*.conf ${data}`], AS);
    // One start notes these settings; else the standby would end because they are lower than those of `initdb`.
    run(host, [`${programs}/postgres`, '--single', '-D', data], { ...AS, input: '' });
    run(host, ['touch', `${data}/standby.signal`], AS);
  });
}
