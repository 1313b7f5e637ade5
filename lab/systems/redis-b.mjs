// Redis with Sentinel as another team runs it: a master and three replicas, three sentinels on machines of their own,
// all by name, over TLS and with ACL users, with default timeouts and verbose logs; a ticket shop keeps its sessions.
import { fileURLToPath } from 'node:url';
import { certify, TLS } from '../certificates.mjs';
import { crash, cutOff, fillDisk, pause, planned, restartEach, smallDisk } from '../faults.mjs';
import { run, signal, writeFile } from '../network.mjs';
import { terminate } from '../operations.mjs';
import { repeat, stepClock } from '../rare-faults.mjs';

const SERVERS = ['sess-kiwi.dub', 'sess-lime.dub', 'sess-pear.ork', 'sess-plum.ork'].map(fullName);
const SENTINELS = ['watch-owl.dub', 'watch-jay.ork', 'watch-tit.gwy'].map(fullName);
const [MASTER] = SERVERS;
const CLIENT = 'shop';
const GROUP = 'sessions-prod';
const SHOP = fileURLToPath(new URL('../services/redis_sessions.py', import.meta.url));
const TLS_OPTIONS = ['--tls', '--cert', TLS.own, '--key', TLS.key, '--cacert', TLS.authority];
const TIMES = { before: 22, seconds: 28, after: 16 };
/** The sentinels wait 30 s before they think a server down. */
const LONG = { ...TIMES, seconds: 42, after: 20 };

export const system = {
  name: 'redis-b',
  packages: ['redis-server', 'redis-sentinel', 'redis-tools', 'python3-redis', 'openssl'],
  version: ['redis-server', '--version'],
  logFormat: 'redis: "pid:role DD Mon YYYY HH:MM:SS.mmm level message", verbose on the servers',
  async prepare(lab) {
    await lab.addHosts([CLIENT, ...SERVERS, ...SENTINELS], { own: ['/srv'] });
    lab.shareNames();
    certify(lab);
    for (const host of [...SERVERS, ...SENTINELS].map(lab.host)) {
      lab.node(host.name, host);
      run(host, ['mkdir', '/srv/redis']);
      if (lab.scenario.disk) smallDisk(host, '/srv/redis', lab.scenario.disk);
      const own = SERVERS.includes(host.name) ? serverSettings(host.name) : sentinelSettings(host.name);
      writeFile(host, '/srv/redis.conf', `${COMMON}${own}`);
    }
  },
  startHost(lab, host, ...options) {
    if (host.name === CLIENT) return;
    const program = SERVERS.includes(host.name) ? 'redis-server' : 'redis-sentinel';
    lab.start(host, [program, '/srv/redis.conf', ...options]);
  },
  async ready(lab) {
    const online = () => ask(lab, MASTER, 'info replication')?.match(/state=online/g)?.length === 3;
    await lab.until('three replicas', online);
    const known = (name) => ask(lab, name, 'info sentinel')?.includes('slaves=3,sentinels=3');
    await lab.until('the sentinels know all', () => SENTINELS.every(known));
  },
  load: (lab) => startShop(lab, 'shop'),
  scenarios: {
    'healthy-rolling-restart': { ...restartEach([...SERVERS.slice(1), SENTINELS[1]]), before: TIMES.before },
    'healthy-steady': planned('a steady load', () => {}, TIMES),
    'master-crash': crash(MASTER, LONG),
    'isolate-master': cutOff(MASTER, {
      ...LONG,
      after: 28,
      notes: 'The shop is on the side of the majority, and the old master takes no writes without a replica.',
    }),
    'sentinel-pause': pause(SENTINELS[0], { ...LONG, seconds: 38, after: 33 }),
    'disk-full': fillDisk(MASTER, '/srv/redis', { ...TIMES, seconds: 35, disk: '24m' }),
    'wrong-password': {
      ...TIMES,
      fault: '{culprits} restarted with an outdated password for its master, later with the right one',
      pattern: 'tls-auth-failure',
      pick: SERVERS[2],
      inject: (lab, [host]) => restartWith(lab, host, '--masterauth', 'last-year'),
      heal: (lab, [host]) => restartWith(lab, host),
    },
    'expired-certificate': {
      ...LONG,
      seconds: 36,
      fault: '{culprits} restarted with an expired certificate, later with a good one',
      pattern: 'tls-auth-failure',
      also: ['certificate-rotation'],
      pick: SERVERS[1],
      inject: (lab, [host]) => restartWith(lab, host, '--tls-cert-file', TLS.expired),
      heal: (lab, [host]) => restartWith(lab, host),
    },
    'replica-behind': {
      ...LONG,
      fault: 'the link to {culprits} carries 8 Mbit/s while an import writes about three times as much',
      pattern: 'replication-lag',
      pick: SERVERS[3],
      inject: (lab, [host]) => {
        shape(host, 'add', 'tbf rate 8mbit burst 64kb latency 100ms');
        startShop(lab, 'import');
      },
      heal: (lab, [host]) => {
        signal(lab.host(CLIENT), 'SIGTERM', 'import');
        shape(host, 'del');
      },
    },
    'clock-stepped': stepClock(SENTINELS[1], 180, { ...TIMES, seconds: 36 }),
    'resync-loop': {
      ...LONG,
      fault:
        'snapshots of the master take long, and {culprits} needs one during an import: each full resynchronisation overruns its buffer',
      pattern: 'snapshot-loop',
      also: ['replication-lag'],
      pick: SERVERS[2],
      culpritsAccepted: [MASTER, SERVERS[2]],
      inject: async (lab, [host]) => {
        // The blank at the end is an empty value: no snapshots by the clock, which replicas would wait for.
        ask(lab, MASTER, 'config set save ');
        ask(lab, MASTER, 'config set rdb-key-save-delay 200000 repl-diskless-sync-delay 1');
        startShop(lab, 'import');
        await terminate(lab, host);
        run(host, ['rm', '-f', '/srv/redis/dump.rdb']);
        lab.startHost(host);
      },
      heal: (lab) => {
        signal(lab.host(CLIENT), 'SIGTERM', 'import');
        ask(lab, MASTER, 'config set rdb-key-save-delay 0');
      },
    },
    'slow-subscriber': {
      ...TIMES,
      fault:
        'a subscriber at {culprits} does not read: it is dropped with the 32 MB of messages that wait for it, again and again',
      pattern: 'message-loss',
      pick: SERVERS[1],
      notes: 'The subscriber has no log: the culprit is the server that it is connected to.',
      inject: (lab, [host]) => {
        const cli = `redis-cli ${TLS_OPTIONS.join(' ')} -h ${host.name} -p 7000 -a backstage`;
        repeat(lab, lab.host(CLIENT), `timeout 9 ${cli} subscribe seats | sleep 9`, { seconds: 26 });
        repeat(lab, lab.host(CLIENT), `head -c 3000000 /dev/zero | tr '\\0' x | ${cli} -x publish seats`, {
          seconds: 28,
        });
      },
      heal: () => {},
    },
  },
};

const COMMON = `port 0
dir /srv/redis
tls-cert-file ${TLS.own}
tls-key-file ${TLS.key}
tls-ca-cert-file ${TLS.authority}
tls-replication yes
`;

function fullName(name) {
  return `${name}.gigs.internal`;
}

function serverSettings(name) {
  return `tls-port 7000
loglevel verbose
requirepass backstage
user shop on >encore ~* +@all -@dangerous
user replication on >soundcheck +psync +replconf +ping
masteruser replication
masterauth soundcheck
replica-announce-ip ${name}
replica-priority ${name.includes('.dub.') ? 10 : 50}
min-replicas-to-write 1
client-output-buffer-limit replica 16mb 8mb 10
maxmemory 256mb
maxmemory-policy volatile-lru
save 15 100
${name === MASTER ? '' : `replicaof ${MASTER} 7000`}
`;
}

function sentinelSettings(name) {
  return `tls-port 27000
requirepass lookout
sentinel resolve-hostnames yes
sentinel announce-hostnames yes
sentinel announce-ip ${name}
sentinel monitor ${GROUP} ${MASTER} 7000 2
sentinel auth-pass ${GROUP} backstage
`;
}

/** What a server or a sentinel answers; undefined when it cannot be asked. */
function ask(lab, name, command) {
  const [port, password] = SERVERS.includes(name) ? ['7000', 'backstage'] : ['27000', 'lookout'];
  const argv = ['redis-cli', ...TLS_OPTIONS, '-h', name, '-p', port, ...command.split(' ')];
  return lab.ask(lab.host(CLIENT), argv, { env: { REDISCLI_AUTH: password } });
}

function startShop(lab, role) {
  lab.start(lab.host(CLIENT), ['/usr/bin/python3', SHOP, role, ...SENTINELS], { log: null });
}

/** Adds or deletes a queueing discipline for what goes to a host. */
function shape(host, action, discipline = '') {
  run(host.network, `tc qdisc ${action} dev ${host.port} root ${discipline}`.trim().split(' '));
}

async function restartWith(lab, host, ...options) {
  await terminate(lab, host);
  system.startHost(lab, host, ...options);
}
