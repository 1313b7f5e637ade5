// Redis Cluster: three masters with a replica each, on six hosts.

import {
  failsAgain,
  inSteps,
  memberAdded,
  misconfigured,
  readOnly,
  startedWith,
  unreachable,
} from '../changes.mjs';
import { rotAtRest } from '../damage.mjs';
import { crash, cutOff, oneWay, pause, restartEach, slowDisk } from '../faults.mjs';
import { loseLargePackets, losePackets } from '../grey-faults.mjs';
import { idOf, sameId } from '../identity.mjs';
import { outOfMemory } from '../limits.mjs';
import { run } from '../network.mjs';
import { churn, repeat } from '../rare-faults.mjs';
import { allRestarted, fenced, killedByProbe, restartedInVain, wrongOneRestarted } from '../responses.mjs';
import { allKilled, briefPause, duringRestart, repeatedPauses } from '../timings.mjs';

const HOSTS = ['shard-a1', 'shard-b1', 'shard-c1', 'shard-a2', 'shard-b2', 'shard-c2'];
/** A key in a slot of the first master. */
const FIRST_KEY = 'b';

/** The system, without scenarios, with a server on each of `hosts`: the first half are masters. */
export const redisClusterOn = (hosts) => ({
  packages: ['redis-server', 'redis-tools'],
  version: ['redis-server', '--version'],
  logFormat: 'redis: "pid:role DD Mon YYYY HH:MM:SS.mmm level message"',
  async prepare(lab) {
    await lab.addHosts([...hosts, 'client'], { own: ['/srv'] });
    for (const name of hosts) lab.node(name, lab.host(name));
  },
  startHost(lab, host) {
    if (host.name === 'client') return;
    const settings = {
      port: 6379,
      bind: host.ip,
      'cluster-enabled': 'yes',
      'cluster-node-timeout': 4000,
      dir: '/srv',
      appendonly: 'yes',
      'protected-mode': 'no',
    };
    const options = Object.entries({ ...settings, ...lab.scenario.settings, ...host.settings }).flatMap(
      ([key, value]) => [`--${key}`, String(value)],
    );
    lab.start(host, ['redis-server', ...options]);
  },
  async ready(lab) {
    const client = lab.host('client');
    await lab.sleep(1.5);
    const addresses = hosts.map((name) => `${lab.host(name).ip}:6379`);
    run(
      client,
      ['redis-cli', '--cluster', 'create', ...addresses, '--cluster-replicas', '1', '--cluster-yes'],
      { seconds: 40 },
    );
    await lab.until('cluster_state:ok', () =>
      lab
        .ask(client, ['redis-cli', '-h', lab.host(hosts[0]).ip, 'cluster', 'info'])
        ?.includes('cluster_state:ok'),
    );
  },
  load(lab) {
    const first = lab.host(hosts[1]).ip;
    const loop = `for i in $(seq 1 600); do timeout 2 redis-cli -c -h ${first} set key:$i v$i >/dev/null 2>&1; sleep 0.2; done`;
    lab.start(lab.host('client'), ['bash', '-c', loop], { log: null });
  },
});

export const system = {
  ...redisClusterOn(HOSTS),
  name: 'redis-cluster',
  scenarios: {
    'healthy-rolling-restart': restartEach(['shard-a2', 'shard-b2', 'shard-c2']),
    'isolate-master': cutOff('shard-a1'),
    'node-crash': crash('shard-b1', { match: 'redis-server', seconds: 20 }),
    'process-pause': pause('shard-c1', { match: 'redis-server', seconds: 20 }),
    'quorum-loss': {
      ...crash(['shard-a1', 'shard-b1'], { match: 'redis-server', also: ['node-crash'] }),
      pattern: 'quorum-loss',
    },
    'one-way': oneWay('shard-a1', HOSTS.slice(1), { also: ['network-partition'] }),
    'isolate-other-master': cutOff('shard-b1', { seconds: 18 }),
    'other-master-pause': pause('shard-a1', { match: 'redis-server', seconds: 16 }),
    'data-not-permitted': failsAgain('shard-b2', readOnly('/srv')),
    'bound-to-localhost': unreachable('shard-c1', startedWith({ bind: '127.0.0.1' })),
    'healthy-shard-added': memberAdded('shard-d1', addShard),
    'packet-loss': losePackets('shard-c1', 65),
    'large-packets-lost': loseLargePackets('shard-a1', 1200),
    'isolate-restarted-in-vain': restartedInVain(cutOff('shard-a1')),
    'pause-wrong-one-restarted': wrongOneRestarted(pause('shard-c1'), ['shard-a2']),
    'crash-all-restarted': allRestarted(crash('shard-a1'), HOSTS, { atOnce: true }),
    'pause-killed-by-probe': killedByProbe(pause('shard-b1', { match: 'redis-server' })),
    'isolate-fenced': fenced(cutOff('shard-c1')),
    'brief-pause': briefPause('shard-a1', 7),
    'crash-during-restart': duringRestart(crash('shard-c1'), ['shard-a2', 'shard-b2']),
    'isolate-during-restart': duringRestart(cutOff('shard-a1'), ['shard-b2', 'shard-c2']),
    'all-killed': allKilled(HOSTS),
    'repeated-pauses': repeatedPauses('shard-b1', 7),
    'master-churn': churn(masterOfFirstShard, 'stopped', { awaySeconds: 9, backSeconds: 9, times: 3 }),
    takeover: {
      fault:
        '{culprits} cut off with a client, and its replica made master by FAILOVER TAKEOVER before any timeout: both take writes for the same slots; later the link is back',
      pattern: 'split-brain',
      also: ['network-partition'],
      pick: 'shard-a1',
      culpritsAccepted: ['shard-a1', ...HOSTS.slice(3)],
      settings: { 'cluster-node-timeout': 30000 },
      seconds: 22,
      inject: (lab, [host]) => {
        const replica = lab.hosts().find((one) => redis(lab, one, 'role')?.startsWith(`slave\n${host.ip}\n`));
        cutOff().inject(lab, [host]);
        redis(lab, replica, 'cluster failover takeover');
        lab.say(`taken over by ${replica.name}`);
        for (const one of [host, replica])
          repeat(lab, one, `redis-cli -h ${one.ip} incr ${FIRST_KEY}`, { seconds: 22 });
      },
      heal: cutOff().heal,
    },
    'resync-loop': {
      fault:
        'a burst of large writes to {culprits}, whose snapshots take long: each full resynchronisation of its replica overruns the buffer of 1 MB',
      pattern: 'snapshot-loop',
      also: ['replication-lag'],
      pick: 'shard-a1',
      culpritsAccepted: ['shard-a1', ...HOSTS.slice(3)],
      seconds: 35,
      settings: { 'repl-diskless-sync-delay': 1, 'repl-backlog-size': '64kb' },
      inject: (lab, [host]) => {
        redis(lab, host, 'config set rdb-key-save-delay 100000');
        lab.ask(host, [
          'redis-cli',
          '-h',
          host.ip,
          'config',
          'set',
          'client-output-buffer-limit',
          'replica 1mb 0 0',
        ]);
        repeat(
          lab,
          lab.host('client'),
          `head -c 1200000 /dev/zero | redis-cli -h ${host.ip} -x set {${FIRST_KEY}}$((i % 5))`,
          { seconds: 34, apartSeconds: 2.5 },
        );
      },
      heal: (lab, [host]) => redis(lab, host, 'config set rdb-key-save-delay 0'),
    },
    'slow-disk': slowDisk('shard-b1'),
    'damaged-data': rotAtRest('shard-b2', 'the append-only file', {
      also: ['crash-loop'],
      where: () => ({ files: '/srv/appendonlydir/*.incr.aof', bytes: 48 }),
    }),
    'wrong-password': misconfigured('shard-a2', startedWith({ masteruser: 'copy', masterauth: 'outdated' }), {
      pattern: 'tls-auth-failure',
      also: ['replication-lag'],
      seconds: 25,
    }),
    'out-of-memory': outOfMemory(
      'shard-a1',
      20,
      (lab, host) =>
        repeat(
          lab,
          lab.host('client'),
          `head -c 900000 /dev/zero | redis-cli -h ${host.ip} -x set {${FIRST_KEY}}$i`,
          { seconds: 20, apartSeconds: 0.1 },
        ),
      { match: 'redis-server' },
    ),
    'healthy-backup': inSteps(
      'on each server a snapshot and a rewrite of the append-only file',
      async (lab, name) => {
        redis(lab, lab.host(name), 'bgsave');
        await lab.sleep(1);
        return redis(lab, lab.host(name), 'bgrewriteaof');
      },
      HOSTS,
      { apartSeconds: 2 },
    ),
    'same-id': sameId('shard-c2', 'shard-a1', idOf('shard-a1', '/srv/nodes.conf'), {
      also: ['split-brain', 'membership-flapping'],
    }),
  },
};

/** The host becomes a master, and is given 300 slots. */
async function addShard(lab, host) {
  const cli = (words) => run(lab.host('client'), ['redis-cli', ...words.split(' ')], { seconds: 60 });
  const first = `${lab.host(HOSTS[0]).ip}:6379`;
  await lab.startHost(host);
  await lab.sleep(2);
  cli(`--cluster add-node ${host.ip}:6379 ${first}`);
  await lab.sleep(6);
  const id = cli(`-h ${host.ip} cluster myid`).trim();
  cli(`--cluster reshard ${first} --cluster-from all --cluster-to ${id} --cluster-slots 300 --cluster-yes`);
}

export const redis = (lab, host, command) =>
  lab.ask(host, ['redis-cli', '-h', host.ip, ...command.split(' ')]);

/** The master of slot 0, as another master knows it. */
function masterOfFirstShard(lab) {
  const ip = redis(lab, lab.host('shard-b1'), 'cluster nodes')?.match(/ ([\d.]+):6379.* 0-\d+/)?.[1];
  return lab.hosts().find((host) => host.ip === ip)?.name;
}
