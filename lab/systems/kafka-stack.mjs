// ZooKeeper and a Kafka broker on each of three whole machines, by units written after the usual how-to and with the
// default timeouts; a producer and a consumer on a fourth. The logs are `journalctl -u UNIT`. For the jars see kafka.mjs.

import { readFileSync } from 'node:fs';
import { installFromConda } from '../conda.mjs';
import { volumeFull } from '../crowded-machines.mjs';
import { cutOff, planned } from '../faults.mjs';
import { blockPorts } from '../grey-faults.mjs';
import {
  append,
  attempt,
  boot,
  inside,
  journal,
  onDisk,
  operate,
  PACKAGES,
  powerLoss,
  reboot,
  rolling,
  startVisits,
  steady,
} from '../machines.mjs';
import { run } from '../network.mjs';
import {
  addApplication,
  addStack,
  addUnit,
  frozen,
  killed,
  killedAndRestarted,
  patient,
  paused,
  startApplication,
} from '../stacks.mjs';
import { classPath } from './kafka.mjs';
import { LIBRARIES } from './zookeeper.mjs';

const HOSTS = ['kafka1', 'kafka2', 'kafka3'];
const CLIENTS = { windfarm: 'send', archiver: 'archive' };
const APPLICATION = new URL('../services/Turbines.java', import.meta.url);
const DATA = '/srv/kafka';
const ZOO = '/etc/zookeeper/conf';
const ENSEMBLE = HOSTS.map((name) => `${name}:2181`).join();
const SMALL = '-Xmx256m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -XX:-UseContainerSupport';
const LIBS = '/opt/kafka/libs';
const JAVA = `/opt/java/bin/java ${SMALL} -Dlog4j.configuration=file:/opt/kafka/log4j.properties -cp "${LIBS}/*:${LIBS}"`;
// As Kafka comes, these loggers do not write to the console, but to files, which nobody hands over here.
const APART = ['kafka.controller', 'state.change.logger', 'kafka.log.LogCleaner', 'kafka.request.logger'];
const LOG = `log4j.rootLogger=INFO, stdout
log4j.appender.stdout=org.apache.log4j.ConsoleAppender
log4j.appender.stdout.layout=org.apache.log4j.PatternLayout
log4j.appender.stdout.layout.ConversionPattern=[%d] %p %m (%c)%n
${APART.map((name) => `log4j.logger.${name}=OFF\n`).join('')}`;

const broker = (name, id) => `broker.id=${id}
listeners=PLAINTEXT://:9092
advertised.listeners=PLAINTEXT://${name}:9092
zookeeper.connect=${ENSEMBLE}
log.dirs=${DATA}/data
log.cleaner.dedupe.buffer.size=8388608
num.partitions=6
default.replication.factor=3
min.insync.replicas=2
offsets.topic.num.partitions=10
`;

const service = (name, command) =>
  `User=${name}\nSyslogIdentifier=${name}\nExecStart=${command}\nSuccessExitStatus=143\nRestart=on-abnormal`;

export const system = {
  name: 'kafka-stack',
  packages: [...PACKAGES, 'conda-forge::presto-server', 'zookeeper', 'libslf4j-java', 'liblog4j1.2-java'],
  get version() {
    const jar = `${installFromConda('presto-server')}/opt/presto-server/plugin/kafka/kafka_*.jar`;
    return ['sh', '-c', `basename ${jar} .jar`];
  },
  logFormat:
    'journalctl -u UNIT -o short-iso, a file a unit: log4j of ZooKeeper, the brokers and the clients',
  async prepare(lab) {
    lab.conda = installFromConda('presto-server');
    const jars = classPath(lab)
      .split(':')
      .filter((path) => path.endsWith('.jar'));
    await addStack(lab, HOSTS, [], (host, save) => {
      for (const unit of HOSTS.includes(host.name) ? ['zookeeper', 'kafka'] : Object.keys(CLIENTS))
        save(`${host.name}/${unit}.log`, journal(host, 'short-iso', `-u ${unit}`));
    });
    for (const host of lab.hosts()) {
      onDisk(host, `mkdir -p /opt/java ${LIBS}`);
      run(host, ['mount', '--bind', '-r', lab.conda, `${host.root}/opt/java`]);
      run(host, ['cp', ...jars, `${host.root}${LIBS}`]);
      append(host, '/opt/kafka/log4j.properties', LOG);
    }
    for (const [i, name] of HOSTS.entries()) installServers(lab.host(name), i + 1);
    const app = lab.host('app1');
    append(app, `${LIBS}/Turbines.java`, readFileSync(APPLICATION, 'utf8'));
    run(app, [
      `${lab.conda}/bin/javac`,
      '-proc:none',
      '-cp',
      jars.join(':'),
      `${app.root}${LIBS}/Turbines.java`,
    ]);
    append(app, '/opt/kafka/client.properties', `bootstrap.servers=${HOSTS.map((name) => `${name}:9092`)}\n`);
    for (const [name, role] of Object.entries(CLIENTS))
      addApplication(
        lab,
        name,
        `Turbine readings (${role})`,
        `${JAVA} Turbines ${role} /opt/kafka/client.properties`,
      );
  },
  startHost: boot,
  /** The brokers are enabled once the ensemble serves. */
  async ready(lab) {
    const hosts = HOSTS.map(lab.host);
    await lab.until('the ensemble', () => HOSTS.every((name) => modeOf(lab, name)));
    await Promise.all(hosts.map((host) => operate(lab, host, 'systemctl enable --now kafka')));
    await lab.until('all brokers', () =>
      hosts.every((host) => attempt(host, "journalctl -u kafka | grep '] started'")),
    );
    inside(
      lab.host('app1'),
      `${JAVA} kafka.admin.TopicCommand --zookeeper ${ENSEMBLE} --create --topic readings --partitions 6 --replication-factor 3`,
    );
    await startApplication(lab, Object.keys(CLIENTS).join(' '));
  },
  load: startVisits,
  scenarios: patient({
    'healthy-steady': steady(),
    'healthy-rolling-restart': rolling('systemctl restart zookeeper', HOSTS, (lab, host) =>
      operate(lab, host, 'systemctl restart zookeeper'),
    ),
    'healthy-reboot': planned('planned reboot of kafka2', (lab) => reboot(lab, lab.host('kafka2'))),
    'broker-killed': { ...killed('kafka1', 'kafka', 'a broker'), seconds: 30 },
    'zookeeper-killed-and-restarted': killedAndRestarted(inMode('leader'), 'zookeeper', "ZooKeeper's leader"),
    'zookeeper-pause': paused(inMode('leader'), 'zookeeper', "ZooKeeper's leader", { seconds: 30 }),
    'broker-pause': paused('kafka3', 'kafka', 'a broker', { seconds: 30 }),
    'broker-port-blocked': blockPorts('kafka2', [9092], {
      fault: "packets to port 9092 of {culprits} dropped; ZooKeeper's ports work",
      seconds: 45,
    }),
    'broker-disk-full': {
      ...volumeFull('kafka3', DATA, { also: ['node-crash'], seconds: 25 }),
      heal: (lab, [host]) => operate(lab, host, `rm ${DATA}/ballast`, 'systemctl start kafka'),
    },
    isolate: cutOff(inMode('leader'), { seconds: 35 }),
    'power-loss': powerLoss(inMode('follower'), { seconds: 30 }),
    frozen: { ...frozen('kafka1', 'a broker and a member of the ensemble'), seconds: 30 },
  }),
};

function installServers(host, id) {
  onDisk(host, `useradd --system --no-log-init kafka; mkdir ${DATA}; echo ${id} > /var/lib/zookeeper/myid`);
  run(host, ['mount', '-t', 'tmpfs', '-o', 'size=100m', 'tmpfs', `${host.root}${DATA}`]);
  const servers = HOSTS.map((name, i) => `server.${i + 1}=${name}:2888:3888\n`).join('');
  append(host, `${ZOO}/zoo.cfg`, `\ndataDir=/var/lib/zookeeper\nadmin.enableServer=false\n${servers}`);
  append(host, '/opt/kafka/server.properties', broker(host.name, id));
  const zookeeper = `/usr/bin/java ${SMALL} -Dzookeeper.root.logger=INFO,CONSOLE -cp ${ZOO}:${LIBRARIES} org.apache.zookeeper.server.quorum.QuorumPeerMain ${ZOO}/zoo.cfg`;
  addUnit(host, 'zookeeper', 'Apache ZooKeeper', service('zookeeper', zookeeper));
  const kafka = service('kafka', `${JAVA} kafka.Kafka /opt/kafka/server.properties`);
  addUnit(host, 'kafka', 'Apache Kafka', `${kafka}\n[Unit]\nAfter=zookeeper.service`);
  onDisk(host, 'systemctl enable zookeeper');
}

function modeOf(lab, name) {
  const ask = `exec 3<>/dev/tcp/${name}/2181 && echo srvr >&3 && timeout 2 cat <&3`;
  return lab.ask(lab.host('bastion'), ['bash', '-c', ask])?.match(/Mode: (\w+)/)?.[1];
}

function inMode(mode) {
  return (lab) => HOSTS.find((name) => modeOf(lab, name) === mode);
}
