// KafkaJS: two collectors publish heat meters' readings to the brokers of `kafka.mjs`; a group of two stores them in PostgreSQL.
import { crash, cutOff, cutPair, pause, planned, restartEach } from '../faults.mjs';
import { signal } from '../network.mjs';
import { installPackages, PACKAGES_FOLDER } from '../packages.mjs';
import { deploy, startService, wrongPassword } from '../services/deploys.mjs';
import { install, killMain, POSTGRES_PID, preparePostgres, startPostgres } from '../services/sites/site.mjs';
import { system as cluster, ordinary } from './kafka.mjs';

const SERVERS = ['zk', 'kafka1', 'kafka2', 'kafka3', 'admin'];
const CONSUMERS = ['billing1', 'billing2'];
const APPLICATIONS = [...CONSUMERS, 'collector1', 'collector2'];
const TABLES = 'create table readings (id serial primary key, meter text, kwh int);\n';
const TIMES = { before: 15, seconds: 25, after: 18 };

export const system = {
  name: 'kafkajs-services',
  packages: [...cluster.packages, 'postgresql-15'],
  version: ['node', '-p', `'KafkaJS ' + require('${PACKAGES_FOLDER}/node_modules/kafkajs/package').version`],
  logFormat:
    'KafkaJS\'s JSON: {"level","timestamp","logger","message",…}; brokers and ZooKeeper: log4j, "[time] LEVEL message (logger)"; PostgreSQL stderr',
  async prepare(lab) {
    installPackages(['kafkajs', 'pg']);
    // The servers alone, without the clients of that system.
    const addHosts = (_names, options) => lab.addHosts(SERVERS, options);
    const servers = { ...lab, addHosts, shareNames: () => {} };
    await cluster.prepare(servers);
    lab.conda = servers.conda;
    await lab.addHosts(['db', ...APPLICATIONS], { own: ['/srv'], reaps: true });
    lab.shareNames();
    for (const name of ['db', ...APPLICATIONS]) lab.node(name, lab.host(name), name);
    for (const host of APPLICATIONS.map(lab.host)) install(host, '../meters.mjs', 'meters.mjs');
    preparePostgres(lab.host('db'));
  },
  async startHost(lab, host) {
    if (host.name === 'db') await startPostgres(lab, host, 'billing', TABLES);
    else if (SERVERS.includes(host.name) && host.name !== 'admin') await cluster.startHost(lab, host);
    else if (APPLICATIONS.includes(host.name) && lab.hasTopic) startApplication(lab, host);
  },
  ready: cluster.ready,
  async load(lab) {
    lab.hasTopic = true;
    for (const host of APPLICATIONS.map(lab.host)) await lab.startHost(host);
    await lab.sleep(8);
  },
  scenarios: {
    'healthy-rolling-restart': { ...restartEach(APPLICATIONS, { settleSeconds: 7 }), before: 15, after: 5 },
    'healthy-steady': planned('nothing', () => {}, { before: 15, seconds: 20, after: 10 }),
    'broker-killed': crash(ordinary, TIMES),
    'broker-cut-off': cutOff('kafka2', { ...TIMES, seconds: 38, after: 38 }),
    'two-brokers-lost': { ...cluster.scenarios['two-brokers-lost'], ...TIMES, after: 25 },
    'broker-disk-full': { ...cluster.scenarios['disk-full'], ...TIMES },
    // The group waits 30 s for a member.
    'consumer-pause': pause('billing1', { ...TIMES, seconds: 42, after: 14 }),
    'broker-link-cut': cutPair('collector1', 'kafka3', {
      ...TIMES,
      seconds: 42,
      after: 38,
      also: ['network-partition'],
      culpritsAccepted: ['collector1', 'kafka3'],
    }),
    'database-killed': { ...killMain('db', 'the postmaster', POSTGRES_PID), ...TIMES },
    'wrong-password': wrongPassword('billing2', { ...TIMES, after: 38 }),
    'poison-message': {
      fault:
        '{culprits} publishes a reading that is not JSON, on which a consumer fails again and again; later a release skips it',
      pattern: 'poison-message',
      pick: 'collector2',
      culpritsAccepted: ['collector2', ...CONSUMERS],
      ...TIMES,
      seconds: 32,
      after: 38,
      inject: (_lab, [host]) => signal(host, 'SIGUSR2', 'meters.mjs collector'),
      heal: async (lab) => {
        for (const host of CONSUMERS.map(lab.host)) await deploy(lab, host, { RELEASE: '1.8.1' });
      },
    },
  },
};

/** As under a supervisor: when it ends, it is started again. */
function startApplication(lab, host) {
  const loop = 'for i in $(seq 30); do node "$0.mjs" "$1"; sleep 3; done';
  host.env = { PACKAGES: PACKAGES_FOLDER };
  startService(lab, host, ['sh', '-c', loop, '/srv/app/meters', host.name.replace(/\d/, '')]);
}
