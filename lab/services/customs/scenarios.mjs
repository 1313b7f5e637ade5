// What is done to the customs paperwork, and the truth about it.
import { renameSync } from 'node:fs';
import { join } from 'node:path';
import {
  crash,
  crashLoop,
  cutOff,
  pause,
  planned,
  restartEach,
  skewClock,
  stopGently,
} from '../../faults.mjs';
import { run, writeFile } from '../../network.mjs';

const AGENTS = ['agent1', 'agent2', 'agent3'];
const SWAMPED = ['connection-exhaustion', 'latency-spike'];
const REVERSED = ['guarantee', 'account'];

/** Replaces the settings of a host; its program reads them at each use. */
export function configure(host, settings = {}) {
  renameSync(
    writeFile(host, '/srv/settings.new', JSON.stringify(settings)),
    join(host.dir, 'srv/settings.json'),
  );
}

const onAgents = (settings) => Object.fromEntries(AGENTS.map((name) => [name, settings]));
const ship = (lab, command, argument) =>
  lab.start(lab.host('shippers'), ['node', '/srv/app/shippers.mjs', command, JSON.stringify(argument)], {
    log: null,
  });

async function restart(lab, [host]) {
  await stopGently(host);
  await lab.startHost(host);
}

/** An operator turns away all who wait for a lock. */
async function freeLocks(lab) {
  configure(lab.host('ledger'), { maxWaitMs: 0 });
  await lab.sleep(1);
  configure(lab.host('ledger'));
}

/** A fault of settings (host → its settings); `inject` and `heal` follow their change and its undoing. */
const changed = (pattern, pick, fault, changes, { inject, heal, ...truth } = {}) => ({
  fault,
  pattern,
  pick,
  ...truth,
  inject: (lab, hosts) => {
    for (const [name, settings] of Object.entries(changes)) configure(lab.host(name), settings);
    return inject?.(lab, hosts);
  },
  heal: (lab, hosts) => {
    for (const name of Object.keys(changes)) configure(lab.host(name));
    return heal?.(lab, hosts);
  },
});

/** agent2 takes its locks in the other order, while most declarations are of one importer. */
const crossed = (settings) => ({
  ...onAgents(settings),
  agent2: { ...settings, locks: REVERSED },
  shippers: { oneImporter: 0.7 },
});

const all = {
  'healthy-rolling-restart': restartEach([...AGENTS, 'api'], { settleSeconds: 6 }),
  'healthy-traffic-growth': planned('declarations grow to more than twice as many', async (lab) => {
    for (const declarations of [2.2, 2.9, 3.6]) {
      configure(lab.host('shippers'), { declarations, quotes: declarations + 1 });
      await lab.sleep(7);
    }
  }),
  'healthy-long-jobs': planned('three declarations of hundreds of pages', async (lab) => {
    for (const pages of [310, 240, 190]) {
      ship(lab, 'declare', { pages });
      await lab.sleep(7);
    }
  }),
  'agent-crash': crash('agent2'),
  'ledger-pause': pause('ledger', { seconds: 18, also: ['throughput-collapse'] }),
  'agent-isolated': cutOff('agent3'),
  'crash-loop': crashLoop('agent1', {
    times: 6,
    spoil: (_lab, host) => writeFile(host, '/srv/app/office.json', '{ "office": "NL0'),
    mend: (_lab, host) => writeFile(host, '/srv/app/office.json', '{ "office": "NL000396" }'),
  }),
  'idle-agent': changed(
    'byzantine-silent-failure',
    'agent3',
    '{culprits} sends heartbeats and accepts jobs, but begins none',
    { agent3: { reloadingForms: true } },
    { seconds: 40 },
  ),
  'orphaned-jobs': changed(
    'orphaned-task',
    'agent1',
    '{culprits} restarted amid long jobs, which the coordinator does not take back',
    { coordinator: { reclaim: false }, shippers: { pages: 140 } },
    {
      seconds: 38,
      culpritsAccepted: ['agent1', 'coordinator'],
      inject: async (lab, hosts) => {
        await lab.sleep(4.5);
        configure(lab.host('shippers'));
        await restart(lab, hosts);
      },
    },
  ),
  'double-claim': changed(
    'task-double-claim',
    'coordinator',
    '{culprits} renews no leases: longer jobs go to a second agent while the first works on',
    { coordinator: { renewLeases: false, leaseMs: 3000 } },
    {
      seconds: 4,
      culpritsAccepted: ['coordinator', ...AGENTS],
      inject: async (lab) => {
        for (let i = 0; i < 8; i += 1) {
          ship(lab, 'declare', { pages: 52 + i });
          await lab.sleep(3.3);
        }
      },
    },
  ),
  'poison-message': changed(
    'poison-message',
    [],
    'a declaration without an invoice fails on every agent, 15 times',
    {},
    { inject: (lab) => ship(lab, 'declare', { invoice: null }) },
  ),
  'thundering-herd': changed(
    'thundering-herd',
    [],
    'three times the cache is emptied and 60 terminals ask for rates at the same moment',
    { api: { timeoutMs: 6000 } },
    {
      seconds: 0,
      also: SWAMPED,
      culpritsAccepted: ['api', 'cache', 'tariff'],
      inject: async (lab) => {
        for (let i = 0; i < 3; i += 1) {
          run(lab.host('cache'), ['redis-cli', 'flushdb']);
          ship(lab, 'quote', 60);
          await lab.sleep(12);
        }
      },
    },
  ),
  'retry-storm': changed(
    'retry-storm',
    'api',
    '{culprits} tries ten times with a short timeout and no pause, which swamps a somewhat slower tariff',
    { api: { maxAttempts: 10, backoffMs: 0, timeoutMs: 330 }, tariff: { querySeconds: 0.35 } },
    { seconds: 24, also: ['throughput-collapse', ...SWAMPED], culpritsAccepted: ['api', 'tariff'] },
  ),
  'cascading-failure': crash('cache', {
    fault:
      'kill -9 on {culprits}: all rates are asked of the tariff, which is swamped; the API and the agents fail with it',
    pattern: 'cascading-failure',
    also: ['node-crash', ...SWAMPED, 'throughput-collapse', 'metastable-failure'],
    seconds: 50,
    after: 20,
  }),
  'slow-tariff': changed('latency-spike', 'tariff', '{culprits} takes about 1.6 s longer for each answer', {
    tariff: { answerSeconds: 1.6 },
  }),
  deadlock: changed(
    'distributed-deadlock',
    'agent2',
    '{culprits} takes two locks in the other order; agents wait for each other until an operator steps in',
    crossed({ waitMs: 60_000, ttlMs: 60_000, checkMs: 500 }),
    {
      seconds: 34,
      after: 20,
      also: ['throughput-collapse'],
      culpritsAccepted: [...AGENTS, 'ledger'],
      heal: freeLocks,
    },
  ),
  livelock: changed(
    'livelock',
    'agent2',
    '{culprits} takes two locks in the other order; agents give way to each other and try again in step',
    crossed({ waitMs: 0, tickMs: 1000, checkMs: 250 }),
    { also: ['throughput-collapse'], culpritsAccepted: [...AGENTS, 'ledger'] },
  ),
  'memory-leak': changed(
    'memory-leak',
    'agent2',
    '{culprits} keeps a preview of each declaration, until it is restarted',
    { agent2: { keepPreviews: true } },
    { seconds: 60, heal: restart },
  ),
  'pool-exhaustion': changed(
    'connection-exhaustion',
    'tariff',
    '{culprits} does not return some connections to its pool, until it is restarted',
    { tariff: { unreturned: 0.15 } },
    { also: ['throughput-collapse'], heal: restart },
  ),
  'hot-account': changed(
    'hot-spot',
    'ledger',
    'one importer sends nine in ten declarations: all agents queue for its account on {culprits}',
    { shippers: { oneImporter: 0.9, declarations: 4 } },
    { also: ['latency-spike'] },
  ),
  'lost-update': changed(
    'lost-update',
    AGENTS,
    "the agents post without locks and overwrite each other's balances",
    { ...onAgents({ locks: [] }), shippers: { oneImporter: 0.6, declarations: 3 } },
    { culpritsAccepted: [...AGENTS, 'ledger'] },
  ),
  'stale-read': changed(
    'stale-read',
    'ledger',
    '{culprits} evicts the wrong keys from the cache: the API shows old balances',
    { ledger: { cachePrefix: 'acct' } },
    { seconds: 45, culpritsAccepted: ['ledger', 'cache', 'api'] },
  ),
  'message-loss': changed(
    'message-loss',
    'api',
    '{culprits} puts three in ten declarations on a list that nobody reads',
    { api: { misrouted: 0.3 } },
    { culpritsAccepted: ['api', 'queue'] },
  ),
  'message-duplication': changed(
    'message-duplication',
    'api',
    '{culprits} sends four in ten declarations twice: their duty is posted twice',
    { api: { resent: 0.4 } },
    { culpritsAccepted: ['api', 'queue'] },
  ),
  'clock-skew': skewClock('agent1', -95),
};

export const scenarios = Object.fromEntries(
  Object.entries(all).map(([name, scenario]) => [name, { before: 28, seconds: 30, after: 14, ...scenario }]),
);
