// Redis, its sentinel and HAProxy on each of three whole machines, by Debian's units and with the default timeouts;
// an application on a fourth. The logs are the services' own files and syslog.

import { addVolume, volumeFull } from '../crowded-machines.mjs';
import { cutOff, planned } from '../faults.mjs';
import { blockPorts } from '../grey-faults.mjs';
import {
  append,
  boot,
  copyVarLog,
  onDisk,
  operate,
  PACKAGES,
  powerLoss,
  rolling,
  startVisits,
  steady,
} from '../machines.mjs';
import {
  addApplication,
  addStack,
  frozen,
  killed,
  killedAndRestarted,
  patient,
  paused,
  startApplication,
} from '../stacks.mjs';

const HOSTS = ['redis1', 'redis2', 'redis3'];
const MASTER = 'redis2';
const DATA = '/var/lib/redis';
const HANDED_OVER = /\/(?:syslog|haproxy\.log|redis\/.*)$/;
const PROXY = `
listen redis
  bind *:6380
  mode tcp
  option tcplog
  option tcp-check
  tcp-check send PING\\r\\n
  tcp-check expect string +PONG
  tcp-check send info\\ replication\\r\\n
  tcp-check expect string role:master
  tcp-check send QUIT\\r\\n
  tcp-check expect string +OK
  default-server check on-marked-down shutdown-sessions
${HOSTS.map((name) => `  server ${name} ${name}:6379\n`).join('')}`;
const APPLICATION = `import itertools, logging, os, time, redis
logging.basicConfig(level=logging.INFO, format='%(levelname)s %(message)s')
stored = 0
for host in itertools.cycle(${JSON.stringify(HOSTS)}):
    store = redis.Redis(host, 6380, socket_timeout=5)
    try:
        while True:
            store.setex(f'session:{stored % 500}', 600, os.urandom(600))
            stored += 1
            if stored % 50 == 0: logging.info('%d sessions stored', stored)
            time.sleep(0.2)
    except redis.RedisError as error:
        logging.error('could not store a session through %s:6380: %s', host, error)
        time.sleep(1)
`;

export const system = {
  name: 'redis-stack',
  packages: [...PACKAGES, 'redis-server', 'redis-sentinel', 'redis-tools', 'haproxy', 'python3-redis'],
  version: ['redis-server', '--version'],
  logFormat: "/var/log of whole machines: syslog, haproxy.log, Redis's and the sentinels' own files",
  async prepare(lab) {
    await addStack(lab, HOSTS, ['redis-server', 'redis-sentinel', 'haproxy'], (host, save) =>
      copyVarLog(host, (log, text) => HANDED_OVER.test(log) && save(log, text)),
    );
    const { ip } = lab.host(MASTER);
    for (const host of HOSTS.map(lab.host)) {
      addVolume(host, DATA, '200m');
      onDisk(host, `sed -i 's/mymaster 127.0.0.1/mymaster ${ip}/' /etc/redis/sentinel.conf`);
      const role = host.name === MASTER ? '' : `replicaof ${ip} 6379\n`;
      append(host, '/etc/redis/redis.conf', `bind 0.0.0.0\nprotected-mode no\nappendonly yes\n${role}`);
      append(host, '/etc/haproxy/haproxy.cfg', PROXY);
    }
    append(lab.host('app1'), '/opt/shop/sessions.py', APPLICATION);
    addApplication(lab, 'sessions', 'Session service', 'python3 /opt/shop/sessions.py');
  },
  startHost: boot,
  async ready(lab) {
    const info = () => lab.ask(lab.host('bastion'), ['redis-cli', '-h', MASTER, 'info', 'replication']);
    await lab.until('two replicas', () => info()?.match(/online/g)?.length === 2);
    await startApplication(lab, 'sessions');
  },
  load: startVisits,
  scenarios: patient({
    'healthy-steady': steady(),
    'healthy-rolling-restart': rolling('systemctl restart redis-sentinel', HOSTS, (lab, host) =>
      operate(lab, host, 'systemctl restart redis-sentinel'),
    ),
    'healthy-switchover': planned('SENTINEL FAILOVER', (lab) =>
      operate(lab, lab.host('redis1'), 'redis-cli -p 26379 sentinel failover mymaster'),
    ),
    'server-killed': killed(MASTER, 'redis-server', 'the master'),
    'server-killed-and-restarted': killedAndRestarted('redis3', 'redis-server', 'a replica'),
    'sentinel-pause': paused('redis1', 'redis-sentinel', 'a replica'),
    'server-pause': paused(MASTER, 'redis-server', 'the master'),
    'server-port-blocked': blockPorts(MASTER, [6379], {
      fault:
        "packets to port 6379 of {culprits}, the master, dropped; its sentinel's and HAProxy's ports work",
      seconds: 45,
    }),
    'server-disk-full': volumeFull(MASTER, DATA, { seconds: 25 }),
    'isolate-master': cutOff(MASTER, { also: ['split-brain'] }),
    'power-loss': powerLoss('redis1'),
    frozen: frozen(MASTER, 'the master'),
  }),
};
