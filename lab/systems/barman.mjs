// Barman: a backup server that receives the WAL of two PostgreSQL servers and takes their base backups in turn.
import { crash, crashLoop, cutOff, fillDisk, pause, planned, restartEach, smallDisk } from '../faults.mjs';
import { mountFile, pidsOn, run, signal } from '../network.mjs';
import { stopBy } from '../operations.mjs';

const SERVERS = ['orders', 'members'];
const BACKUP = 'backup';
const BIN = '/usr/lib/postgresql/15/bin';
const DATA = '/srv/pg/data';
const HOME = '/var/lib/barman';
const PASSWORD = 'cellar';
const POSTGRES = { user: 'postgres', env: { HOME: '/srv', LC_ALL: 'C.UTF-8' }, cwd: '/' };
const BARMAN = { user: 'barman', env: { HOME, LC_ALL: 'C.UTF-8' }, cwd: '/', log: null, seconds: 60 };
const TIMES = { before: 25, seconds: 35, after: 22 };
const BEHIND = { ...TIMES, also: ['replication-lag'] };
const SETTINGS = `listen_addresses = '*'
log_line_prefix = '%m [%p] %q%u@%d '
log_timezone = 'UTC'
shared_buffers = 16MB
max_wal_size = 64MB
archive_timeout = 10s
wal_sender_timeout = 15s
`;
const ACCESS = 'host all all samenet scram-sha-256\nhost replication all samenet scram-sha-256\n';
const SCHEMA = `create role barman superuser login password '${PASSWORD}';
create role streaming_barman replication login password '${PASSWORD}';
create table entries (id serial primary key, note text)`;
const stopServer = stopBy('SIGINT', `${BIN}/postgres`);

export const system = {
  name: 'barman',
  packages: ['barman', 'postgresql-15'],
  version: ['dpkg-query', '-W', 'barman'],
  logFormat:
    'Barman: "YYYY-MM-DD HH:MM:SS,mmm [pid] module LEVEL: message"; PostgreSQL: "time zone [pid] user@database LEVEL: message"',
  async prepare(lab) {
    await lab.addHosts([...SERVERS, BACKUP], {
      own: ['/srv', '/run', '/dev/shm', '/var/log/barman'],
      reaps: true,
    });
    lab.shareNames();
    for (const host of SERVERS.map(lab.host)) {
      lab.node(host.name, host, logOf(host));
      smallDisk(host, '/srv/pg', '200m');
      run(host, ['install', '-d', '-o', 'postgres', '/run/postgresql']);
      run(host, [`${BIN}/initdb`, '-D', DATA, '-A', 'trust', '-N', '--wal-segsize=1'], POSTGRES);
      run(host, ['tee', '-a', `${DATA}/postgresql.conf`], { input: SETTINGS });
      run(host, ['tee', '-a', `${DATA}/pg_hba.conf`], { input: ACCESS });
    }
    const backup = lab.host(BACKUP);
    smallDisk(backup, HOME, '300m');
    mountFile(backup, '/etc/barman.conf', settings());
    lab.node(BACKUP, backup, `${BACKUP}/barman.log`);
    lab.collect(backup, '/var/log/barman/barman.log', `${BACKUP}/barman.log`);
  },
  startHost(lab, host) {
    if (host.name !== BACKUP)
      lab.start(host, [`${BIN}/postgres`, '-D', DATA], { ...POSTGRES, log: logOf(host) });
    else if (host.isSetUp)
      lab.start(host, ['sh', '-c', 'for i in $(seq 80); do barman -q cron; sleep 5; done'], BARMAN);
  },
  async ready(lab) {
    await lab.sleep(1);
    for (const host of SERVERS.map(lab.host)) {
      await lab.until(`PostgreSQL on ${host.name}`, () => lab.ask(host, [`${BIN}/pg_isready`], POSTGRES));
      sql(host, SCHEMA);
    }
    lab.host(BACKUP).isSetUp = true;
    await lab.startHost(lab.host(BACKUP));
    for (const host of SERVERS.map(lab.host)) {
      await lab.until(`${host.name} streams`, () =>
        sql(host, 'table pg_stat_replication').includes('|streaming|'),
      );
      sql(host, insert(1));
    }
    for (const name of SERVERS) barman(lab, `switch-wal --force --archive ${name}`);
  },
  load(lab) {
    write(lab, { rows: 20, times: 150, everySeconds: 2 });
    const backup = 'test -e /srv/hold || barman -q backup --wait --wait-timeout 15 $name';
    const loop = `for i in $(seq 12); do for name in ${SERVERS.join(' ')}; do ${backup}; sleep 10; done; done`;
    lab.start(lab.host(BACKUP), ['sh', '-c', loop], BARMAN);
  },
  scenarios: {
    'healthy-rolling-restart': {
      ...restartEach([...SERVERS, BACKUP], { stop, settleSeconds: 12 }),
      before: 25,
    },
    'healthy-steady': planned('nothing is done', () => {}, { ...TIMES, seconds: 20 }),
    'healthy-busy': planned(
      'both databases take thirty times as many rows for half a minute',
      (lab) => write(lab, { rows: 300, times: 30, everySeconds: 1 }),
      { ...TIMES, after: 12 },
    ),
    'healthy-restore-test': planned(
      'the servers are checked, and the latest backup of orders is restored to a spare folder',
      async (lab) => {
        for (const command of ['check all', 'list-backups all', 'recover orders latest /srv/restored']) {
          barman(lab, command);
          await lab.sleep(4);
        }
      },
      { before: 28 },
    ),
    'database-crash': crash('orders', { ...TIMES, match: 'postgres' }),
    'database-pause': pause('members', TIMES),
    'receiver-pause': pause(BACKUP, { ...BEHIND, match: 'pg_receivewal' }),
    'isolate-database': cutOff('members', BEHIND),
    'isolate-backup': cutOff(BACKUP, BEHIND),
    'crash-loop': crashLoop('members', {
      before: 25,
      after: 22,
      times: 6,
      everySeconds: 5,
      match: 'postgres',
      spoil: (_lab, host) =>
        run(host, ['tee', '-a', `${DATA}/postgresql.conf`], { input: 'work_mem = 8M\n' }),
      mend: (_lab, host) => run(host, ['sed', '-i', '$d', `${DATA}/postgresql.conf`], POSTGRES),
    }),
    'disk-full': fillDisk(BACKUP, HOME, BEHIND),
    'wrong-password': {
      fault:
        'the password of streaming_barman changed on {culprits} and its sessions ended, later changed back',
      pattern: 'tls-auth-failure',
      pick: 'orders',
      culpritsAccepted: ['orders', BACKUP],
      ...BEHIND,
      inject: (_lab, [host]) => {
        sql(host, "alter role streaming_barman password 'attic'");
        sql(host, 'select pg_terminate_backend(pid) from pg_stat_replication');
      },
      heal: (_lab, [host]) => sql(host, `alter role streaming_barman password '${PASSWORD}'`),
    },
  },
};

const logOf = (host) => `${host.name}/postgresql-15-main.log`;
const sql = (host, text) => run(host, [`${BIN}/psql`, '-Atc', text], POSTGRES);
const barman = (lab, command) => run(lab.host(BACKUP), ['sh', '-c', `cd / && barman ${command}`], BARMAN);
const insert = (rows) =>
  `insert into entries (note) select repeat('word ', 100) from generate_series(1, ${rows})`;

function write(lab, { rows, times, everySeconds }) {
  const loop = `for i in $(seq ${times}); do ${BIN}/psql -c "${insert(rows)}"; sleep ${everySeconds}; done`;
  // Read from the environment, so that what is done to PostgreSQL's processes leaves the loop alone.
  const env = { ...POSTGRES.env, LOOP: loop };
  for (const name of SERVERS)
    lab.start(lab.host(name), ['sh', '-c', 'eval "$LOOP"'], { ...POSTGRES, env, log: null });
}

/** No backup is begun from shortly before the stop until shortly after the start. */
async function stop(lab, host) {
  const backup = lab.host(BACKUP);
  run(backup, ['touch', '/srv/hold']);
  await lab.until('no backup runs', () => pidsOn(backup, 'bin/barman -q backup').length === 0);
  if (host === backup) {
    signal(backup, 'SIGTERM', 'barman -q cron; sleep');
    await lab.sleep(2);
    for (const name of SERVERS) barman(lab, `receive-wal --stop ${name}`);
  } else await stopServer(lab, host);
  lab.start(backup, ['sh', '-c', 'sleep 9; rm /srv/hold'], { log: null });
}

function settings() {
  const servers = SERVERS.map(
    (name) => `[${name}]
description = The database of ${name}
conninfo = host=${name} user=barman password=${PASSWORD} dbname=postgres connect_timeout=4
streaming_conninfo = host=${name} user=streaming_barman password=${PASSWORD} connect_timeout=4
backup_method = postgres
streaming_archiver = on
slot_name = barman
create_slot = auto
`,
  );
  return `[barman]
barman_user = barman
barman_home = ${HOME}
log_file = /var/log/barman/barman.log
log_level = INFO
path_prefix = ${BIN}
immediate_checkpoint = true
check_timeout = 15
retention_policy = REDUNDANCY 2
${servers.join('')}`;
}
