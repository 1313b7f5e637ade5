// PostgreSQL as another team runs it: a primary, a synchronous standby, and a remote one that feeds a fourth; slots,
// TLS, SCRAM, default timeouts and logs for pgBadger. The load is pgbench, and has no log.
import { certify, TLS } from '../certificates.mjs';
import { crash, crashLoop, cutOff, fillDisk, planned, slowDisk, smallDisk } from '../faults.mjs';
import { run, signal, writeFile } from '../network.mjs';
import { stopBy } from '../operations.mjs';

const [PRIMARY, SYNC, RELAY, LEAF] = ['pgsql-11.fra', 'pgsql-12.fra', 'pgsql-21.waw', 'pgsql-22.waw'].map(
  (name) => `${name}.bank.example`,
);
const UPSTREAM = { [SYNC]: PRIMARY, [RELAY]: PRIMARY, [LEAF]: RELAY };
const HOSTS = [PRIMARY, SYNC, RELAY, LEAF];
const BIN = '/usr/lib/postgresql/15/bin';
const DATA = '/srv/pg/main';
const AS = { user: 'postgres', env: { HOME: '/srv' } };
const VERIFIED = `sslmode=verify-full sslrootcert=${TLS.authority}`;
const TIMES = { before: 30, seconds: 35, after: 22 };

export const system = {
  name: 'postgres-b',
  packages: ['postgresql-15', 'openssl'],
  version: [`${BIN}/postgres`, '--version'],
  logFormat: 'PostgreSQL stderr, log_line_prefix "%t [%p]: [%l-1] user=%u,db=%d,app=%a,client=%h "',
  async prepare(lab) {
    await lab.addHosts(['tellers', ...HOSTS], { own: ['/srv'], reaps: true });
    lab.shareNames();
    certify(lab);
    for (const host of HOSTS.map(lab.host)) {
      lab.node(host.name, host);
      if (lab.scenario.realDisk) run(host, ['mkdir', '/srv/pg']);
      else smallDisk(host, '/srv/pg', '300m');
      run(host, ['chown', 'postgres', '/srv/pg']);
      run(host, ['install', '-o', 'postgres', '-m', '600', TLS.key, '/srv/pg/key.pem']);
      writeFile(host, '/srv/pg_hba.conf', ACCESS);
      configure(host);
    }
  },
  async startHost(lab, host) {
    if (!HOSTS.includes(host.name)) return;
    const isNew = lab.ask(host, ['test', '-d', DATA]) === undefined;
    if (isNew) createData(host);
    lab.start(host, [`${BIN}/postgres`, '-D', DATA, '--config-file=/srv/postgresql.conf'], AS);
    if (!isNew) return;
    await lab.until(`${host.name} answers`, () => sql(lab, host.name, 'select 1'));
    if (host.name === PRIMARY) createBank(lab);
  },
  load(lab) {
    bench(lab, PRIMARY, 'payments', '-c 4 -R 6');
    bench(lab, PRIMARY, 'branch-web', '-C -N -R 0.5');
    bench(lab, LEAF, 'statements', '-C -S -R 0.3');
  },
  scenarios: {
    'healthy-maintenance': planned(
      'settings reloaded, an index rebuilt, a vacuum; the two remote standbys restarted in order',
      async (lab) => {
        const work = [
          'select pg_reload_conf()',
          'reindex table concurrently pgbench_accounts',
          'vacuum analyze',
        ];
        for (const text of work) sql(lab, PRIMARY, text, 'ledger');
        for (const host of [LEAF, RELAY].map(lab.host)) {
          await lab.sleep(12);
          await stopBy('SIGINT', `${BIN}/postgres`)(lab, host);
          await lab.sleep(2);
          await lab.startHost(host);
        }
      },
      { ...TIMES, seconds: 10 },
    ),
    'healthy-steady': planned('a steady load', () => {}, TIMES),
    'isolate-synchronous': cutOff(SYNC, {
      ...TIMES,
      seconds: 75,
      also: ['latency-spike', 'throughput-collapse'],
    }),
    'relay-crash': crash(RELAY, TIMES),
    'standby-disk-full': {
      ...fillDisk(RELAY, '/srv/pg', { ...TIMES, also: ['node-crash', 'replication-lag'] }),
      heal: (lab, [host]) => {
        run(host, ['rm', '/srv/pg/ballast']);
        if (!sql(lab, host.name, 'select 1')) return lab.startHost(host);
      },
      before: 40,
    },
    'slow-disk': slowDisk(PRIMARY, { ...TIMES, seconds: 100, realDisk: true, also: ['latency-spike'] }),
    'password-changed': {
      ...TIMES,
      fault:
        'the password for replication changed, but not on {culprits}, which connects anew; later set back',
      pattern: 'tls-auth-failure',
      pick: LEAF,
      culpritsAccepted: [LEAF, RELAY],
      inject: async (lab, [host]) => {
        sql(lab, PRIMARY, "alter role replicator password 'spring'");
        await lab.sleep(2);
        signal(host, 'SIGTERM', 'walreceiver');
      },
      heal: (lab) => sql(lab, PRIMARY, "alter role replicator password 'winter'"),
    },
    'connection-limit': {
      ...TIMES,
      fault: 'a program without a log leaks connections to {culprits}, which allows 60; later it is stopped',
      pattern: 'connection-exhaustion',
      pick: PRIMARY,
      inject: (lab) => {
        const one = `sleep 200 | ${BIN}/psql '${login(PRIMARY, 'fraud-scan')}'`;
        const leak = `for i in $(seq 90); do ${one} & sleep 0.2; done; wait`;
        lab.start(lab.host('tellers'), ['sh', '-c', leak], { log: null });
      },
      heal: (lab) => signal(lab.host('tellers'), 'SIGKILL', 'fraud-scan'),
    },
    deadlocks: {
      ...TIMES,
      fault:
        'a job without a log moves money between few accounts on {culprits}, and locks them in any order',
      pattern: 'distributed-deadlock',
      also: ['concurrent-update-conflict'],
      pick: PRIMARY,
      inject: (lab) => {
        writeFile(lab.host('tellers'), '/srv/transfer.sql', TRANSFER);
        bench(lab, PRIMARY, 'standing-orders', '-c 4 -R 4 --max-tries 3 -f /srv/transfer.sql');
      },
      heal: (lab) => signal(lab.host('tellers'), 'SIGKILL', 'standing-orders'),
    },
    'crash-loop': crashLoop(LEAF, {
      ...TIMES,
      fault:
        'kill -9 on {culprits}, a limit set below that of the primary: started 5 times in vain, later mended',
      seconds: 1,
      everySeconds: 6,
      spoil: (_lab, host) => configure(host, 'max_connections = 30'),
      mend: (_lab, host) => configure(host),
    }),
  },
};

const ACCESS = 'local all postgres peer\nhostssl all,replication all 10.0.0.0/8 scram-sha-256\n';

const TRANSFER = `\\set payer random(1, 3)
\\set payee random(1, 3)
BEGIN;
UPDATE pgbench_accounts SET abalance = abalance - 10 WHERE aid = :payer;
\\sleep 300 ms
UPDATE pgbench_accounts SET abalance = abalance + 10 WHERE aid = :payee;
END;
`;

const shortName = (name) => name.split('.')[0].replace('-', '_');
const login = (name, application) =>
  `host=${name} dbname=ledger user=teller password=coin application_name=${application} ${VERIFIED}`;

const sql = (lab, name, text, database = 'postgres') =>
  lab.ask(lab.host(name), [`${BIN}/psql`, '-h', '/srv/pg', '-Atqc', text, database], AS);

/** pgbench, started again whenever it gives up. */
function bench(lab, name, application, options) {
  const one = `${BIN}/pgbench -n -T 400 ${options} '${login(name, application)}'`;
  lab.start(lab.host('tellers'), ['sh', '-c', `for i in $(seq 100); do ${one}; sleep 2; done`], {
    log: null,
  });
}

function createData(host) {
  const { name } = host;
  const slot = shortName(name);
  const from = `host=${UPSTREAM[name]} user=replicator password=winter application_name=${slot} ${VERIFIED}`;
  const copy = [`${BIN}/pg_basebackup`, '-R', '-C', '-S', slot, '-c', 'fast', '-d', from];
  const create = [`${BIN}/initdb`, '-E', 'UTF8', '--no-locale', '-k', '--wal-segsize=1'];
  run(host, [...(name === PRIMARY ? create : copy), '--no-sync', '-D', DATA], AS);
}

function createBank(lab) {
  sql(lab, PRIMARY, "create role replicator replication login password 'winter'");
  sql(lab, PRIMARY, "create role teller login password 'coin'");
  sql(lab, PRIMARY, 'create database ledger owner teller');
  run(lab.host('tellers'), [`${BIN}/pgbench`, '-iq', login(PRIMARY, 'migrate')]);
  sql(lab, PRIMARY, `alter system set synchronous_standby_names = 'FIRST 1 (${shortName(SYNC)})'`);
  sql(lab, PRIMARY, 'select pg_reload_conf()');
}

function configure(host, more = '') {
  const settings = `cluster_name = 'ledger'
listen_addresses = '*'
unix_socket_directories = '/srv/pg'
hba_file = '/srv/pg_hba.conf'
max_connections = 60
shared_buffers = 48MB
checkpoint_timeout = 1min
ssl = on
ssl_cert_file = '${TLS.own}'
ssl_key_file = '/srv/pg/key.pem'
log_line_prefix = '%t [%p]: [%l-1] user=%u,db=%d,app=%a,client=%h '
log_timezone = UTC
log_connections = on
log_disconnections = on
log_lock_waits = on
log_recovery_conflict_waits = on
log_temp_files = 0
log_autovacuum_min_duration = 0
log_min_duration_statement = 500
${more}
`;
  writeFile(host, '/srv/postgresql.conf', settings);
}
