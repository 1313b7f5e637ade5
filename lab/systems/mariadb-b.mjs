// MariaDB as another team runs it: two primaries that follow each other (one takes the writes), a replica behind
// each, by file and position, by address and over TLS, with default timeouts and deadlocks in the error log.
import { fileURLToPath } from 'node:url';
import { certify, TLS } from '../certificates.mjs';
import { crash, cutOff, fillDisk, memoryOf, planned, restartEach, smallDisk } from '../faults.mjs';
import { run, signal, writeFile } from '../network.mjs';
import { terminate } from '../operations.mjs';
import { install } from './mariadb.mjs';

/** Each server and the one that it follows. */
const SOURCES = { hekla: 'katla', katla: 'hekla', askja: 'hekla', krafla: 'katla' };
const HOSTS = Object.keys(SOURCES);
const FREIGHT = ['/usr/bin/python3', fileURLToPath(new URL('../services/freight.py', import.meta.url))];
const LOG = '/var/log/mysql/error.log';
const TIMES = { before: 22, seconds: 30, after: 16 };

export const system = {
  name: 'mariadb-b',
  packages: ['mariadb-server', 'mariadb-client', 'python3-pymysql', 'openssl'],
  version: ['mariadbd', '--version'],
  logFormat: 'MariaDB error log: "YYYY-MM-DD HH:MM:SS thread [Level] message", with reports of deadlocks',
  async prepare(lab) {
    await lab.addHosts(['app-01', ...HOSTS], { own: ['/srv', '/var/log/mysql'] });
    lab.shareNames();
    certify(lab);
    const application = lab.host('app-01');
    install(application);
    for (const host of HOSTS.map(lab.host)) {
      lab.node(host.name, host, `${host.name}.err`);
      lab.collect(host, LOG, `${host.name}.err`);
      run(host, ['cp', '-a', `${application.dir}/srv/db`, '/srv/db']);
      smallDisk(host, '/srv/binlog', '32m');
      configure(host, TLS.own);
    }
  },
  startHost(lab, host) {
    if (HOSTS.includes(host.name))
      lab.start(host, ['mariadbd', '--defaults-file=/srv/my.cnf'], { log: null, user: 'mysql' });
  },
  async ready(lab) {
    for (const name of HOSTS) await lab.until(name, () => sql(lab, name, `${USERS}; select 1`));
    for (const [name, source] of Object.entries(SOURCES))
      sql(lab, name, `change master to master_host='${lab.host(source).ip}', ${LINK}; start slave`);
    sql(lab, 'hekla', TABLES);
    for (const name of HOSTS)
      await lab.until(
        `${name} follows`,
        () => sql(lab, name, 'select count(*) from freight.accounts') === '20',
      );
  },
  load(lab) {
    startFreight(lab, 'book', 'hekla');
    startFreight(lab, 'book', 'hekla');
  },
  scenarios: {
    'healthy-rolling-restart': {
      ...restartEach(['krafla', 'askja', 'katla'], { stop: terminate, settleSeconds: 10 }),
      before: TIMES.before,
      after: 65,
    },
    'healthy-steady': planned(
      'a steady load, and binary logs rotated',
      (lab) => sql(lab, 'hekla', 'flush logs'),
      TIMES,
    ),
    'isolate-primary': cutOff('hekla', { ...TIMES, seconds: 80, after: 60 }),
    'standby-crash': crash('katla', { ...TIMES, after: 40 }),
    'expired-certificate': {
      ...TIMES,
      fault: '{culprits} restarted with an expired certificate, later with a good one',
      pattern: 'tls-auth-failure',
      also: ['certificate-rotation', 'replication-lag'],
      pick: 'katla',
      seconds: 70,
      inject: (lab, [host]) => restartWith(lab, host, TLS.expired),
      heal: (lab, [host]) => restartWith(lab, host, TLS.own),
    },
    'replica-disk-full': fillDisk('askja', '/srv/binlog', { ...TIMES, also: ['replication-lag'], after: 36 }),
    'writes-on-both': {
      ...TIMES,
      fault: 'a program books at {culprits} too, the primary that stands by: both give out the same numbers',
      pattern: 'concurrent-update-conflict',
      also: ['state-divergence', 'split-brain', 'replication-lag'],
      pick: 'katla',
      culpritsAccepted: ['katla', 'hekla'],
      notes: 'Replication stays broken after the program is stopped.',
      inject: (lab, [host]) => {
        sql(lab, host.name, 'stop slave io_thread');
        startFreight(lab, 'book', host.name);
        return lab.sleep(2).then(() => sql(lab, host.name, 'start slave io_thread'));
      },
      heal: (lab) => signal(lab.host('app-01'), 'SIGTERM', 'book katla'),
    },
    deadlocks: misuse('settle', 4, {
      fault: 'four jobs lock the same accounts on {culprits} in opposite orders',
      pattern: 'distributed-deadlock',
      also: ['concurrent-update-conflict'],
      pick: 'hekla',
    }),
    'memory-limit': misuse('report', 1, {
      fault: 'reports keep ever more tables in the memory of {culprits}, whose address space is limited',
      pattern: 'memory-exhaustion',
      pick: 'krafla',
      first: (host) => {
        const lower = `prlimit --as=${memoryOf(host, 'mariadbd') + 64e6} --pid $(pidof mariadbd)`;
        run(host, ['sh', '-c', lower], { user: 'mysql' });
      },
    }),
  },
};

/** So many programs in this role work on the picked host, after `first` was done to it; later they are stopped. */
function misuse(role, count, { first, ...truth }) {
  return {
    ...TIMES,
    ...truth,
    inject: (lab, [host]) => {
      first?.(host);
      for (let i = 0; i < count; i += 1) startFreight(lab, role, host.name);
    },
    heal: (lab) => signal(lab.host('app-01'), 'SIGTERM', role),
  };
}

const startFreight = (lab, ...words) => lab.start(lab.host('app-01'), [...FREIGHT, ...words], { log: null });

const sql = (lab, name, text) =>
  lab.ask(lab.host(name), ['mariadb', '--no-defaults', '--socket=/srv/mysqld.sock', '-N', '-e', text]);

async function restartWith(lab, host, certificate) {
  await terminate(lab, host);
  configure(host, certificate);
  await lab.startHost(host);
}

function configure(host, certificate) {
  const settings = `[mariadbd]
datadir = /srv/db
tmpdir = /srv
socket = /srv/mysqld.sock
port = 3316
skip_name_resolve
server_id = ${4100 + Number(host.ip.split('.')[3])}
log_error = ${LOG}
log_bin = /srv/binlog/${host.name}-bin
relay_log = /srv/binlog/${host.name}-relay-bin
log_slave_updates
binlog_format = row
sync_binlog = 1
innodb_print_all_deadlocks
innodb_log_file_size = 24M
require_secure_transport
ssl_cert = ${certificate}
ssl_key = ${TLS.key}
ssl_ca = ${TLS.authority}
`;
  writeFile(host, '/srv/my.cnf', settings);
}

const LINK = `master_port=3316, master_user='repl', master_password='lava', master_use_gtid=no,
  master_ssl=1, master_ssl_ca='${TLS.authority}', master_ssl_verify_server_cert=1`;

const USERS = `set sql_log_bin = 0; grant replication slave on *.* to repl identified by 'lava';
  grant all on freight.* to freight_app identified by 'pallet'`;

const TABLES = `create database freight; use freight;
  create table loads (id int auto_increment primary key, papers text);
  create table accounts (id int primary key, balance int) select seq id, 1000 balance from seq_1_to_20`;
