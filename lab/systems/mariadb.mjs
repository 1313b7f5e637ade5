// MariaDB: a primary and two replicas that follow it by GTID, an application that writes to one and reads the others.

import { fileURLToPath } from 'node:url';
import {
  failsAgain,
  failsOnce,
  inSteps,
  ownedByRoot,
  portTaken,
  reconfigured,
  startedWith,
} from '../changes.mjs';
import { rot, rotAtRest } from '../damage.mjs';
import { readOnlyDisk } from '../disks.mjs';
import {
  crash,
  crashLoop,
  cutOff,
  fillDisk,
  flap,
  oneWay,
  pause,
  planned,
  restartEach,
  slowDisk,
  smallDisk,
} from '../faults.mjs';
import { absent, lateMember, portsClosed, walledOff } from '../first-start.mjs';
import { reboot, reject } from '../grey-faults.mjs';
import { restored, sameId, unmended } from '../identity.mjs';
import { mountFile, run, signal } from '../network.mjs';
import { narrowLink, repeat } from '../rare-faults.mjs';
import { killedByProbe } from '../responses.mjs';
import { allKilled, briefCrash, briefIsolate, duringRestart } from '../timings.mjs';

const HOSTS = ['sql1', 'sql2', 'sql3'];
const SERVER = 'mariadbd';
const CLIENT = ['mariadb', '--no-defaults', '--socket=/srv/mariadb.sock', '--connect-timeout=3', '-N', '-e'];
const AS = { user: 'mysql', env: { TMPDIR: '/srv' } };
const APPLICATION = fileURLToPath(new URL('../services/orders.py', import.meta.url));

export const system = {
  name: 'mariadb',
  packages: ['mariadb-server', 'mariadb-client', 'python3-pymysql'],
  version: [SERVER, '--version'],
  logFormat: 'MariaDB: "YYYY-MM-DD HH:MM:SS thread [Level] message"; Python logging of the application',
  async prepare(lab) {
    await lab.addHosts([...HOSTS, 'shop'], { own: ['/srv'] });
    lab.shareNames();
    const shop = lab.host('shop');
    install(shop);
    for (const host of lab.hosts()) {
      lab.node(host.name, host);
      if (host === shop) continue;
      if (lab.scenario.disk !== undefined) smallDisk(host, '/srv', lab.scenario.disk);
      run(host, ['cp', '-a', `${shop.dir}/srv/db`, '/srv/db']);
    }
  },
  startHost(lab, host) {
    if (!HOSTS.includes(host.name)) return;
    const number = HOSTS.indexOf(host.name) + 1;
    lab.start(
      host,
      [
        SERVER,
        '--no-defaults',
        '--datadir=/srv/db',
        '--socket=/srv/mariadb.sock',
        '--pid-file=/srv/mariadb.pid',
        '--bind-address=0.0.0.0',
        `--server-id=${number}`,
        `--report-host=${host.name}`,
        '--log-bin=binlog',
        '--relay-log=relay',
        '--log-slave-updates',
        '--gtid-strict-mode',
        '--slave-net-timeout=10',
        '--rpl-semi-sync-master-enabled',
        '--rpl-semi-sync-slave-enabled',
        '--rpl-semi-sync-master-timeout=2000',
        '--innodb-buffer-pool-size=32M',
        '--innodb-log-file-size=16M',
        ...(number === 1 ? [] : ['--read-only']),
        ...(lab.scenario.options ?? []),
        ...(host.settings ?? []),
      ],
      AS,
    );
  },
  async ready(lab) {
    for (const name of HOSTS) await lab.until(`${name} answers`, () => sql(lab, name, 'select 1') === '1');
    for (const text of [
      "create user copy identified by 'copy'; grant replication slave on *.* to copy",
      "create user orders identified by 'orders'; create database shop; grant all on shop.* to orders",
      'create table shop.orders (id int auto_increment primary key, customer int, note varchar(900), at timestamp)',
      'create table shop.customers (id int primary key, orders int)',
      'insert into shop.customers values (1, 0), (2, 0), (3, 0), (4, 0), (5, 0)',
    ])
      sql(lab, 'sql1', text);
    for (const name of HOSTS.slice(1)) {
      follow(lab, name, 'sql1');
      await lab.until(`${name} follows`, () => sql(lab, name, 'select count(*) from shop.customers') === '5');
    }
  },
  load(lab) {
    startApplication(lab, lab.host('shop'));
  },
  scenarios: {
    'healthy-rolling-restart': restartEach(['sql3', 'sql2']),
    'healthy-switchover': planned('sql2 made the primary in place of sql1', async (lab) => {
      sql(lab, 'sql1', 'set global read_only = 1');
      await lab.sleep(1);
      sql(lab, 'sql2', 'stop slave; reset slave all; set global read_only = 0');
      for (const name of ['sql1', 'sql3']) follow(lab, name, 'sql2');
    }),
    'isolate-primary': cutOff('sql1', { seconds: 30, after: 25 }),
    'isolate-replica': cutOff('sql2', { seconds: 30, after: 25 }),
    'one-way': oneWay('sql3', ['sql1'], {
      also: ['network-partition', 'replication-lag'],
      culpritsAccepted: ['sql1', 'sql3'],
      seconds: 30,
    }),
    'primary-crash': crash('sql1', { match: SERVER }),
    'replica-pause': pause('sql3', { match: SERVER, seconds: 25 }),
    'crash-loop': crashLoop('sql2', {
      match: SERVER,
      spoil: (_lab, host) =>
        run(host, ['sh', '-c', 'cp /srv/db/ibdata1 /srv/good && echo broken > /srv/db/ibdata1']),
      mend: (_lab, host) => run(host, ['sh', '-c', 'cat /srv/good > /srv/db/ibdata1']),
    }),
    'written-replica': {
      fault: 'someone writes an order to {culprits} by hand: the same number from the primary no longer fits',
      pattern: 'state-divergence',
      also: ['replication-lag', 'stale-read'],
      pick: 'sql3',
      seconds: 30,
      inject: (lab, [host]) =>
        sql(
          lab,
          host.name,
          'set sql_log_bin = 0; insert into shop.orders (id, customer) select max(id) + 5, 1 from shop.orders',
        ),
      heal: (lab, [host]) =>
        sql(lab, host.name, 'set sql_log_bin = 0; delete from shop.orders where note is null; start slave'),
    },
    'wrong-password': {
      fault: 'the password of the replicas changed on the primary, and not on {culprits}, which connect anew',
      pattern: 'tls-auth-failure',
      also: ['replication-lag', 'stale-read'],
      pick: ['sql2', 'sql3'],
      culpritsAccepted: HOSTS,
      seconds: 30,
      inject: async (lab, hosts) => {
        sql(lab, 'sql1', "set password for copy = password('new')");
        await lab.sleep(1);
        for (const host of hosts) sql(lab, host.name, 'stop slave io_thread; start slave io_thread');
      },
      heal: (lab, hosts) => {
        sql(lab, 'sql1', "set password for copy = password('copy')");
        for (const host of hosts) sql(lab, host.name, 'stop slave; start slave');
      },
    },
    'many-connections': {
      fault:
        'a program on the application host opens 100 connections to {culprits} and keeps them; it allows 40',
      pattern: 'connection-exhaustion',
      pick: 'sql1',
      culpritsAccepted: ['sql1', 'shop'],
      seconds: 28,
      options: ['--max-connections=40'],
      inject: (lab) => {
        const one = "mariadb --no-defaults -h sql1 -u orders -porders -e 'select sleep(27)'";
        const loop = `for i in $(seq 1 100); do (timeout 27 ${one} >/dev/null 2>&1 &); sleep 0.02; done; sleep 27`;
        lab.start(lab.host('shop'), ['bash', '-c', loop], { log: null });
      },
      heal: () => {},
    },
    'locked-replica': {
      fault: 'a backup on {culprits} locks all tables for 28 s',
      pattern: 'replication-lag',
      also: ['stale-read'],
      pick: 'sql2',
      seconds: 30,
      inject: (lab, [host]) =>
        lab.start(host, [...CLIENT, 'flush tables with read lock; select sleep(28)'], { log: null }),
      heal: () => {},
    },
    'disk-full': fillDisk('sql1', '/srv', { disk: '220m', seconds: 30 }),
    'unknown-name': {
      fault: '{culprits} no longer resolves any name',
      pattern: 'dns-failure',
      pick: 'shop',
      seconds: 25,
      inject: async (lab, [host]) => {
        mountFile(host, '/etc/hosts', '127.0.0.1 localhost\n');
        await restartApplication(lab, host);
      },
      heal: (lab) => lab.shareNames(),
    },
    flapping: flap('sql3', { times: 4, downSeconds: 12, upSeconds: 8 }),
    'damaged-data': rotAtRest('sql2', 'the first page of the table of orders', {
      also: ['replication-lag'],
      where: () => ({ files: '/srv/db/shop/orders.ibd', at: 3 * 16384 + 512, bytes: 512 }),
      times: 6,
    }),
    'damaged-log': rot('sql1', 'the binary log that sql3 has yet to fetch', {
      also: ['replication-lag', 'stale-read'],
      leadUp: async (lab) => {
        sql(lab, 'sql3', 'stop slave');
        await lab.sleep(1);
      },
      where: (lab, host) => ({
        files: `/srv/db/${sql(lab, host.name, 'show master status').split('\t')[0]}`,
        at: (size) => size - 1200,
        bytes: 512,
      }),
      meet: (lab) => sql(lab, 'sql3', 'start slave'),
      mended: (lab) => sql(lab, 'sql3', 'stop slave; start slave'),
    }),
    'port-taken': failsAgain('sql3', portTaken(3306), { match: SERVER }),
    'data-not-permitted': failsOnce('sql1', ownedByRoot('/srv/db', 'mysql')),
    'healthy-setting-changed': reconfigured('sql2', startedWith(['--max-connections=300']), 25),
    rejected: reject('sql2', HOSTS, 'tcp-reset', { also: ['replication-lag'] }),
    'machine-rebooted': reboot('sql1'),
    'from-start-isolate': walledOff('sql2'),
    'from-start-absent': absent('sql3'),
    'from-start-port-blocked': portsClosed('sql1', [3306]),
    'healthy-late-member': lateMember('sql2', 30, { patience: 45 }),
    'pause-killed-by-probe': killedByProbe(pause('sql1', { match: SERVER })),
    'brief-isolate': briefIsolate('sql1', 12),
    'brief-crash': briefCrash('sql1'),
    'pause-during-restart': duringRestart(pause('sql1'), HOSTS),
    'all-killed': allKilled(HOSTS, { also: [] }),
    'slow-disk': slowDisk('sql1', { match: SERVER }),
    'delayed-replica': {
      fault: '{culprits} applies changes 20 s late, by a master_delay meant for another server',
      pattern: 'replication-lag',
      also: ['stale-read'],
      pick: 'sql3',
      seconds: 30,
      inject: (lab, [host]) =>
        sql(lab, host.name, 'stop slave; change master to master_delay = 20; start slave'),
      heal: (lab, [host]) =>
        sql(lab, host.name, 'stop slave; change master to master_delay = 0; start slave'),
    },
    'two-primaries': {
      fault:
        '{culprits} promoted while sql1 goes on, and a second application writes to it; after 20 s it is told to follow sql1 again; it is not mended',
      pattern: 'split-brain',
      also: ['state-divergence', 'stale-read'],
      pick: 'sql2',
      culpritsAccepted: ['sql1', 'sql2'],
      seconds: 15,
      after: 1,
      inject: async (lab, [host]) => {
        sql(lab, host.name, 'stop slave; set global read_only = 0');
        lab.node('shop2', lab.host('shop'));
        lab.start(lab.host('shop'), ['timeout', '20', '/usr/bin/python3', APPLICATION, host.name], {
          log: 'shop2.log',
        });
        await lab.sleep(20);
        follow(lab, host.name, 'sql1');
      },
      heal: () => {},
    },
    deadlocks: {
      fault:
        'a job on {culprits} changes the same two customers on sql1 in opposite orders at once, again and again',
      pattern: 'distributed-deadlock',
      pick: 'shop',
      culpritsAccepted: ['shop', 'sql1'],
      options: ['--innodb-print-all-deadlocks'],
      seconds: 26,
      inject: (lab, [host]) => {
        const raise = (id) => `update customers set orders = orders + 1 where id = ${id}`;
        for (const [first, second] of [
          [1, 2],
          [2, 1],
        ]) {
          const text = `begin; ${raise(first)}; do sleep(1); ${raise(second)}; commit`;
          repeat(lab, host, `mariadb --no-defaults -h sql1 -u orders -porders shop -e '${text}'`, {
            seconds: 25,
          });
        }
      },
      heal: () => {},
    },
    'schema-ahead': {
      fault:
        'a migration changes the type of a column on {culprits} alone: rows of the primary no longer fit; later taken back',
      pattern: 'version-skew',
      also: ['state-divergence', 'replication-lag', 'stale-read'],
      pick: 'sql2',
      options: ['--binlog-format=ROW'],
      seconds: 28,
      inject: (lab, [host]) =>
        sql(lab, host.name, 'set sql_log_bin = 0; alter table shop.orders modify customer bigint'),
      heal: (lab, [host]) =>
        sql(lab, host.name, 'set sql_log_bin = 0; alter table shop.orders modify customer int; start slave'),
    },
    'disk-read-only': readOnlyDisk('sql1', '/srv/db'),
    'replica-behind': narrowLink(
      'sql2',
      '200kbit',
      (lab) =>
        repeat(
          lab,
          lab.host('shop'),
          `mariadb --no-defaults -h sql1 -u orders -porders shop -e 'insert into orders (customer, note) select 1, repeat(md5(rand()), 25) from seq_1_to_100'`,
          { seconds: 28 },
        ),
      { also: ['stale-read'], seconds: 28 },
    ),
    'healthy-backup': inSteps(
      'a consistent dump on a replica; binary logs rotated and purged, a table optimised',
      (lab, [name, command]) => lab.ask(lab.host(name), command),
      [
        [
          'sql3',
          [
            'mariadb-dump',
            '--no-defaults',
            '-S/srv/mariadb.sock',
            '--single-transaction',
            '--dump-slave',
            '-r/srv/shop.sql',
            'shop',
          ],
        ],
        ...HOSTS.map((name) => [name, [...CLIENT, 'flush logs']]),
        ['sql1', [...CLIENT, 'purge binary logs before now()']],
        ['sql1', [...CLIENT, 'optimize table shop.orders']],
      ],
    ),
    'same-id': sameId('sql3', 'sql2', startedWith(['--server-id=2']), {
      also: ['replication-lag', 'membership-flapping', 'stale-read'],
    }),
    'old-data': unmended(
      restored('sql1', '/srv/db', {
        pattern: 'state-divergence',
        also: ['lost-update', 'replication-lag', 'stale-read'],
      }),
    ),
  },
};

/** An empty database; the others copy it. */
export function install(host) {
  const options = ['--datadir=/srv/db', '--auth-root-authentication-method=normal', '--skip-test-db'];
  run(host, ['mariadb-install-db', '--no-defaults', ...options], { seconds: 90, ...AS });
}

export const sql = (lab, name, text) => lab.ask(lab.host(name), [...CLIENT, text]);

function follow(lab, name, primary) {
  const from = `master_host='${primary}', master_user='copy', master_password='copy', master_connect_retry=5`;
  sql(
    lab,
    name,
    `stop slave; set global read_only = 1; change master to ${from}, master_use_gtid=slave_pos; start slave`,
  );
}

function startApplication(lab, host) {
  lab.start(host, ['/usr/bin/python3', APPLICATION, ...HOSTS]);
}

async function restartApplication(lab, host) {
  signal(host, 'SIGTERM', APPLICATION);
  await lab.sleep(1);
  startApplication(lab, host);
}
