// Redis with Sentinel: a master and two replicas, a sentinel beside each.

import { edited, failsAgain, failsOnce, inSteps, memberAdded, portTaken } from '../changes.mjs';
import { installFromConda } from '../conda.mjs';
import { rotAtRest } from '../damage.mjs';
import { readOnlyDisk } from '../disks.mjs';
import {
  crash,
  crashLoop,
  cutOff,
  fillDisk,
  leak,
  limit,
  memoryOf,
  oneWay,
  pause,
  planned,
  restartEach,
  slowDisk,
  smallDisk,
} from '../faults.mjs';
import { absent, lateMember, portsClosed, walledOff, wrongSecret } from '../first-start.mjs';
import { loseLargePackets, losePackets, reboot, reject } from '../grey-faults.mjs';
import { run, signal, writeFile } from '../network.mjs';
import { decommission, fullRestart, maintenance, stopBy, terminate } from '../operations.mjs';
import { churn, narrowLink, repeat, stepClock } from '../rare-faults.mjs';
import { allRestarted, fenced, killedByProbe, restartedInVain, wrongOneRestarted } from '../responses.mjs';
import { allFrozen, briefCrash, briefIsolate, duringRestart, successorCrash } from '../timings.mjs';

const HOSTS = ['cache1', 'cache2', 'cache3'];
const APPENDING = 'appendonly yes\n';
/** The sentinel beside the server stays. */
const SERVER_ALONE = {
  match: 'redis-server',
  stop: stopBy('SIGTERM', 'redis-server'),
  start: (lab, host) => lab.start(host, ['redis-server', '/srv/redis.conf']),
};

export const system = {
  name: 'redis-sentinel',
  packages: ['redis-server', 'redis-sentinel', 'redis-tools'],
  version: ['redis-server', '--version'],
  logFormat: 'redis: "pid:role DD Mon YYYY HH:MM:SS.mmm level message"',
  async prepare(lab) {
    await lab.addHosts([...HOSTS, 'client'], { own: ['/srv'] });
    for (const name of HOSTS) {
      const host = lab.host(name);
      if (lab.scenario.disk) smallDisk(host, '/srv/data', lab.scenario.disk);
      run(host, ['mkdir', '-p', '/srv/data']);
      const follow = name === 'cache1' ? '' : `replicaof ${lab.host('cache1').ip} 6379\n`;
      writeFile(
        host,
        '/srv/redis.conf',
        `port 6379\nbind ${host.ip} 127.0.0.1\ndir /srv/data\nprotected-mode no\nrepl-timeout 8\n${lab.scenario.settings ?? ''}${follow}`,
      );
      writeFile(
        host,
        '/srv/sentinel.conf',
        `port 26379\nbind ${host.ip}\ndir /srv\nprotected-mode no\nsentinel monitor main ${lab.host('cache1').ip} 6379 2\nsentinel down-after-milliseconds main 4000\nsentinel failover-timeout main 15000\n`,
      );
      lab.node(name, host);
      lab.node(`sentinel-${name}`, host);
    }
  },
  startHost(lab, host) {
    if (host.name === 'client') return;
    lab.start(host, ['redis-server', '/srv/redis.conf']);
    lab.start(host, ['redis-sentinel', '/srv/sentinel.conf'], { log: `sentinel-${host.name}.log` });
  },
  async ready(lab) {
    await lab.until('two replicas', () => isUp(lab));
  },
  load(lab) {
    const loop = `for i in $(seq 1 300); do h=$(timeout 1 redis-cli -h ${lab.host('cache3').ip} -p 26379 sentinel get-master-addr-by-name main | head -1); timeout 1 redis-cli -h $h set k$i $i >/dev/null 2>&1; sleep 0.3; done`;
    lab.start(lab.host('client'), ['bash', '-c', loop], { log: null });
  },
  scenarios: {
    'healthy-rolling-restart': restartEach(['cache2', 'cache3']),
    'isolate-master': cutOff('cache1', { also: ['split-brain'] }),
    'master-crash': crash('cache1', { match: 'redis-server' }),
    'master-pause': pause('cache1', { match: 'redis-server' }),
    'isolate-replica': cutOff('cache3'),
    'replica-pause': pause('cache2', { match: 'redis-server' }),
    'one-way': oneWay('cache2', ['cache1'], {
      culpritsAccepted: ['cache1', 'cache2'],
      also: ['network-partition'],
    }),
    'disk-full': fillDisk('cache1', '/srv/data', { disk: '40m', settings: APPENDING, seconds: 28 }),
    'slow-disk': slowDisk('cache2', { match: 'redis-server', settings: APPENDING }),
    'crash-loop': crashLoop('cache3', {
      settings: APPENDING,
      match: 'redis-server',
      spoil: (_lab, host) =>
        run(host, [
          'sh',
          '-c',
          'cd /srv/data && cp -r appendonlydir good && for f in appendonlydir/*.aof; do echo broken > $f; done',
        ]),
      mend: (_lab, host) =>
        run(host, ['sh', '-c', 'cd /srv/data && rm -r appendonlydir && mv good appendonlydir']),
    }),
    'wrong-password': {
      ...cutOff('cache3', {
        pattern: 'tls-auth-failure',
        seconds: 25,
        culpritsAccepted: ['cache1', 'cache3'],
      }),
      fault:
        'the password that replicas need changed on the master, not on {culprits}, whose connection was ended',
      inject: (lab, [host]) => {
        const master = lab.host('cache1');
        redis(lab, master, 'config set requirepass other');
        redis(lab, lab.host('cache2'), 'config set masterauth other');
        redis(lab, master, 'client kill type replica', 'other');
        lab.say(`without the password: ${host.name}`);
      },
      heal: (lab) => redis(lab, lab.host('cache1'), 'config set requirepass ""', 'other'),
    },
    'replica-behind': {
      ...cutOff('cache1', { pattern: 'replication-lag', seconds: 28, culpritsAccepted: HOSTS }),
      fault: 'the client writes 200 KB values faster than replicas may fall behind (output buffer of 1 MB)',
      settings: 'client-output-buffer-limit replica 1mb 1mb 1\nrepl-backlog-size 16kb\n',
      inject: (lab, [host]) => {
        const write = `head -c 1500000 /dev/zero | tr '\\0' x > /srv/value; for i in $(seq 250); do redis-cli -h ${host.ip} -x set big$((i % 20)) < /srv/value; done`;
        lab.start(lab.host('client'), ['timeout', '28', 'bash', '-c', write], { log: null });
      },
      heal: () => {},
    },
    'out-of-memory': {
      ...crash('cache1', { match: 'redis-server', pattern: 'memory-exhaustion', also: ['node-crash'] }),
      fault:
        'redis-server on {culprits} runs out of memory: it may have 15 MB more than it has, and the client writes 200 KB values',
      inject: (lab, [host]) => {
        limit(host, 'as', memoryOf(host, 'redis-server') + 15_000_000, 'redis-server');
        const write = `head -c 200000 /dev/zero | tr '\\0' x > /srv/value; for i in $(seq 900); do redis-cli -h ${host.ip} -x set big$i < /srv/value; done`;
        lab.start(lab.host('client'), ['timeout', '20', 'bash', '-c', write], { log: null });
      },
    },
    'no-majority': {
      ...crash(['cache1', 'cache2'], { pattern: 'quorum-loss', also: ['node-crash'], seconds: 30 }),
    },
    'healthy-failover': planned('SENTINEL FAILOVER while the application rests', async (lab) => {
      signal(lab.host('client'), 'SIGSTOP');
      await lab.sleep(1);
      lab.ask(lab.host('client'), [
        'redis-cli',
        '-h',
        lab.host('cache2').ip,
        '-p',
        '26379',
        'sentinel',
        'failover',
        'main',
      ]);
      await lab.sleep(6);
      signal(lab.host('client'), 'SIGCONT');
    }),
    'healthy-load-peak': planned(
      'many short writes, a snapshot and a rewrite of the log',
      async (lab) => {
        const master = lab.host('cache1');
        lab.start(
          lab.host('client'),
          ['redis-benchmark', '-h', master.ip, '-n', '60000', '-c', '20', '-t', 'set,get', '-q'],
          { log: null },
        );
        await lab.sleep(3);
        redis(lab, master, 'bgsave');
        await lab.sleep(4);
        redis(lab, master, 'bgrewriteaof');
      },
      { settings: APPENDING },
    ),
    'healthy-decommission': decommission('cache2', leave, { seconds: 0, after: 2 }),
    'healthy-full-restart': fullRestart(HOSTS.toReversed(), { stopLoad: stopClientAndSentinels, isUp }),
    'healthy-member-maintenance': maintenance('cache2', { before: 14 }),
    'damaged-data': rotAtRest('cache2', 'the snapshot', {
      also: ['crash-loop'],
      match: 'redis-server',
      stop: stopBy('SIGTERM', 'redis-server'),
      start: (lab, host) => lab.start(host, ['redis-server', '/srv/redis.conf']),
      where: () => ({ files: '/srv/data/dump.rdb', at: (size) => size * 0.75 }),
    }),
    'port-taken': failsAgain('cache3', portTaken(6379), SERVER_ALONE),
    'setting-mistyped': failsOnce(
      'cache2',
      edited('/srv/redis.conf', 'repl-timeout', 'repl-timout'),
      SERVER_ALONE,
    ),
    'healthy-replica-added': memberAdded(
      'cache4',
      (lab, host) =>
        lab.start(host, [
          'redis-server',
          '--dir',
          '/srv',
          '--protected-mode',
          'no',
          '--replicaof',
          lab.host('cache1').ip,
          '6379',
        ]),
      { seconds: 20 },
    ),
    'healthy-settings-changed': inSteps(
      'settings of the master and a sentinel changed at run time, the log level debug for a while',
      (lab, step) => redis(lab, lab.host('cache1'), step),
      [
        'config set loglevel debug',
        'config set maxmemory 200mb',
        'config set loglevel notice',
        'config set appendonly yes',
        'config rewrite',
        '-p 26379 sentinel set main down-after-milliseconds 5000',
        'bgsave',
      ],
    ),
    'packet-loss': losePackets('cache1', 50, { also: ['membership-flapping'] }),
    'large-packets-lost': loseLargePackets('cache1', 1000),
    rejected: reject('cache2', HOSTS, 'icmp-admin-prohibited'),
    'machine-rebooted': reboot('cache1'),
    'disk-full-restarted-in-vain': restartedInVain(
      fillDisk('cache1', '/srv/data', { disk: '40m', settings: APPENDING }),
      { ...SERVER_ALONE, times: 1, waitSeconds: 25, lastsSeconds: 58 },
    ),
    'isolate-restarted-in-vain': restartedInVain(cutOff('cache3')),
    'pause-wrong-one-restarted': wrongOneRestarted(pause('cache2'), ['cache3']),
    'pause-killed-by-probe': killedByProbe(pause('cache1')),
    'isolate-fenced': fenced(cutOff('cache1', { also: ['split-brain'] })),
    'crash-all-restarted': allRestarted(crash('cache1'), HOSTS),
    'from-start-isolate': walledOff('cache2'),
    'from-start-port-blocked': portsClosed('cache1', [6379]),
    'from-start-absent': absent('cache1'),
    'from-start-wrong-password': wrongSecret(
      'cache3',
      edited('/srv/redis.conf', 'masterauth right', 'masterauth wrong'),
      { settings: 'user copy on >right +@all\nmasteruser copy\nmasterauth right\n' },
    ),
    'healthy-late-member': lateMember('cache2', 28),
    'brief-isolate': briefIsolate('cache1', 7, { also: ['split-brain'] }),
    'brief-crash': briefCrash('cache1', { ...SERVER_ALONE, settings: APPENDING }),
    'pause-during-restart': duringRestart(pause('cache1'), HOSTS, { settleSeconds: 10 }),
    'successor-crash': successorCrash(currentMaster, { after: 25 }),
    'all-frozen': allFrozen(HOSTS, { after: 34 }),
    'master-churn': churn(master, 'stopped', {
      awaySeconds: 9,
      backSeconds: 12,
      setUp: (lab) => {
        for (const name of HOSTS)
          edited('/srv/sentinel.conf', 'main 15000', 'main 5000').make(lab, lab.host(name));
      },
    }),
    'clock-stepped': stepClock('cache2', -120),
    'resync-loop': narrowLink(
      'cache3',
      '2mbit',
      (lab) => {
        redis(lab, lab.host('cache1'), 'config set rdbcompression no');
        const write = `head -c 300000 /dev/urandom | redis-cli -h ${lab.host('cache1').ip} -x set big$((i % 40))`;
        repeat(lab, lab.host('client'), write, { seconds: 40, apartSeconds: 0.1 });
      },
      {
        fault:
          'the link to {culprits} carries 2 Mbit/s during a burst of writes: each full resynchronisation overruns the buffer of 4 MB',
        pattern: 'snapshot-loop',
        also: ['replication-lag'],
        culpritsAccepted: ['cache1', 'cache3', 'sentinel-cache3'],
        seconds: 40,
        settings: 'client-output-buffer-limit replica 4mb 0 0\nrepl-diskless-sync-delay 1\n',
      },
    ),
    'slow-subscriber': {
      fault:
        'a subscriber at {culprits} does not read: it is dropped with the 1 MB of messages that wait for it, again and again',
      pattern: 'message-loss',
      pick: 'cache1',
      culpritsAccepted: ['cache1', 'client'],
      seconds: 30,
      settings: 'client-output-buffer-limit pubsub 1mb 0 0\n',
      inject: (lab, [host]) => {
        const client = lab.host('client');
        repeat(lab, client, `(echo subscribe prices; sleep 4) > /dev/tcp/${host.ip}/6379`, { seconds: 28 });
        repeat(lab, client, `head -c 300000 /dev/zero | redis-cli -h ${host.ip} -x publish prices`, {
          seconds: 30,
          apartSeconds: 0.1,
        });
      },
      heal: () => {},
    },
    'many-connections': {
      fault:
        'the client keeps 60 connections to {culprits}, which allows 30, then 25; its replicas have to connect anew',
      pattern: 'connection-exhaustion',
      also: ['replication-lag'],
      pick: 'cache1',
      culpritsAccepted: ['cache1', 'client'],
      settings: 'maxclients 30\n',
      seconds: 25,
      inject: async (lab, [host]) => {
        const admin = `(sleep 2; echo config set maxclients 25; echo client kill type replica) | redis-cli -h ${host.ip}`;
        lab.start(host, ['sh', '-c', admin], { log: null });
        await lab.sleep(0.5);
        lab.start(lab.host('client'), leak(host, 6379, 60), { log: null });
      },
      heal: (lab) => signal(lab.host('client'), 'SIGKILL', 'leak'),
    },
    'disk-read-only': readOnlyDisk('cache1', '/srv/data', { ...SERVER_ALONE, settings: APPENDING }),
    'older-replica': {
      fault:
        '{culprits}, of Redis 7, is restarted empty beside a master of Redis 8, whose snapshot it cannot read; it is not mended',
      pattern: 'version-skew',
      also: ['snapshot-loop', 'replication-lag'],
      pick: 'cache3',
      seconds: 30,
      after: 1,
      setUp: (lab) => lab.usePrograms([`${installFromConda('redis-server')}/bin`]),
      leadUp: async (lab, [host]) => {
        await SERVER_ALONE.stop(lab, host);
        run(host, ['rm', '-f', '/srv/data/dump.rdb']);
      },
      inject: (lab, [host]) => lab.start(host, ['/usr/bin/redis-server', '/srv/redis.conf']),
      heal: () => {},
    },
    'promoted-by-hand': {
      fault:
        '{culprits} cut off and made a master by hand while cache1 goes on; both take writes; later the link is back',
      pattern: 'split-brain',
      also: ['network-partition', 'state-divergence'],
      pick: 'cache2',
      culpritsAccepted: ['cache1', 'cache2', 'sentinel-cache2'],
      after: 20,
      inject: async (lab, [host]) => {
        cutOff().inject(lab, [host]);
        await lab.sleep(6);
        redis(lab, host, 'replicaof no one');
        repeat(lab, host, 'redis-cli set k$i other', { seconds: 22 });
      },
      heal: cutOff().heal,
    },
  },
};

export const redis = (lab, host, command, password) =>
  lab.ask(host, [
    'redis-cli',
    '-h',
    host.ip,
    ...(password ? ['-a', password] : []),
    ...command.split(' ').map((word) => word.replace('""', '')),
  ]);

/** The host of the master, as the last sentinel knows it. */
function currentMaster(lab) {
  const answer = redis(lab, lab.host('cache3'), '-p 26379 sentinel get-master-addr-by-name main');
  return HOSTS.find((name) => lab.host(name).ip === answer?.split('\n')[0]);
}

function isUp(lab) {
  return lab
    .ask(lab.host('client'), ['redis-cli', '-h', lab.host('cache1').ip, 'info', 'replication'])
    ?.includes('connected_slaves:2');
}

/** The sentinels go before any server, lest they fail over. */
async function stopClientAndSentinels(lab) {
  await terminate(lab, lab.host('client'));
  for (const name of HOSTS) await stopBy('SIGTERM', 'redis-sentinel')(lab, lab.host(name));
}

/** A replica and its sentinel are stopped; the other sentinels are reset 30 s apart, as the manual asks. */
async function leave(lab, host) {
  await terminate(lab, host);
  for (const other of HOSTS.filter((name) => name !== host.name).map(lab.host)) {
    redis(lab, other, '-p 26379 sentinel reset main');
    await lab.sleep(30);
  }
}

/** The host that most sentinels take for the master. */
export function master(lab) {
  const answers = HOSTS.map((name) =>
    redis(lab, lab.host(name), '-p 26379 sentinel get-master-addr-by-name main'),
  );
  return HOSTS.find((name) => answers.filter((one) => one?.startsWith(lab.host(name).ip)).length > 1);
}
