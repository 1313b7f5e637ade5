// pglogical: a PostgreSQL provider and two subscribers; the desk of a tool library that books its loans.
import { readFileSync } from 'node:fs';
import {
  crash,
  crashLoop,
  cutOff,
  cutPair,
  fillDisk,
  flap,
  pause,
  planned,
  restartEach,
  smallDisk,
} from '../faults.mjs';
import { run, writeFile } from '../network.mjs';
import { stopBy } from '../operations.mjs';
import { repeat } from '../rare-faults.mjs';

const SUBSCRIBERS = ['pg2', 'pg3'];
const SERVERS = ['pg1', ...SUBSCRIBERS];
const BIN = '/usr/lib/postgresql/15/bin';
const DATA = '/srv/pg/data';
const PASSWORD = 'chisel';
const AS = { user: 'postgres', env: { HOME: '/srv', PGPASSWORD: PASSWORD } };
const LONG = { seconds: 35, after: 22 };
const BEHIND = { also: ['replication-lag'], ...LONG };
const SETTINGS = `listen_addresses = '*'
log_line_prefix = '%m [%p] %q%u@%d '
log_timezone = 'UTC'
shared_buffers = 16MB
shared_preload_libraries = 'pglogical'
wal_level = logical
track_commit_timestamp = on
wal_sender_timeout = 12s
`;
const SCHEMA = `create role replicator superuser login password '${PASSWORD}';
create role desk login password '${PASSWORD}' in role pg_read_all_data, pg_write_all_data;
create table loans (id serial primary key, note text); create extension pglogical`;

export const system = {
  name: 'pglogical',
  packages: ['postgresql-15', 'postgresql-15-pglogical', 'python3-psycopg2'],
  version: ['dpkg-query', '-W', 'postgresql-15-pglogical'],
  logFormat: 'PostgreSQL stderr: "time zone [pid] user@database LEVEL: message"; desk: Python logging',
  async prepare(lab) {
    await lab.addHosts([...SERVERS, 'desk'], { own: ['/srv', '/run', '/dev/shm'], reaps: true });
    lab.shareNames();
    for (const host of lab.hosts()) lab.node(host.name, host);
    writeFile(
      lab.host('desk'),
      '/srv/loans.py',
      readFileSync(new URL('../services/loans.py', import.meta.url)),
    );
    for (const host of SERVERS.map(lab.host)) {
      smallDisk(host, '/srv/pg', '120m');
      run(host, ['install', '-d', '-o', 'postgres', '/run/postgresql']);
      run(host, [`${BIN}/initdb`, '-D', DATA, '-A', 'trust', '-N', '--wal-segsize=1'], {
        ...AS,
        seconds: 60,
      });
      run(host, ['tee', '-a', `${DATA}/postgresql.conf`], { input: SETTINGS });
      run(host, ['tee', '-a', `${DATA}/pg_hba.conf`], { input: 'host all all samenet scram-sha-256\n' });
    }
  },
  startHost(lab, host) {
    if (SERVERS.includes(host.name)) lab.start(host, [`${BIN}/postgres`, '-D', DATA], AS);
  },
  async ready(lab) {
    for (const host of SERVERS.map(lab.host)) {
      await lab.sleep(1);
      await lab.until(`PostgreSQL on ${host.name}`, () => lab.ask(host, [`${BIN}/pg_isready`], AS));
      sql(host, SCHEMA);
      sql(host, `select pglogical.create_node('${host.name}', '${dsn(host.name)}')`);
    }
    // Newer releases trust only the output plugins that are named; older ones do not know the setting.
    const trust = 'alter system set output_plugin_libraries = pgoutput, pglogical_output';
    lab.ask(lab.host('pg1'), [`${BIN}/psql`, '-c', trust, '-c', 'select pg_reload_conf()'], AS);
    sql(lab.host('pg1'), "select pglogical.replication_set_add_table('default', 'loans')");
    for (const host of SUBSCRIBERS.map(lab.host)) {
      sql(host, `select pglogical.create_subscription('to_${host.name}', '${dsn('pg1')}')`);
      await lab.until(`${host.name} follows`, () => follows(host));
    }
  },
  load: (lab) => lab.start(lab.host('desk'), ['/usr/bin/python3', '/srv/loans.py', ...SERVERS], AS),
  scenarios: {
    'healthy-rolling-restart': restartEach(SERVERS.toReversed(), {
      stop: stopBy('SIGINT', `${BIN}/postgres`),
      settleSeconds: 12,
    }),
    'healthy-administration': planned(
      'a column added on all, an import, a subscription disabled for 8 s',
      async (lab) => {
        sql(
          lab.host('pg1'),
          "select pglogical.replicate_ddl_command('alter table public.loans add due date')",
        );
        sql(lab.host('pg1'), "insert into loans (note) select 'saw' from generate_series(1, 20000)");
        await lab.sleep(10);
        sql(lab.host('pg3'), "select pglogical.alter_subscription_disable('to_pg3')");
        await lab.sleep(8);
        sql(lab.host('pg3'), "select pglogical.alter_subscription_enable('to_pg3')");
      },
    ),
    'provider-crash': woken(crash('pg1', LONG)),
    'isolate-subscriber': woken(cutOff('pg3', BEHIND)),
    'subscriber-pause': pause('pg2', BEHIND),
    'cut-pair': woken(
      cutPair('pg2', 'pg1', {
        also: ['network-partition', 'replication-lag'],
        culpritsAccepted: ['pg1', 'pg2'],
        ...LONG,
      }),
    ),
    flapping: flap('pg2', { times: 3, downSeconds: 13, upSeconds: 15 }),
    'disk-full': woken(fillDisk('pg3', '/srv/pg', BEHIND)),
    'crash-loop': crashLoop('pg3', {
      everySeconds: 5,
      after: 22,
      spoil: (_lab, host) =>
        run(host, [
          'sh',
          '-c',
          `cp ${DATA}/global/pg_control /srv && seq 9 | dd of=${DATA}/global/pg_control bs=1 seek=40 conv=notrunc`,
        ]),
      mend: (_lab, host) => run(host, ['cp', '/srv/pg_control', `${DATA}/global`]),
    }),
    'password-changed': woken({
      fault:
        'password of the replication user changed on {culprits} and its sessions ended, later changed back',
      pattern: 'tls-auth-failure',
      pick: 'pg1',
      culpritsAccepted: SERVERS,
      ...BEHIND,
      inject: (_lab, [host]) => {
        sql(host, "alter role replicator password 'mallet'");
        sql(host, "select pg_terminate_backend(pid) from pg_stat_activity where usename = 'replicator'");
      },
      heal: (_lab, [host]) => sql(host, `alter role replicator password '${PASSWORD}'`),
    }),
    'rows-differ': {
      fault:
        'the first loans deleted on {culprits} alone; then they are changed on the provider; it is not mended',
      pattern: 'state-divergence',
      pick: 'pg2',
      seconds: 25,
      after: 1,
      inject: (lab, [host]) => {
        sql(host, 'delete from loans where id <= 12');
        const update = `psql -U postgres -c "update loans set note = 'returned' where id = $i"`;
        repeat(lab, lab.host('pg1'), update, { seconds: 24, apartSeconds: 2 });
      },
      heal: () => {},
    },
    'schema-behind': woken({
      fault: 'a migration adds a column on all but {culprits}, where it is added later',
      pattern: 'version-skew',
      pick: 'pg3',
      ...BEHIND,
      inject: (lab) => {
        for (const name of ['pg2', 'pg1']) sql(lab.host(name), 'alter table loans add due date');
      },
      heal: (_lab, [host]) => sql(host, 'alter table loans add due date'),
    }),
    'table-locked': {
      fault: 'a report on {culprits} locks the table against writes for 35 s: nothing is applied',
      pattern: 'replication-lag',
      also: ['stale-read'],
      pick: 'pg2',
      ...LONG,
      inject: (lab, [host]) => {
        const report = 'begin; lock loans in share mode; select pg_sleep(35); commit';
        lab.start(host, [`${BIN}/psql`, '-c', report], { ...AS, log: null });
      },
      heal: () => {},
    },
  },
};

/** After a failed attempt pglogical waits three minutes: so the operator enables anew what is down. */
function woken(scenario) {
  const heal = async (lab, hosts) => {
    await scenario.heal(lab, hosts);
    await lab.sleep(4);
    for (const host of SUBSCRIBERS.map(lab.host))
      if (!follows(host)) sql(host, `select pglogical.alter_subscription_enable('to_${host.name}', true)`);
  };
  return { ...scenario, heal };
}

const sql = (host, text) => run(host, [`${BIN}/psql`, '-qtc', text], AS);
const follows = (host) => sql(host, 'select pglogical.show_subscription_status()').includes('replicating');
const dsn = (name) =>
  `host=${name} dbname=postgres user=replicator connect_timeout=5 keepalives_idle=5 keepalives_interval=2 tcp_user_timeout=12000`;
