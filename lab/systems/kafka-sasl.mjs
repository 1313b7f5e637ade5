// Kafka as another team runs it: four brokers in two racks, by full names, with SCRAM over TLS, two disks each and
// one log file in a layout of its own. Only the brokers' logs are kept; the jars and clients are those of `kafka`.
import { execFileSync } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { certify, TLS } from '../certificates.mjs';
import { installFromConda } from '../conda.mjs';
import { crash, crashLoop, cutOff, fillDisk, pause, planned, restartEach, smallDisk } from '../faults.mjs';
import { run, signal, writeFile } from '../network.mjs';
import { terminate } from '../operations.mjs';
import { classPath, java } from './kafka.mjs';
import { startZookeeper } from './zookeeper.mjs';

const BROKERS = ['evt-a01', 'evt-a02', 'evt-b01', 'evt-b02'].map((name) => `${name}.grid.example.net`);
const [A1, A2, B1, B2] = BROKERS;
const ZK = 'coord.grid.example.net';
const CHROOT = `${ZK}:2181/events`;
const APPLICATION = fileURLToPath(new URL('../services/Turbines.java', import.meta.url));
const TIMES = { before: 25, seconds: 35, after: 25 };

export const system = {
  name: 'kafka-sasl',
  packages: ['conda-forge::presto-server', 'zookeeper', 'libslf4j-java', 'liblog4j1.2-java', 'openssl'],
  version: ['sh', '-c', 'basename /srv/conda/opt/presto-server/plugin/kafka/kafka_*.jar .jar'],
  logFormat: 'log4j: "2006-01-02T15:04:05.000+0000 LEVEL [thread] package.Class - message"',
  async prepare(lab) {
    lab.conda = installFromConda('presto-server');
    await lab.addHosts([ZK, 'apps', 'admin', ...BROKERS], { own: ['/srv'] });
    lab.shareNames();
    certify(lab);
    execFileSync(`${lab.conda}/bin/javac`, ['-proc:none', '-cp', classPath(lab), '-d', lab.dir, APPLICATION]);
    const trust = `-importcert -noprompt -file ${TLS.authority} -keystore ${lab.dir}/ca.jks -storepass turbine`;
    run(lab.host('admin'), [`${lab.conda}/bin/keytool`, ...trust.split(' ')]);
    for (const host of lab.hosts()) {
      run(host, ['ln', '-s', lab.conda, '/srv/conda']);
      writeFile(host, '/srv/log4j.properties', host.name === ZK ? 'log4j.rootLogger=OFF\n' : LOG);
    }
    for (const host of BROKERS.map(lab.host)) {
      lab.node(host.name, host);
      for (const disk of ['/srv/disk1', '/srv/disk2']) smallDisk(host, disk, '64m');
      packKeys(host);
      configure(host);
    }
    writeFile(lab.host(ZK), '/srv/zoo.cfg', 'dataDir=/srv/data\nclientPort=2181\nadmin.enableServer=false\n');
    startZookeeper({ ...lab, start: (host, argv) => lab.start(host, argv, { log: null }) }, lab.host(ZK));
    await lab.until('ZooKeeper', () => lab.ask(lab.host(ZK), ['ss', '-ltnH', 'sport', '2181']));
    zookeeper(lab, 'create /events ""', ZK);
    const user = '--entity-type users --entity-name grid --add-config SCRAM-SHA-512=[password=gale]';
    tool(lab, 'ConfigCommand', `--alter ${user}`);
  },
  startHost(lab, host) {
    if (BROKERS.includes(host.name)) lab.start(host, java(lab, 'kafka.Kafka', '/srv/server.properties'));
  },
  async ready(lab) {
    await lab.until('all brokers', () => zookeeper(lab, 'ls /brokers/ids')?.match(/\[(\d+, ){3}\d+]/), 30);
    tool(lab, 'TopicCommand', '--create --topic readings --partitions 8 --replication-factor 3');
  },
  async load(lab) {
    const servers = BROKERS.map((name) => `${name}:9093`).join();
    const settings = `bootstrap.servers=${servers}\nsecurity.protocol=SASL_SSL\nsasl.mechanism=SCRAM-SHA-512\n`;
    writeFile(lab.host('apps'), '/srv/client.properties', `${settings}${LOGIN}\n${trusting(lab)}`);
    for (const role of ['send', 'archive'])
      lab.start(lab.host('apps'), java(lab, 'Turbines', role, '/srv/client.properties'), { log: null });
    await lab.sleep(10);
  },
  scenarios: {
    'healthy-rolling-restart': {
      ...restartEach([B2, A2], { stop: terminate, settleSeconds: 30 }),
      before: TIMES.before,
    },
    'healthy-steady': planned('a steady load', () => {}, TIMES),
    'controller-crash': crash(controller, TIMES),
    'isolate-broker': cutOff(ordinary, { ...TIMES, seconds: 45 }),
    'broker-pause': pause(ordinary, TIMES),
    'one-disk-full': {
      ...fillDisk(B1, '/srv/disk2', TIMES),
      fault:
        'one of the two disks of {culprits} filled to the last byte, later freed and the broker restarted',
      heal: (lab, [host]) => restartAfter(lab, host, () => run(host, ['rm', '/srv/disk2/ballast'])),
    },
    'old-password': {
      ...TIMES,
      fault: '{culprits} restarted with an old password for the other brokers, later with the right one',
      pattern: 'tls-auth-failure',
      pick: ordinary,
      seconds: 60,
      after: 35,
      inject: (lab, [host]) => restartAfter(lab, host, () => configure(host, OLD_LOGIN)),
      heal: (lab, [host]) => restartAfter(lab, host, () => configure(host)),
    },
    'crash-loop': crashLoop(A2, {
      ...TIMES,
      fault:
        'kill -9 on {culprits}, a buffer set larger than its heap: started 5 times in vain, later mended and started',
      also: ['node-crash', 'memory-exhaustion'],
      seconds: 1,
      everySeconds: 10,
      spoil: (_lab, host) => configure(host, 'log.cleaner.dedupe.buffer.size=536870912'),
      mend: (_lab, host) => configure(host),
    }),
    'connection-limit': {
      ...TIMES,
      fault: 'a program beside the clients leaks connections to {culprits}, which allows 40 from an address',
      pattern: 'connection-exhaustion',
      pick: A1,
      notes: 'The program has no log: the culprit is the broker that it connects to.',
      inject: (lab, [host]) => {
        const leak = `for i in $(seq 200); do exec {fd}<>/dev/tcp/${host.ip}/9093; sleep 0.25; done`;
        lab.start(lab.host('apps'), ['bash', '-c', leak], { log: null });
      },
      heal: (lab) => signal(lab.host('apps'), 'SIGKILL', '/dev/tcp'),
    },
    'rack-lost': crash([B1, B2], {
      ...TIMES,
      fault:
        'kill -9 on {culprits}, a whole rack: half of the partitions lack their two replicas; later started',
      pattern: 'quorum-loss',
      also: ['node-crash'],
      after: 30,
    }),
  },
};

const LOGIN =
  'sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required username="grid" password="gale";';
const OLD_LOGIN = `listener.name.replication.scram-sha-512.${LOGIN.replace('gale', 'breeze')}`;
const trusting = (lab) => `ssl.truststore.location=${lab.dir}/ca.jks\nssl.truststore.password=turbine\n`;

const LOG = `log4j.rootLogger=INFO, out
log4j.appender.out=org.apache.log4j.ConsoleAppender
log4j.appender.out.layout=org.apache.log4j.PatternLayout
log4j.appender.out.layout.ConversionPattern=%d{yyyy-MM-dd'T'HH:mm:ss.SSSZ} %-5p [%t] %c{2} - %m%n
`;

function configure(host, more = '') {
  const settings = `broker.id=${101 + BROKERS.indexOf(host.name)}
broker.rack=hall-${host.name[4]}
listeners=CLIENTS://${host.name}:9093,REPLICATION://${host.name}:9094
listener.security.protocol.map=CLIENTS:SASL_SSL,REPLICATION:SASL_PLAINTEXT
inter.broker.listener.name=REPLICATION
sasl.enabled.mechanisms=SCRAM-SHA-512
sasl.mechanism.inter.broker.protocol=SCRAM-SHA-512
listener.name.clients.scram-sha-512.${LOGIN}
listener.name.replication.scram-sha-512.${LOGIN}
ssl.keystore.type=PKCS12
ssl.keystore.location=/srv/tls/own.p12
ssl.keystore.password=turbine
zookeeper.connect=${CHROOT}
zookeeper.session.timeout.ms=18000
log.dirs=/srv/disk1/kafka,/srv/disk2/kafka
log.cleaner.dedupe.buffer.size=8388608
min.insync.replicas=2
auto.create.topics.enable=false
max.connections.per.ip=40
offsets.topic.num.partitions=6
${more}
`;
  writeFile(host, '/srv/server.properties', settings);
}

function packKeys(host) {
  const options = `-in ${TLS.own} -inkey ${TLS.key} -out /srv/tls/own.p12 -passout pass:turbine`;
  run(host, `openssl pkcs12 -export -legacy ${options}`.split(' '));
}

async function restartAfter(lab, host, change) {
  await terminate(lab, host);
  change();
  await lab.startHost(host);
}

function tool(lab, name, options) {
  const argv = `kafka.admin.${name} --zookeeper ${CHROOT} ${options}`.split(' ');
  run(lab.host('admin'), java(lab, ...argv), { seconds: 60 });
}

const zookeeper = (lab, command, server = CHROOT) =>
  lab.ask(lab.host('admin'), java(lab, 'org.apache.zookeeper.ZooKeeperMain', '-server', server), {
    input: `${command}\nquit\n`,
  });

function controller(lab) {
  return BROKERS[/"brokerid":(\d+)/.exec(zookeeper(lab, 'get /controller'))[1] - 101];
}

/** A broker that is not the controller. */
function ordinary(lab) {
  const first = controller(lab);
  return BROKERS.findLast((name) => name !== first);
}
