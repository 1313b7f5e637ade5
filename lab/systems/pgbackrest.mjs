// pgBackRest over TLS: a repository host, a primary, a standby that streams and gives the backups, one fed by the archive.
import { certify, TLS } from '../certificates.mjs';
import { runErrands } from '../errands.mjs';
import { crash, cutOff, cutPair, fillDisk, pause, planned, restartEach, smallDisk } from '../faults.mjs';
import { pidsOn, run, signal, writeFile } from '../network.mjs';
import { stopBy, terminate } from '../operations.mjs';
import { listening, PASSWORD, preparePostgres, startPostgres } from '../services/sites/site.mjs';

const DATABASES = ['pg1', 'pg2', 'pg3'];
const BIN = '/usr/lib/postgresql/15/bin';
const DATA = '/srv/disk/data';
const REPOSITORY = '/srv/disk/repo';
const POSTGRES = { user: 'postgres', cwd: '/', seconds: 90 };
const TIMES = { before: 18, seconds: 30, after: 16 };
const BEHIND = { ...TIMES, also: ['replication-lag'] };
const SETTINGS = `archive_mode = on
archive_command = 'pgbackrest --stanza=main archive-push %p'
archive_timeout = 5s
max_wal_size = 64MB
wal_sender_timeout = 15s
wal_receiver_timeout = 15s
`;
const TABLES = 'create table readings (id serial primary key, meter int, at timestamptz default now());';
const stopServer = stopBy('SIGTERM', 'pgbackrest server');

export const system = {
  name: 'pgbackrest',
  packages: ['pgbackrest', 'postgresql-15', 'openssl'],
  version: ['pgbackrest', 'version'],
  logFormat:
    'pgBackRest: "YYYY-MM-DD HH:MM:SS.mmm P00 LEVEL: message", a file a command, and within PostgreSQL\'s stderr: "time zone [pid] user@database LEVEL: message"',
  async prepare(lab) {
    const own = ['/srv', '/etc/pgbackrest', '/var/log/pgbackrest', '/dev/shm'];
    await lab.addHosts(['repo', ...DATABASES], { own, reaps: true });
    certify(lab);
    for (const host of lab.hosts()) {
      run(host, ['sh', '-c', `chown -R postgres /srv/tls && chmod 600 ${TLS.key}`]);
      writeFile(host, '/etc/pgbackrest/pgbackrest.conf', settings(host));
      lab.node(host.name, host, host.name);
      lab.collect(host, '/var/log/pgbackrest', host.name);
      if (host.name === 'pg1') preparePostgres(host, SETTINGS);
      else smallDisk(host, '/srv/disk', '600m');
    }
    const primary = lab.host('pg1');
    run(primary, ['mount', '-o', 'remount,size=600m', '/srv/disk']);
    run(primary, ['tee', '-a', `${DATA}/pg_hba.conf`], { input: 'host replication all samenet trust\n' });
    await lab.addHosts(['client']);
    lab.node('client', lab.host('client'));
    lab.shareNames();
  },
  async startHost(lab, host) {
    if (host.name === 'client') return;
    await startServer(lab, host);
    if (host.name === 'pg1' || host.hasTables) await startDatabase(lab, host);
  },
  async ready(lab) {
    backrest(lab.host('repo'), 'stanza-create');
    backrest(lab.host('repo'), 'backup', '--type=full');
    for (const host of ['pg2', 'pg3'].map(lab.host)) {
      const streams = host.name === 'pg2' ? ['--recovery-option=primary_conninfo=host=pg1'] : [];
      backrest(host, 'restore', '--type=standby', ...streams);
      host.hasTables = true;
      await startDatabase(lab, host);
    }
    writeFile(lab.host('repo'), '/etc/pgbackrest/pgbackrest.conf', settings(lab.host('repo'), true));
  },
  load(lab) {
    const psql = (name, text) =>
      `${BIN}/psql 'host=${name} user=meters password=${PASSWORD} connect_timeout=4' -c "${text}"`;
    runErrands(lab, lab.host('client'), {
      'store readings': psql('pg1', 'insert into readings (meter) select generate_series(1, 40)'),
      'show latest': psql('pg2', 'select max(at) from readings'),
      report: `${psql('pg3', 'select count(*) from readings')} && sleep 2`,
    });
    const backup = 'test -e /srv/hold || pgbackrest --stanza=main --type=incr backup &';
    const env = { LOOP: `for i in $(seq 30); do ${backup} sleep 15; done` };
    lab.start(lab.host('repo'), ['sh', '-c', 'eval "$LOOP"'], { ...POSTGRES, env, log: null });
  },
  scenarios: {
    'healthy-rolling-restart': { ...restartEach(['pg3', 'pg2', 'repo'], { stop }), before: 18 },
    'healthy-steady': planned('nothing is done', () => {}, { ...TIMES, seconds: 15 }),
    'repository-killed': crash('repo', { ...BEHIND, match: 'pgbackrest server' }),
    'primary-killed': crash('pg1', TIMES),
    'standby-pause': pause('pg2', BEHIND),
    'standby-cut-off': cutOff('pg3', BEHIND),
    'archive-link-cut': cutPair('pg1', 'repo', {
      ...TIMES,
      also: ['network-partition', 'replication-lag'],
      culpritsAccepted: ['pg1', 'repo'],
    }),
    'disk-full': fillDisk('repo', '/srv/disk', BEHIND),
    'certificate-expired': {
      fault: 'the certificate of pgBackRest on {culprits} is an expired one, later a good one again',
      pattern: 'tls-auth-failure',
      pick: 'pg1',
      ...TIMES,
      also: ['certificate-rotation', 'replication-lag'],
      inject: (lab, [host]) => present(lab, host, `cp ${TLS.own} /srv/good.pem; cp ${TLS.expired}`),
      heal: (lab, [host]) => present(lab, host, 'cp /srv/good.pem'),
    },
    'archive-info-damaged': {
      fault: 'bytes of archive.info and of its copy on {culprits} overwritten, later both put back',
      pattern: 'data-corruption',
      pick: 'repo',
      ...BEHIND,
      inject: (_lab, [host]) =>
        inArchive(host, "sed -i.good 's/db-id=1/db-id=7/' archive.info archive.info.copy"),
      heal: (_lab, [host]) => inArchive(host, 'for f in *.good; do mv $f $(basename $f .good); done'),
    },
    'backup-hangs': {
      fault: 'SIGSTOP to a backup on {culprits} that holds the lock of the stanza, later it is killed',
      pattern: 'process-pause',
      also: ['zombie-process', 'orphaned-task'],
      pick: 'repo',
      ...TIMES,
      seconds: 40,
      leadUp: async (lab, [host]) => {
        await lab.until('no backup runs', () => pidsOn(host, 'incr backup').length === 0);
        await lab.until('a backup runs', () => pidsOn(host, 'incr backup').length > 0);
      },
      inject: (_lab, [host]) => signal(host, 'SIGSTOP', 'incr backup'),
      heal: (_lab, [host]) => signal(host, 'SIGKILL', 'incr backup'),
    },
  },
};

const backrest = (host, ...words) => run(host, ['pgbackrest', '--stanza=main', ...words], POSTGRES);
const inArchive = (host, command) =>
  run(host, ['sh', '-c', `cd ${REPOSITORY}/archive/main && ${command}`], POSTGRES);

function startServer(lab, host) {
  lab.start(host, ['pgbackrest', 'server'], { ...POSTGRES, log: `${host.name}/server.log` });
  return listening(lab, host, 8432);
}

/** As the database of a site, but on any host and with its log in that host's folder. */
function startDatabase(lab, host) {
  const start = (_host, argv) => lab.start(host, argv, { ...POSTGRES, log: `${host.name}/postgresql.log` });
  return startPostgres({ ...lab, start, host: () => host }, host, 'meters', TABLES);
}

async function present(lab, host, copy) {
  run(host, ['sh', '-c', `${copy} ${TLS.own}`], POSTGRES);
  await stopServer(lab, host);
  await startServer(lab, host);
}

/** No backup is begun from shortly before the stop until shortly after the start. */
async function stop(lab, host) {
  const repo = lab.host('repo');
  run(repo, ['touch', '/srv/hold']);
  await lab.until('no backup runs', () => pidsOn(repo, 'incr backup').length === 0);
  if (host === repo) await stopServer(lab, host);
  else {
    run(host, [`${BIN}/pg_ctl`, '-D', DATA, 'stop'], POSTGRES);
    await terminate(lab, host);
  }
  lab.start(repo, ['sh', '-c', 'sleep 7; rm /srv/hold'], { log: null });
}

function settings(host, withStandby = false) {
  const files = (key) =>
    `${key}-cert-file=${TLS.own}\n${key}-key-file=${TLS.key}\n${key}-ca-file=${TLS.authority}`;
  const remote = (key, name) => `${key}-host=${name}\n${key}-host-type=tls\n${files(`${key}-host`)}`;
  const local = (key) => `${key}-path=${DATA}\n${key}-socket-path=/srv`;
  const sources = withStandby ? ['pg1', 'pg2'] : ['pg1'];
  const ofRepository = `repo1-path=${REPOSITORY}
repo1-retention-full=2
repo1-bundle=y
start-fast=y
backup-standby=${withStandby ? 'y' : 'n'}
${DATABASES.map((name) => `tls-server-auth=${name}=main`).join('\n')}
[main]
${sources.map((name) => `${remote(name, name)}\n${local(name)}`).join('\n')}`;
  const ofDatabase = `${remote('repo1', 'repo')}\ntls-server-auth=repo=main\n[main]\n${local('pg1')}`;
  return `[global]
log-level-console=info
lock-path=/srv/lock
spool-path=/srv/spool
compress-type=lz4
io-timeout=10
db-timeout=20
protocol-timeout=25
archive-timeout=15
tls-server-address=*
${files('tls-server')}
${host.name === 'repo' ? ofRepository : ofDatabase}
`;
}
