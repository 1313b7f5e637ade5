// Bikes for rent: five services in five languages, one of them twice, and a Redis server.
import { cpSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { crash, crashLoop, cutOff, cutPair, pause, restartEach, stopGently } from '../faults.mjs';
import { writeFile } from '../network.mjs';
import { buildGo, once } from '../once.mjs';
import { everydayScenarios } from '../services/everyday/bikes.mjs';

const CODE = fileURLToPath(new URL('../services/bikes/', import.meta.url));
const PASSWORD = { REDIS_PASSWORD: 'saddle' };
const PROGRAMS = {
  redis: ['redis-server', '--dir', '/srv', '--save', '', '--requirepass', 'saddle', '--bind', '0.0.0.0'],
  wallet: ['perl', '/srv/app/wallet.pl'],
  bikes: ['node', '/srv/app/bikes.mjs'],
  'rides-1': ['/srv/app/rides'],
  'rides-2': ['/srv/app/rides'],
  invoices: ['ruby', '/srv/app/invoices.rb'],
  app: ['/usr/bin/python3', '/srv/app/app.py'],
};
const RIDES = ['rides-1', 'rides-2'];

const build = (sources, target) => buildGo(join(sources, 'rides.go'), join(target, 'rides'));

export const system = {
  name: 'bikes',
  packages: [
    ...['redis-server', 'golang-go', 'golang-github-sirupsen-logrus-dev', 'ruby-redis'],
    ...['golang-github-gomodule-redigo-dev', 'libhttp-daemon-perl'],
  ],
  version: ['node', '--version'],
  logFormat: 'Python logging with the level first; logrus JSON; plain lines; Ruby Logger; dd.mm.yyyy of Perl',
  async prepare(lab) {
    await lab.addHosts([...Object.keys(PROGRAMS), 'town'], { own: ['/srv'] });
    lab.shareNames();
    for (const host of lab.hosts()) {
      host.env = PASSWORD;
      if (host.name !== 'town') lab.node(host.name, host);
      const app = join(host.dir, '/srv/app');
      if (RIDES.includes(host.name)) await once('bikes', CODE, app, (target) => build(CODE, target));
      else cpSync(CODE, app, { recursive: true });
    }
  },
  startHost(lab, host) {
    if (PROGRAMS[host.name] !== undefined) lab.start(host, PROGRAMS[host.name]);
  },
  async ready(lab) {
    const ride = ['curl', '-sf', '-m', '5', 'http://app:9000/go?rider=u0&station=1'];
    await lab.until('a ride', () => lab.ask(lab.host('town'), ride) !== undefined, 60);
  },
  load: (lab) => lab.start(lab.host('town'), ['node', `${CODE}riders.mjs`], { log: null }),
  scenarios: {
    'healthy-rolling-restart': restartEach(['rides-1', 'rides-2', 'invoices'], { settleSeconds: 8 }),
    'wallet-crash': crash('wallet', { also: ['cascading-failure'] }),
    'bikes-pause': pause('bikes', { seconds: 16 }),
    'isolate-redis': cutOff('redis', { also: ['cascading-failure'] }),
    'one-link': cutPair('rides-1', 'wallet', {
      also: ['network-partition'],
      culpritsAccepted: ['rides-1', 'wallet'],
    }),
    'slow-wallet': mode('wallet', 'ponder', {
      fault: 'wallet takes 1.1 s for each fee, one after the other',
      pattern: 'latency-spike',
      also: ['cascading-failure', 'connection-exhaustion'],
    }),
    'slow-locks': mode('bikes', 'cold-locks', {
      fault: 'bikes takes 1.9 s to unlock a bike',
      pattern: 'latency-spike',
    }),
    'bad-setting': crashLoop('wallet', {
      spoil: (_lab, host) => {
        host.env = { FEE_CENTS: '0.80' };
      },
      mend: (_lab, host) => {
        host.env = {};
      },
    }),
    'pool-leak': mode('rides-2', 'keep-lines', {
      fault: 'rides-2 no longer gives its four lines to the wallet back',
      pattern: 'connection-exhaustion',
      restart: true,
    }),
    'lost-update': {
      ...mode(
        [...RIDES, 'town'],
        { town: 'crowd', rides: 'read-then-write' },
        {
          fault: 'both instances of rides read a count of points, wait, and write it back',
          pattern: 'lost-update',
          also: ['concurrent-update-conflict'],
        },
      ),
      culprits: RIDES,
      culpritsAccepted: [...RIDES, 'redis'],
    },
    'stale-cache': mode('app', 'no-cleanup', {
      fault: 'app shows the numbers of free bikes that it once read',
      pattern: 'stale-read',
      seconds: 30,
    }),
    'message-loss': mode('invoices', 'sloppy', {
      fault: 'invoices throws half of the bills away',
      pattern: 'message-loss',
    }),
    'message-duplication': mode('invoices', 'no-receipt', {
      fault: 'invoices does not tick off what it has mailed, and mails it again',
      pattern: 'message-duplication',
      also: ['livelock'],
    }),
    'old-password': {
      fault: '{culprits} restarted with a password that the Redis server does not take',
      pattern: 'tls-auth-failure',
      also: [],
      pick: 'rides-2',
      culpritsAccepted: ['rides-2', 'redis'],
      inject: (lab, hosts) => restartWith(lab, hosts, { REDIS_PASSWORD: 'pedal' }),
      heal: (lab, hosts) => restartWith(lab, hosts, PASSWORD),
    },
    ...everydayScenarios(RIDES, CODE, build),
  },
};

/** Code paths of services switched on by a file (one for all, or by the name without its number), later off again. */
function mode(pick, what, { restart = false, ...truth }) {
  const fileOf = (host) => (typeof what === 'string' ? what : what[host.name.split('-')[0]]);
  return {
    pick,
    ...truth,
    inject: (_lab, hosts) => {
      for (const host of hosts) writeFile(host, `/srv/${fileOf(host)}`, 'on');
    },
    heal: (lab, hosts) => {
      for (const host of hosts) rmSync(join(host.dir, '/srv', fileOf(host)), { force: true });
      if (restart) return restartWith(lab, hosts, PASSWORD);
    },
  };
}

async function restartWith(lab, hosts, env) {
  for (const host of hosts) {
    await stopGently(host);
    host.env = env;
    await lab.startHost(host);
  }
}
