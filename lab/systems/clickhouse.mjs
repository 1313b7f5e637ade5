// ClickHouse: three servers with a replicated table, over three ZooKeeper servers, and a site that counts its visits.
import { fileURLToPath } from 'node:url';
import { edited, failsAgain, hardened, inSteps, readOnly, unreachable } from '../changes.mjs';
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
  stopGently,
} from '../faults.mjs';
import { outOfMemory } from '../limits.mjs';
import { namesLost } from '../names.mjs';
import { run, writeFile } from '../network.mjs';
import { repeat } from '../rare-faults.mjs';
import { startZookeeper } from './zookeeper.mjs';

const HOSTS = ['ch1', 'ch2', 'ch3'];
const KEEPERS = ['zk1', 'zk2', 'zk3'];
const SERVER = 'clickhouse-server';
const APPLICATION = fileURLToPath(new URL('../services/visits.py', import.meta.url));
/** Whoever asks for data, a client or a replica, gives up after 10 s without any. */
const USERS = `<yandex>
  <profiles><default><http_receive_timeout>10</http_receive_timeout></default></profiles>
  <users><default>
    <password></password><networks><ip>::/0</ip></networks>
    <profile>default</profile><quota>default</quota>
  </default></users>
  <quotas><default></default></quotas>
</yandex>
`;
const TABLE = `CREATE TABLE site.visits (at DateTime, page String, visitor UInt32)
  ENGINE = ReplicatedMergeTree('/clickhouse/tables/visits', '{replica}')
  PARTITION BY toYYYYMM(at) ORDER BY (page, at)`;

export const system = {
  name: 'clickhouse',
  packages: ['clickhouse-server', 'clickhouse-client', 'zookeeper'],
  version: ['dpkg-query', '-W', SERVER],
  logFormat:
    'ClickHouse: "YYYY.MM.DD HH:MM:SS.ffffff [ thread ] {query} <Level> Logger: message"; ZooKeeper log4j; Python logging of the application',
  async prepare(lab) {
    await lab.addHosts([...KEEPERS, ...HOSTS, 'site'], { own: ['/srv'] });
    lab.shareNames();
    for (const host of lab.hosts()) lab.node(host.name, host);
    for (const name of KEEPERS) prepareKeeper(lab.host(name));
    for (const name of HOSTS) {
      const host = lab.host(name);
      smallDisk(host, '/srv/db', lab.scenario.disk ?? '2g');
      run(host, ['chown', 'clickhouse', '/srv/db']);
      configure(lab, host, 'right');
    }
  },
  startHost(lab, host) {
    if (KEEPERS.includes(host.name)) startZookeeper(lab, host);
    if (!HOSTS.includes(host.name)) return;
    lab.start(host, [SERVER, '--config=/srv/etc/config.xml'], { user: 'clickhouse', cwd: '/' });
  },
  async ready(lab) {
    await lab.until('a leader of the keepers', () => leader(lab), 60);
    for (const name of HOSTS) {
      await lab.until(`${name} answers`, () => sql(lab, name, 'SELECT 1') === '1');
      sql(lab, name, 'CREATE DATABASE site');
      await lab.until(`${name} has the table`, () => sql(lab, name, TABLE) !== undefined, 60);
    }
  },
  load(lab) {
    lab.start(lab.host('site'), ['/usr/bin/python3', APPLICATION, ...HOSTS]);
  },
  scenarios: {
    'healthy-rolling-restart': restartEach(HOSTS),
    'isolate-replica': cutOff('ch2', { also: ['replication-lag'], seconds: 30, after: 20 }),
    'replica-crash': crash('ch1', { match: SERVER }),
    'replica-pause': pause('ch3', { match: SERVER, seconds: 25 }),
    'keepers-lost': {
      ...crash(['zk2', 'zk3'], { also: ['node-crash'], seconds: 30, after: 25 }),
      pattern: 'quorum-loss',
    },
    'cut-pair': cutPair('ch1', 'ch3', {
      also: ['network-partition'],
      culpritsAccepted: ['ch1', 'ch3'],
      seconds: 30,
    }),
    'one-way': oneWay('ch2', KEEPERS, {
      also: ['network-partition', 'replication-lag'],
      seconds: 35,
      after: 20,
    }),
    'disk-full': fillDisk('ch2', '/srv/db', { disk: '300m', also: ['replication-lag'], seconds: 30 }),
    'crash-loop': crashLoop('ch3', {
      match: SERVER,
      spoil: (_lab, host) =>
        run(host, [
          'sh',
          '-c',
          'cd /srv/db/metadata/site && cp visits.sql /srv/good && truncate -s 40 visits.sql',
        ]),
      mend: (_lab, host) => run(host, ['sh', '-c', 'cat /srv/good > /srv/db/metadata/site/visits.sql']),
    }),
    'wrong-password': {
      fault: '{culprits} restarted with another password for the exchange of data between the replicas',
      pattern: 'tls-auth-failure',
      also: ['replication-lag'],
      pick: 'ch1',
      seconds: 30,
      inject: (lab, [host]) => restartWithPassword(lab, host, 'wrong'),
      heal: (lab, [host]) => restartWithPassword(lab, host, 'right'),
    },
    'many-queries': {
      fault: 'a program on the host of the site keeps 30 slow queries open on {culprits}, which allows 12',
      pattern: 'connection-exhaustion',
      pick: 'ch2',
      culpritsAccepted: ['ch2', 'site'],
      seconds: 28,
      settings: '<max_concurrent_queries>12</max_concurrent_queries>',
      inject: (lab, [host]) => {
        const one = `curl -s -m 9 http://${host.ip}:8123/ -d 'SELECT sleep(3)'`;
        const loop = `for i in $(seq 30); do (for j in $(seq 9); do ${one}; sleep 0.2; done) & done; wait`;
        lab.start(lab.host('site'), ['timeout', '27', 'bash', '-c', loop], { log: null });
      },
      heal: () => {},
    },
    flapping: flap('ch3', { times: 4, downSeconds: 12, upSeconds: 9 }),
    'healthy-import': planned(
      'a column added, a million old visits imported, the table optimized',
      async (lab) => {
        sql(lab, 'ch1', 'ALTER TABLE site.visits ADD COLUMN country String');
        for (let i = 1; i <= 10; i += 1) {
          const rows = `SELECT now() - ${i} * 100000 - number, '/old', number FROM numbers(100000)`;
          sql(lab, HOSTS[i % 3], `INSERT INTO site.visits (at, page, visitor) ${rows}`);
          await lab.sleep(1);
        }
        sql(lab, 'ch2', 'OPTIMIZE TABLE site.visits');
      },
    ),
    'data-not-permitted': failsAgain('ch2', readOnly('/srv/db')),
    'bound-to-localhost': unreachable('ch3', edited('/srv/etc/config.xml', '0.0.0.0', '127.0.0.1')),
    'disk-read-only': readOnlyDisk('ch3', '/srv/db'),
    'unknown-name': namesLost('ch1', { also: ['node-crash'] }),
    'out-of-memory': outOfMemory(
      'ch2',
      40,
      (lab, host) => {
        const insert =
          'INSERT INTO site.visits SELECT now(), toString(range(300)), number FROM numbers(500000)';
        repeat(lab, lab.host('site'), `curl -m 8 http://${host.ip}:8123/ -d '${insert}'`, {
          seconds: 20,
          apartSeconds: 3,
        });
      },
      { match: SERVER },
    ),
    'healthy-hardened': hardened(
      HOSTS,
      ['/', '/srv/etc'],
      inSteps(
        'a table made, filled, renamed and dropped; the configuration reloaded',
        (lab, step) => sql(lab, 'ch2', step),
        [
          'CREATE TABLE site.pages (page String) ENGINE = Log',
          'INSERT INTO site.pages SELECT DISTINCT page FROM site.visits',
          'SYSTEM RELOAD CONFIG',
          'RENAME TABLE site.pages TO site.old_pages',
          'DROP TABLE site.old_pages',
        ],
      ),
    ),
  },
};

/** Asks a server on its own host; undefined when that fails. */
const sql = (lab, name, text) =>
  lab.ask(lab.host(name), ['curl', '-sf', '-m', '15', `http://${lab.host(name).ip}:8123/`, '-d', text]);

function leader(lab) {
  const ask = (name) => `exec 3<>/dev/tcp/${name}/2181 && echo srvr >&3 && timeout 2 cat <&3`;
  return KEEPERS.find((name) =>
    lab.ask(lab.host('site'), ['bash', '-c', ask(name)])?.includes('Mode: leader'),
  );
}

function prepareKeeper(host) {
  const servers = KEEPERS.map((name, i) => `server.${i + 1}=${name}:2888:3888\n`).join('');
  writeFile(
    host,
    '/srv/zoo.cfg',
    `tickTime=1000\ninitLimit=10\nsyncLimit=4\ndataDir=/srv/data\nclientPort=2181\nadmin.enableServer=false\n${servers}`,
  );
  writeFile(host, '/srv/data/myid', `${KEEPERS.indexOf(host.name) + 1}\n`);
  writeFile(
    host,
    '/srv/log4j.properties',
    'log4j.rootLogger=INFO, CONSOLE\nlog4j.appender.CONSOLE=org.apache.log4j.ConsoleAppender\nlog4j.appender.CONSOLE.layout=org.apache.log4j.PatternLayout\nlog4j.appender.CONSOLE.layout.ConversionPattern=%d{ISO8601} [myid:%X{myid}] - %-5p [%t:%C{1}@%L] - %m%n\n',
  );
}

/** Writes a server's configuration; `password` is what replicas ask of each other. */
function configure(lab, host, password) {
  writeFile(host, '/srv/etc/users.xml', USERS);
  const keepers = KEEPERS.map((name) => `<node><host>${name}</host><port>2181</port></node>`).join('');
  writeFile(
    host,
    '/srv/etc/config.xml',
    `<?xml version="1.0"?>
<yandex>
  <logger><level>${lab.scenario.level ?? 'debug'}</level><console>1</console></logger>
  <listen_host>0.0.0.0</listen_host>
  <http_port>8123</http_port>
  <tcp_port>9000</tcp_port>
  <interserver_http_port>9009</interserver_http_port>
  <interserver_http_host>${host.name}</interserver_http_host>
  <interserver_http_credentials><user>replica</user><password>${password}</password></interserver_http_credentials>
  <path>/srv/db/</path>
  <tmp_path>/srv/db/tmp/</tmp_path>
  <mark_cache_size>67108864</mark_cache_size>
  <users_config>/srv/etc/users.xml</users_config>
  <default_profile>default</default_profile>
  <default_database>default</default_database>
  <timezone>UTC</timezone>
  <zookeeper>${keepers}<session_timeout_ms>10000</session_timeout_ms></zookeeper>
  <macros><replica>${host.name}</replica></macros>
  ${lab.scenario.settings ?? ''}
</yandex>
`,
  );
}

async function restartWithPassword(lab, host, password) {
  await stopGently(host);
  configure(lab, host, password);
  await lab.startHost(host);
}
