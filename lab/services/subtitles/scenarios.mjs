// The scenarios of the subtitling bureau. Faults in code paths are switched by a file of settings on each host.
import { renameSync } from 'node:fs';
import { crash, crashLoop, cutOff, pause, planned, restartEach, skewClock } from '../../faults.mjs';
import { run, signal, writeFile } from '../../network.mjs';

const AGENTS = ['agent1', 'agent2', 'agent3'];
const SHARDS = ['projects1', 'projects2'];
const REVERSED = { lock_order: ['phrasebook', 'glossary'] };
const BLOCKING = { wait_for_second_lock: true, merge_tick_s: 0.5 };
const YIELDING = { merge_tick_s: 1, merge_s: 0.3 };
const BAD_ORDER = `from common import call
call('gateway', '/projects/prj-104/order', {'lang': 'fr', 'minutes': 5, 'fps': 0})`;
const EXPIRE_ALL = "for _, key in ipairs(redis.call('keys', 'card:*')) do redis.call('expire', key, 1) end";

/** Replaces a host's settings in one step. */
export function configure(host, settings) {
  const path = writeFile(host, '/srv/settings.json.new', JSON.stringify(settings));
  renameSync(path, path.replace(/\.new$/, ''));
}

const each = (names, settings) => Object.fromEntries(names.map((name) => [name, settings]));

/** Hosts have other settings (`changes`, by name) for a while; `next` is done once they have them. */
const switched = (pattern, pick, fault, changes, { next, ...truth } = {}) => ({
  fault,
  pattern,
  pick,
  seconds: 35,
  ...truth,
  inject: async (lab, hosts) => {
    for (const [name, settings] of Object.entries(changes)) configure(lab.host(name), settings);
    await next?.(lab, hosts);
  },
  heal: (lab) => {
    for (const name of Object.keys(changes)) configure(lab.host(name), {});
  },
});

/** Each delivery event is sent after every delay of one of these lists, picked at random. */
const sending = (pattern, fault, delays, truth) =>
  switched(pattern, 'orchestrator', fault, { orchestrator: { send_delays: delays } }, truth);

async function growTraffic(lab) {
  for (const traffic of [1.2, 1.45, 1.7]) {
    configure(lab.host('studios'), { traffic });
    await lab.sleep(8);
  }
}

function addAgent(lab) {
  lab.host('agent4').parked = false;
  return lab.startHost(lab.host('agent4'));
}

async function killWhileBusy(lab, [host]) {
  await lab.sleep(4);
  signal(host, 'SIGKILL');
  configure(host, {});
  await lab.startHost(host);
}

const all = {
  'healthy-rolling-restart': restartEach([...AGENTS, 'gateway'], { settleSeconds: 5 }),
  'healthy-traffic-growth': planned('traffic grows by 70 % in three steps', growTraffic),
  'healthy-scale-out': planned('a fourth agent is added', addAgent, { spare: ['agent4'], seconds: 20 }),
  crash: crash('agent2'),
  pause: pause('projects1'),
  isolation: cutOff('agent3'),
  'crash-loop': crashLoop('agent1', {
    spoil: (_lab, host) => configure(host, { slots: 'auto' }),
    mend: (_lab, host) => configure(host, {}),
  }),
  'idle-agent': switched(
    'byzantine-silent-failure',
    'agent2',
    '{culprits} heartbeats while its decoder blocks',
    {
      agent2: { decoder_blocks: true },
    },
  ),
  'orphaned-tasks': switched(
    'orphaned-task',
    'agent3',
    '{culprits} killed with tasks in hand and started at once; the orchestrator does not requeue them',
    { orchestrator: { requeue_expired: false }, agent3: { clip_s: 6 } },
    { next: killWhileBusy, also: ['node-crash'], culpritsAccepted: ['agent3', 'orchestrator'] },
  ),
  'double-claim': switched(
    'task-double-claim',
    'agent1',
    '{culprits} works past leases that it does not renew; others do the same tasks',
    { agent1: { renew: false, clip_s: 11 } },
  ),
  'poison-message': switched(
    'poison-message',
    [],
    'an order with a frame rate of 0 fails on every agent and is requeued without limit',
    each(AGENTS, { default_fps: 0 }),
    {
      next: (lab) => run(lab.host('studios'), ['env', '-C', '/srv/app', '/usr/bin/python3', '-c', BAD_ORDER]),
      culpritsAccepted: [...AGENTS, 'orchestrator'],
    },
  ),
  'thundering-herd': switched(
    'thundering-herd',
    'gateway',
    'all rate cards expire together, and {culprits} loads them anew for every request that misses',
    { gateway: { coalesce: false, expireEveryMs: 15000 } },
    {
      next: (lab) => run(lab.host('redis'), ['redis-cli', 'eval', EXPIRE_ALL, '0']),
      also: ['latency-spike'],
      culpritsAccepted: ['gateway', 'rates', 'redis'],
    },
  ),
  'retry-storm': switched(
    'retry-storm',
    SHARDS,
    'rates is slow for 3 s; {culprits} try 11 times, without backoff, and keep it overloaded',
    { ...each(SHARDS, { attempts: 11, timeout_s: 0.25, backoff_s: 0 }), rates: { compute_s: 0.4 } },
    {
      next: (lab) => lab.sleep(3).then(() => configure(lab.host('rates'), {})),
      also: ['metastable-failure', 'latency-spike', 'throughput-collapse'],
      culpritsAccepted: [...SHARDS, 'rates'],
      seconds: 25,
      after: 25,
    },
  ),
  cascade: switched(
    'cascading-failure',
    'rates',
    '{culprits} takes 12 s; the shards wait with their connections held, and unrelated requests fail',
    { rates: { lookup_s: 12 } },
    { also: ['latency-spike', 'connection-exhaustion', 'throughput-collapse'] },
  ),
  'slow-dependency': switched('latency-spike', 'rates', '{culprits} takes 1.3 s longer to answer', {
    rates: { lookup_s: 1.3 },
  }),
  deadlock: switched(
    'distributed-deadlock',
    'agent3',
    '{culprits} takes two locks in the opposite order to the others, and all wait without limit',
    { ...each(AGENTS, BLOCKING), agent3: { ...BLOCKING, ...REVERSED } },
    { also: ['throughput-collapse'], culpritsAccepted: AGENTS },
  ),
  livelock: switched(
    'livelock',
    'agent2',
    '{culprits} takes two locks in the opposite order to the others; they give way and try again in step',
    { ...each(AGENTS, YIELDING), agent2: { ...YIELDING, ...REVERSED } },
    { also: ['throughput-collapse'], culpritsAccepted: AGENTS },
  ),
  'memory-leak': switched(
    'memory-leak',
    'agent1',
    '{culprits} keeps the waveform of every clip',
    { agent1: { keep_waveforms: true } },
    { seconds: 70 },
  ),
  'pool-exhaustion': switched('connection-exhaustion', 'projects2', 'orders on {culprits} leak connections', {
    projects2: { keep_connection_of: 'order' },
  }),
  'hot-shard': switched(
    'hot-spot',
    'projects2',
    'one project on {culprits} gets 14 writes a second',
    { studios: { bulk_topups: 14 } },
    { also: ['latency-spike'] },
  ),
  'lost-update': switched(
    'lost-update',
    'projects1',
    '{culprits} reads a budget before it locks it: simultaneous top-ups overwrite each other',
    { projects1: { read_under_lock: false } },
    { seconds: 50 },
  ),
  'stale-read': switched(
    'stale-read',
    'projects2',
    '{culprits} does not invalidate the cache after writes: the gateway serves old budgets',
    { projects2: { invalidate: false } },
    { culpritsAccepted: ['projects2', 'gateway', 'redis'] },
  ),
  'message-loss': sending('message-loss', '{culprits} drops a third of its events', [[0], [0], []]),
  duplication: sending('message-duplication', '{culprits} sends half of its events twice', [[0], [0, 0.3]]),
  reordering: sending('message-reordering', '{culprits} sends a third of its events late', [[0], [0], [3]], {
    also: ['message-delay'],
  }),
  'clock-skew': skewClock('agent3', 40),
};

export const scenarios = Object.fromEntries(
  Object.entries(all).map(([name, scenario]) => [name, { before: 30, ...scenario }]),
);
