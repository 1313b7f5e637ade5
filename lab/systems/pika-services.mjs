// pika: two shops publish refunds to a quorum queue on the nodes of `rabbitmq.mjs`; two workers book them in PostgreSQL.
import { crash, cutOff, cutPair, fillDisk, pause, planned, restartEach } from '../faults.mjs';
import { badDeploy, deploy, startService } from '../services/deploys.mjs';
import { everydayScenarios } from '../services/everyday/pika-services.mjs';
import {
  install,
  killMain,
  PASSWORD,
  POSTGRES_PID,
  preparePostgres,
  startPostgres,
} from '../services/sites/site.mjs';
import { rabbitmqOn } from './rabbitmq.mjs';

const BROKERS = ['mq1', 'mq2', 'mq3'];
/** The order in which each application tries the brokers. */
const PREFERRED = {
  worker1: 'mq2 mq3 mq1',
  worker2: 'mq3 mq1 mq2',
  shop1: 'mq1 mq2 mq3',
  shop2: 'mq2 mq1 mq3',
};
const APPLICATIONS = Object.keys(PREFERRED);
const SETTINGS = `default_user = refunds\ndefault_pass = ${PASSWORD}\n`;
const TABLES = 'create table refunds (id uuid primary key, cents int, receipt text);\n';
const TIMES = { before: 15, seconds: 24, after: 13 };
const cluster = rabbitmqOn(BROKERS);

export const system = {
  name: 'pika-services',
  packages: [...cluster.packages, 'python3-psycopg2', 'postgresql-15'],
  version: ['/usr/bin/python3', '-c', 'import pika; print("pika", pika.__version__)'],
  logFormat: `Python: "time LEVEL logger: message", tracebacks; ${cluster.logFormat}; PostgreSQL stderr`,
  async prepare(lab) {
    // The brokers alone, without the client of that system.
    await cluster.prepare({
      ...lab,
      scenario: { ...lab.scenario, settings: SETTINGS },
      addHosts: (_names, options) => lab.addHosts(BROKERS, options),
      host: (name) => BROKERS.includes(name) && lab.host(name),
      node: (name, host) => host && lab.node(name, host),
      shareNames: () => {},
    });
    await lab.addHosts(['db', ...APPLICATIONS], { own: ['/srv'], reaps: true });
    lab.shareNames();
    for (const name of ['db', ...APPLICATIONS]) lab.node(name, lab.host(name), name);
    for (const host of APPLICATIONS.map(lab.host)) {
      host.env = { BROKERS: PREFERRED[host.name], BROKER_PASSWORD: PASSWORD };
      install(host, '../refunds.py', 'refunds.py');
    }
    preparePostgres(lab.host('db'));
  },
  async startHost(lab, host) {
    if (host.name === 'db') await startPostgres(lab, host, 'refunds', TABLES);
    else if (BROKERS.includes(host.name)) await cluster.startHost(lab, host);
    else if (lab.hasQueue)
      startService(lab, host, ['/usr/bin/python3', '/srv/app/refunds.py', host.name.replace(/\d/, '')]);
  },
  ready: cluster.ready,
  async load(lab) {
    lab.hasQueue = true;
    for (const host of APPLICATIONS.map(lab.host)) await lab.startHost(host);
  },
  scenarios: {
    'healthy-rolling-restart': { ...restartEach(APPLICATIONS, { settleSeconds: 5 }), before: 15, after: 4 },
    'healthy-steady': planned('nothing', () => {}, { before: 15, seconds: 20, after: 10 }),
    'broker-killed': crash('mq2', { ...TIMES, seconds: 20, after: 20 }),
    'broker-cut-off': cutOff('mq1', { ...TIMES, seconds: 30, after: 18 }),
    'broker-disk-full': fillDisk('mq1', '/srv/mnesia', { ...TIMES, disk: '160m', seconds: 28, after: 16 }),
    'worker-pause': pause('worker1', { ...TIMES, seconds: 34, after: 10 }),
    'broker-link-cut': cutPair('shop2', 'mq2', {
      ...TIMES,
      seconds: 36,
      after: 10,
      also: ['network-partition'],
      culpritsAccepted: ['shop2', 'mq2'],
    }),
    'database-killed': { ...killMain('db', 'the postmaster', POSTGRES_PID), ...TIMES },
    'database-disk-full': fillDisk('db', '/srv/disk', TIMES),
    'wrong-password': badDeploy(
      'worker2',
      { BROKER_PASSWORD: 'of-last-year' },
      {
        fault: '{culprits} is deployed with an old password for the brokers, later with the right one',
        pattern: 'tls-auth-failure',
        ...TIMES,
      },
    ),
    'poison-message': {
      fault:
        'a release on {culprits} renames a field: the workers fail at its messages and put them back, again and again; later the workers get that release too',
      pattern: 'poison-message',
      also: ['version-skew'],
      pick: 'shop1',
      culpritsAccepted: ['shop1', 'worker1', 'worker2'],
      ...TIMES,
      inject: (lab, [host]) => deploy(lab, host, { RELEASE: '1.9.0' }),
      heal: async (lab) => {
        for (const host of ['worker1', 'worker2'].map(lab.host))
          await deploy(lab, host, { RELEASE: '1.9.0' });
      },
    },
    ...everydayScenarios(),
  },
};
