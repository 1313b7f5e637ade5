// A skip hire firm: six Python services on RabbitMQ (aio-pika, aiohttp, loguru), PostgreSQL and Redis.
// bookings > permits > planner > invoicer > texter; bookings and planner ask zones over HTTP

import { readdirSync, readFileSync } from 'node:fs';
import { redeployer } from '../changes.mjs';
import { crash, cutOff, cutPair, pause, planned, restartEach } from '../faults.mjs';
import { run, writeFile } from '../network.mjs';
import { listening, PASSWORD, preparePostgres, sql, startPostgres } from '../services/sites/site.mjs';
import { lastingToTheEnd } from '../timings.mjs';

const PLANNERS = ['planner-1', 'planner-2'];
const SERVICES = ['zones', 'texter', 'invoicer', ...PLANNERS, 'permits', 'bookings-1', 'bookings-2'];
const FOLDER = new URL('../services/skip-hire/', import.meta.url);
const PYTHON = ['/usr/bin/python3', '-B'];
const SUPERVISED = ['sh', '-c', 'trap "exit 0" TERM; until "$@"; do sleep 3; done', 'sh'];
const SETTINGS = { BUILD: '4.18.0', DB_PASSWORD: PASSWORD, AMQP_PASSWORD: PASSWORD };
const TIMES = { before: 30, seconds: 40, after: 22 };
const TABLES = `create table hires (id text primary key, postcode text, pence int, lorry int);
create table invoices (hire text primary key, pence int);\n`;
const RABBIT = {
  HOME: '/srv',
  RABBITMQ_CONFIG_FILE: '/srv/rabbitmq',
  RABBITMQ_MNESIA_BASE: '/srv/mnesia',
  RABBITMQ_LOG_BASE: '/srv/log',
  RABBITMQ_LOGS: '-',
  RABBITMQ_ENABLED_PLUGINS_FILE: '/srv/plugins',
  LANG: 'C.UTF-8',
};

const source = (file) => readFileSync(new URL(file, FOLDER), 'utf8');
const set = (lab, name, what, value) => writeFile(lab.host(name), `/srv/${what}`, String(value));
const control = (lab, ...words) =>
  run(lab.host('rabbit'), ['rabbitmqctl', ...words], { user: 'daemon', env: RABBIT, seconds: 40 });

const lasting = lastingToTheEnd(50);
const redeploy = redeployer(SETTINGS, { source, fileOf: (host) => `${host.name.replace(/-\d$/, '')}.py` });

const scenarios = {
  'healthy-steady': planned('the usual bookings', () => {}, { seconds: 25 }),
  'healthy-rolling-restart': { ...restartEach(SERVICES.slice(1), { settleSeconds: 5 }), after: 12 },
  'healthy-rush': {
    ...planned('four times as many bookings for a while', (lab) => set(lab, 'customers', 'rate', 10)),
    seconds: 30,
    heal: (lab) => set(lab, 'customers', 'rate', 2.5),
  },
  'broker-killed': crash('rabbit', { seconds: 25, after: 35 }),
  'broker-frozen': pause('rabbit', { seconds: 45 }),
  'invoicer-cut-from-broker': cutPair('invoicer', 'rabbit', {
    also: ['network-partition'],
    seconds: 50,
  }),
  'instance-cut-off': cutOff('planner-2', { seconds: 50 }),
  'zones-frozen': pause('zones', { seconds: 35 }),
  'consumer-killed': lasting(crash('permits', { fault: "kill -9 on {culprits}, its queue's only consumer" })),
  'slow-consumer': {
    fault: '{culprits} needs 3 s a message instead of 0.15 s, and its queue grows; later as usual',
    pattern: 'latency-spike',
    also: ['message-delay', 'throughput-collapse'],
    pick: 'permits',
    inject: (lab) => set(lab, 'permits', 'council-seconds', 3),
    heal: (lab) => set(lab, 'permits', 'council-seconds', 0.15),
  },
  'database-killed': crash('db', { seconds: 30 }),
  'cache-killed': crash('cache', { seconds: 30 }),
  'broker-memory-alarm': {
    fault:
      'the memory watermark of {culprits} is set below what it uses: publishers are blocked; later set back',
    pattern: 'memory-exhaustion',
    also: ['limit-reached', 'throughput-collapse'],
    pick: 'rabbit',
    seconds: 35,
    inject: (lab) => control(lab, 'set_vm_memory_high_watermark', 'absolute', '40MB'),
    heal: (lab) => control(lab, 'set_vm_memory_high_watermark', '0.4'),
  },
  'wrong-broker-password': {
    fault: '{culprits} deployed with an old password for the broker, later with the right one',
    pattern: 'tls-auth-failure',
    also: ['crash-loop'],
    pick: 'texter',
    seconds: 35,
    inject: (lab, hosts) => redeploy(lab, hosts, { AMQP_PASSWORD: 'of-last-year' }),
    heal: (lab, hosts) => redeploy(lab, hosts),
  },
  'bad-release': {
    fault: 'a release to {culprits} fails on every skip that stands on the road; later taken back',
    pattern: 'faulty-release',
    pick: PLANNERS,
    inject: (lab, hosts) =>
      redeploy(lab, hosts, { BUILD: '4.19.0' }, (text) =>
        text
          .replace('% 6 + 1', '% 6 + 1 if not event["on_road"] else lamps.pop()')
          .replace('    async def plan', '    lamps = []\n\n    async def plan'),
      ),
    heal: (lab, hosts) => redeploy(lab, hosts),
  },
  'column-renamed': lasting({
    fault: 'a migration renames a column that {culprits} still write',
    pattern: 'version-skew',
    pick: PLANNERS,
    culpritsAccepted: [...PLANNERS, 'db'],
    inject: (lab) => sql(lab, 'skips', 'alter table hires rename lorry to vehicle_id;'),
  }),
};

export const system = {
  name: 'skip-hire',
  packages: [
    'rabbitmq-server',
    'postgresql-15',
    'redis-server',
    ...['aio-pika', 'aiohttp', 'asyncpg', 'loguru', 'redis'].map((name) => `python3-${name}`),
  ],
  version: ['dpkg-query', '-W', 'python3-aio-pika'],
  logFormat:
    'loguru: "time | LEVEL | module:function:line - message", tracebacks; RabbitMQ; PostgreSQL; Redis',
  async prepare(lab) {
    lab.usePrograms(['/usr/lib/rabbitmq/bin']);
    await lab.addHosts(['rabbit', 'db', 'cache', ...SERVICES, 'customers'], { own: ['/srv'], reaps: true });
    lab.shareNames();
    for (const name of ['rabbit', 'cache', ...SERVICES]) lab.node(name, lab.host(name));
    lab.node('db', lab.host('db'), 'db');
    for (const host of [...SERVICES, 'customers'].map(lab.host)) {
      host.env = SETTINGS;
      for (const file of readdirSync(FOLDER)) writeFile(host, `/srv/app/${file}`, source(file));
    }
    const rabbit = lab.host('rabbit');
    writeFile(rabbit, '/srv/rabbitmq.conf', `default_user = skips\ndefault_pass = ${PASSWORD}\n`);
    writeFile(rabbit, '/srv/plugins', '[].');
    run(rabbit, ['chown', '-R', 'daemon', '/srv']);
    preparePostgres(lab.host('db'));
  },
  async startHost(lab, host) {
    if (host.name === 'db') await startPostgres(lab, host, 'skips', TABLES);
    else if (host.name === 'cache')
      lab.start(host, ['redis-server', '--dir', '/srv', '--protected-mode', 'no']);
    else if (host.name === 'rabbit') {
      lab.start(host, ['rabbitmq-server'], { user: 'daemon', env: RABBIT });
      await listening(lab, host, 5672);
    } else if (host.name !== 'customers') {
      lab.start(host, [...SUPERVISED, ...PYTHON, `/srv/app/${host.name.replace(/-\d$/, '')}.py`]);
      await lab.sleep(0.5);
    }
  },
  async ready(lab) {
    for (const name of ['zones', 'bookings-1', 'bookings-2']) await listening(lab, lab.host(name), 8080);
  },
  load: (lab) => lab.start(lab.host('customers'), [...PYTHON, '/srv/app/customers.py'], { log: null }),
  scenarios: Object.fromEntries(Object.entries(scenarios).map(([name, one]) => [name, { ...TIMES, ...one }])),
};
