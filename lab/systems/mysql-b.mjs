// MySQL as another team runs it: 8.4, a source with two semi-synchronous replicas and one for reports, over TLS, with
// default timeouts and the error log in JSON, notes included. The load is the command-line client, and has no log.
import { certify, TLS } from '../certificates.mjs';
import { installFromConda } from '../conda.mjs';
import { crash, crashLoop, cutOff, fillDisk, pause, planned, restartEach, smallDisk } from '../faults.mjs';
import { run, signal, writeFile } from '../network.mjs';
import { terminate } from '../operations.mjs';

const HOSTS = ['orderdb-m1', 'orderdb-r1', 'orderdb-r2', 'orderdb-bi'].map((name) => `${name}.prod.internal`);
const [SOURCE, FIRST, SECOND, REPORTS] = HOSTS;
const AS = { user: 'daemon' };
const SERVER = '/srv/server/bin/mysqld';
const CLIENT = '/srv/client/bin/mysql';
const SHOP = `${CLIENT} --no-defaults -h ${SOURCE} -u shop -pparcel shop`;
const TIMES = { before: 25, seconds: 35, after: 22 };
const SCHEMA = `CREATE USER repl IDENTIFIED BY 'autumn' REQUIRE SSL; GRANT REPLICATION SLAVE ON *.* TO repl;
CREATE DATABASE shop; CREATE USER shop IDENTIFIED BY 'parcel'; GRANT ALL ON shop.* TO shop;
CREATE TABLE shop.orders (id INT AUTO_INCREMENT PRIMARY KEY, basket TEXT)`;

export const system = {
  name: 'mysql-b',
  packages: ['conda-forge::mysql-server=8.4', 'conda-forge::mysql-client=8.4', 'openssl'],
  version: [SERVER, '--version'],
  logFormat: 'MySQL error log as JSON lines (log_sink_json), log_error_verbosity 3',
  async prepare(lab) {
    await lab.addHosts(['checkout', ...HOSTS], { own: ['/srv'] });
    lab.shareNames();
    certify(lab);
    for (const part of ['server', 'client']) {
      const folder = installFromConda(`mysql-${part}=8.4`);
      for (const host of lab.hosts()) run(host, ['mount', '--mkdir', '--bind', folder, `/srv/${part}`]);
    }
    const [first] = lab.hosts();
    run(first, [SERVER, '--no-defaults', '--initialize-insecure', '--datadir=/srv/new'], {
      seconds: 90,
      ...AS,
    });
    run(first, ['rm', '/srv/new/auto.cnf']);
    for (const host of HOSTS.map(lab.host)) {
      lab.node(host.name, host, `${host.name}.json`);
      lab.collect(host, '/srv/error.log.00.json', `${host.name}.json`);
      smallDisk(host, '/srv/mysql', '400m');
      run(host, ['cp', '-a', `${first.dir}/srv/new`, '/srv/mysql/data']);
      configure(host);
    }
    run(first, ['rm', '-r', '/srv/new']);
  },
  startHost(lab, host) {
    if (HOSTS.includes(host.name))
      lab.start(host, [SERVER, '--defaults-file=/srv/my.cnf'], { ...AS, log: null });
  },
  async ready(lab) {
    for (const name of HOSTS) await lab.until(`${name} answers`, () => sql(lab, name, 'SELECT 1'), 60);
    sql(lab, SOURCE, SCHEMA);
    for (const name of HOSTS.slice(1)) follow(lab, name, 'autumn');
    await lab.sleep(2);
    sql(lab, SOURCE, 'SET PERSIST rpl_semi_sync_source_enabled = ON');
  },
  load(lab) {
    const order = "INSERT INTO orders (basket) VALUES (REPEAT('x', 1500)); DO SLEEP(0.25);";
    const loop = `for i in $(seq 200); do ${SHOP} -e "${order.repeat(8)}"; sleep 0.5; done`;
    for (let i = 0; i < 2; i += 1) lab.start(lab.host('checkout'), ['sh', '-c', loop], { log: null });
  },
  scenarios: {
    'healthy-rolling-restart': {
      ...restartEach([REPORTS, SECOND, FIRST], { stop: terminate, settleSeconds: 16 }),
      before: TIMES.before,
    },
    'healthy-steady': planned('a steady load', () => {}, TIMES),
    'source-crash': crash(SOURCE, { ...TIMES, after: 40 }),
    'isolate-source': cutOff(SOURCE, { ...TIMES, seconds: 100, after: 45 }),
    'replicas-pause': pause([FIRST, SECOND], { ...TIMES, also: ['replication-lag', 'quorum-loss'] }),
    'replica-disk-full': fillDisk(FIRST, '/srv/mysql', { ...TIMES, seconds: 45, after: 35 }),
    'wrong-password': {
      ...TIMES,
      fault: '{culprits} given a wrong password for its source, later the right one',
      pattern: 'tls-auth-failure',
      pick: SECOND,
      inject: (lab, [host]) => follow(lab, host.name, 'summer'),
      heal: (lab, [host]) => follow(lab, host.name, 'autumn'),
    },
    'errant-write': {
      ...TIMES,
      fault:
        'an order written on the replica {culprits} collides with one of the source; later it is removed',
      pattern: 'state-divergence',
      also: ['replication-lag'],
      pick: REPORTS,
      inject: (lab, [host]) =>
        sql(lab, host.name, "INSERT INTO shop.orders SELECT MAX(id) + 10, 'test' FROM shop.orders"),
      heal: (lab, [host]) =>
        sql(lab, host.name, "DELETE FROM shop.orders WHERE basket = 'test'; START REPLICA"),
    },
    'file-limit': {
      ...TIMES,
      fault:
        'a program without a log leaks connections to {culprits}, which may have 80 files open; later it is stopped',
      pattern: 'connection-exhaustion',
      also: ['node-crash'],
      notes: 'The server ends for lack of files, and is not back when the logs end.',
      pick: SOURCE,
      inject: (lab, [host]) => {
        run(host, ['sh', '-c', 'prlimit --pid $(cat /srv/mysql/data/*.pid) --nofile=80'], AS);
        const leak = `for i in $(seq 120); do sleep 200 | ${SHOP} --unbuffered & sleep 0.2; done; wait`;
        lab.start(lab.host('checkout'), ['sh', '-c', leak], { log: null });
      },
      heal: (lab) => signal(lab.host('checkout'), 'SIGKILL', '--unbuffered'),
    },
    'crash-loop': crashLoop(SECOND, {
      ...TIMES,
      fault:
        'kill -9 on {culprits}, a data file given to root: started 5 times in vain, later mended and started',
      seconds: 1,
      everySeconds: 7,
      spoil: (_lab, host) => run(host, ['chown', 'root:root', '/srv/mysql/data/ibdata1']),
      mend: (_lab, host) => run(host, ['chown', 'daemon:daemon', '/srv/mysql/data/ibdata1']),
    }),
  },
};

const sql = (lab, name, text) =>
  lab.ask(lab.host(name), [CLIENT, '--no-defaults', '--socket=/srv/mysqld.sock', '-uroot', '-Ne', text]);

function follow(lab, name, password) {
  const source = `SOURCE_HOST = '${SOURCE}', SOURCE_USER = 'repl', SOURCE_PASSWORD = '${password}',
    SOURCE_AUTO_POSITION = 1, SOURCE_SSL = 1, SOURCE_SSL_CA = '${TLS.authority}',
    SOURCE_CONNECT_RETRY = 10, SOURCE_RETRY_COUNT = 8640`;
  sql(lab, name, `STOP REPLICA; CHANGE REPLICATION SOURCE TO ${source}; START REPLICA`);
}

function configure(host) {
  const settings = `[mysqld]
datadir = /srv/mysql/data
socket = /srv/mysqld.sock
server_id = ${4101 + HOSTS.indexOf(host.name)}
report_host = ${host.name}
log_bin = mysql-bin
relay_log = relay-bin
gtid_mode = ON
enforce_gtid_consistency = ON
read_only = ${host.name !== SOURCE}
plugin_load_add = semisync_source.so;semisync_replica.so
rpl_semi_sync_replica_enabled = ${[FIRST, SECOND].includes(host.name)}
max_connections = 60
skip_name_resolve = ON
require_secure_transport = ON
ssl_ca = ${TLS.authority}
ssl_cert = ${TLS.own}
ssl_key = ${TLS.key}
log_error = /srv/error.log
log_error_services = "log_filter_internal; log_sink_json"
log_error_verbosity = 3
`;
  writeFile(host, '/srv/my.cnf', settings);
}
