// Locksmiths on call: six Node.js services (Fastify, Knex, nats.js, ioredis, winston), PostgreSQL, JetStream, Redis.
// front > callouts > quotes over HTTP; callouts > assigner > invoicer and texter over a stream

import { readdirSync, readFileSync } from 'node:fs';
import { redeployer } from '../changes.mjs';
import { crash, cutOff, cutPair, fillDisk, oneWay, pause, planned, restartEach } from '../faults.mjs';
import { run, writeFile } from '../network.mjs';
import { installPackages, PACKAGES_FOLDER } from '../packages.mjs';
import { listening, PASSWORD, preparePostgres, sql, startPostgres } from '../services/sites/site.mjs';
import { lastingToTheEnd } from '../timings.mjs';

const CALLOUTS = ['callouts-1', 'callouts-2'];
const SERVICES = ['quotes', 'texter', 'invoicer', 'assigner-1', 'assigner-2', ...CALLOUTS, 'front'];
const OUTSIDE = ['sms', 'customers'];
const FOLDER = new URL('../services/locksmiths/', import.meta.url);
const SUPERVISED = ['sh', '-c', 'trap "exit 0" TERM; until "$@"; do sleep 3; done', 'sh'];
const SETTINGS = { BUILD: '4.11.2', DB_PASSWORD: PASSWORD, NATS_TOKEN: PASSWORD };
const TIMES = { before: 25, seconds: 32, after: 15 };
const TABLES = `create table callouts (id serial primary key, district int, lock text, phone text, pence int, van text);
create table invoices (callout int primary key, pence int);
create table rates as select * from (values ('cylinder', 7500), ('mortice', 9000), ('padlock', 4500), ('safe', 21000)) r (lock, pence);\n`;

const source = (file) => readFileSync(new URL(file, FOLDER), 'utf8');
const fileOf = (host) => `${host.name.replace(/-\d$/, '')}.cjs`;
const outside = (part) => [process.execPath, '/srv/app/outside.cjs', part];
const setRate = (lab, rate) => writeFile(lab.host('customers'), '/srv/rate', String(rate));

const lasting = lastingToTheEnd(42);
const redeploy = redeployer(SETTINGS, { source, fileOf });

const scenarios = {
  'healthy-steady': planned('the usual call-outs', () => {}, { seconds: 20 }),
  'healthy-rolling-restart': { ...restartEach(SERVICES.slice(1, -1), { settleSeconds: 5 }), after: 8 },
  'healthy-rush': {
    ...planned('five times as many call-outs for a while', (lab) => setRate(lab, 10), { seconds: 25 }),
    heal: (lab) => setRate(lab, 2),
  },
  'broker-killed': crash('broker'),
  'instance-killed': lasting(crash('callouts-2'), 'kill -9 on {culprits}, one of two instances'),
  'cache-frozen': pause('cache'),
  'database-cut-off': cutOff('db', { after: 25 }),
  'one-way': oneWay('quotes', ['callouts-1'], {
    also: ['network-partition'],
    culpritsAccepted: ['quotes', 'callouts-1'],
  }),
  'cut-pair': cutPair('invoicer', 'broker', {
    also: ['network-partition'],
    culpritsAccepted: ['invoicer', 'broker'],
    seconds: 50,
    after: 20,
  }),
  'disk-full': lasting(
    fillDisk('db', '/srv/disk', { before: 52 }),
    'the disk of the database on {culprits} filled to the last byte',
  ),
  'crash-loop': {
    fault: 'a release to {culprits} needs a module that is not installed; later taken back',
    pattern: 'crash-loop',
    also: ['faulty-release'],
    pick: 'texter',
    inject: (lab, hosts) =>
      redeploy(lab, hosts, { BUILD: '4.12.0' }, (text) => `${text}require('libphonenumber-js');\n`),
    heal: (lab, hosts) => redeploy(lab, hosts),
  },
  'wrong-token': {
    fault: '{culprits} restarted with an old token for the broker, later with the right one',
    pattern: 'tls-auth-failure',
    also: ['crash-loop'],
    pick: 'assigner-2',
    inject: (lab, hosts) => redeploy(lab, hosts, { NATS_TOKEN: 'of-last-year' }),
    heal: (lab, hosts) => redeploy(lab, hosts),
  },
  'column-renamed': lasting(
    {
      pattern: 'version-skew',
      pick: 'db',
      culpritsAccepted: ['db', 'invoicer'],
      inject: (lab) => sql(lab, 'locks', 'alter table invoices rename pence to net_pence;'),
    },
    'a migration on {culprits} renames a column that invoicer still writes',
  ),
  'cache-at-maxmemory': {
    fault:
      'an import without expiry takes Redis on {culprits} over its maxmemory (noeviction); later deleted',
    pattern: 'memory-exhaustion',
    pick: 'cache',
    inject: (_lab, [host]) => run(host, ['redis-cli', 'setrange', 'import:postcodes', '40000000', 'x']),
    heal: (_lab, [host]) => run(host, ['redis-cli', 'del', 'import:postcodes']),
  },
  'poison-message': lasting(
    {
      pattern: 'poison-message',
      pick: ['assigner-1', 'assigner-2'],
      inject: (lab) => {
        const publish = `require('/srv/app/shared.cjs').broker(console).then((connection) =>
          connection.jetstream().publish('jobs.opened', '4177;3;mortice').then(() => connection.close()))`;
        run(lab.host('customers'), [process.execPath, '-e', publish], { env: SETTINGS });
      },
    },
    'a message that is no JSON is published; {culprits} fail on it and get it again for ever, other messages pass',
  ),
};

export const system = {
  name: 'locksmiths',
  packages: ['nats-server', 'postgresql-15', 'redis-server'],
  version: ['nats-server', '--version'],
  logFormat: 'pino JSON (Fastify), winston JSON, what Node.js and libraries print; NATS, PostgreSQL, Redis',
  async prepare(lab) {
    installPackages(['fastify', 'knex', 'pg', 'nats', 'ioredis', 'winston']);
    await lab.addHosts(['broker', 'db', 'cache', ...OUTSIDE, ...SERVICES], { own: ['/srv'], reaps: true });
    lab.shareNames();
    for (const name of ['broker', 'cache', ...SERVICES]) lab.node(name, lab.host(name));
    lab.node('db', lab.host('db'), 'db');
    for (const host of [...SERVICES, ...OUTSIDE].map(lab.host)) {
      host.env = SETTINGS;
      for (const file of readdirSync(FOLDER)) writeFile(host, `/srv/app/${file}`, source(file));
      run(host, ['mount', '--mkdir', '--bind', `${PACKAGES_FOLDER}/node_modules`, '/srv/node_modules']);
    }
    setRate(lab, 2);
    preparePostgres(lab.host('db'));
  },
  async startHost(lab, host) {
    if (host.name === 'db') await startPostgres(lab, host, 'locks', TABLES);
    else if (host.name === 'broker') {
      lab.start(host, ['nats-server', '-js', '-sd', '/srv', '--auth', PASSWORD]);
      await listening(lab, host, 4222);
      lab.stream ??= run(lab.host('customers'), outside('stream'), { env: SETTINGS });
    } else if (host.name === 'cache')
      lab.start(host, 'redis-server --dir /srv --protected-mode no --maxmemory 32mb'.split(' '));
    else if (host.name === 'sms') lab.start(host, outside('sms'), { log: null });
    else if (SERVICES.includes(host.name))
      lab.start(host, [...SUPERVISED, process.execPath, `/srv/app/${fileOf(host)}`]);
  },
  async ready(lab) {
    for (const name of ['quotes', ...CALLOUTS, 'front']) await listening(lab, lab.host(name), 8080);
  },
  load: (lab) => lab.start(lab.host('customers'), outside('customers'), { log: null }),
  scenarios: Object.fromEntries(Object.entries(scenarios).map(([name, one]) => [name, { ...TIMES, ...one }])),
};
