// MySQL Group Replication: three members of which one takes writes, and a clinic's application that finds it.
import { fileURLToPath } from 'node:url';
import { edited, failsAgain, failsOnce, ownedByRoot } from '../changes.mjs';
import { installFromConda } from '../conda.mjs';
import { readOnlyDisk } from '../disks.mjs';
import {
  crash,
  crashLoop,
  cutOff,
  cutPair,
  fillDisk,
  flap,
  oneWay,
  pause,
  planned,
  restartEach,
  smallDisk,
} from '../faults.mjs';
import { idOf, otherCluster, sameId } from '../identity.mjs';
import { outOfMemory } from '../limits.mjs';
import { run, signal, writeFile } from '../network.mjs';
import { installPackages } from '../packages.mjs';
import { repeat } from '../rare-faults.mjs';

const HOSTS = ['mysql-01', 'mysql-02', 'mysql-03'];
const AS = { user: 'daemon' };
const APPLICATION = fileURLToPath(new URL('../services/clinic.mjs', import.meta.url));
const PASSWORD = 'Wd4-clinic';
/** What each member has from the beginning, in its own name. */
const ACCOUNTS = `SET sql_log_bin = 0;
CREATE USER recovery IDENTIFIED BY 'first';
GRANT REPLICATION SLAVE, CONNECTION_ADMIN, BACKUP_ADMIN, GROUP_REPLICATION_STREAM ON *.* TO recovery;
`;
const BOOTSTRAP = `SET GLOBAL group_replication_bootstrap_group = ON; START GROUP_REPLICATION;
  SET GLOBAL group_replication_bootstrap_group = OFF`;
const SCHEMA = [
  'CREATE DATABASE clinic',
  `CREATE USER clinic IDENTIFIED BY '${PASSWORD}'`,
  'GRANT ALL ON clinic.* TO clinic',
  'GRANT SELECT ON performance_schema.replication_group_members TO clinic',
  'CREATE TABLE clinic.doctors (id INT PRIMARY KEY, booked INT NOT NULL)',
  'CREATE TABLE clinic.rooms LIKE clinic.doctors',
  `CREATE TABLE clinic.appointments (id INT AUTO_INCREMENT PRIMARY KEY, patient INT, note VARCHAR(900),
    at TIMESTAMP DEFAULT CURRENT_TIMESTAMP)`,
  'INSERT INTO clinic.doctors VALUES (1, 0), (2, 0), (3, 0)',
  'INSERT INTO clinic.rooms VALUES (1, 0), (2, 0)',
];

/** Where each host finds the programs. */
const PROGRAMS = '/srv/programs';
const CLIENT = '/srv/client/bin/mysql';
const SERVER = `${PROGRAMS}/bin/mysqld`;

export const system = {
  name: 'mysql',
  packages: ['conda-forge::mysql-server', 'conda-forge::mysql-client'],
  version: [SERVER, '--version'],
  logFormat:
    'MySQL error log: "YYYY-MM-DDTHH:MM:SS.ffffffZ thread [Level] [MY-code] [Subsystem] message"; winston of the application: "YYYY-MM-DD HH:MM:SS.fff level [task] message"',
  async prepare(lab) {
    const folders = {
      [PROGRAMS]: installFromConda('mysql-server'),
      '/srv/client': installFromConda('mysql-client'),
    };
    installPackages(['mysql2', 'winston']);
    await lab.addHosts([...HOSTS, 'clinic'], { own: ['/srv'] });
    lab.shareNames();
    for (const host of lab.hosts())
      for (const [path, folder] of Object.entries(folders)) {
        run(host, ['mkdir', path]);
        run(host, ['mount', '--bind', folder, path]);
      }
    const [first] = lab.hosts();
    writeFile(first, '/srv/accounts.sql', ACCOUNTS);
    const options = ['--no-defaults', '--initialize-insecure', '--datadir=/srv/new'];
    run(first, [SERVER, ...options, '--init-file=/srv/accounts.sql'], {
      seconds: 90,
      ...AS,
    });
    run(first, ['rm', '/srv/new/auto.cnf']);
    for (const host of lab.hosts()) {
      lab.node(host.name, host);
      if (!HOSTS.includes(host.name)) continue;
      smallDisk(host, '/srv/mysql', lab.scenario.disk ?? '2g');
      run(host, ['chmod', '755', '/srv/mysql']);
      run(host, ['chown', 'daemon', '/srv/mysql']);
      run(host, ['cp', '-a', `${first.dir}/srv/new`, '/srv/mysql/data']);
      configure(lab, host);
    }
    run(first, ['rm', '-r', '/srv/new']);
  },
  startHost(lab, host) {
    if (HOSTS.includes(host.name)) lab.start(host, [SERVER, '--defaults-file=/srv/my.cnf'], AS);
  },
  async ready(lab) {
    for (const name of HOSTS) {
      await lab.until(`${name} answers`, () => sql(lab, name, 'SELECT 1') === '1', 60);
      setPassword(lab, name, 'first');
      const first = name === HOSTS[0];
      sql(lab, name, first ? `${BOOTSTRAP}; ${SCHEMA.join(';')}` : 'START GROUP_REPLICATION');
      const state = `SELECT member_state FROM performance_schema.replication_group_members WHERE member_id = @@server_uuid`;
      await lab.until(`${name} is a member`, () => sql(lab, name, state) === 'ONLINE', 60);
      configure(lab, lab.host(name), 'group_replication_start_on_boot = ON');
    }
  },
  load(lab) {
    startTask(lab, 'book');
  },
  scenarios: {
    'healthy-rolling-restart': restartEach(['mysql-03', 'mysql-02'], { settleSeconds: 14 }),
    'healthy-handover': planned(
      'a column added, old appointments imported, mysql-02 made the primary',
      async (lab) => {
        sql(lab, 'mysql-01', 'ALTER TABLE clinic.appointments ADD COLUMN reason VARCHAR(80)');
        for (let i = 1; i <= 8; i += 1) {
          const rows = Array.from({ length: 500 }, () => `(${i}, 'imported')`).join();
          sql(lab, 'mysql-01', `INSERT INTO clinic.appointments (patient, note) VALUES ${rows}`);
          await lab.sleep(1);
        }
        sql(lab, 'mysql-02', 'SELECT group_replication_set_as_primary(@@server_uuid)');
      },
    ),
    'isolate-primary': cutOff('mysql-01', { seconds: 30, after: 30 }),
    'cut-pair': cutPair('mysql-02', 'mysql-03', {
      also: ['network-partition'],
      culpritsAccepted: ['mysql-02', 'mysql-03'],
      seconds: 28,
      after: 25,
    }),
    'one-way': oneWay('mysql-03', ['mysql-01', 'mysql-02'], {
      also: ['network-partition'],
      seconds: 25,
      after: 30,
    }),
    'primary-crash': crash('mysql-01', { match: 'mysqld', seconds: 35, after: 25 }),
    'primary-pause': pause('mysql-01', { match: 'mysqld', seconds: 26, after: 25 }),
    'majority-lost': {
      fault:
        'kill -9 mysqld on {culprits}; the group is started anew from the one that is left, then they join it',
      pattern: 'quorum-loss',
      also: ['node-crash'],
      pick: ['mysql-02', 'mysql-03'],
      seconds: 2,
      after: 30,
      inject: async (lab, hosts) => {
        for (const host of hosts) signal(host, 'SIGKILL', 'mysqld');
        await lab.sleep(20);
        sql(lab, 'mysql-01', `STOP GROUP_REPLICATION; ${BOOTSTRAP}`, { seconds: 150 });
      },
      heal: (lab, hosts) => Promise.all(hosts.map((host) => lab.startHost(host))),
    },
    'disk-full': fillDisk('mysql-01', '/srv/mysql', { disk: '450m', seconds: 40, after: 40 }),
    'crash-loop': {
      ...crashLoop('mysql-02', {
        match: 'mysqld',
        spoil: (lab, host) => configure(lab, host, 'master_info_repository = TABLE'),
        mend: (lab, host) => configure(lab, host, 'group_replication_start_on_boot = ON'),
        after: 25,
      }),
      fault:
        'kill -9 on {culprits}; its new configuration holds an option that this version no longer knows: started 5 times in vain, later mended and started',
    },
    'wrong-password': {
      fault:
        'the password with which members fetch what they missed was changed in the group, but not in {culprits}, which joins anew',
      pattern: 'tls-auth-failure',
      pick: 'mysql-03',
      seconds: 35,
      after: 25,
      inject: async (lab, [host]) => {
        sql(lab, 'mysql-01', "ALTER USER recovery IDENTIFIED BY 'second'");
        await lab.sleep(1);
        sql(lab, host.name, 'STOP GROUP_REPLICATION');
        await lab.sleep(2);
        lab.start(host, [CLIENT, ...LOGIN, 'START GROUP_REPLICATION'], { log: null });
      },
      heal: async (lab, [host]) => {
        sql(lab, host.name, 'STOP GROUP_REPLICATION');
        setPassword(lab, host.name, 'second');
        lab.start(host, [CLIENT, ...LOGIN, 'START GROUP_REPLICATION'], { log: null });
      },
    },
    'many-connections': {
      fault:
        'a report program on the host of the application opens 90 connections to {culprits}, which allows 50, and keeps them; then a second instance of the application starts',
      pattern: 'connection-exhaustion',
      pick: 'mysql-01',
      culpritsAccepted: ['mysql-01', 'clinic'],
      seconds: 25,
      settings: 'max_connections = 50',
      inject: async (lab, [host]) => {
        const one = `${CLIENT} --no-defaults -h ${host.name} -u clinic -p${PASSWORD} -e 'SELECT SLEEP(24)'`;
        const loop = `for i in $(seq 90); do (timeout 24 ${one} >/dev/null 2>&1 &); sleep 0.03; done; sleep 24`;
        lab.start(lab.host('clinic'), ['bash', '-c', loop], { log: null });
        await lab.sleep(4);
        startTask(lab, 'book');
      },
      heal: () => {},
    },
    deadlocks: {
      fault: 'an office job on {culprits} locks rooms, then doctors; bookings lock doctors, then rooms',
      pattern: 'distributed-deadlock',
      pick: 'clinic',
      culpritsAccepted: ['clinic', 'mysql-01'],
      seconds: 30,
      inject: (lab) => startTask(lab, 'recount'),
      heal: (_lab, [host]) => signal(host, 'SIGTERM', 'recount'),
    },
    flapping: flap('mysql-02', { times: 4, downSeconds: 11, upSeconds: 9, after: 25 }),
    'data-not-permitted': failsAgain('mysql-03', ownedByRoot('/srv/mysql/data', 'daemon'), { after: 25 }),
    'setting-mistyped': failsOnce(
      'mysql-02',
      edited('/srv/my.cnf', 'enforce_gtid_consistency', 'enforce_gtid_consistancy'),
      { after: 25 },
    ),
    'forced-members': {
      fault:
        '{culprits} cut off from the other members, and 12 s later forced into a group of itself alone, while the others go on; both primaries take writes; it is not mended',
      pattern: 'split-brain',
      also: ['network-partition', 'state-divergence'],
      pick: 'mysql-03',
      seconds: 20,
      after: 1,
      inject: async (lab, [host]) => {
        for (const other of HOSTS.slice(0, 2)) cutPair(host.name, other).inject(lab, [host]);
        await lab.sleep(12);
        sql(lab, host.name, `SET GLOBAL group_replication_force_members = '${host.name}:33061'`, {
          seconds: 60,
        });
        const insert = "INSERT INTO clinic.appointments (patient, note) VALUES (1, 'by phone')";
        for (const name of [host.name, 'mysql-01'])
          await lab.until(`a write on ${name}`, () => sql(lab, name, insert) !== undefined);
      },
      heal: () => {},
    },
    'rows-differ': {
      fault:
        'the doctors deleted on {culprits} alone, outside of the binary log, while bookings change them; it is not mended',
      pattern: 'state-divergence',
      pick: 'mysql-02',
      after: 1,
      inject: (lab, [host]) => locally(lab, host, 'DELETE FROM clinic.doctors'),
      heal: () => {},
    },
    'schema-ahead': {
      fault:
        'a migration changes the type of a column on {culprits} alone: rows of the primary no longer fit; it is not mended',
      pattern: 'version-skew',
      also: ['state-divergence'],
      pick: 'mysql-03',
      after: 1,
      inject: (lab, [host]) => locally(lab, host, 'ALTER TABLE clinic.appointments MODIFY patient BIGINT'),
      heal: () => {},
    },
    'disk-read-only': readOnlyDisk('mysql-01', '/srv/mysql', { after: 22 }),
    'out-of-memory': outOfMemory(
      'mysql-01',
      20,
      (lab, host) => {
        const insert = "INSERT INTO clinic.scans (image) VALUES (REPEAT('x', 50000000))";
        repeat(lab, host, `${CLIENT} ${LOGIN.join(' ')} "${insert}"`, { seconds: 20, apartSeconds: 2 });
      },
      {
        match: 'defaults-file',
        after: 22,
        leadUp: (lab, [host]) =>
          sql(lab, host.name, 'CREATE TABLE clinic.scans (id SERIAL PRIMARY KEY, image LONGBLOB)'),
      },
    ),
    'other-cluster': otherCluster(
      'mysql-03',
      edited('/srv/my.cnf', 'group_name = 5c1f6a52', 'group_name = 9e04b7d3'),
      { seconds: 45, after: 25 },
    ),
    'same-id': sameId('mysql-03', 'mysql-02', idOf('mysql-02', '/srv/mysql/data/auto.cnf'), {
      also: ['network-partition'],
      after: 25,
    }),
  },
};

const LOGIN = ['--no-defaults', '--socket=/srv/mysql/mysqld.sock', '--user=root', '-N', '-e'];

const sql = (lab, name, text, options) => lab.ask(lab.host(name), [CLIENT, ...LOGIN, text], options);

/** Changes something on a secondary without the group's knowledge. */
const locally = (lab, host, text) =>
  sql(
    lab,
    host.name,
    `SET GLOBAL super_read_only = OFF; SET sql_log_bin = 0; ${text}; SET GLOBAL super_read_only = ON`,
  );

/** The password that a member uses to fetch from others what it missed. */
function setPassword(lab, name, password) {
  const account = `SOURCE_USER = 'recovery', SOURCE_PASSWORD = '${password}'`;
  sql(lab, name, `CHANGE REPLICATION SOURCE TO ${account} FOR CHANNEL 'group_replication_recovery'`);
}

function startTask(lab, task) {
  const argv = [process.execPath, APPLICATION, task, ...HOSTS];
  lab.start(lab.host('clinic'), argv, { env: { CLINIC_PASSWORD: PASSWORD } });
}

function configure(lab, host, more = 'group_replication_start_on_boot = OFF') {
  writeFile(
    host,
    '/srv/my.cnf',
    `[mysqld]
datadir = /srv/mysql/data
socket = /srv/mysql/mysqld.sock
tmpdir = /srv/mysql
mysqlx = OFF
server_id = ${HOSTS.indexOf(host.name) + 1}
report_host = ${host.name}
gtid_mode = ON
enforce_gtid_consistency = ON
plugin_load_add = group_replication.so
group_replication_group_name = 5c1f6a52-7b0e-4d52-9a35-2f4f0f6b7c11
group_replication_local_address = ${host.name}:33061
group_replication_group_seeds = ${HOSTS.map((name) => `${name}:33061`).join()}
group_replication_recovery_get_public_key = ON
${more}
${lab.scenario.settings ?? ''}
`,
  );
}
