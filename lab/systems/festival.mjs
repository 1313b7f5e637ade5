// A festival's cashless wristbands: tills, a gateway, two replicas of pay, two shards of wallets, a journal, Redis.
import { renameSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import {
  crash,
  crashLoop,
  cutOff,
  cutPair,
  pause,
  planned,
  restartEach,
  skewClock,
  stopGently,
} from '../faults.mjs';
import { run, writeFile } from '../network.mjs';

const PAY = ['pay1', 'pay2'];
const WALLETS = ['wallet1', 'wallet2'];
const TIMES = { before: 35, seconds: 40, after: 22 };
const redis = (lab, command) => run(lab.host('redis'), ['redis-cli', ...command.split(' ')]).trim();

export const system = {
  name: 'festival',
  packages: ['redis-server', 'python3-redis', 'libfaketime'],
  version: ['redis-server', '--version'],
  logFormat: 'pino JSON (gateway, pay), Python logging (wallets, journal), logfmt (tills), Redis',
  async prepare(lab) {
    await lab.addHosts(['redis', ...WALLETS, 'journal', ...PAY, 'gateway', 'tills'], { own: ['/srv'] });
    lab.shareNames();
    for (const host of lab.hosts()) lab.node(host.name, host);
    configure(lab, lab.hosts());
  },
  async startHost(lab, host) {
    if (host.name === 'redis') {
      lab.start(host, ['redis-server', '--dir', '/srv', '--save', '', '--protected-mode', 'no']);
      await listening(lab, 'redis');
    } else if (host.name !== 'tills') startProgram(lab, host);
  },
  ready: (lab) => Promise.all([...WALLETS, ...PAY, 'gateway'].map((name) => listening(lab, name))),
  load: (lab) => startProgram(lab, lab.host('tills')),
  scenarios: {
    'healthy-rolling-restart': { ...restartEach([...PAY, 'journal']), before: 35 },
    'healthy-traffic-doubling': change('tills', { rate: 6 }, 'none', {
      fault: 'none: twice as many guests for a while',
    }),
    'healthy-plain-load': planned('ordinary load', () => {}, TIMES),
    'latency-spike': change('wallet2', { work: 0.5 }, 'latency-spike', {
      fault: '{culprits} takes eight times as long to read a balance',
    }),
    'cascading-failure': change('wallet1', { work: 6 }, 'cascading-failure', {
      fault: '{culprits} all but stalls; calls to it fill both replicas of pay, so that all requests fail',
      also: ['latency-spike', 'connection-exhaustion'],
      settings: { maxInFlight: 7, timeoutMs: 8000, attempts: 4, backoffMs: 2000 },
    }),
    'retry-storm': change('wallet1', { work: 0.45 }, 'retry-storm', {
      fault: '{culprits} slows past the timeout of pay, which tries ten times without a pause and swamps it',
      also: ['latency-spike', 'connection-exhaustion'],
      culpritsAccepted: ['wallet1', ...PAY],
      settings: { attempts: 10, timeoutMs: 400, backoffMs: 0 },
    }),
    'hot-spot': change('tills', { crewBand: 4117 }, 'hot-spot', {
      fault: 'most purchases go to one band, which wallet2 keeps',
      also: ['latency-spike'],
      culprits: ['wallet2'],
    }),
    'distributed-deadlock': change(PAY, { unsorted: true }, 'distributed-deadlock', {
      fault: '{culprits} lock bands on two shards in opposite orders: transfers wait for each other',
      culpritsAccepted: [...PAY, ...WALLETS],
    }),
    'lost-update': change('wallet1', { unguarded: true }, 'lost-update', {
      fault: '{culprits} reads and writes balances without a lock: postings overwrite each other',
    }),
    'stale-read': change('pay2', { cacheMs: 120000 }, 'stale-read', {
      fault: '{culprits} answers with balances from a cache that writes do not clear',
    }),
    'message-reordering': change('wallet2', { linger: 4 }, 'message-reordering', {
      fault: '{culprits} holds each event back for up to 4 s, so that later ones overtake it',
      also: ['message-delay'],
    }),
    'message-loss': change('wallet1', { drop: 0.35 }, 'message-loss', {
      fault: '{culprits} silently drops a third of its events',
    }),
    'message-duplication': change('journal', { unacked: 0.25 }, 'message-duplication', {
      fault: '{culprits} leaves out a quarter of its acknowledgements and books those events again',
    }),
    'poison-message': {
      ...TIMES,
      pick: 'journal',
      fault: 'an event that {culprits} cannot parse blocks the stream, until it is acknowledged by hand',
      pattern: 'poison-message',
      also: ['message-delay'],
      inject: (lab) => redis(lab, 'xadd postings * txn 7be01c44d2 band 4108 cents 12,50'),
      heal: (lab) =>
        redis(lab, `xack postings journal ${redis(lab, 'xpending postings journal').split('\n')[1]}`),
    },
    'connection-exhaustion': change('wallet2', { leak: 0.08 }, 'connection-exhaustion', {
      fault: '{culprits} does not give some connections back to its pool, later restarted',
      seconds: 55,
      heal: redeploy,
    }),
    'memory-leak': change('pay1', { keepReceipts: true }, 'memory-leak', {
      fault: '{culprits} keeps 1.5 MB of each request, later restarted',
      notes: 'No limit is reached: the leak shows in statistics alone.',
      seconds: 75,
      heal: redeploy,
    }),
    'clock-skew': skewClock('pay2', 95, TIMES),
    'process-pause': pause('pay1', { ...TIMES, seconds: 25 }),
    'node-crash': crash('wallet2', TIMES),
    'crash-loop': crashLoop('wallet1', {
      before: 35,
      times: 8,
      spoil: (lab, host) => configure(lab, [host], { pool: '' }),
      mend: (lab, host) => configure(lab, [host]),
    }),
    'network-partition': cutOff('pay2', TIMES),
    'asymmetric-partition': cutPair('pay1', 'wallet2', { ...TIMES, culpritsAccepted: ['pay1', 'wallet2'] }),
  },
};

/** A scenario in which the picked hosts have other settings for a while. */
function change(pick, settings, pattern, truth) {
  const inject = (lab, hosts) => configure(lab, hosts, settings);
  return { pick, pattern, ...TIMES, inject, heal: configure, ...truth };
}

function configure(lab, hosts, settings = {}) {
  const text = JSON.stringify({ ...lab.scenario.settings, ...settings });
  for (const host of hosts)
    renameSync(writeFile(host, '/srv/settings.new', text), join(host.dir, 'srv/settings.json'));
}

async function redeploy(lab, [host]) {
  configure(lab, [host]);
  await stopGently(host);
  await lab.startHost(host);
}

function listening(lab, name) {
  return lab.until(`${name} listens`, () => lab.ask(lab.host(name), ['ss', '-Hltn']));
}

/** Programs run from a copy on the host, so that tracebacks name no path of this machine. */
function startProgram(lab, host) {
  run(host, ['cp', '-r', fileURLToPath(new URL('../services/festival', import.meta.url)), '/srv']);
  const path = `/srv/festival/${host.name.replace(/\d$/, '')}`;
  const python = [...WALLETS, 'journal'].includes(host.name);
  lab.start(host, python ? ['/usr/bin/python3', '-B', `${path}.py`] : [process.execPath, `${path}.mjs`]);
}
