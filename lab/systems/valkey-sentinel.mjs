// Valkey 9 with Sentinel: a primary and two replicas, a sentinel beside each.
import { mkdirSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { installFromConda } from '../conda.mjs';
import { stopBy } from '../operations.mjs';
import { churn, repeat } from '../rare-faults.mjs';
import { master, system as redis } from './redis-sentinel.mjs';

/** Valkey in the place of the Redis of a system, under its names, as `make install` puts it. */
export const valkeyFor = (system) => ({
  ...system,
  name: system.name.replace('redis', 'valkey'),
  packages: ['conda-forge::valkey-server'],
  prepare(lab) {
    const folder = installFromConda('valkey-server=9');
    const links = join(lab.dir, 'bin');
    mkdirSync(links);
    for (const program of ['server', 'sentinel', 'cli', 'benchmark'])
      symlinkSync(`${folder}/bin/valkey-${program}`, join(links, `redis-${program}`));
    lab.usePrograms([links]);
    return system.prepare(lab);
  },
});

export const system = valkeyFor({
  ...redis,
  scenarios: {
    ...redis.scenarios,
    'master-churn-cut': churn(master, 'cut off', {
      awaySeconds: 11,
      backSeconds: 13,
      setUp: redis.scenarios['master-churn'].setUp,
    }),
    'stalled-subscriber': {
      ...redis.scenarios['slow-subscriber'],
      inject: (lab, [host]) => {
        const [client, cli] = [lab.host('client'), `redis-cli -h ${host.ip}`];
        repeat(lab, client, `timeout 7 ${cli} subscribe prices | sleep 7`, { seconds: 28 });
        repeat(lab, client, `yes | head -c 600000 | ${cli} -x publish prices`, {
          seconds: 30,
          apartSeconds: 0.1,
        });
      },
    },
    'replica-written': {
      fault:
        '{culprits}, a replica, made writable and given a list under a key that the master counts in: the counts no longer apply there; later the key is copied',
      pattern: 'state-divergence',
      pick: 'cache2',
      seconds: 25,
      inject: (lab, [host]) => {
        lab.ask(host, ['redis-cli'], { input: 'config set replica-read-only no\nrpush visits anna\n' });
        repeat(lab, lab.host('cache1'), 'redis-cli incr visits', { seconds: 25, apartSeconds: 1 });
      },
      heal: (lab) =>
        lab.ask(lab.host('cache1'), ['sh', '-c', 'redis-cli set visits $(redis-cli get visits)']),
    },
    'older-replica': {
      fault:
        '{culprits} started anew, empty, with Redis 7.0, which cannot read the snapshots of Valkey 9; later with Valkey',
      pattern: 'version-skew',
      also: ['snapshot-loop', 'replication-lag'],
      pick: 'cache3',
      seconds: 30,
      inject: (lab, [host]) => restartAs(lab, host, '/usr/bin/redis-server'),
      heal: (lab, [host]) => restartAs(lab, host, 'redis-server'),
    },
  },
});

async function restartAs(lab, host, program) {
  await stopBy('SIGTERM', 'redis-server')(lab, host);
  lab.ask(host, ['rm', '/srv/data/dump.rdb']);
  lab.start(host, [program, '/srv/redis.conf']);
}
