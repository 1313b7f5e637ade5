// A cheese shop: HAProxy before two Sinatra applications under Puma (Sequel, redis-rb, Bunny), two packers on a queue;
// MariaDB with a replica for reads, Redis, RabbitMQ.

import { readFileSync } from 'node:fs';
import { redeployer } from '../changes.mjs';
import { crash, cutOff, cutPair, oneWay, pause, planned, restartEach, smallDisk } from '../faults.mjs';
import { run, signal, writeFile } from '../network.mjs';
import { APPS, addSite, listening, PASSWORD, startVisitors } from '../services/sites/site.mjs';
import { lastingToTheEnd } from '../timings.mjs';

const PACKERS = ['packer1', 'packer2'];
const DATABASES = ['db', 'db-replica'];
const FOLDER = new URL('../services/cheese-shop/', import.meta.url);
const SETTINGS = { RELEASE: '1.14.2', APP_ENV: 'production', DB_PASSWORD: PASSWORD };
const TIMES = { before: 27, seconds: 24, after: 10 };
const PAGES = {
  'GET /cheeses/#': 22,
  'POST /basket/#': 10,
  'POST /orders/#': 16,
  'GET /orders/latest': 10,
  'GET /cheeses/#/label': 4,
  'GET /robots.txt': 1,
};
const TABLES = `create database cheese; use cheese;
create user cheese identified by '${PASSWORD}'; grant all on cheese.* to cheese;
create user copy identified by '${PASSWORD}'; grant replication slave on *.* to copy;
create table cheeses (id int primary key, name text, stock int);
insert into cheeses select seq, concat('Cheese ', seq), 9000 from seq_1_to_38;
create table orders (id int auto_increment primary key, cheese_id int, grams int, state varchar(10) default 'new');`;
const FOLLOW = `change master to master_host = 'db', master_user = 'copy', master_password = '${PASSWORD}',
  master_use_gtid = slave_pos, master_connect_retry = 5; start slave;`;
const MARIADB = `--no-defaults --datadir=/srv/disk/data --socket=/srv/mysql.sock --skip-name-resolve
  --innodb-log-file-size=8M --innodb-buffer-pool-size=32M`.split(/\s+/);
const HAPROXY = `global
  log stdout format rfc3164 local0
defaults
  mode http
  log global
  option httplog
  option forwardfor
  option redispatch
  timeout connect 3s
  timeout client 30s
  timeout server 12s
frontend www
  bind :80
  default_backend shop
backend shop
  balance roundrobin
  option httpchk GET /health
${APPS.map((name) => `  server ${name} ${name}:9292 check inter 3s fall 2 rise 1`).join('\n')}
`;
const AS_BROKER = {
  user: 'daemon',
  log: 'mq/rabbit.log',
  env: {
    HOME: '/srv',
    LANG: 'C.UTF-8',
    RABBITMQ_CONFIG_FILE: '/srv/rabbitmq',
    RABBITMQ_MNESIA_BASE: '/srv/mnesia',
    RABBITMQ_LOG_BASE: '/srv/rabbit-log',
    RABBITMQ_LOGS: '-',
    RABBITMQ_ENABLED_PLUGINS_FILE: '/srv/plugins',
  },
};
const SUPERVISED = ['sh', '-c', 'for i in $(seq 100); do "$@"; sleep 3; done', 'sh'];

const source = (file) => readFileSync(new URL(file, FOLDER), 'utf8');
const fileOf = (host) => (APPS.includes(host.name) ? 'shop.rb' : 'packer.rb');
const sql = (host, input) => run(host, ['mariadb', '--no-defaults', '-S', '/srv/mysql.sock'], { input });
const pair = (...names) => ({ also: ['network-partition'], culpritsAccepted: names });
const lasting = lastingToTheEnd(30);
const redeploy = redeployer(SETTINGS, { source, fileOf });

const scenarios = {
  'healthy-steady': planned('the usual visitors', () => {}, { seconds: 15 }),
  'healthy-rush': {
    ...planned(
      'four times as many visitors for a while',
      (lab) => startVisitors(lab, 12, PAGES, 'CheeseApp/3.0'),
      {
        seconds: 20,
      },
    ),
    heal: (lab) => signal(lab.host('visitors'), 'SIGTERM', 'CheeseApp'),
  },
  'healthy-rolling-restart': { ...restartEach([...APPS, ...PACKERS], { settleSeconds: 7 }), after: 3 },
  'broker-killed': crash('mq', { after: 22 }),
  'database-frozen': pause('db'),
  'replica-cut-off': cutOff('db-replica', { after: 14 }),
  'cut-pair': cutPair('app2', 'redis', pair('app2', 'redis')),
  'one-way': oneWay('mq', ['packer1'], { ...pair('mq', 'packer1'), seconds: 28 }),
  'redis-full': lasting({
    fault: 'an import fills Redis on {culprits}, which may evict nothing, to its limit of memory',
    pattern: 'memory-exhaustion',
    pick: 'redis',
    inject: (lab, [host]) => {
      const fill = `for i in $(seq 60); do redis-cli eval "for n = 1, 400 do
        redis.call('set', 'import:$i:' .. n, string.rep('x', 4000)) end" 0; sleep 0.3; done`;
      lab.start(host, ['sh', '-c', fill], { log: null });
    },
  }),
  'wrong-vhost': {
    fault:
      '{culprits} deployed with a virtual host that the broker does not have, and fails at each start; later corrected',
    pattern: 'crash-loop',
    pick: 'packer2',
    inject: (lab, hosts) => redeploy(lab, hosts, { AMQP_VHOST: 'staging' }),
    heal: (lab, hosts) => redeploy(lab, hosts),
  },
  'faulty-release': {
    fault:
      'a release to {culprits} takes the id of a cheese for a number while it is a text; later taken back',
    pattern: 'faulty-release',
    pick: 'app1',
    inject: (lab, hosts) =>
      redeploy(lab, hosts, { RELEASE: '1.15.0' }, (text) => text.replace('id.to_i > 38', 'id > 38')),
    heal: (lab, hosts) => redeploy(lab, hosts),
  },
  'slow-writes': {
    fault: 'a new audit trigger on {culprits} makes each insert of an order take 2 to 4 s; later dropped',
    pattern: 'latency-spike',
    pick: 'db',
    inject: (_lab, [host]) =>
      sql(
        host,
        `set sql_log_bin = 0; use cheese;
        create trigger audit before insert on orders for each row set @waited = sleep(2 + 2 * rand())`,
      ),
    heal: (_lab, [host]) => sql(host, 'set sql_log_bin = 0; drop trigger cheese.audit'),
  },
  'replication-broken': lasting({
    fault:
      'somebody inserts an order on {culprits}; replication stops at the duplicate key, and new orders are not found',
    pattern: 'state-divergence',
    also: ['replication-lag', 'stale-read'],
    pick: 'db-replica',
    inject: (_lab, [host]) =>
      sql(host, 'insert into cheese.orders (id, cheese_id) select max(id) + 2, 1 from cheese.orders'),
  }),
  'poison-message': lasting({
    fault: 'an order that is no JSON is queued; {culprits} fail on it and put it back, for ever',
    pattern: 'poison-message',
    pick: PACKERS,
    culpritsAccepted: [...PACKERS, 'mq'],
    inject: (lab) => {
      const publish = `Bunny.new(host: 'mq').start.then { |c|
        c.create_channel.default_exchange.publish('id=77&cheese=4', routing_key: 'orders'); sleep 0.2; c.close }`;
      run(lab.host('visitors'), ['ruby', '-rbunny', '-e', publish]);
    },
  }),
  'ids-used-up': lasting({
    fault: 'the order numbers on {culprits} reach the maximum of their column',
    pattern: 'limit-reached',
    pick: 'db',
    inject: (_lab, [host]) => sql(host, 'alter table cheese.orders auto_increment = 2147483646'),
  }),
};

async function startMariadb(lab, host) {
  const options = [`--server-id=${DATABASES.indexOf(host.name) + 1}`, '--log-bin=bin', '--relay-log=relay'];
  const argv = ['mariadbd', ...MARIADB, ...options, '--binlog-format=row', '--slave-net-timeout=10'];
  lab.start(host, argv, { user: 'mysql', log: `${host.name}/error.log` });
  await listening(lab, host, 3306);
  if (!host.isSetUp) sql(host, host.name === 'db' ? TABLES : FOLLOW);
  host.isSetUp = true;
}

async function startRuby(lab, host) {
  await listening(lab, lab.host('mq'), 5672);
  const argv = APPS.includes(host.name)
    ? 'puma -e production -t 8:8 -b tcp://0.0.0.0:9292 /srv/app/config.ru'
    : 'ruby /srv/app/packer.rb';
  lab.start(host, [...SUPERVISED, ...argv.split(' ')], { log: `${host.name}/stdout.log` });
}

export const system = {
  name: 'cheese-shop',
  packages: [
    ...['haproxy', 'mariadb-server', 'rabbitmq-server', 'redis-server', 'puma'],
    ...['sinatra', 'sequel', 'mysql2', 'redis', 'bunny'].map((name) => `ruby-${name}`),
  ],
  version: ['dpkg-query', '-W', 'ruby-sinatra'],
  logFormat: "Ruby's Logger with backtraces, Rack's access lines, Puma; HAProxy, MariaDB, Redis, RabbitMQ",
  async prepare(lab) {
    await addSite(lab, ['mq', ...DATABASES, 'redis', ...PACKERS, ...APPS]);
    for (const host of DATABASES.map(lab.host)) {
      smallDisk(host, '/srv/disk', '150m');
      run(host, ['mariadb-install-db', ...MARIADB, '--skip-test-db'], { user: 'mysql', seconds: 90 });
    }
    const rabbit = 'loopback_users = none\nlog.console = true\nlog.console.use_colors = off\n';
    writeFile(lab.host('mq'), '/srv/rabbitmq.conf', rabbit);
    writeFile(lab.host('www'), '/srv/haproxy.cfg', HAPROXY);
    for (const host of [...PACKERS, ...APPS].map(lab.host)) {
      host.env = SETTINGS;
      for (const file of ['common.rb', fileOf(host)]) writeFile(host, `/srv/app/${file}`, source(file));
      writeFile(host, '/srv/app/config.ru', "require_relative 'shop'\nrun Shop\n");
    }
  },
  async startHost(lab, host) {
    const { name } = host;
    if (name === 'mq') lab.start(host, ['/usr/lib/rabbitmq/bin/rabbitmq-server'], AS_BROKER);
    else if (DATABASES.includes(name)) await startMariadb(lab, host);
    else if (name === 'redis') {
      const command = 'redis-server --dir /srv --protected-mode no --maxmemory 16mb --save 30 1';
      lab.start(host, command.split(' '), { log: 'redis/redis-server.log' });
    } else if (name === 'www') {
      for (const app of APPS) await listening(lab, lab.host(app), 9292);
      lab.start(host, ['haproxy', '-f', '/srv/haproxy.cfg'], { log: 'www/haproxy.log' });
    } else if (name !== 'visitors') await startRuby(lab, host);
  },
  ready: (lab) => listening(lab, lab.host('www'), 80),
  load: (lab) => startVisitors(lab, 4, PAGES),
  scenarios: Object.fromEntries(Object.entries(scenarios).map(([name, one]) => [name, { ...TIMES, ...one }])),
};
