// ZooKeeper: three servers.

import { edited, failsAgain, misconfigured, readOnly, restartedTooFast, unreachable } from '../changes.mjs';
import { rotAtRest } from '../damage.mjs';
import { readOnlyDisk } from '../disks.mjs';
import {
  crash,
  crashLoop,
  cutOff,
  cutPair,
  fillDisk,
  flap,
  oneWay,
  pause,
  planned,
  restartEach,
  skewClock,
  slowDisk,
  smallDisk,
  stopGently,
} from '../faults.mjs';
import { absent, lateMember, majorityAbsent, portsClosed, walledOff, wrongSecret } from '../first-start.mjs';
import { blockPorts, loseLargePackets, losePackets, reboot, reject, starve } from '../grey-faults.mjs';
import { idOf, otherCluster, refilled, sameId } from '../identity.mjs';
import { byNames, namesLost } from '../names.mjs';
import { run, signal, writeFile } from '../network.mjs';
import {
  decommission,
  fullRestart,
  maintenance,
  rebuild,
  staggeredStart,
  terminate,
} from '../operations.mjs';
import { narrowLink, repeat, stepClock } from '../rare-faults.mjs';
import { allRestarted, fenced, killedByProbe, restartedInVain, wrongOneRestarted } from '../responses.mjs';
import { allKilled, briefPause, duringRestart, repeatedPauses, successorCrash } from '../timings.mjs';

const HOSTS = ['zk1', 'zk2', 'zk3'];
const LOGINS =
  'quorum.auth.enableSasl=true\nquorum.auth.learnerRequireSasl=true\nquorum.auth.serverRequireSasl=true\nquorum.auth.learner.loginContext=QuorumLearner\nquorum.auth.server.loginContext=QuorumServer\n';
export const LIBRARIES = ['slf4j-log4j12', 'log4j-1.2', 'zookeeper']
  .map((name) => `/usr/share/java/${name}.jar`)
  .join(':');

/** Starts a server on a host whose `/srv` holds `zoo.cfg` and `log4j.properties`. */
export function startZookeeper(lab, host) {
  lab.start(host, [
    'java',
    `-Xmx${lab.scenario.heap?.[host.name] ?? '128m'}`,
    ...(lab.scenario.logins ? ['-Djava.security.auth.login.config=/srv/jaas.conf'] : []),
    '-XX:-UsePerfData',
    '-XX:-UseContainerSupport',
    '-cp',
    `/srv:${LIBRARIES}`,
    '-Dlog4j.configuration=file:/srv/log4j.properties',
    '-Dzookeeper.preAllocSize=1024',
    'org.apache.zookeeper.server.quorum.QuorumPeerMain',
    '/srv/zoo.cfg',
  ]);
}

/** The system, without scenarios, with a server on each of `hosts`. */
export const zookeeperOn = (hosts) => ({
  packages: ['zookeeper'],
  version: ['dpkg-query', '-W', 'zookeeper'],
  logFormat: 'log4j: "time [myid:n] - LEVEL [thread:class@line] - message"',
  async prepare(lab) {
    lab.members = hosts;
    await lab.addHosts([...hosts, 'client'], { own: ['/srv'] });
    const servers = hosts.map((name, i) => `server.${i + 1}=${lab.host(name).ip}:2888:3888\n`).join('');
    for (const [i, name] of hosts.entries()) {
      const host = lab.host(name);
      if (lab.scenario.disk) smallDisk(host, '/srv/log', lab.scenario.disk);
      writeFile(
        host,
        '/srv/zoo.cfg',
        `tickTime=1000\ninitLimit=10\nsyncLimit=4\ndataDir=/srv/data\ndataLogDir=/srv/log\nclientPort=2181\nadmin.enableServer=false\n4lw.commands.whitelist=*\n${lab.scenario.settings ?? ''}${servers}`,
      );
      if (lab.scenario.logins) setPassword(host, 'right');
      writeFile(host, '/srv/data/myid', `${i + 1}\n`);
      writeFile(
        host,
        '/srv/log4j.properties',
        'log4j.rootLogger=INFO, CONSOLE\nlog4j.appender.CONSOLE=org.apache.log4j.ConsoleAppender\nlog4j.appender.CONSOLE.layout=org.apache.log4j.PatternLayout\nlog4j.appender.CONSOLE.layout.ConversionPattern=%d{ISO8601} [myid:%X{myid}] - %-5p [%t:%C{1}@%L] - %m%n\n',
      );
      lab.node(name, host);
    }
  },
  startHost(lab, host) {
    if (host.name === 'client') return;
    startZookeeper(lab, host);
  },
  async ready(lab) {
    await lab.until('a leader', () => leader(lab), 60);
  },
  load(lab) {
    const writes = 'echo create /lab x; for i in $(seq 1 2000); do echo set /lab $i; sleep 0.4; done';
    lab.start(lab.host('client'), shell(lab, writes), { log: null });
  },
});

export const system = {
  ...zookeeperOn(HOSTS),
  name: 'zookeeper',
  scenarios: {
    'healthy-rolling-restart': restartEach(HOSTS, { settleSeconds: 14 }),
    'isolate-leader': cutOff(leader),
    'isolate-follower': cutOff(follower),
    'node-crash': crash(leader),
    'process-pause': pause(leader),
    'quorum-loss': { ...crash(['zk1', 'zk2'], { also: ['node-crash'] }), pattern: 'quorum-loss' },
    'disk-full': fillDisk('zk2', '/srv/log', { disk: '16m', also: ['node-crash'] }),
    'isolate-majority': cutOff(['zk2', 'zk3'], {
      pattern: 'quorum-loss',
      also: ['network-partition'],
      culpritsAccepted: HOSTS,
    }),
    'cut-pair': cutPair('zk1', 'zk3', { culpritsAccepted: ['zk1', 'zk3'], also: ['network-partition'] }),
    'one-way': oneWay('zk1', ['zk2', 'zk3'], { also: ['network-partition'] }),
    flapping: flap(leader, { downSeconds: 8, upSeconds: 9 }),
    'follower-pause': pause(follower, { seconds: 15 }),
    'slow-disk': slowDisk(leader),
    'crash-loop': crashLoop(follower, {
      spoil: (_lab, host) =>
        run(host, ['sh', '-c', 'cd /srv && mv data good && mkdir data && echo none > data/myid']),
      mend: (_lab, host) => run(host, ['sh', '-c', 'cd /srv && rm -r data && mv good data']),
    }),
    'out-of-memory': {
      ...crash('zk2', { pattern: 'memory-exhaustion', also: ['node-crash'], seconds: 30 }),
      fault:
        '{culprits} has a heap of 24 MB, the others of 300 MB, and the client writes 500 KB values; restarted at the end',
      heap: { zk1: '300m', zk2: '24m', zk3: '300m' },
      inject: (lab) => {
        const value = 'x'.repeat(500_000);
        writeFile(
          lab.host('client'),
          '/srv/bulk',
          Array.from({ length: 60 }, (_, i) => `create /big${i} ${value}\n`).join(''),
        );
        lab.start(lab.host('client'), shell(lab, 'cat /srv/bulk; sleep 20', ['zk1', 'zk3']), { log: null });
      },
      heal: async (lab, hosts) => {
        for (const host of hosts) signal(host, 'SIGKILL');
        await lab.sleep(1);
        for (const host of hosts) await lab.startHost(host);
      },
    },
    'many-connections': {
      ...cutOff(leader, { pattern: 'connection-exhaustion', culpritsAccepted: [...HOSTS, 'client'] }),
      fault: 'the client opens 60 connections to {culprits}, which allows 15 from one address',
      settings: 'maxClientCnxns=15\n',
      inject: (lab, [host]) => lab.start(lab.host('client'), manyConnections(host, 60), { log: null }),
      heal: () => {},
    },
    'wrong-password': {
      ...cutOff(follower, { pattern: 'tls-auth-failure', seconds: 25 }),
      fault: '{culprits} restarted with a wrong password for the other servers, later with the right one',
      logins: true,
      settings: LOGINS,
      inject: (lab, [host]) => restartWithPassword(lab, host, 'wrong'),
      heal: (lab, [host]) => restartWithPassword(lab, host, 'right'),
    },
    'clock-skew': skewClock(follower, -300, { seconds: 25 }),
    'leader-churn': {
      ...pause(HOSTS, {
        pattern: 'leader-election-churn',
        also: ['process-pause', 'quorum-loss'],
        seconds: 0,
      }),
      fault: 'whichever server leads is stopped for 9 s, four times, 14 s apart',
      inject: async (lab) => {
        for (let i = 0; i < 4; i += 1) {
          const host = lab.host(leader(lab) ?? 'zk1');
          signal(host, 'SIGSTOP');
          await lab.sleep(9);
          signal(host, 'SIGCONT');
          await lab.sleep(5);
        }
      },
      heal: () => {},
    },
    'healthy-busy-clients': planned('twelve clients come, write and go', async (lab) => {
      for (let i = 0; i < 12; i += 1) {
        lab.start(
          lab.host('client'),
          shell(lab, `for j in $(seq 20); do echo create /c${i}-$j x; done; sleep ${i % 4}`),
          { log: null },
        );
        await lab.sleep(1.5);
      }
    }),
    'healthy-decommission': decommission(follower, leave, {
      settings: 'reconfigEnabled=true\nstandaloneEnabled=false\nskipACL=yes\n',
    }),
    'healthy-staggered-start': staggeredStart(HOSTS),
    'healthy-member-maintenance': maintenance(follower),
    'healthy-full-restart': fullRestart(HOSTS, { isUp: leader }),
    'damaged-log': rotAtRest(follower, 'the transaction log', {
      also: ['crash-loop'],
      where: () => ({ files: '/srv/log/version-2/log.*', at: 1000, bytes: 4 }),
      everySeconds: 7,
    }),
    'data-not-permitted': failsAgain(follower, readOnly('/srv/data')),
    'bound-to-localhost': unreachable(
      'zk1',
      edited('/srv/zoo.cfg', 'server.1=10.90.1.1', 'server.1=127.0.0.1'),
    ),
    'restarted-too-fast': restartedTooFast(['zk1', 'zk2']),
    'packet-loss': losePackets(follower, 60),
    'large-packets-lost': loseLargePackets(follower, 1200, {
      also: ['membership-flapping'],
      leadUp: (lab) =>
        lab.start(
          lab.host('client'),
          shell(lab, `for i in $(seq 120); do echo set /lab ${'x'.repeat(4000)}; sleep 0.5; done`, [
            leader(lab),
          ]),
          { log: null },
        ),
    }),
    rejected: reject(leader, HOSTS, 'icmp-host-prohibited'),
    'peer-port-blocked': blockPorts(leader, [2888, 3888]),
    'cpu-starved': starve(leader, 0.1),
    'machine-rebooted': reboot(leader),
    'disk-full-restarted-in-vain': restartedInVain(
      fillDisk('zk2', '/srv/log', { disk: '16m', also: ['node-crash'] }),
      { waitSeconds: 22 },
    ),
    'isolate-wrong-one-restarted': wrongOneRestarted(cutOff(follower), HOSTS, { also: ['quorum-loss'] }),
    'pause-killed-by-probe': killedByProbe(pause(leader)),
    'isolate-fenced': fenced(cutOff(leader)),
    'crash-all-restarted': allRestarted(crash(follower), HOSTS, { atOnce: true, also: ['quorum-loss'] }),
    'from-start-isolate': walledOff('zk3'),
    'from-start-port-blocked': portsClosed('zk1', [2888, 3888]),
    'from-start-absent': absent('zk2'),
    'from-start-alone': majorityAbsent(['zk1', 'zk3']),
    'from-start-wrong-password': wrongSecret(
      'zk2',
      edited('/srv/jaas.conf', 'password=.right.', 'password=wrong'),
      { logins: true, settings: LOGINS },
    ),
    'healthy-late-member': lateMember('zk3', 35),
    'brief-pause': briefPause(leader, 6),
    'isolate-during-restart': duringRestart(cutOff(leader), HOSTS, { settleSeconds: 10 }),
    'successor-crash': successorCrash(leader),
    'all-killed': allKilled(HOSTS),
    'repeated-pauses': repeatedPauses(follower, 6),
    'started-standalone': {
      ...misconfigured('zk1', edited('/srv/zoo.cfg', '^server', '#server'), {
        pattern: 'split-brain',
        also: ['state-divergence'],
        seconds: 30,
      }),
      fault:
        '{culprits} restarted without its list of servers: it serves alone beside the ensemble, and both take writes; later mended',
      inject: async (lab, [host]) => {
        await lab.startHost(host);
        await lab.sleep(3);
        for (const name of ['zk1', 'zk2'])
          lab.start(
            lab.host('client'),
            shell(lab, 'for i in $(seq 50); do echo create -s /job x; sleep 0.5; done; echo quit', [name]),
            { log: null },
          );
      },
    },
    'resync-loop': narrowLink(
      follower,
      '1mbit',
      (lab) => {
        const creates =
          'for i in $(seq 30); do echo create /big$i $(head -c 300000 /dev/urandom | base64 -w0); done; echo quit';
        lab.start(lab.host('client'), shell(lab, creates, [leader(lab)]), { log: null });
      },
      {
        fault:
          'the link to {culprits} carries 1 Mbit/s and 12 MB are written: it drops out, and no synchronisation ends within initLimit',
        pattern: 'snapshot-loop',
        also: ['replication-lag', 'membership-flapping'],
        seconds: 55,
      },
    ),
    'unknown-name': namesLost('zk1', { setUp: byNames(HOSTS, '/srv/zoo.cfg') }),
    'healthy-bulk-load': planned(
      '1500 nodes created, with a snapshot after every few hundred',
      (lab) =>
        lab.start(
          lab.host('client'),
          shell(lab, 'for i in $(seq 1500); do echo create /item$i x; done; echo quit'),
          { log: null },
        ),
      { settings: 'snapCount=500\nautopurge.purgeInterval=1\n', seconds: 18 },
    ),
    'clock-stepped': stepClock('zk3', 900, {
      leadUp: (lab) =>
        repeat(lab, lab.host('client'), `echo srvr > /dev/tcp/${lab.host('zk3').ip}/2181`, {
          seconds: 45,
          apartSeconds: 3,
        }),
    }),
    'leader-disk-read-only': readOnlyDisk(leader, '/srv/data', { settings: 'snapCount=20\n' }),
    'other-cluster': otherCluster(
      'zk1',
      refilled(
        '/srv/data/version-2',
        'holds only the epoch, written by hand, of an ensemble that has seen more elections',
        (_lab, host) => {
          for (const name of ['acceptedEpoch', 'currentEpoch'])
            writeFile(host, `/srv/data/version-2/${name}`, '14');
          run(host, ['rm', '-r', '/srv/log/version-2']);
        },
      ),
      { also: ['membership-flapping'], seconds: 25 },
    ),
    'same-id': sameId('zk1', 'zk2', idOf('zk2', '/srv/data/myid'), {
      also: ['network-partition'],
      settings: 'quorumListenOnAllIPs=true\n',
    }),
    'healthy-member-rebuilt': rebuild(follower, '/srv/data/version-2', {
      start: (lab, host) => {
        run(host, ['rm', '-r', '/srv/log/version-2']);
        return lab.startHost(host);
      },
    }),
  },
};

/** ZooKeeper's command line, reading what `commands` prints. */
const shell = (lab, commands, hosts = lab.members) => [
  'bash',
  '-c',
  `(${commands}) | java -Xmx128m -XX:-UsePerfData -cp '/srv:${LIBRARIES}' org.apache.zookeeper.ZooKeeperMain -server ${hosts.map((name) => `${lab.host(name).ip}:2181`).join(',')} >/dev/null 2>&1`,
];

const manyConnections = (host, count) => [
  'timeout',
  '22',
  'bash',
  '-c',
  `for i in $(seq ${count}); do exec {fd}<>/dev/tcp/${host.ip}/2181; sleep 0.1; done; sleep 22`,
];

function setPassword(host, password) {
  const login = 'org.apache.zookeeper.server.auth.DigestLoginModule required';
  writeFile(
    host,
    '/srv/jaas.conf',
    `QuorumServer { ${login} user_member="right"; };\nQuorumLearner { ${login} username="member" password="${password}"; };\n`,
  );
}

async function restartWithPassword(lab, host, password) {
  await stopGently(host);
  setPassword(host, password);
  await lab.startHost(host);
}

/** The name of the server that leads, if one does. */
export function leader(lab) {
  return lab.members.find((name) =>
    lab
      .ask(lab.host('client'), [
        'bash',
        '-c',
        `exec 3<>/dev/tcp/${lab.host(name).ip}/2181 && echo srvr >&3 && timeout 2 cat <&3`,
      ])
      ?.includes('Mode: leader'),
  );
}

export function follower(lab) {
  const first = leader(lab);
  return lab.members.find((name) => name !== first);
}

/** The server is taken out of the ensemble by `reconfig`, then stopped. */
async function leave(lab, host) {
  lab.members = lab.members.filter((name) => name !== host.name);
  run(lab.host('client'), shell(lab, `echo reconfig -remove ${HOSTS.indexOf(host.name) + 1}; echo quit`));
  await lab.sleep(3);
  await terminate(lab, host);
}
