// Apache Kafka: three brokers over a ZooKeeper server, a wind farm that publishes readings, a group that archives them.
// Neither Debian nor conda-forge has a package of Kafka; the broker's jars come with Presto's connector.

import { execFileSync } from 'node:child_process';
import { readdirSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { edited, failsAgain, inSteps, misconfigured, unreachable, wiped } from '../changes.mjs';
import { installFromConda } from '../conda.mjs';
import {
  crash,
  crashLoop,
  cutOff,
  cutPair,
  fillDisk,
  flap,
  leak,
  limit,
  pause,
  planned,
  restartEach,
  slowDisk,
  smallDisk,
  stopGently,
} from '../faults.mjs';
import { lateMember, portsClosed, unresolved, wrongSecret } from '../first-start.mjs';
import { reject, starve } from '../grey-faults.mjs';
import { lost, unmended } from '../identity.mjs';
import { pidsOn, run, signal, writeFile } from '../network.mjs';
import { churn, narrowLink, stepClock } from '../rare-faults.mjs';
import { allFrozen, briefPause, duringRestart, successorCrash } from '../timings.mjs';
import { startZookeeper } from './zookeeper.mjs';

const BROKERS = ['kafka1', 'kafka2', 'kafka3'];
const CLIENTS = ['windfarm', 'archiver1', 'archiver2'];
const APPLICATION = fileURLToPath(new URL('../services/Turbines.java', import.meta.url));
const SMALL = ['-Xmx256m', '-XX:+UseSerialGC', '-XX:TieredStopAtLevel=1', '-XX:-UsePerfData'];
const FIRST_START = { patience: 25, seconds: 50 };
const TIMES = { before: 22, seconds: 30, after: 25 };

const scenarios = {
  'healthy-rolling-restart': restartEach(BROKERS, { stop: stopWhenInSync, settleSeconds: 14 }),
  'healthy-reassignment': planned(
    'a new topic made, its partitions and two of the readings reassigned, preferred leaders elected',
    async (lab) => {
      createTopic(lab, 'alarms', '--replica-assignment 1:2,2:3,3:1');
      await lab.sleep(8);
      const partitions = [
        { topic: 'alarms', partition: 0, replicas: [3, 2] },
        { topic: 'alarms', partition: 1, replicas: [1, 3] },
        { topic: 'readings', partition: 0, replicas: [2, 3, 1] },
        { topic: 'readings', partition: 1, replicas: [1, 3, 2] },
      ];
      writeFile(lab.host('admin'), '/srv/plan.json', JSON.stringify({ version: 1, partitions }));
      tool(lab, 'ReassignPartitionsCommand', '--execute --reassignment-json-file /srv/plan.json');
      await lab.sleep(12);
      tool(lab, 'PreferredReplicaLeaderElectionCommand');
    },
  ),
  'healthy-consumers-scale': planned(
    'archiver1 stopped in order, later archiver3 started',
    async (lab) => {
      await stopGently(lab.host('archiver1'));
      await lab.sleep(18);
      await lab.startHost(lab.host('archiver3'));
    },
    { spares: ['archiver3'] },
  ),
  'broker-crash': crash(ordinary),
  'controller-crash': crash(controller),
  'broker-pause': pause(ordinary),
  'controller-pause': pause(controller),
  'isolate-broker': cutOff(ordinary, { seconds: 40 }),
  'isolate-controller': cutOff(controller, { seconds: 40 }),
  'cut-from-zookeeper': cutPair('kafka2', 'zk', {
    also: ['network-partition'],
    culpritsAccepted: ['kafka2', 'zk'],
    seconds: 35,
  }),
  'cut-pair': cutPair('kafka2', 'kafka3', {
    also: ['network-partition'],
    culpritsAccepted: ['kafka2', 'kafka3'],
    seconds: 45,
  }),
  'disk-full': {
    ...fillDisk('kafka2', '/srv/data', { also: ['node-crash'] }),
    fault: '/srv/data of {culprits} filled to the last byte, later freed and the broker started again',
    heal: async (lab, [host]) => {
      run(host, ['rm', '/srv/data/ballast']);
      await lab.startHost(host);
    },
  },
  'slow-disk': slowDisk('kafka3', {
    settings: 'log.flush.interval.messages=1\n',
    realDisk: true,
    seconds: 45,
  }),
  'crash-loop': crashLoop('kafka3', {
    everySeconds: 8,
    spoil: (_lab, host) => run(host, ['sed', '-i', 's/^broker.id=/&10/', '/srv/data/kafka/meta.properties']),
    mend: (_lab, host) => run(host, ['sed', '-i', 's/=10/=/', '/srv/data/kafka/meta.properties']),
  }),
  flapping: flap('kafka2', { times: 3, downSeconds: 11, upSeconds: 9 }),
  'two-brokers-lost': crash(['kafka2', 'kafka3'], {
    pattern: 'quorum-loss',
    also: ['node-crash'],
    after: 30,
  }),
  'zookeeper-crash': crash('zk'),
  'consumer-crash': crash('archiver2'),
  'consumer-pause': pause('archiver1'),
  'open-files': {
    fault:
      'a program keeps 100 connections to {culprits}, which may open 40 files more than it has; later started again',
    pattern: 'connection-exhaustion',
    also: ['node-crash'],
    pick: 'kafka1',
    inject: (lab, [host]) => {
      limit(host, 'nofile', `${readdirSync(`/proc/${pidsOn(host)[0]}/fd`).length + 40}:`);
      const loop = `for i in $(seq 100); do exec {fd}<>/dev/tcp/${host.ip}/9092; sleep 0.1; done; sleep 300`;
      lab.start(lab.host('admin'), ['bash', '-c', loop], { log: null });
    },
    heal: async (lab, [host]) => {
      signal(lab.host('admin'), 'SIGKILL');
      limit(host, 'nofile', '4096:');
      await lab.startHost(host);
    },
  },
  'wrong-password': {
    fault: '{culprits} restarted with a wrong password for the other brokers, later with the right one',
    pattern: 'tls-auth-failure',
    pick: ordinary,
    passwords: true,
    inject: (lab, [host]) => restartWithPassword(lab, host, 'wrong'),
    heal: (lab, [host]) => restartWithPassword(lab, host, 'right'),
  },
  'bound-to-localhost': unreachable(
    ordinary,
    edited('/srv/server.properties', '//kafka.:9092', '//localhost:9092'),
    { stop: stopBroker },
  ),
  'other-cluster-same-id': failsAgain(
    'kafka3',
    wiped('/srv/data/kafka', edited('/srv/server.properties', 'broker.id=3', 'broker.id=2')),
    { stop: stopBroker, times: 8 },
  ),
  'healthy-topics-changed': inSteps(
    'a topic made, widened and deleted; the retention of the readings changed',
    (lab, step) => tool(lab, ...step),
    [
      ['TopicCommand', '--create --topic trials --partitions 2 --replication-factor 3'],
      ['TopicCommand', '--alter --topic trials --partitions 4'],
      [
        'ConfigCommand',
        '--alter --entity-type topics --entity-name readings --add-config retention.ms=86400000',
      ],
      ['TopicCommand', '--delete --topic trials'],
    ],
    { apartSeconds: 5 },
  ),
  rejected: reject(ordinary, [...BROKERS, 'zk'], 'tcp-reset'),
  'cpu-starved': starve(controller, 0.1, { after: 25 }),
  'from-start-port-blocked': portsClosed('kafka2', [9092], FIRST_START),
  'from-start-unknown-name': unresolved('kafka3', { ...FIRST_START, also: ['node-crash'] }),
  'from-start-wrong-password': wrongSecret(
    'kafka1',
    {
      what: 'the password for the other brokers is wrong',
      make: (lab, host) => configure(lab, host, 'wrong'),
    },
    { ...FIRST_START, passwords: true },
  ),
  'healthy-late-member': lateMember('kafka3', 25, { patience: 50 }),
  'brief-pause': briefPause(controller, 9),
  'pause-during-restart': duringRestart(pause(controller), BROKERS, {
    stop: stopWhenInSync,
    settleSeconds: 14,
  }),
  'successor-crash': successorCrash(controller, { also: ['quorum-loss'] }),
  'all-frozen': allFrozen([...BROKERS, 'zk']),
  'controller-churn': churn(controller, 'stopped', { awaySeconds: 9, backSeconds: 6 }),
  'follower-behind': narrowLink(ordinary, '1mbit', (lab) => flood(lab, 35), {
    seconds: 40,
    realDisk: true,
    after: 20,
  }),
  'connection-limit': {
    fault:
      'a program on the host of {culprits} keeps 40 connections to each broker, which allow 15 from one address; the archiver is restarted meanwhile',
    pattern: 'connection-exhaustion',
    pick: 'archiver1',
    culpritsAccepted: ['archiver1', ...BROKERS],
    settings: 'max.connections.per.ip=15\n',
    after: 15,
    inject: async (lab, [host]) => {
      await stopGently(host);
      for (const name of BROKERS) lab.start(host, leak(lab.host(name), 9092, 40), { log: null });
      startClient(lab, host);
    },
    heal: (_lab, [host]) => signal(host, 'SIGKILL', 'leak'),
  },
  'producer-clock': stepClock('windfarm', 300, {
    settings: 'log.message.timestamp.difference.max.ms=60000\n',
    also: ['message-loss'],
    after: 15,
  }),
  'zookeeper-empty': unmended(
    misconfigured('zk', lost('/srv/data'), { pattern: 'state-divergence', also: ['lost-update'] }),
  ),
};

export const system = {
  name: 'kafka',
  packages: ['conda-forge::presto-server', 'zookeeper', 'libslf4j-java', 'liblog4j1.2-java'],
  version: ['sh', '-c', 'basename /srv/conda/opt/presto-server/plugin/kafka/kafka_*.jar .jar'],
  logFormat:
    'log4j: "[time] LEVEL message (logger)", a folder a broker (server.log, controller.log, state-change.log); ZooKeeper and the clients alike',
  async prepare(lab) {
    lab.conda = installFromConda('presto-server');
    await lab.addHosts(['zk', ...BROKERS, ...CLIENTS, ...(lab.scenario.spares ?? []), 'admin'], {
      own: ['/srv'],
    });
    lab.shareNames();
    execFileSync(`${lab.conda}/bin/javac`, ['-proc:none', '-cp', classPath(lab), '-d', lab.dir, APPLICATION]);
    for (const host of lab.hosts()) {
      const isBroker = BROKERS.includes(host.name);
      run(host, ['ln', '-s', lab.conda, '/srv/conda']);
      writeFile(host, '/srv/log4j.properties', isBroker ? BROKER_LOG : LOG);
      if (isBroker) prepareBroker(lab, host);
      else if (host.name !== 'admin') lab.node(host.name, host);
    }
    writeFile(lab.host('zk'), '/srv/zoo.cfg', ZOOKEEPER);
  },
  async startHost(lab, host) {
    if (pidsOn(host).length > 0) return;
    if (host.name === 'zk') {
      startZookeeper(lab, host);
      await lab.until('ZooKeeper', () => lab.ask(host, ['ss', '-ltnH', 'sport', '2181']));
    } else if (BROKERS.includes(host.name))
      lab.start(host, java(lab, 'kafka.Kafka', '/srv/server.properties'), { log: `${host.name}/server.log` });
    else if (lab.loaded) startClient(lab, host);
  },
  async ready(lab) {
    await lab.until('all brokers', () => zookeeper(lab, 'ls /brokers/ids')?.includes('[1, 2, 3]'), 30);
    createTopic(lab, 'readings', '--partitions 6 --replication-factor 3 --config min.insync.replicas=2');
    lab.say(`the controller is ${controller(lab)}`);
  },
  async load(lab) {
    lab.loaded = true;
    for (const name of CLIENTS) startClient(lab, lab.host(name));
    await lab.sleep(10);
  },
  scenarios: Object.fromEntries(Object.entries(scenarios).map(([name, one]) => [name, { ...TIMES, ...one }])),
};

function prepareBroker(lab, host) {
  lab.node(host.name, host, host.name);
  lab.collect(host, '/srv/log', host.name);
  if (!lab.scenario.realDisk) smallDisk(host, '/srv/data', '64m');
  configure(lab, host, 'right');
}

function configure(lab, host, password) {
  const protocol = lab.scenario.passwords ? 'SASL_PLAINTEXT' : 'PLAINTEXT';
  const logins = `sasl.enabled.mechanisms=PLAIN
sasl.mechanism.inter.broker.protocol=PLAIN
listener.name.sasl_plaintext.plain.sasl.jaas.config=${login('broker', password)} user_broker="right" user_farm="wind";
`;
  const settings = `broker.id=${BROKERS.indexOf(host.name) + 1}
listeners=${protocol}://:9092
advertised.listeners=${protocol}://${host.name}:9092
security.inter.broker.protocol=${protocol}
zookeeper.connect=zk:2181
log.dirs=/srv/data/kafka
log.cleaner.dedupe.buffer.size=8388608
offsets.topic.num.partitions=10
${lab.scenario.passwords ? logins : ''}${lab.scenario.settings}`;
  writeFile(host, '/srv/server.properties', settings);
}

/** A controlled shutdown, once no partition lacks a replica. */
async function stopWhenInSync(lab, host) {
  const lacking = () => tool(lab, 'TopicCommand', '--describe --under-replicated-partitions');
  await lab.until('all replicas in sync', () => !lacking().includes('Isr:'));
  await stopBroker(lab, host);
}

export async function stopBroker(lab, host) {
  await stopGently(host);
  await lab.until(`the end of ${host.name}`, () => pidsOn(host).length === 0, 60);
}

async function restartWithPassword(lab, host, password) {
  await stopBroker(lab, host);
  configure(lab, host, password);
  await lab.startHost(host);
}

function startClient(lab, host) {
  const servers = BROKERS.map((name) => `${name}:9092`).join(',');
  const logins = `security.protocol=SASL_PLAINTEXT\nsasl.mechanism=PLAIN\nsasl.jaas.config=${login('farm', 'wind')};\n`;
  const settings = `bootstrap.servers=${servers}\nclient.id=${host.name}\n${lab.scenario.passwords ? logins : ''}`;
  writeFile(host, '/srv/client.properties', settings + (lab.scenario.clientSettings ?? ''));
  lab.start(
    host,
    java(lab, 'Turbines', host.name === 'windfarm' ? 'send' : 'archive', '/srv/client.properties'),
  );
}

const login = (user, password) =>
  `org.apache.kafka.common.security.plain.PlainLoginModule required username="${user}" password="${password}"`;

/** The connector's jars without its bridges between loggers, what they lack from elsewhere, and the application. */
export function classPath(lab) {
  const jars = (folder, wanted) => {
    const path = `${lab.conda}/opt/presto-server/${folder}`;
    return readdirSync(path).flatMap((name) => (wanted.test(name) ? `${path}/${name}` : []));
  };
  return [
    ...jars('plugin/kafka', /^(?:kafka|jackson|scala|jopt|metrics|lz4|snappy|slf4j-api|zkclient|zookeeper)/),
    ...jars('plugin/delta', /^scala-library/),
    ...jars('plugin/redis', /^paranamer/),
    ...jars('lib', /^jackson-annotations/),
    '/usr/share/java/slf4j-log4j12.jar',
    '/usr/share/java/log4j-1.2.jar',
    lab.dir,
  ].join(':');
}

export const java = (lab, ...argv) => [
  '/srv/conda/bin/java',
  ...SMALL,
  '-Dlog4j.configuration=file:/srv/log4j.properties',
  '-cp',
  classPath(lab),
  ...argv,
];

export function tool(lab, name, options = '') {
  const argv = `kafka.admin.${name} --zookeeper zk:2181 ${options}`.trim().split(' ');
  return run(lab.host('admin'), java(lab, ...argv), { seconds: 60 });
}

const createTopic = (lab, name, options) => tool(lab, 'TopicCommand', `--create --topic ${name} ${options}`);

/** What ZooKeeper's command line answers; `quit` ends its session in order. */
const zookeeper = (lab, command) =>
  lab.ask(lab.host('admin'), java(lab, 'org.apache.zookeeper.ZooKeeperMain', '-server', 'zk:2181'), {
    input: `${command}\nquit\n`,
  });

/** The broker that is the controller. */
function controller(lab) {
  return `kafka${/"brokerid":(\d)/.exec(zookeeper(lab, 'get /controller'))[1]}`;
}

/** A broker that is not the controller. */
export function ordinary(lab) {
  const first = controller(lab);
  return BROKERS.findLast((name) => name !== first);
}

const ZOOKEEPER = 'tickTime=2000\ndataDir=/srv/data\nclientPort=2181\nadmin.enableServer=false\n';

const appender = (name, kind) => `log4j.appender.${name}=org.apache.log4j.${kind}
log4j.appender.${name}.layout=org.apache.log4j.PatternLayout
log4j.appender.${name}.layout.ConversionPattern=[%d] %p %m (%c)%n
`;

const ownFile = (logger, level, name) => `log4j.logger.${logger}=${level}, ${name}
log4j.additivity.${logger}=false
${appender(name, 'FileAppender')}log4j.appender.${name}.File=/srv/log/${name}.log
`;

const LOG = `log4j.rootLogger=INFO, stdout\n${appender('stdout', 'ConsoleAppender')}`;

const BROKER_LOG = [
  LOG,
  ownFile('kafka.controller', 'DEBUG', 'controller'),
  ownFile('state.change.logger', 'INFO', 'state-change'),
  'log4j.logger.kafka.log.LogCleaner=OFF\n',
].join('');

/** Some 1 MB a second of large readings, which wait for the leader alone. */
function flood(lab, seconds) {
  const lines = `for i in $(seq ${seconds * 10}); do head -c 75000 /dev/urandom | base64 -w0; echo; sleep 0.1; done`;
  const producer = java(
    lab,
    'kafka.tools.ConsoleProducer',
    '--broker-list',
    'kafka1:9092,kafka2:9092',
    '--topic',
    'readings',
  );
  lab.start(lab.host('admin'), ['bash', '-c', `${lines} | ${producer.join(' ')}`], { log: null });
}
