// Redis with Sentinel: the incidents of its own runbook.

import { run, signal } from '../network.mjs';
import { stopBy } from '../operations.mjs';
import { endJobs, incident, runbookOf, startJobs, withJobs } from '../runbook.mjs';
import { master, redis, system as sentinel } from './redis-sentinel.mjs';

/** The command line, at the master that a sentinel names; it fails when the answer is an error. */
const cli = (lab) =>
  `redis-cli -e -h $(redis-cli -h ${lab.host('cache3').ip} -p 26379 sentinel get-master-addr-by-name main | head -1)`;
const sessions = withJobs('client', (lab) => ({ session: `${cli(lab)} set session:$i open` }));
const upload = (lab) =>
  startJobs(lab, 'client', { thumbnail: `head -c 2000000 /dev/urandom | ${cli(lab)} -x set picture:$i` });

const LONG_SCRIPT = `redis.call('set', 'ranking', 'begun')
local last = redis.call('time')[1] + 26
while tonumber(redis.call('time')[1]) < last do end`;

const HOSTS = ['cache1', 'cache2', 'cache3'];
const SENTINELS = HOSTS.map((name) => `sentinel-${name}`);

export const system = runbookOf(sentinel, {
  'long-script': incident(
    'cache1',
    'process-pause',
    'a Lua script blocks {culprits} for 26 s; it has written, so that the sentinels cannot kill it',
    {
      also: ['latency-spike'],
      culpritsAccepted: ['cache1', 'client'],
      leadUp: sessions,
      inject: (lab, [host]) =>
        lab.start(lab.host('client'), ['redis-cli', '-h', host.ip, 'eval', LONG_SCRIPT, '0'], {
          log: null,
        }),
      after: 20,
    },
  ),
  'no-eviction': incident(
    'cache1',
    'memory-exhaustion',
    'pictures without expiry fill the maxmemory of {culprits}, which evicts nothing and refuses writes; later raised',
    {
      culpritsAccepted: ['cache1', 'client'],
      settings: 'maxmemory 16mb\nmaxmemory-policy noeviction\n',
      seconds: 30,
      leadUp: sessions,
      inject: upload,
      heal: (lab, [host]) => {
        endJobs(lab, 'client', 'thumbnail');
        redis(lab, host, 'config set maxmemory 200mb');
      },
    },
  ),
  'snapshot-fails': incident(
    'cache1',
    'disk-failure',
    'the folder of the snapshots of {culprits} is deleted by a clean-up: each BGSAVE fails, so it refuses writes; later given another',
    {
      notes: 'There is space and nothing can be written; the device itself is sound.',
      settings: 'save 5 1\nenable-protected-configs yes\n',
      leadUp: sessions,
      inject: (lab, [host]) => lab.ask(host, ['rm', '-r', '/srv/data']),
      heal: (lab, [host]) => redis(lab, host, 'config set dir /srv'),
    },
  ),
  'restarted-empty': incident(
    'cache1',
    'lost-update',
    '{culprits}, which saves nothing, is killed and back before the sentinels notice: it is empty, and its replicas copy that',
    {
      also: ['node-crash'],
      settings: 'save ""\n',
      leadUp: withJobs('client', (lab) => {
        redis(lab, lab.host(master(lab)), 'set basket:7 tea');
        return { checkout: `${cli(lab)} get basket:7 | grep -q tea || { echo basket 7 not found; exit 1; }` };
      }),
      inject: async (lab, [host]) => {
        signal(host, 'SIGKILL', 'redis-server');
        await lab.sleep(0.5);
        lab.start(host, ['redis-server', '/srv/redis.conf']);
      },
    },
  ),
  'sentinels-lack-password': incident(
    HOSTS,
    'tls-auth-failure',
    'the servers are given a password, which their replicas know and the sentinels on {culprits} do not; later taken back',
    {
      culprits: SENTINELS,
      culpritsAccepted: [...SENTINELS, ...HOSTS],
      inject: (lab) => {
        for (const host of HOSTS.map(lab.host)) {
          redis(lab, host, 'config set masterauth secret requirepass secret');
          redis(lab, host, 'client kill type normal', 'secret');
        }
      },
      heal: (lab) =>
        HOSTS.map((name) => redis(lab, lab.host(name), 'config set requirepass "" masterauth ""', 'secret')),
    },
  ),
  'too-few-replicas': incident(
    ['cache2', 'cache3'],
    'quorum-loss',
    'the replicas {culprits} are stopped in order at once, while min-replicas-to-write is 1: the master refuses writes until they are back',
    {
      culpritsAccepted: HOSTS,
      before: 8,
      leadUp: withJobs('client', (lab) => {
        redis(lab, lab.host('cache1'), 'config set min-replicas-to-write 1');
        return { session: `${cli(lab)} set session:$i open` };
      }),
      inject: (_lab, hosts) => hosts.map((host) => signal(host, 'SIGTERM', 'redis-server')),
      heal: (lab, hosts) => hosts.map((host) => lab.start(host, ['redis-server', '/srv/redis.conf'])),
    },
  ),
  'sentinel-cloned': incident(
    'cache3',
    'duplicate-node-id',
    'the sentinel on {culprits} is restarted with the id of that on cache2, from a copied sentinel.conf; it is not mended',
    {
      also: ['membership-flapping'],
      culprits: ['sentinel-cache3'],
      culpritsAccepted: ['cache2', 'cache3', 'sentinel-cache2', 'sentinel-cache3'],
      leadUp: async (lab, [host]) => {
        await stopBy('SIGTERM', 'redis-sentinel')(lab, host);
        const id = redis(lab, lab.host('cache2'), '-p 26379 sentinel myid');
        run(host, ['sed', '-i', `/known-sentinel/d; s/myid .*/myid ${id}/`, '/srv/sentinel.conf']);
      },
      inject: (lab, [host]) =>
        lab.start(host, ['redis-sentinel', '/srv/sentinel.conf'], { log: `sentinel-${host.name}.log` }),
    },
  ),
});
