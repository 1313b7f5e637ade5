// A mail-order pharmacy: seven Node.js services (amqplib; pino, winston) on RabbitMQ; PostgreSQL, three outside APIs.
// intake > validator > coverage > billing, and dispensing > shipping > notifier
import { crash, fillDisk, pause, smallDisk } from '../faults.mjs';
import { run, writeFile } from '../network.mjs';
import { installPackages, PACKAGES_FOLDER } from '../packages.mjs';
import { startJob } from '../services/everyday/shared.mjs';
import { faulty, pipeline, timed } from '../services/pipelines/pipeline.mjs';
import { PASSWORD } from '../services/sites/site.mjs';

const STAGES = { intake: 2, validator: 2, coverage: 3, dispensing: 1, billing: 1, shipping: 2, notifier: 1 };
const TABLES = `create table formulary as select unnest('{amoxicillin,metformin,lisinopril,atorvastatin,omeprazole,sertraline}'::text[]) drug, 180 max_quantity;
create table fills (rx_id text primary key, drug text, quantity int);
create table invoices (rx_id text primary key, cents int);
`;
const SETTINGS = 'log.console = true\nlog.console.use_colors = off\nload_definitions = /srv/users.json\n';
const AS_BROKER = {
  user: 'daemon',
  cwd: '/',
  log: 'rabbitmq/rabbitmq.log',
  env: {
    HOME: '/srv',
    LANG: 'C.UTF-8',
    RABBITMQ_CONFIG_FILE: '/srv/rabbitmq',
    RABBITMQ_MNESIA_BASE: '/srv/mnesia',
    RABBITMQ_LOG_BASE: '/srv/log',
    RABBITMQ_LOGS: '-',
    RABBITMQ_ENABLED_PLUGINS_FILE: '/srv/plugins',
    RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS: '+S 1 +sbwt none +sbwtdcpu none +sbwtdio none',
  },
};
const control = (lab, ...words) =>
  run(lab.host('rabbitmq'), ['/usr/lib/rabbitmq/bin/rabbitmqctl', ...words], AS_BROKER);

const broker = {
  host: 'rabbitmq',
  port: 5672,
  prepare(_lab, host) {
    installPackages(['amqplib', 'pino', 'winston', 'pg', 'zod']);
    const names = Object.keys(STAGES);
    const definitions = {
      vhosts: [{ name: '/' }],
      users: names.map((name) => ({ name, password: PASSWORD, tags: '' })),
      permissions: names.map((user) => ({ user, vhost: '/', configure: '.*', write: '.*', read: '.*' })),
    };
    smallDisk(host, '/srv/mnesia', '200m');
    writeFile(host, '/srv/users.json', JSON.stringify(definitions));
    writeFile(host, '/srv/rabbitmq.conf', SETTINGS);
    writeFile(host, '/srv/plugins', '[].');
  },
  start: (lab, host) => lab.start(host, ['/usr/lib/rabbitmq/bin/rabbitmq-server'], AS_BROKER),
};

const { parts, incident } = pipeline({
  name: 'pharmacy',
  stages: STAGES,
  outside: { clearinghouse: 170, carrier: 70, 'sms-gateway': 30 },
  broker,
  tables: TABLES,
  fileOf: (stage) => `${stage}.cjs`,
  // Optimizing costs more CPU than it saves in so short a life.
  interpreter: [process.execPath, '--no-opt', '--single-threaded-gc'],
  env: { NODE_PATH: `${PACKAGES_FOLDER}/node_modules`, NODE_ENV: 'production' },
  customers: 'practices.mjs',
});
const { hostsOf } = incident;

export const system = {
  ...parts,
  packages: ['rabbitmq-server', 'postgresql-15'],
  version: ['node', '--version'],
  logFormat: "pino's and winston's JSON with correlation ids; RabbitMQ; PostgreSQL stderr",
  scenarios: timed({
    'healthy-release': incident.goodRelease('coverage', 'shipping'),
    'healthy-scaled-down-and-up': incident.scaledDownAndUp('coverage-3', 'validator-2'),
    'healthy-burst': incident.copedBurst(),
    'stage-killed': crash('dispensing'),
    'instance-frozen': pause('coverage-2'),
    'release-throws': incident.release(
      'validator',
      'throws on prescriptions without refills',
      [['rx.refills?.allowed ?? 0', 'rx.refills.allowed - (rx.refills.used ?? 0)']],
      faulty(),
    ),
    'schema-changed': incident.release(
      'coverage',
      'publishes the copay in another form, which dispensing and billing reject',
      [['{ ...rx, copayCents }', "{ ...rx, copay: { cents: copayCents, currency: 'USD' } }"]],
      { pattern: 'version-skew', also: ['faulty-release'] },
    ),
    'wrong-routing-key': incident.release(
      'dispensing',
      'publishes with a routing key to which no queue is bound',
      [["publish('rx.dispensed'", "publish('rx.filled'"]],
      faulty('message-loss', 'version-skew'),
    ),
    'poison-message': {
      fault: 'one prescription ends each of {culprits} that gets it, again and again, until a hotfix',
      pattern: 'poison-message',
      also: ['crash-loop'],
      pick: hostsOf('shipping'),
      inject: (lab) => incident.sendOnce(lab, 'odd'),
      heal: (lab) => incident.hotfix(lab, 'shipping', [['function ship(', 'async function ship(']]),
    },
    'outside-api-slow': incident.outside(
      'clearinghouse',
      'coverage',
      { ms: 3200 },
      {
        fault: 'the clearing house, which coverage calls, takes 2 to 4.5 s for an answer',
        pattern: 'latency-spike',
        also: ['throughput-collapse', 'message-delay', 'cascading-failure'],
      },
    ),
    'table-locked': {
      fault: 'a migration on {culprits} holds a lock on the table that dispensing writes to',
      pattern: 'latency-spike',
      also: ['throughput-collapse', 'connection-exhaustion'],
      pick: 'db',
      inject: (lab) =>
        startJob(lab, 'pharmacy', [
          'set log_min_duration_statement = -1',
          'begin',
          'alter table fills add column lot text',
          'select pg_sleep(35)',
          'commit',
        ]),
      heal: () => {},
    },
    'database-killed': crash('db'),
    'broker-killed': crash('rabbitmq', { seconds: 22, after: 35 }),
    'broker-disk-alarm': {
      ...fillDisk('rabbitmq', '/srv/mnesia', { also: ['throughput-collapse'] }),
      fault: 'the disk of {culprits} fills beyond its limit, so that it blocks all publishers; later freed',
      inject: (_lab, [host]) => run(host, ['fallocate', '-l', '170M', '/srv/mnesia/ballast']),
    },
    'password-rotated': {
      fault: "the broker's password for {culprits} is changed and its connections closed; it gets it later",
      pattern: 'tls-auth-failure',
      pick: hostsOf('shipping'),
      culpritsAccepted: [...hostsOf('shipping'), 'rabbitmq'],
      seconds: 32,
      inject: (lab) => {
        control(lab, 'change_password', 'shipping', 'of-next-year');
        control(lab, 'close_all_user_connections', 'shipping', 'closed by administrator');
      },
      heal: (lab) => incident.redeploy(lab, 'shipping', { BROKER_PASSWORD: 'of-next-year' }),
    },
    'producer-flood': incident.flood(40, {
      fault: "a partner's job sends five times the usual load through {culprits}; coverage falls behind",
      pattern: 'message-delay',
      also: ['latency-spike', 'thundering-herd'],
      culpritsAccepted: [...hostsOf('intake'), ...hostsOf('coverage')],
      seconds: 30,
      after: 25,
    }),
  }),
};
