// The scenarios of systems/warehouse.mjs.
import { renameSync } from 'node:fs';
import { join } from 'node:path';
import * as faults from '../../faults.mjs';
import { run, writeFile } from '../../network.mjs';

export const AS_POSTGRES = {
  user: 'postgres',
  env: { PATH: `/usr/lib/postgresql/15/bin:${process.env.PATH}` },
};
const TIMES = { before: 30, seconds: 32, after: 18 };
const APIS = ['api1', 'api2'];
const PSQL = ['psql', '-h', '/srv', 'wms', '-c'];
const sql = (lab, text) => lab.start(lab.host('db'), [...PSQL, text], { ...AS_POSTGRES, log: null });
const writeCost = (lab, seconds) => sql(lab, `UPDATE tuning SET cost = ${seconds}`);

const FAULTS = [
  fault('latency-spike', 'db', 'writes on {culprits} take 0.6 s', {
    inject: (lab) => writeCost(lab, 0.6),
    heal: (lab) => writeCost(lab, 0),
  }),
  fault('cascading-failure', 'db', 'writes on {culprits} take 8 s: inventory, the APIs, nginx fail in turn', {
    also: ['latency-spike', 'connection-exhaustion', 'throughput-collapse'],
    inject: (lab) => writeCost(lab, 8),
    heal: (lab) => writeCost(lab, 0),
    after: 30,
  }),
  fault(
    'retry-storm',
    APIS,
    '{culprits} try ten times, quickly and without a pause, while db is a bit slow',
    {
      also: ['latency-spike'],
      culpritsAccepted: [...APIS, 'inventory', 'db'],
      settings: { timeoutMs: 300, attempts: 10, backoffMs: 0, maxInFlight: 100 },
      inject: (lab) => writeCost(lab, 0.8),
      heal: (lab) => writeCost(lab, 0),
      after: 30,
    },
  ),
  fault('hot-spot', 'indexer1', 'most movements are of one article, in one partition of {culprits}', {
    also: ['message-delay'],
    culpritsAccepted: ['indexer1', 'queue', 'scanners'],
    inject: (lab) => configure(lab, [lab.host('scanners')], { favourite: 0.8, rate: 5.5 }),
  }),
  fault('distributed-deadlock', 'indexer2', '{culprits} takes two locks in the other order than indexer1', {
    set: { zones: ['zone:picking', 'zone:inbound'] },
    culprits: ['indexer1', 'indexer2'],
    heal: restart,
  }),
  fault('lost-update', 'inventory', '{culprits} reads and writes without a lock', { set: { locking: '' } }),
  fault('stale-read', 'api2', '{culprits} answers from a cache that no write clears', {
    set: { cacheMs: 9e4 },
  }),
  fault('message-reordering', 'inventory', 'events of {culprits} overtake others', { set: { linger: 0.5 } }),
  fault('message-delay', 'indexer2', 'events reach {culprits} 7 s late', { set: { hold: 7 } }),
  fault('message-loss', 'indexer1', '{culprits} commits some events unprocessed', { set: { skip: 0.3 } }),
  fault('message-duplication', 'indexer2', '{culprits} omits some commits', { set: { forget: 0.35 } }),
  fault('poison-message', 'indexer2', 'a truncated event blocks a partition of {culprits} until set aside', {
    also: ['message-delay'],
    culpritsAccepted: ['indexer2', 'queue'],
    inject: (lab) => run(lab.host('queue'), ['redis-cli', 'rpush', 'stock-events-1', '{"sku": "SKU-41']),
    heal: (lab, hosts) => configure(lab, hosts, { deadLetters: true }),
  }),
  fault('connection-exhaustion', 'indexer1', '{culprits} leaks connections until db has none left', {
    set: { leak: true },
    culpritsAccepted: ['indexer1', 'db'],
    seconds: 40,
    heal: restart,
  }),
  fault('memory-leak', 'api1', '{culprits} keeps memory for each request, restarted before any limit', {
    set: { retain: true },
    seconds: 55,
    heal: restart,
  }),
  fault('dns-failure', 'api2', '{culprits} resolves no names', {
    inject: (_lab, [host]) => writeFile(host, '/etc/hosts', '127.0.0.1 localhost\n'),
    heal: (lab) => lab.shareNames(),
  }),
  faults.skewClock('api2', -45),
  faults.pause('api1', { seconds: 22 }),
  faults.crash('inventory', { seconds: 22 }),
  faults.crashLoop('indexer2', {
    spoil: (lab, host) => configure(lab, [host], { pollMs: '80ms' }),
    mend: (lab, host) => configure(lab, [host]),
    also: ['node-crash', 'message-delay'],
    times: 7,
  }),
  faults.cutOff('api2'),
  faults.cutPair('api1', 'inventory', { culpritsAccepted: ['api1', 'inventory'] }),
];

export const scenarios = {
  'healthy-rolling-restart': { ...TIMES, ...faults.restartEach([...APIS, 'indexer1', 'indexer2']) },
  'healthy-traffic-doubling': fault('none', 'scanners', 'none: twice the traffic', { set: { rate: 9 } }),
  'healthy-plain-load': faults.planned('ordinary load', () => {}, TIMES),
  ...Object.fromEntries(FAULTS.map((scenario) => [scenario.pattern, { ...TIMES, ...scenario }])),
};

/** A scenario in which, unless it says otherwise, the picked hosts have the settings `set` for a while. */
function fault(pattern, pick, what, { set, ...rest }) {
  const inject = (lab, hosts) => configure(lab, hosts, set);
  return {
    pattern,
    pick,
    fault: what,
    ...TIMES,
    inject,
    heal: (lab) => configure(lab, lab.hosts()),
    ...rest,
  };
}

export function configure(lab, hosts, settings = {}) {
  const text = JSON.stringify({ ...lab.scenario.settings, ...settings });
  for (const host of hosts)
    renameSync(writeFile(host, '/srv/settings.new', text), join(host.dir, 'srv/settings.json'));
}

async function restart(lab, [host]) {
  await faults.stopGently(host);
  configure(lab, [host]);
  await lab.startHost(host);
}
