// MariaDB Galera: three nodes that certify each other's transactions, a shop that writes to one of them.

import { failsAgain, failsOnce, inSteps, memberAdded, portTaken, startedWith, wiped } from '../changes.mjs';
import { rotAtRest } from '../damage.mjs';
import { failingDisk } from '../disks.mjs';
import {
  crash,
  crashLoop,
  cutOff,
  cutPair,
  fillDisk,
  flap,
  oneWay,
  pause,
  restartEach,
  slowDisk,
  smallDisk,
} from '../faults.mjs';
import { absent, lateMember, portsClosed, walledOff } from '../first-start.mjs';
import { blockPorts, loseLargePackets, losePackets, reboot, starve } from '../grey-faults.mjs';
import { pidsOn, run } from '../network.mjs';
import { fullRestart, leftStopped, plannedOn, rebuild, stopBy } from '../operations.mjs';
import { repeat } from '../rare-faults.mjs';
import { fenced, killedByProbe, restartedInVain } from '../responses.mjs';
import { allFrozen, briefIsolate, duringRestart, repeatedPauses } from '../timings.mjs';

const HOSTS = ['maria1', 'maria2', 'maria3'];
const SOCKET = ['--no-defaults', '--socket=/srv/mariadb.sock'];
const CLIENT = [...SOCKET, '--connect-timeout=3'];
const NO_TRANSFER = 'INPUT -i eth0 -p tcp --dport 4444 -j REJECT'.split(' ');

/** The system, without scenarios, with a node on each of `hosts`. */
export const galeraOn = (hosts) => ({
  packages: ['mariadb-server', 'mariadb-client', 'galera-4', 'rsync'],
  version: ['mariadbd', '--version'],
  logFormat: 'MariaDB: "YYYY-MM-DD HH:MM:SS thread [Level] part: message"',
  async prepare(lab) {
    await lab.addHosts(hosts, { own: ['/srv'] });
    for (const name of hosts) {
      const host = lab.host(name);
      lab.node(name, host);
      if (lab.scenario.diskSize !== undefined) smallDisk(host, '/srv', lab.scenario.diskSize);
      run(
        host,
        [
          'mariadb-install-db',
          '--no-defaults',
          '--datadir=/srv/db',
          '--auth-root-authentication-method=normal',
        ],
        { seconds: 60, user: 'mysql' },
      );
    }
  },
  async startHost(lab, host) {
    const isFirst = !lab.formed;
    lab.formed = true;
    const addresses = hosts.map((name) => lab.host(name).ip).join(',');
    lab.start(
      host,
      [
        'mariadbd',
        '--no-defaults',
        '--datadir=/srv/db',
        '--socket=/srv/mariadb.sock',
        '--pid-file=/srv/mariadb.pid',
        '--bind-address=0.0.0.0',
        '--binlog-format=ROW',
        '--innodb-autoinc-lock-mode=2',
        '--innodb-buffer-pool-size=32M',
        '--innodb-log-file-size=16M',
        '--wsrep-on=ON',
        '--wsrep-provider=/usr/lib/galera/libgalera_smm.so',
        '--wsrep-provider-options=gcache.size=16M',
        '--wsrep-cluster-name=shop',
        `--wsrep-cluster-address=gcomm://${addresses}`,
        `--wsrep-node-address=${host.ip}`,
        `--wsrep-node-name=${host.name}`,
        '--wsrep-sst-method=rsync',
        ...(lab.scenario.options ?? []),
        ...(host.settings ?? []),
        ...(isFirst ? ['--wsrep-new-cluster'] : []),
      ],
      { user: 'mysql' },
    );
    if (isFirst) await lab.until('the first node is up', () => stateOf(lab, host) === 'Synced');
  },
  async ready(lab) {
    for (const host of lab.hosts())
      await lab.until(`${host.name} is synced`, () => stateOf(lab, host) === 'Synced', 80);
    run(lab.host(hosts[0]), [
      'mariadb',
      ...CLIENT,
      '-e',
      'create database shop; create table shop.orders (id int auto_increment primary key, item varchar(900), at timestamp)',
    ]);
  },
  load(lab) {
    const sql = `insert into shop.orders (item) values (repeat('x', 800))`;
    const loop = `for i in $(seq 1 400); do timeout 5 mariadb ${CLIENT.join(' ')} -e "${sql}" >/dev/null 2>&1; sleep 0.3; done`;
    lab.start(lab.host(hosts[0]), ['bash', '-c', loop], { log: null });
  },
});

export const system = {
  ...galeraOn(HOSTS),
  name: 'galera',
  scenarios: {
    'healthy-rolling-restart': restartEach(['maria2', 'maria3'], { settleSeconds: 12 }),
    'isolate-node': cutOff('maria2', { seconds: 35, after: 30 }),
    'node-crash': crash('maria3', { match: 'mariadbd', seconds: 25, after: 30 }),
    'process-pause': pause('maria2', { match: 'mariadbd', seconds: 25, after: 30 }),
    'one-way': oneWay('maria3', ['maria1', 'maria2'], { also: ['network-partition'], seconds: 35 }),
    'cut-pair': cutPair('maria2', 'maria3', {
      also: ['network-partition'],
      culpritsAccepted: ['maria2', 'maria3'],
      seconds: 35,
    }),
    'quorum-loss': {
      ...crash(['maria2', 'maria3'], { match: 'mariadbd', also: ['node-crash'], seconds: 25, after: 30 }),
      pattern: 'quorum-loss',
    },
    flapping: flap('maria3', { times: 4, downSeconds: 12, upSeconds: 8 }),
    'crash-loop': crashLoop('maria3', {
      match: 'mariadbd',
      spoil: (_lab, host) =>
        run(host, ['sh', '-c', 'cp /srv/db/ibdata1 /srv/ibdata1.good && echo broken > /srv/db/ibdata1']),
      mend: (_lab, host) =>
        run(host, [
          'sh',
          '-c',
          'rm -rf /srv/db/*; mariadb-install-db --no-defaults --datadir=/srv/db --auth-root-authentication-method=normal >/dev/null 2>&1; chown -R mysql /srv/db',
        ]),
    }),
    'slow-disk': slowDisk('maria1', { match: 'mariadbd', seconds: 40 }),
    'many-connections': {
      fault: 'a client opens 200 connections to {culprits} and keeps them; it allows 60',
      pattern: 'connection-exhaustion',
      pick: 'maria1',
      seconds: 30,
      options: ['--max-connections=60'],
      inject: (lab, [host]) => {
        const loop = `for i in $(seq 1 200); do (timeout 28 mariadb ${CLIENT.join(' ')} -e 'select sleep(27)' >/dev/null 2>&1 &) ; sleep 0.02; done; sleep 28`;
        lab.start(host, ['bash', '-c', loop], { log: null });
      },
      heal: () => {},
    },
    'disk-full': { ...fillDisk('maria1', '/srv', { seconds: 30 }), diskSize: '200m' },
    'healthy-full-restart': fullRestart(HOSTS.toReversed(), {
      stopLoad: (lab) => stopBy('SIGTERM', 'bash -c')(lab, lab.host(HOSTS[0])),
      start: startInTurn,
      isUp: (lab) => lab.hosts().every((host) => stateOf(lab, host) === 'Synced'),
    }),
    'healthy-member-rebuilt': rebuild('maria3', '/srv/db', { seconds: 25 }),
    'healthy-backup': plannedOn('maria3', '{culprits} desynced, dumped, and synced again', backUp),
    'healthy-left-stopped': leftStopped('maria2'),
    'port-taken': failsOnce('maria3', portTaken(4567), { match: 'mariadbd', after: 22 }),
    'setting-mistyped': failsAgain('maria2', startedWith(['--innodb-bufer-pool-size=64M']), {
      also: ['node-crash', 'membership-flapping'],
      times: 12,
      after: 40,
    }),
    'other-cluster': failsAgain('maria3', wiped('/srv/db', startedWith(['--wsrep-cluster-name=staging'])), {
      also: ['cluster-id-mismatch', 'node-crash', 'network-partition'],
      times: 21,
      after: 30,
    }),
    'healthy-node-added': memberAdded('maria4', addNode, { seconds: 5 }),
    'healthy-migration': inSteps(
      'a schema migration with one mistyped statement, a table rebuilt, settings changed, the logs flushed',
      (lab, step) => lab.ask(lab.host('maria2'), ['mariadb', ...CLIENT, '-e', step]),
      [
        'alter table shop.orders add note text',
        'create index by_time on shop.orders (created)',
        'create index by_time on shop.orders (at)',
        'optimize table shop.orders',
        'set global wsrep_slave_threads = 4',
        'set global innodb_buffer_pool_size = 67108864',
        'flush logs',
      ],
    ),
    'packet-loss': losePackets('maria3', 50, { also: ['membership-flapping'], after: 30 }),
    'large-packets-lost': loseLargePackets('maria2', 800, { after: 30 }),
    'peer-port-blocked': blockPorts('maria1', [4567]),
    'cpu-starved': starve('maria2', 0.1, { after: 25 }),
    'machine-rebooted': reboot('maria2'),
    'isolate-restarted-in-vain': restartedInVain(cutOff('maria2'), { times: 1, after: 28 }),
    'pause-killed-by-probe': killedByProbe(pause('maria3')),
    'isolate-fenced': fenced(cutOff('maria3'), { after: 28 }),
    'from-start-isolate': walledOff('maria3', { also: ['node-crash'] }),
    'from-start-port-blocked': portsClosed('maria1', [4567]),
    'from-start-founder-absent': absent('maria1', {
      also: ['quorum-loss'],
      inject: (lab) => Object.assign(lab, { formed: true }),
    }),
    'healthy-late-member': lateMember('maria3', 30, { patience: 15, seconds: 75 }),
    'brief-isolate': briefIsolate('maria1', 8),
    'crash-during-restart': duringRestart(crash('maria1', { match: 'mariadbd' }), HOSTS, {
      settleSeconds: 12,
    }),
    'all-frozen': allFrozen(HOSTS),
    'repeated-pauses': repeatedPauses('maria2', 8, { match: 'mariadbd' }),
    'second-bootstrap': {
      fault:
        '{culprits} cut off and then bootstrapped as a primary component of its own; both sides take orders; later the link is back',
      pattern: 'split-brain',
      also: ['network-partition', 'state-divergence'],
      pick: 'maria3',
      seconds: 25,
      inject: async (lab, [host]) => {
        cutOff().inject(lab, [host]);
        await lab.sleep(12);
        run(host, ['mariadb', ...CLIENT, '-e', "set global wsrep_provider_options = 'pc.bootstrap=yes'"]);
        repeatSql(lab, host, "insert into shop.orders (item) values ('tea')", 25);
      },
      heal: cutOff().heal,
    },
    'rows-differ': {
      fault:
        'orders deleted on {culprits} alone, with replication off; then they are changed on maria1; it is not mended',
      pattern: 'state-divergence',
      pick: 'maria2',
      inject: (lab, [host]) => {
        run(host, ['mariadb', ...CLIENT, '-e', 'set wsrep_on = off; delete from shop.orders limit 10']);
        repeatSql(lab, lab.host('maria1'), "update shop.orders set item = 'sent $i' limit 10", 20);
      },
      heal: () => {},
      after: 3,
    },
    'write-conflicts': {
      fault: 'the same row is changed on {culprits} at once, again and again',
      pattern: 'concurrent-update-conflict',
      pick: HOSTS,
      seconds: 26,
      options: ['--wsrep-log-conflicts'],
      inject: (lab, hosts) => {
        const change =
          'begin; update shop.orders set item = uuid() order by id limit 1; do sleep(0.4); commit';
        for (const host of hosts) repeatSql(lab, host, change, 25);
      },
      heal: () => {},
    },
    'transfer-fails': failsAgain(
      'maria3',
      wiped('/srv/db', {
        what: 'its firewall rejects the port of state transfers',
        make: (_lab, host) => run(host, ['iptables', '-A', ...NO_TRANSFER]),
        undo: (_lab, host) => run(host, ['iptables', '-D', ...NO_TRANSFER]),
      }),
      {
        pattern: 'snapshot-loop',
        also: ['crash-loop', 'node-crash', 'membership-flapping'],
        match: 'mariadbd',
        times: 11,
        after: 22,
      },
    ),
    'disk-io-errors': failingDisk('maria2', '/srv/db', { after: 22 }),
    'damaged-data': rotAtRest('maria3', 'the first page of the table of orders', {
      match: 'mariadbd',
      where: () => ({ files: '/srv/db/shop/orders.ibd', at: 3 * 16384 + 512, bytes: 512 }),
      times: 6,
    }),
  },
};

export function stateOf(lab, host) {
  if (pidsOn(host, 'mariadbd').length === 0) return undefined;
  const query = "show status like 'wsrep_local_state_comment'";
  return lab.ask(host, ['mariadb', ...CLIENT, '-N', '-e', query])?.split('\t')[1];
}

/** The first node, which was stopped last, founds the cluster anew; the others join one at a time. */
async function startInTurn(lab, host) {
  lab.formed = host.name !== HOSTS[0];
  await lab.startHost(host);
  await lab.until(`${host.name} is synced`, () => stateOf(lab, host) === 'Synced');
}

/** A desynced node may fall behind without holding up the others. */
async function backUp(lab, host) {
  const desync = (value) => run(host, ['mariadb', ...CLIENT, '-e', `set global wsrep_desync = ${value}`]);
  desync('on');
  run(host, ['mariadb-dump', ...SOCKET, '--lock-all-tables', '--result-file=/srv/shop.sql', 'shop']);
  await lab.sleep(15);
  desync('off');
}

async function addNode(lab, host) {
  run(host, ['install', '-d', '-o', 'mysql', '/srv/db']);
  await lab.startHost(host);
  await lab.until(`${host.name} is synced`, () => stateOf(lab, host) === 'Synced', 80);
}

function repeatSql(lab, host, text, seconds) {
  repeat(lab, host, `mariadb ${CLIENT.join(' ')} -e "${text}"`, { seconds });
}
