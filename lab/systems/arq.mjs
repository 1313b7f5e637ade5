// arq (Python): three workers that print postcards, a shop that orders them, a Redis server between them.

import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { installFromConda } from '../conda.mjs';
import { crash, crashLoop, cutOff, cutPair, flap, pause, planned, restartEach } from '../faults.mjs';
import { run, writeFile } from '../network.mjs';
import { terminate } from '../operations.mjs';
import { revivedAmong } from '../responses.mjs';

const CODE = readFileSync(fileURLToPath(new URL('../services/postcards.py', import.meta.url)), 'utf8');
const PROGRAM = '/srv/postcards.py';
const WORKERS = ['press1', 'press2', 'press3'];
const REDIS = '--dir /srv --requirepass franking --bind 0.0.0.0 --appendonly yes';
const CLI = ['redis-cli', '--no-auth-warning', '-a', 'franking'];
const ENV = { PYTHONPATH: '/srv', PYTHONUNBUFFERED: '1' };
const LONG = { seconds: 32, after: 16 };

/** The fault comes when the picked worker has just begun a job. */
const atWork = (scenario) => ({
  ...scenario,
  leadUp: (lab, [host]) => lab.until('a job runs', () => /→.*\n$/.test(logOf(lab, host))),
});

const revived = revivedAmong(WORKERS, 'WorkerSettings');

export const system = {
  name: 'arq',
  packages: ['conda-forge::arq', 'redis-server'],
  version: ['arq', '--version'],
  logFormat: 'arq: "HH:MM:SS: message", without date and level; Redis; Python logging of the shop',
  async prepare(lab) {
    lab.usePrograms([`${installFromConda('arq')}/bin`]);
    await lab.addHosts(['redis', ...WORKERS, 'shop'], { own: ['/srv'], reaps: true });
    lab.shareNames();
    for (const host of lab.hosts()) {
      lab.node(host.name, host);
      writeFile(host, PROGRAM, CODE);
    }
  },
  async startHost(lab, host) {
    if (WORKERS.includes(host.name)) lab.start(host, ['arq', 'postcards.WorkerSettings'], { env: ENV });
    if (host.name !== 'redis') return;
    lab.start(host, ['redis-server', ...REDIS.split(' ')]);
    await lab.until('Redis answers', () => lab.ask(host, [...CLI, 'ping']) === 'PONG');
  },
  ready: (lab) =>
    lab.until('workers are connected', () =>
      WORKERS.every((name) => logOf(lab, lab.host(name)).includes('redis_version')),
    ),
  load: (lab) => shop(lab),
  scenarios: {
    'healthy-rolling-restart': restartEach(WORKERS, { stop: terminate }),
    'healthy-busy': planned(
      'a hotel orders 40 cards at once, and Redis is told to save a snapshot and rewrite its journal',
      async (lab) => {
        shop(lab, '9001', '40', '0.05');
        await lab.sleep(10);
        redis(lab, 'bgsave');
        await lab.sleep(5);
        redis(lab, 'bgrewriteaof');
      },
    ),
    'redis-crash': revived(crash('redis', { seconds: 22, after: 18 })),
    'worker-pause': revived(atWork(pause('press2', LONG))),
    'worker-cut-off': revived(atWork(cutOff('press1', { seconds: 35, after: 22 }))),
    'cut-pair': cutPair('shop', 'redis', {
      also: ['network-partition'],
      culpritsAccepted: ['shop', 'redis'],
      ...LONG,
    }),
    flapping: revived(flap('redis', { times: 3, downSeconds: 9, upSeconds: 9, after: 10 })),
    'crash-loop': crashLoop('press3', {
      fault:
        'kill -9 on {culprits}, given code that needs a missing module, started 5 times in vain, later mended and started',
      everySeconds: 5,
      spoil: (_lab, host) => writeFile(host, PROGRAM, CODE.replace('import os', 'import os\nimport qrcode')),
      mend: (_lab, host) => writeFile(host, PROGRAM, CODE),
    }),
    'old-release': {
      fault:
        '{culprits} restarted with an old release, in which the job has another name; later with the right one',
      pattern: 'version-skew',
      pick: 'press2',
      seconds: 28,
      inject: (lab, [host]) => restartWith(lab, host, { RELEASE: 'old' }),
      heal: (lab, [host]) => restartWith(lab, host, {}),
    },
    'unreadable-postcode': {
      fault: '{culprits} orders a card with a postcode that no worker can read: it fails at each of 8 tries',
      pattern: 'poison-message',
      pick: 'shop',
      culpritsAccepted: ['shop', ...WORKERS],
      seconds: 34,
      after: 10,
      inject: (lab) => shop(lab, '9001', '1', '0', 'SW1A 1AA'),
      heal: () => {},
    },
    'redis-memory-full': revived({
      fault: 'maxmemory of {culprits} set below what it holds, later lifted',
      pattern: 'memory-exhaustion',
      pick: 'redis',
      seconds: 25,
      inject: (lab) => redis(lab, 'config', 'set', 'maxmemory', '1mb'),
      heal: (lab) => redis(lab, 'config', 'set', 'maxmemory', '0'),
    }),
  },
};

async function restartWith(lab, host, env) {
  await terminate(lab, host);
  host.env = env;
  await lab.startHost(host);
}

function shop(lab, ...words) {
  lab.start(lab.host('shop'), ['python', PROGRAM, ...words], { env: ENV });
}

const redis = (lab, ...words) => run(lab.host('redis'), [...CLI, ...words]);

const logOf = (lab, host) => readFileSync(lab.logOf(host), 'utf8');
