// Slony-I: an origin and two subscribers, each a PostgreSQL server with its slon; a cannery that books its batches.
import { crash, cutOff, cutPair, fillDisk, pause, planned, restartEach, smallDisk } from '../faults.mjs';
import { pidsOn, run, signal, writeFile } from '../network.mjs';

/** Nodes 1, 2 and 3 of the cluster; the first is the origin. */
const HOSTS = ['plant', 'sales', 'reports'];
const BIN = '/usr/lib/postgresql/15/bin';
const DATA = '/srv/pg/data';
const PASSWORD = 'herring';
const AS = { user: 'postgres', env: { HOME: '/srv', PGPASSWORD: PASSWORD } };
const LONG = { seconds: 45, after: 28 };
const POSTGRES = `listen_addresses = '*'
log_line_prefix = '%m [%p] %q%u@%d '
log_timezone = 'UTC'
shared_buffers = 16MB
`;
const SLON = `cluster_name='cannery'
conn_info='dbname=postgres'
tcp_keepalive_idle=5
tcp_keepalive_interval=3
tcp_keepalive_count=3
`;

export const system = {
  name: 'slony',
  packages: ['postgresql-15', 'postgresql-15-slony1-2', 'slony1-2-bin'],
  version: ['dpkg-query', '-W', 'slony1-2-bin'],
  logFormat:
    'slon: "time zone LEVEL message"; PostgreSQL stderr: "time zone [pid] user@database LEVEL: message"',
  async prepare(lab) {
    await lab.addHosts([...HOSTS, 'client'], { own: ['/srv', '/run'] });
    lab.shareNames();
    for (const host of HOSTS.map((name) => lab.host(name))) {
      lab.node(host.name, host, `${host.name}/slon.log`);
      await makeDatabase(lab, host);
    }
    const paths = HOSTS.flatMap((name, i) =>
      [1, 2, 3]
        .filter((id) => id !== i + 1)
        .map((id) => `store path (server=${i + 1}, client=${id}, conninfo='${conninfo(name)}')`),
    );
    slonik(lab, [
      "init cluster (id=1, comment='plant')",
      "store node (id=2, comment='sales', event node=1)",
      "store node (id=3, comment='reports', event node=1)",
      ...paths,
      "create set (id=1, origin=1, comment='batches')",
      "set add table (set id=1, origin=1, id=1, fully qualified name='public.batches')",
    ]);
  },
  async startHost(lab, host) {
    if (host.name === 'client') return;
    if (pidsOn(host, `${BIN}/postgres`).length === 0) {
      await startPostgres(lab, host);
      // Killed sessions are never reaped here, so that Slony would take their locks for held.
      sql(
        host,
        'delete from _cannery.sl_nodelock where nl_backendpid not in (select pid from pg_stat_activity)',
      );
    }
    if (pidsOn(host, 'slon.conf').length === 0)
      lab.start(host, ['slon', '-f', '/srv/slon.conf'], { ...AS, log: `${host.name}/slon.log` });
  },
  async ready(lab) {
    slonik(
      lab,
      [2, 3].map((id) => `subscribe set (id=1, provider=1, receiver=${id}, forward=yes)`),
    );
    await lab.sleep(10);
  },
  load(lab) {
    const insert = "insert into batches (label) select repeat('tin ', 40) from generate_series(1, 20)";
    const loop = `for i in $(seq 1 300); do timeout 3 ${BIN}/psql "${conninfo('plant')}" -qc "${insert}"; sleep 1; done`;
    lab.start(lab.host('client'), ['bash', '-c', loop], { ...AS, log: null });
  },
  scenarios: {
    'healthy-rolling-restart': restartEach(['reports', 'sales', 'plant'], { stop, settleSeconds: 18 }),
    'healthy-administration': planned(
      'a column added, a subscriber given another provider, a vacuum',
      async (lab) => {
        slonik(lab, [
          "execute script (sql='alter table public.batches add column note text;', event node=1)",
        ]);
        await lab.sleep(10);
        slonik(lab, ['resubscribe node (origin=1, provider=2, receiver=3)']);
        for (const name of HOSTS) sql(lab.host(name), 'vacuum analyze');
      },
    ),
    'origin-crash': crash('plant', LONG),
    'isolate-subscriber': cutOff('sales', { also: ['replication-lag'], ...LONG }),
    'subscriber-pause': pause('reports', { also: ['replication-lag'], ...LONG }),
    'cut-pair': cutPair('reports', 'plant', {
      also: ['network-partition', 'replication-lag'],
      culpritsAccepted: ['plant', 'reports'],
      ...LONG,
    }),
    'subscriber-disk-full': fillDisk('reports', '/srv/pg', { also: ['replication-lag'], ...LONG }),
    'password-changed': {
      fault:
        'password of the replication user changed on {culprits} and its sessions ended, later changed back',
      pattern: 'tls-auth-failure',
      pick: 'sales',
      ...LONG,
      inject: (_lab, [host]) => {
        sql(host, "alter role slony password 'mackerel'");
        sql(host, "select pg_terminate_backend(pid) from pg_stat_activity where usename = 'slony'");
      },
      heal: (_lab, [host]) => sql(host, `alter role slony password '${PASSWORD}'`),
    },
    'stray-row': {
      fault:
        'a row written by hand on the subscriber {culprits} under a key that the origin then uses, later deleted',
      pattern: 'state-divergence',
      also: ['replication-lag', 'concurrent-update-conflict', 'poison-message'],
      pick: 'sales',
      ...LONG,
      inject: (_lab, [host]) =>
        pastTriggers(host, "insert into batches select max(id) + 120, 'stray' from batches"),
      heal: (_lab, [host]) => pastTriggers(host, "delete from batches where label = 'stray'"),
    },
  },
};

const conninfo = (name) => `host=${name} dbname=postgres user=slony connect_timeout=5 tcp_user_timeout=15000`;
const sql = (host, text) => run(host, [`${BIN}/psql`, '-qc', text], AS);
const pastTriggers = (host, text) => sql(host, `set session_replication_role = replica; ${text}`);

function slonik(lab, commands) {
  const nodes = HOSTS.map((name, i) => `node ${i + 1} admin conninfo='${conninfo(name)}'`);
  const input = `${['cluster name=cannery', ...nodes, ...commands].join(';\n')};\n`;
  run(lab.host('client'), ['slonik'], { ...AS, input, seconds: 70 });
}

async function makeDatabase(lab, host) {
  smallDisk(host, '/srv/pg', '120m');
  writeFile(host, '/srv/slon.conf', SLON);
  run(host, ['install', '-d', '-o', 'postgres', '/run/postgresql']);
  run(host, [`${BIN}/initdb`, '-D', DATA, '-A', 'trust', '-N'], { ...AS, seconds: 60 });
  run(host, ['tee', '-a', `${DATA}/postgresql.conf`], { input: POSTGRES });
  run(host, ['tee', '-a', `${DATA}/pg_hba.conf`], { input: 'host all all samenet scram-sha-256\n' });
  await startPostgres(lab, host);
  sql(host, `create role slony superuser login password '${PASSWORD}'`);
  sql(host, 'create table batches (id serial primary key, label text)');
}

async function startPostgres(lab, host) {
  // Nothing reaps a killed server here, so that its lock files would seem to be in use.
  run(host, ['rm', '-f', `${DATA}/postmaster.pid`, '/run/postgresql/.s.PGSQL.5432.lock']);
  lab.start(host, [`${BIN}/postgres`, '-D', DATA], { ...AS, log: `${host.name}/postgresql.log` });
  await lab.sleep(1);
  await lab.until(`PostgreSQL on ${host.name}`, () => lab.ask(host, [`${BIN}/pg_isready`], AS));
}

async function stop(lab, host) {
  // To the watchdog alone, as an init script does: it ends its worker.
  run(host, ['sh', '-c', 'kill $(pgrep -ox slon)']);
  await lab.until(`slon on ${host.name} has stopped`, () => pidsOn(host, 'slon.conf').length === 0);
  signal(host, 'SIGINT', `${BIN}/postgres`);
  await lab.until(`${host.name} has stopped`, () => pidsOn(host, `${BIN}/postgres`).length === 0);
}
