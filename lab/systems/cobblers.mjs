// A chain of cobblers: Caddy before two Koa applications (log4js, mysql2, node-redis), two bench workers on a queue in
// NATS JetStream; MariaDB, Redis.

import { readFileSync } from 'node:fs';
import { redeployer } from '../changes.mjs';
import { crash, cutOff, cutPair, oneWay, pause, planned, restartEach, smallDisk } from '../faults.mjs';
import { losePackets } from '../grey-faults.mjs';
import { outOfFiles } from '../limits.mjs';
import { run, signal, writeFile } from '../network.mjs';
import { installPackages, PACKAGES_FOLDER } from '../packages.mjs';
import { APPS, addSite, listening, PASSWORD, startVisitors } from '../services/sites/site.mjs';
import { lastingToTheEnd } from '../timings.mjs';

const BENCHES = ['bench1', 'bench2'];
const FOLDER = new URL('../services/cobblers/', import.meta.url);
const SETTINGS = { RELEASE: '5.2.0', NODE_ENV: 'production', DB_HOST: 'db', DB_PASSWORD: PASSWORD };
const TIMES = { before: 26, seconds: 22, after: 8 };
const PAGES = {
  'GET /services/#': 20,
  'GET /services/#/care': 6,
  'POST /basket/#': 12,
  'POST /repairs/#': 18,
  'GET /sitemap.xml': 1,
};
const TABLES = `create database cobblers; use cobblers;
create user cobblers identified by '${PASSWORD}'; grant all on cobblers.* to cobblers;
create table services (id int primary key, name text, pence int, care text);
insert into services select seq, concat('Service ', seq), 900 + seq * 50, if(seq = 13, null, 'dry;wax') from seq_1_to_39;
create table materials (name varchar(20) primary key, stock int);
insert into materials values ('leather', 90000), ('glue', 90000);
create table repairs (id int auto_increment primary key, service_id int, state varchar(10) default 'new');`;
const MARIADB = `--no-defaults --datadir=/srv/disk/data --socket=/srv/mysql.sock --skip-name-resolve
  --innodb-log-file-size=8M --innodb-buffer-pool-size=32M`.split(/\s+/);
const CADDYFILE = `{
	admin off
	auto_https off
}
:80 {
	log
	reverse_proxy ${APPS.map((name) => `${name}:3000`).join(' ')} {
		lb_policy round_robin
		lb_try_duration 2s
		health_uri /health
		health_interval 4s
		health_timeout 2s
		transport http {
			dial_timeout 2s
			response_header_timeout 10s
		}
	}
}
`;
const SUPERVISED = ['sh', '-c', 'for i in $(seq 100); do "$@"; sleep 3; done', 'sh'];

const source = (file) => readFileSync(new URL(file, FOLDER), 'utf8');
const fileOf = (host) => (APPS.includes(host.name) ? 'shop.cjs' : 'bench.cjs');
const client = ['mariadb', '--no-defaults', '-S', '/srv/mysql.sock'];
const pair = (...names) => ({ also: ['network-partition'], culpritsAccepted: names });
const lasting = lastingToTheEnd(26);
const redeploy = redeployer(SETTINGS, { source, fileOf });

const scenarios = {
  'healthy-steady': planned('the usual visitors', () => {}, { seconds: 12 }),
  'healthy-rush': {
    ...planned('four times as many visitors for a while', (lab) =>
      startVisitors(lab, 15, PAGES, 'Heels/1.4'),
    ),
    seconds: 16,
    heal: (lab) => signal(lab.host('visitors'), 'SIGTERM', 'Heels/'),
  },
  'healthy-rolling-restart': { ...restartEach([...BENCHES, ...APPS], { settleSeconds: 6 }), after: 2 },
  'redis-killed': crash('redis'),
  'app-killed': crash('app1'),
  'broker-frozen': pause('nats'),
  'database-cut-off': cutOff('db', { after: 12 }),
  'cut-pair': cutPair('app2', 'nats', { ...pair('app2', 'nats'), after: 10 }),
  'one-way': oneWay('app1', ['www'], { ...pair('app1', 'www'), after: 10 }),
  'redis-cannot-save': lasting({
    fault: 'the disk of {culprits} is filled; its next snapshot fails, and it refuses writes',
    pattern: 'disk-full',
    pick: 'redis',
    inject: (_lab, [host]) => run(host, ['sh', '-c', 'cat /dev/zero > /srv/disk/ballast || true']),
  }),
  'broker-out-of-files': outOfFiles('nats', 4222, 'visitors', {
    match: 'nats-server',
    seconds: 22,
    meet: (lab) => redeploy(lab, [lab.host('app2')]),
    notes: 'app2 is restarted meanwhile, and so needs a new connection',
  }),
  'wrong-database-host': {
    fault:
      '{culprits} deployed with a database host of staging, whose name is unknown; it fails at each start; later corrected',
    pattern: 'crash-loop',
    also: ['faulty-release', 'dns-failure'],
    pick: 'app2',
    inject: (lab, hosts) => redeploy(lab, hosts, { DB_HOST: 'db.staging.internal' }),
    heal: (lab, hosts) => redeploy(lab, hosts),
  },
  'faulty-release': lasting({
    fault: 'a release to {culprits} lacks an await where a service is looked up',
    pattern: 'faulty-release',
    pick: APPS,
    inject: async (lab, hosts) => {
      const edit = (text) => text.replace('const [service] = await query', 'const [service] = query');
      for (const host of hosts) {
        await redeploy(lab, [host], { RELEASE: '5.3.0' }, edit);
        await lab.sleep(5);
      }
    },
  }),
  'database-lossy': losePackets('db', 50, {
    pattern: 'latency-spike',
    also: ['network-partition', 'message-delay'],
    seconds: 24,
  }),
  deadlocks: {
    fault:
      'a stocktaking job on {culprits} locks the materials in the other order than the benches do; later ended',
    pattern: 'distributed-deadlock',
    pick: 'db',
    culpritsAccepted: ['db', ...BENCHES],
    inject: (lab, [host]) => {
      const count = (name) => `update materials set stock = stock + 1 where name = '${name}';`;
      const job = `begin; insert into repairs (state) select 'counted' from seq_1_to_20;
        ${count('glue')} do sleep(1); ${count('leather')} rollback`;
      const again = ['sh', '-c', 'while :; do "$@"; sleep 0.5; done', 'stocktaking'];
      lab.start(host, [...again, ...client, 'cobblers', '-e', job], { log: null });
    },
    heal: (_lab, [host]) => signal(host, 'SIGTERM', 'stocktaking'),
  },
};

async function startMariadb(lab, host) {
  lab.start(host, ['mariadbd', ...MARIADB], { user: 'mysql', log: 'db/error.log' });
  await listening(lab, host, 3306);
  if (!host.isSetUp) run(host, client, { input: TABLES });
  host.isSetUp = true;
}

export const system = {
  name: 'cobblers',
  packages: ['caddy', 'mariadb-server', 'nats-server', 'redis-server'],
  version: ['caddy', 'version'],
  logFormat:
    "log4js's basic layout with stack traces; Caddy in JSON with its access log, MariaDB, NATS, Redis",
  async prepare(lab) {
    installPackages(['koa', '@koa/router', 'log4js', 'mysql2', 'redis', 'nats']);
    await addSite(lab, ['redis', 'nats', 'db', ...BENCHES, ...APPS]);
    smallDisk(lab.host('redis'), '/srv/disk', '8m');
    smallDisk(lab.host('db'), '/srv/disk', '150m');
    run(lab.host('db'), ['mariadb-install-db', ...MARIADB, '--skip-test-db'], { user: 'mysql', seconds: 90 });
    writeFile(lab.host('www'), '/srv/Caddyfile', CADDYFILE);
    for (const host of [...BENCHES, ...APPS].map(lab.host)) {
      host.env = SETTINGS;
      for (const file of ['common.cjs', fileOf(host)]) writeFile(host, `/srv/app/${file}`, source(file));
      run(host, ['mount', '--mkdir', '--bind', `${PACKAGES_FOLDER}/node_modules`, '/srv/node_modules']);
    }
  },
  async startHost(lab, host) {
    const { name } = host;
    const start = (command, file, env) =>
      lab.start(host, command.split(' '), { log: `${name}/${file}`, env });
    if (name === 'db') await startMariadb(lab, host);
    else if (name === 'nats') start('nats-server -js -sd /srv/jetstream', 'nats-server.log');
    else if (name === 'redis')
      start('redis-server --dir /srv/disk --protected-mode no --save 10 1', 'redis-server.log');
    else if (name === 'www') {
      for (const app of APPS) await listening(lab, lab.host(app), 3000);
      start('caddy run --config /srv/Caddyfile', 'caddy.log', { HOME: '/srv' });
    } else if (name !== 'visitors')
      lab.start(host, [...SUPERVISED, process.execPath, `/srv/app/${fileOf(host)}`], {
        log: `${name}/out.log`,
      });
  },
  ready: (lab) => listening(lab, lab.host('www'), 80),
  load: (lab) => startVisitors(lab, 5, PAGES),
  scenarios: Object.fromEntries(Object.entries(scenarios).map(([name, one]) => [name, { ...TIMES, ...one }])),
};
