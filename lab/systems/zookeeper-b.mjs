// ZooKeeper as another team runs it: three voters and two observers, known by their full names, with TLS between
// them, ACLs, the usual timeouts and the log layout of Kafka's distribution; the cranes of a terminal lock berths.
import { fileURLToPath } from 'node:url';
import { certify, TLS } from '../certificates.mjs';
import { crash, crashLoop, cutOff, flap, pause, planned, restartEach, slowDisk } from '../faults.mjs';
import { run, signal, writeFile } from '../network.mjs';
import { terminate } from '../operations.mjs';
import { churn } from '../rare-faults.mjs';

const SERVERS = {
  'coord-n.quay.port.lan': 31,
  'coord-e.quay.port.lan': 12,
  'coord-w.yard.port.lan': 47,
  'edge-gate.port.lan': 201,
  'edge-rail.port.lan': 202,
};
const HOSTS = Object.keys(SERVERS);
const VOTERS = HOSTS.slice(0, 3);
const CLIENT = 'cranes';
const PORT = 5181;
const CRANES = fileURLToPath(new URL('../services/zookeeper_cranes.py', import.meta.url));
const JARS = [
  'slf4j-log4j12',
  'log4j-1.2',
  'zookeeper',
  'netty-codec',
  'netty-resolver',
  'netty-transport-native-unix-common',
];
const JAVA = [
  'java',
  '-Xmx192m',
  '-XX:+UseSerialGC',
  '-XX:TieredStopAtLevel=1',
  '-XX:-UsePerfData',
  '-XX:-UseContainerSupport',
  '-Dlog4j.configuration=file:/srv/log4j.properties',
  '-cp',
  JARS.map((name) => `/usr/share/java/${name}.jar`).join(':'),
];
const LOGGING = `log4j.rootLogger=INFO, stdout
log4j.appender.stdout=org.apache.log4j.ConsoleAppender
log4j.appender.stdout.layout=org.apache.log4j.PatternLayout
log4j.appender.stdout.layout.ConversionPattern=[%d] %p %m (%c)%n
`;
const TIMES = { before: 22, seconds: 30, after: 16 };

export const system = {
  name: 'zookeeper-b',
  packages: ['zookeeper', 'python3-kazoo', 'openssl'],
  version: ['dpkg-query', '-W', 'zookeeper'],
  logFormat: 'log4j: "[time] LEVEL message (class)"',
  async prepare(lab) {
    await lab.addHosts([CLIENT, ...HOSTS], { own: ['/srv'] });
    lab.shareNames();
    certify(lab);
    for (const host of HOSTS.map(lab.host)) {
      lab.node(host.name, host);
      writeFile(host, '/srv/zookeeper.properties', settingsOf(host.name));
      writeFile(host, '/srv/log4j.properties', LOGGING);
      writeFile(host, '/srv/zk/myid', `${SERVERS[host.name]}\n`);
      useCertificate(host, TLS.own);
    }
  },
  startHost(lab, host) {
    if (host.name === CLIENT) return;
    lab.start(host, [
      ...JAVA,
      'org.apache.zookeeper.server.quorum.QuorumPeerMain',
      '/srv/zookeeper.properties',
    ]);
  },
  async ready(lab) {
    await lab.until('all servers serve', () => HOSTS.every((name) => modeOf(lab, name)), 60);
  },
  load: (lab) => startCranes(lab, 'work', HOSTS),
  scenarios: {
    'healthy-rolling-restart': {
      ...restartEach([HOSTS[3], ...VOTERS], { settleSeconds: 9 }),
      before: TIMES.before,
      after: 10,
    },
    'healthy-steady': planned('a steady load', () => {}, { ...TIMES, seconds: 20 }),
    'isolate-leader': cutOff(inMode('leader'), { ...TIMES, after: 20 }),
    'observer-crash': crash(HOSTS[4], TIMES),
    'follower-pause': pause(inMode('follower'), TIMES),
    flapping: flap(inMode('follower'), { ...TIMES, seconds: 0, times: 3, downSeconds: 13, upSeconds: 7 }),
    'slow-disk': slowDisk(inMode('leader'), TIMES),
    'crash-loop': crashLoop(inMode('follower'), {
      before: TIMES.before,
      everySeconds: 5,
      spoil: (_lab, host) => inData(host, 'cp currentEpoch ../epoch && : > currentEpoch'),
      mend: (_lab, host) => inData(host, 'mv ../epoch currentEpoch'),
    }),
    'expired-certificate': {
      ...TIMES,
      fault: '{culprits} restarted with an expired certificate, later with a good one',
      pattern: 'tls-auth-failure',
      also: ['certificate-rotation'],
      pick: inMode('follower'),
      inject: (lab, [host]) => restartWith(lab, host, TLS.expired),
      heal: (lab, [host]) => restartWith(lab, host, TLS.own),
    },
    'session-leak': {
      ...TIMES,
      fault: 'a program leaks sessions at {culprits}, which allows 60 from one address; later it is stopped',
      pattern: 'connection-exhaustion',
      pick: HOSTS[3],
      inject: (lab, [host]) => startCranes(lab, 'leak', [host.name]),
      heal: (lab) => signal(lab.host(CLIENT), 'SIGTERM', 'leak'),
    },
    'leader-churn': churn(inMode('leader'), 'stopped', { awaySeconds: 14, backSeconds: 6 }),
  },
};

const roleOf = (name) => (VOTERS.includes(name) ? 'participant' : 'observer');
const inData = (host, script) => run(host, ['sh', '-c', `cd /srv/zk/version-2 && ${script}`]);

function settingsOf(own) {
  return `tickTime=2000
initLimit=10
syncLimit=5
dataDir=/srv/zk
peerType=${roleOf(own)}
snapCount=1000
autopurge.snapRetainCount=5
autopurge.purgeInterval=12
admin.enableServer=false
4lw.commands.whitelist=srvr,mntr,ruok
sslQuorum=true
ssl.quorum.keyStore.location=/srv/tls/store.pem
ssl.quorum.trustStore.location=${TLS.authority}
${HOSTS.map((name) => `server.${SERVERS[name]}=${name}:5182:5183:${roleOf(name)};${PORT}`).join('\n')}
`;
}

function startCranes(lab, role, hosts) {
  const servers = hosts.map((name) => `${name}:${PORT}`).join(',');
  lab.start(lab.host(CLIENT), ['/usr/bin/python3', CRANES, role, servers], { log: null });
}

function useCertificate(host, certificate) {
  run(host, ['sh', '-c', `cat ${TLS.key} ${certificate} > /srv/tls/store.pem`]);
}

async function restartWith(lab, host, certificate) {
  await terminate(lab, host);
  useCertificate(host, certificate);
  await lab.startHost(host);
}

/** `leader`, `follower` or `observer`; undefined while a server does not serve. */
function modeOf(lab, name) {
  const ask = `exec 3<>/dev/tcp/${name}/${PORT} && echo srvr >&3 && timeout 2 cat <&3`;
  return lab.ask(lab.host(CLIENT), ['bash', '-c', ask])?.match(/Mode: (\w+)/)?.[1];
}

/** Picks the first voter in this mode. */
function inMode(mode) {
  return (lab) => VOTERS.find((name) => modeOf(lab, name) === mode);
}
