// ZooKeeper on three crowded machines, by Debian's init script: systemd does not see its process end, but monit does.
// The logs are copies of /var/log.

import {
  addCrowded,
  addVolume,
  badSetting,
  healthyRuns,
  PACKAGES,
  startBustle,
} from '../crowded-machines.mjs';
import { cutOff } from '../faults.mjs';
import {
  append,
  boot,
  copyVarLog,
  inside,
  onBastion,
  onDisk,
  operate,
  powerLoss,
  unhurried,
} from '../machines.mjs';
import { LIBRARIES } from './zookeeper.mjs';

const HOSTS = ['coord1', 'coord2', 'coord3'];
const CONF = '/etc/zookeeper/conf';
const DATA = '/var/lib/zookeeper';
const PID = '/run/zookeeper/zookeeper.pid';
const RESTART = 'systemctl restart zookeeper';
const WRITER = `import contextlib, time, kazoo.client
zk = kazoo.client.KazooClient('${HOSTS.join(',')}')
zk.start()
zk.ensure_path('/stock')
for i in range(1500):
    with contextlib.suppress(Exception): zk.set('/stock', b'x' * 900)
    time.sleep(0.4)`;

export const system = {
  name: 'zookeeper-systemd',
  packages: [...PACKAGES, 'zookeeperd', 'python3-kazoo'],
  version: ['dpkg-query', '-W', 'zookeeper'],
  logFormat: "/var/log of whole machines: rsyslog's files, munin-node's, ZooKeeper's own (log4j)",
  async prepare(lab) {
    await addCrowded(lab, HOSTS, ['zookeeper', 'monit', 'munin-node', 'snmpd'], copyVarLog);
    const servers = HOSTS.map((name, i) => `server.${i + 1}=${name}:2888:3888\n`).join('');
    for (const [i, host] of lab.hosts().entries()) {
      addVolume(host, DATA, '200m');
      onDisk(host, `echo ${i + 1} > ${CONF}/myid; sed -i 's|^dataDir=.*|dataDir=${DATA}|' ${CONF}/zoo.cfg`);
      append(host, `${CONF}/zoo.cfg`, `\nadmin.enableServer=false\n${servers}`);
      append(
        host,
        '/etc/default/zookeeper',
        `CLASSPATH=${CONF}:${LIBRARIES}\nJAVA_OPTS="-Xmx128m -XX:TieredStopAtLevel=1 -XX:-UseContainerSupport"\n`,
      );
      append(
        host,
        '/etc/monit/conf.d/zookeeper',
        `check process zookeeper with pidfile ${PID}\n  if does not exist for 2 cycles then alert\n`,
      );
      lab.node(host.name, host, host.name);
    }
  },
  startHost: boot,
  ready: (lab) => lab.until('all servers serving', () => isWhole(lab), 60),
  load(lab) {
    startBustle(lab);
    onBastion(lab, `/usr/bin/python3 -c "${WRITER}"`);
  },
  scenarios: unhurried({
    ...healthyRuns('zookeeper', HOSTS, isWhole),
    'leader-killed': {
      fault:
        'kill -9 to ZooKeeper on {culprits}, the leader; nothing starts it again but, later, the operator',
      pattern: 'node-crash',
      pick: inMode('leader'),
      inject: send('KILL'),
      heal: (lab, [host]) => operate(lab, host, RESTART),
    },
    'process-pause': {
      fault: 'SIGSTOP to ZooKeeper on {culprits}, the leader, later SIGCONT',
      pattern: 'process-pause',
      pick: inMode('leader'),
      inject: send('STOP'),
      heal: send('CONT'),
    },
    'isolate-leader': cutOff(inMode('leader')),
    'power-loss': powerLoss(inMode('follower')),
    'disk-full': {
      fault: `${DATA} of {culprits}, a follower, filled to the last byte; later freed, and ZooKeeper restarted`,
      pattern: 'disk-full',
      notes: 'The process stays, and tries to join again many times a second.',
      seconds: 15,
      setUp: (lab) => {
        for (const host of lab.hosts())
          append(host, `${CONF}/log4j.properties`, '\nlog4j.appender.ROLLINGFILE.MaxFileSize=200MB\n');
      },
      pick: inMode('follower'),
      inject: (_lab, [host]) => inside(host, `cat /dev/zero > ${DATA}/ballast || true`),
      heal: (lab, [host]) => operate(lab, host, `rm ${DATA}/ballast`, RESTART),
    },
    'bad-setting': badSetting(inMode('follower'), 'zookeeper', `${CONF}/zoo.cfg`, 'maxSessionTimeout=60s', {
      notes: 'The init script reports success; the server ends at once.',
    }),
  }),
};

function modeOf(lab, name) {
  const ask = `exec 3<>/dev/tcp/${name}/2181 && echo srvr >&3 && timeout 2 cat <&3`;
  return lab.ask(lab.host('bastion'), ['bash', '-c', ask])?.match(/Mode: (\w+)/)?.[1];
}

function isWhole(lab) {
  return HOSTS.every((name) => modeOf(lab, name));
}

function inMode(mode) {
  return (lab) => HOSTS.find((name) => modeOf(lab, name) === mode);
}

function send(name) {
  return (_lab, [host]) => inside(host, `kill -${name} $(cat ${PID})`);
}
