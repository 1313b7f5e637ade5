// MariaDB Galera as another team runs it: two servers in each of two data centres and an arbitrator in a third, by
// name and over TLS, with longer timeouts, binary logs, mariabackup and error logs in files; a clinic writes to all.
import { execFileSync } from 'node:child_process';
import { certify, TLS } from '../certificates.mjs';
import { crash, cutOff, fillDisk, pause, planned, restartEach, smallDisk } from '../faults.mjs';
import { run, signal, writeFile } from '../network.mjs';
import { once } from '../once.mjs';
import { terminate } from '../operations.mjs';

const SERVERS = ['pdb-dc1-a', 'pdb-dc1-b', 'pdb-dc2-a', 'pdb-dc2-b'];
const ARBITRATOR = 'parb-dc3';
const MEMBERS = [...SERVERS, ARBITRATOR];
const ADDRESS = `gcomm://${MEMBERS.map((name) => `${name}:14567`).join(',')}`;
const DEFAULTS = '--defaults-file=/srv/my.cnf';
const LOG = '/srv/log/error.log';
const TIMES = { before: 20, seconds: 25, after: 16 };
const SCHEMA = `create user app identified by 'stethoscope'; grant all on clinic.* to app;
create user mysql@localhost identified via unix_socket; grant all on *.* to mysql@localhost;
create database clinic; use clinic;
create table visits (id bigint auto_increment primary key, note text);
create table wards (id int primary key, beds int); insert into wards select seq, 0 from seq_1_to_9`;

export const system = {
  name: 'galera-b',
  packages: ['mariadb-server', 'mariadb-backup', 'galera-4', 'galera-arbitrator-4', 'socat', 'openssl'],
  version: ['mariadbd', '--version'],
  logFormat:
    'MariaDB: "YYYY-MM-DD HH:MM:SS thread [Level] message"; garbd: "YYYY-MM-DD HH:MM:SS.mmm LEVEL: message"',
  async prepare(lab) {
    await lab.addHosts([...MEMBERS, 'clinic'], { own: ['/srv'], reaps: true });
    lab.shareNames();
    certify(lab);
    for (const host of MEMBERS.map(lab.host)) {
      lab.node(host.name, host, `${host.name}.err`);
      lab.collect(host, LOG, `${host.name}.err`);
      run(host, ['mkdir', '/srv/log', '/srv/binlog'], { user: 'mysql' });
      if (lab.scenario.disk) smallDisk(host, '/srv/binlog', lab.scenario.disk);
    }
    for (const host of SERVERS.map(lab.host)) {
      configure(host);
      await once('galera-b', '/usr/lib/galera', `${host.dir}/srv/data`, (to) => backUpNew(lab, host, to));
    }
  },
  async startHost(lab, host) {
    if (host.name === ARBITRATOR) {
      const options = ['-g', 'clinic_prod', '-n', host.name, '-a', ADDRESS, '-o', groupOptions(host)];
      lab.start(host, ['garbd', ...options, '-l', LOG], { log: null, user: 'mysql' });
    } else if (SERVERS.includes(host.name)) {
      startServer(lab, host, lab.formed ? [] : ['--wsrep-new-cluster']);
      if (!lab.complete) await synced(lab, host);
      lab.formed = true;
    }
  },
  async ready(lab) {
    lab.complete = await lab.until(
      'all members',
      () => status(lab, lab.host(SERVERS[0]), 'cluster_size') === '5',
    );
  },
  load(lab) {
    for (const [i, name] of SERVERS.entries()) {
      const sql = `insert into visits (note) values (repeat('n', 2000)); update wards set beds = beds + 1 where id = ${i + 1};`;
      startSession(lab, name, sql, 0.5);
    }
  },
  scenarios: {
    'healthy-rolling-restart': { ...restartEach(SERVERS.slice(0, 3), { settleSeconds: 9 }), before: 20 },
    'healthy-steady': planned('a steady load', () => {}, { ...TIMES, seconds: 20 }),
    'isolate-node': cutOff('pdb-dc1-b', { ...TIMES, seconds: 28, after: 20 }),
    'node-crash': crash('pdb-dc2-a', { ...TIMES, after: 35 }),
    'process-pause': pause('pdb-dc1-a', { ...TIMES, after: 20 }),
    'majority-lost': cutOff(['pdb-dc2-a', 'pdb-dc2-b', ARBITRATOR], {
      ...TIMES,
      seconds: 28,
      after: 20,
      pattern: 'quorum-loss',
      also: ['network-partition'],
    }),
    'expired-certificate': {
      ...TIMES,
      after: 25,
      fault: '{culprits} restarted with an expired certificate for the group, later with a good one',
      pattern: 'tls-auth-failure',
      also: ['certificate-rotation'],
      pick: 'pdb-dc2-b',
      inject: (lab, [host]) => restartWith(lab, host, TLS.expired),
      heal: (lab, [host]) => restartWith(lab, host, TLS.own),
    },
    'binlog-disk-full': fillDisk('pdb-dc1-b', '/srv/binlog', { ...TIMES, after: 40, disk: '16m' }),
    'conflicting-updates': {
      ...TIMES,
      fault: 'transactions at {culprits} update the same row at the same time, again and again',
      pattern: 'concurrent-update-conflict',
      pick: ['pdb-dc1-a', 'pdb-dc2-b'],
      inject: (lab, hosts) => {
        const sql =
          'begin; update wards set beds = beds + 1 where id = 9; do sleep(0.3 + rand() / 2); commit;';
        for (const host of hosts) startSession(lab, host.name, sql, 1);
      },
      heal: (lab) => signal(lab.host('clinic'), 'SIGTERM', 'id = 9'),
    },
    'diverged-node': {
      ...TIMES,
      after: 35,
      fault:
        'a row deleted on {culprits} alone, which others then update; later it is restarted and copies all',
      pattern: 'state-divergence',
      pick: 'pdb-dc2-b',
      inject: (lab, [host]) => query(lab, host, 'set wsrep_on = off; delete from clinic.wards where id = 1'),
      heal: (lab, [host]) => restartWith(lab, host, TLS.own),
    },
    'second-bootstrap': {
      ...TIMES,
      after: 1,
      fault:
        '{culprits} cut off and then bootstrapped as a primary component of its own; both sides take writes; it is not mended',
      pattern: 'split-brain',
      also: ['network-partition', 'state-divergence'],
      pick: 'pdb-dc2-b',
      inject: async (lab, [host]) => {
        cutOff().inject(lab, [host]);
        await lab.until('no quorum', () => status(lab, host, 'cluster_status') === 'non-Primary');
        await lab.sleep(3);
        query(lab, host, "set global wsrep_provider_options = 'pc.bootstrap=yes'");
        const insert = "insert into clinic.visits (note) values ('walk-in')";
        for (const one of [host, lab.host(SERVERS[0])])
          await lab.until(`a write on ${one.name}`, () => query(lab, one, insert) !== undefined);
      },
      heal: () => {},
    },
  },
};

const query = (lab, host, sql) => lab.ask(host, ['mariadb', DEFAULTS, '-N', '-e', sql]);
const status = (lab, host, name) => query(lab, host, `show status like 'wsrep_${name}'`)?.split('\t')[1];
const synced = (lab, host) =>
  lab.until(`${host.name} is synced`, () => status(lab, host, 'local_state_comment') === 'Synced', 60);

function startServer(lab, host, options) {
  lab.start(host, ['mariadbd', DEFAULTS, ...options], { log: null, user: 'mysql' });
}

/** A connection of the clinic that sends `sql` again and again, and is made anew when it breaks. */
function startSession(lab, name, sql, everySeconds) {
  const client = `mariadb --no-defaults -f --connect-timeout=3 -h ${name} -P 13306 -uapp -pstethoscope clinic`;
  const loop = `for i in $(seq 600); do echo "${sql}"; sleep ${everySeconds}; done | ${client}`;
  lab.start(lab.host('clinic'), ['bash', '-c', loop], { log: null });
}

/** Puts into `folder` the files of a new cluster with the schema: all servers begin from this cold backup. */
async function backUpNew(lab, host, folder) {
  run(host, ['mariadb-install-db', DEFAULTS, '--skip-test-db'], { seconds: 60, user: 'mysql' });
  startServer(lab, host, ['--wsrep-new-cluster']);
  await synced(lab, host);
  query(lab, host, SCHEMA);
  await terminate(lab, host);
  execFileSync('cp', ['-a', `${host.dir}/srv/data/.`, folder]);
  run(host, ['sh', '-c', `rm -r ${LOG} /srv/binlog/* /srv/data ${folder}/galera.cache`]);
}

async function restartWith(lab, host, certificate) {
  await terminate(lab, host).catch(() => signal(host, 'SIGKILL'));
  configure(host, certificate);
  await lab.startHost(host);
}

function groupOptions(host, certificate = TLS.own) {
  return [
    'gmcast.listen_addr=ssl://0.0.0.0:14567',
    'base_port=14567',
    `gmcast.segment=${host.name.match(/dc(\d)/)[1]}`,
    'evs.keepalive_period=PT2S',
    'evs.suspect_timeout=PT10S',
    'evs.inactive_timeout=PT20S',
    'evs.install_timeout=PT15S',
    'socket.ssl=yes',
    `socket.ssl_cert=${certificate}`,
    `socket.ssl_key=${TLS.key}`,
    `socket.ssl_ca=${TLS.authority}`,
  ].join(';');
}

function configure(host, certificate) {
  const settings = `[client]
socket = /srv/mysqld.sock
[mysqld]
datadir = /srv/data
socket = /srv/mysqld.sock
pid_file = /srv/mysqld.pid
port = 13306
server_id = ${101 + SERVERS.indexOf(host.name)}
log_error = ${LOG}
log_bin = /srv/binlog/clinic-bin
log_slave_updates = ON
binlog_format = ROW
innodb_autoinc_lock_mode = 2
innodb_buffer_pool_size = 48M
innodb_log_file_size = 8M
innodb_flush_log_at_trx_commit = 2
wsrep_on = ON
wsrep_provider = /usr/lib/galera/libgalera_smm.so
wsrep_provider_options = "${groupOptions(host, certificate)};gcache.size=24M;cert.log_conflicts=yes"
wsrep_cluster_name = clinic_prod
wsrep_cluster_address = ${ADDRESS}
wsrep_node_address = ${host.name}:14567
wsrep_slave_threads = 4
wsrep_log_conflicts = ON
wsrep_sst_method = mariabackup
wsrep_sst_auth = mysql:
`;
  writeFile(host, '/srv/my.cnf', settings);
}
