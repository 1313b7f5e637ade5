// twemproxy: two proxies that spread keys over three Redis servers with a password; a shop that keeps baskets there.
// Debian's build logs next to nothing of its servers, so a monitor reads the proxies' statistics, as operators do.
import { fileURLToPath } from 'node:url';
import { runErrands } from '../errands.mjs';
import {
  crash,
  cutOff,
  cutPair,
  fillDisk,
  flap,
  pause,
  planned,
  restartEach,
  smallDisk,
} from '../faults.mjs';
import { pidsOn, run, signal, writeFile } from '../network.mjs';

const STORES = ['redis1', 'redis2', 'redis3'];
const PROXIES = ['proxy1', 'proxy2'];
const PASSWORD = 'of-this-year';
const CHECK = fileURLToPath(new URL('../services/twemproxy_check.py', import.meta.url));
const TIMES = { before: 25, seconds: 35, after: 20 };

export const system = {
  name: 'twemproxy',
  packages: ['nutcracker', 'redis-server', 'redis-tools', 'python3'],
  version: ['sh', '-c', 'nutcracker --version 2>&1'],
  logFormat:
    'nutcracker: "[YYYY-MM-DD HH:MM:SS.mmm] file.c:line message"; Redis; shop and monitor: "time LEVEL message"',
  async prepare(lab) {
    await lab.addHosts([...STORES, ...PROXIES, 'shop', 'monitor'], { own: ['/srv', '/run'] });
    lab.shareNames();
    for (const host of lab.hosts()) lab.node(host.name, host);
    for (const name of STORES) {
      smallDisk(lab.host(name), '/srv/data', '16m');
      writeFile(
        lab.host(name),
        '/srv/redis.conf',
        `dir /srv/data\nappendonly yes\nrequirepass ${PASSWORD}\n`,
      );
    }
    for (const name of PROXIES) {
      writeFile(lab.host(name), '/srv/nutcracker.yml', pool(lab));
      lab.collect(lab.host(name), '/srv/nutcracker.log', `${name}.log`);
    }
  },
  startHost(lab, host) {
    if (STORES.includes(host.name)) lab.start(host, ['redis-server', '/srv/redis.conf']);
    if (PROXIES.includes(host.name))
      lab.start(
        host,
        'nutcracker -i 1000 -c /srv/nutcracker.yml -o /srv/nutcracker.log -p /run/nutcracker.pid'.split(' '),
        { log: null },
      );
  },
  ready: (lab) =>
    lab.until('all answer', () =>
      [...STORES, ...PROXIES].every((name) => tell(lab, name, 'ping') === 'PONG'),
    ),
  load(lab) {
    const errands = PROXIES.map((name) => [
      `basket via ${name}`,
      `${cli(name)} setex basket:$RANDOM 600 $(seq -s, 200)`,
    ]);
    runErrands(lab, lab.host('shop'), Object.fromEntries(errands), { everySeconds: 0.5 });
    const checks = PROXIES.map((name) => [`check ${name}`, `/usr/bin/python3 ${CHECK} ${name} baskets`]);
    runErrands(lab, lab.host('monitor'), Object.fromEntries(checks), { everySeconds: 5 });
  },
  scenarios: {
    'healthy-rolling-restart': { ...restartEach([...STORES, ...PROXIES], { stop }), before: 25 },
    'healthy-busy': planned(
      'a sale: 100 more writes a second through each proxy for 30 s',
      (lab) => {
        for (const name of PROXIES)
          lab.start(lab.host('shop'), `${cli(name)} -r 3000 -i 0.01 incr sold:${name}`.split(' '), {
            log: null,
          });
      },
      TIMES,
    ),
    'healthy-backup': planned(
      'each Redis server in turn saves a snapshot and rewrites its append-only file',
      async (lab) => {
        for (const name of STORES)
          for (const command of ['bgsave', 'bgrewriteaof']) {
            tell(lab, name, command);
            await lab.sleep(4);
          }
      },
      { before: 25 },
    ),
    'store-crash': crash('redis2', TIMES),
    'proxy-crash': crash('proxy1', TIMES),
    'store-pause': pause('redis3', TIMES),
    'isolate-store': cutOff('redis1', TIMES),
    'cut-pair': cutPair('proxy2', 'redis3', {
      ...TIMES,
      also: ['network-partition'],
      culpritsAccepted: ['proxy2', 'redis3'],
    }),
    flapping: flap('redis2', { before: 25, times: 4 }),
    'disk-full': fillDisk('redis1', '/srv/data', TIMES),
    'wrong-password': {
      fault:
        'password of {culprits} changed and its connections closed, the proxies not told; later changed back',
      pattern: 'tls-auth-failure',
      pick: 'redis3',
      ...TIMES,
      inject: (_lab, [host]) => changePassword(host, PASSWORD, 'of-next-year'),
      heal: (_lab, [host]) => changePassword(host, 'of-next-year', PASSWORD),
    },
  },
};

const cli = (name, password = PASSWORD) => `redis-cli -e --no-auth-warning -a ${password} -h ${name}`;
const tell = (lab, name, command) => lab.ask(lab.host(name), [...cli(name).split(' '), command]);

function changePassword(host, from, to) {
  run(host, cli(host.name, from).split(' '), {
    input: `config set requirepass ${to}\nclient kill type normal\n`,
  });
}

function stop(lab, host) {
  signal(host, PROXIES.includes(host.name) ? 'SIGINT' : 'SIGTERM');
  return lab.until(`${host.name} has stopped`, () => pidsOn(host).length === 0);
}

const pool = (lab) => `baskets:
  listen: 0.0.0.0:6379
  redis: true
  redis_auth: ${PASSWORD}
  hash: murmur
  distribution: ketama
  timeout: 1000
  preconnect: true
  auto_eject_hosts: true
  server_failure_limit: 3
  server_retry_timeout: 5000
  servers:
${STORES.map((name) => `    - ${lab.host(name).ip}:6379:1 ${name}`).join('\n')}
`;
