// RQ (Python): three workers that render diplomas, a registry that orders them, a Redis server between them.

import { readFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { fileURLToPath } from 'node:url';
import { installFromConda } from '../conda.mjs';
import { crash, cutOff, fillDisk, pause, planned, restartEach, smallDisk } from '../faults.mjs';
import { outOfMemory } from '../limits.mjs';
import { pidsOn } from '../network.mjs';
import { revivedAmong } from '../responses.mjs';

const CODE = fileURLToPath(new URL('../services/diplomas.py', import.meta.url));
const WORKERS = ['render1', 'render2', 'render3'];
const REDIS = '--dir /srv/redis --requirepass laurel --bind 0.0.0.0 --appendonly yes';
const TIMES = '--worker-ttl 30 --maintenance-interval 10 --job-monitoring-interval 5';
const WORK = 'rq worker';

/** The fault comes while the picked worker has a job. */
const atWork = (scenario) => ({
  ...scenario,
  leadUp: (lab, [host]) => lab.until('a job runs', () => /: diplomas\.render\(.*\n$/.test(logOf(lab, host))),
});

const revived = revivedAmong(WORKERS, WORK);

export const system = {
  name: 'rq',
  packages: ['conda-forge::rq', 'redis-server'],
  version: ['rq', '--version'],
  logFormat: 'RQ: "HH:MM:SS message", without date and level; Redis; Python logging of the registry',
  async prepare(lab) {
    lab.usePrograms([`${installFromConda('rq')}/bin`]);
    await lab.addHosts(['redis', ...WORKERS, 'registry'], { own: ['/srv'], reaps: true });
    lab.shareNames();
    for (const host of lab.hosts()) lab.node(host.name, host);
    smallDisk(lab.host('redis'), '/srv/redis', '20m');
  },
  async startHost(lab, host) {
    if (host.name === 'redis') {
      lab.start(host, ['redis-server', ...REDIS.split(' ')]);
      await lab.until('Redis answers', () => lab.ask(host, ['redis-cli', 'ping']));
    }
    if (!WORKERS.includes(host.name)) return;
    const argv = [...`${WORK} ${TIMES} --with-scheduler --path`.split(' '), dirname(CODE), 'diplomas'];
    lab.start(host, argv, { env: environment(host.password) });
  },
  ready: (lab) =>
    lab.until('workers listen', () =>
      WORKERS.every((name) => logOf(lab, lab.host(name)).includes('Listening')),
    ),
  load: (lab) => registry(lab),
  scenarios: {
    'healthy-rolling-restart': restartEach(WORKERS, { stop: warmShutdown }),
    'healthy-steady': planned('an ordinary hour', () => {}, { seconds: 25 }),
    'healthy-busy': planned(
      'a faculty orders 20 diplomas at once',
      (lab) => registry(lab, '20', '2026-07-15', '3'),
      { seconds: 25 },
    ),
    'worker-crash': atWork(crash('render2', { seconds: 85, also: ['orphaned-task'] })),
    'redis-crash': revived(crash('redis', { seconds: 25, after: 22 })),
    'worker-pause': revived(atWork(pause('render3', { seconds: 85, also: ['orphaned-task'] }))),
    'worker-cut-off': revived(cutOff('render1', { seconds: 50, after: 20 })),
    'unreadable-date': {
      fault: '{culprits} orders a diploma with a date that no worker can read: it fails at each of 13 tries',
      pattern: 'poison-message',
      pick: 'registry',
      culpritsAccepted: ['registry', ...WORKERS],
      seconds: 36,
      inject: (lab) => registry(lab, '1', '15.07.2026', '12'),
      heal: () => {},
    },
    'out-of-memory': outOfMemory('render2', 12, () => {}, {
      match: WORK,
      fault: '{culprits} may have 12 MB more memory than it has, less than a job needs; later that is lifted',
      leadUp: (lab, [host]) => lab.until('no job runs', () => /Result is kept.*\n$/.test(logOf(lab, host))),
      seconds: 30,
    }),
    'disk-full': revived(fillDisk('redis', '/srv/redis', { seconds: 30, after: 20 })),
    'wrong-password': {
      fault:
        '{culprits} started five times with a password that Redis does not take, later with the right one',
      pattern: 'tls-auth-failure',
      also: ['crash-loop'],
      pick: 'render3',
      seconds: 1,
      inject: async (lab, [host]) => {
        await warmShutdown(lab, host);
        host.password = 'laurel-2025';
        for (let i = 0; i < 5; i += 1) {
          await lab.startHost(host);
          await lab.sleep(6);
        }
      },
      heal: (lab, [host]) => {
        host.password = undefined;
        return lab.startHost(host);
      },
    },
  },
};

/** SIGTERM to the worker alone, which lets its job end and stops its children. */
async function warmShutdown(lab, host) {
  const [first] = pidsOn(host, WORK).filter((pid) => !pidsOn(host).includes(parentOf(pid)));
  process.kill(first, 'SIGTERM');
  await lab.until(`${host.name} has ended`, () => pidsOn(host, WORK).length === 0);
}

function registry(lab, ...words) {
  lab.start(lab.host('registry'), ['python', CODE, ...words], { env: environment() });
}

const parentOf = (pid) => Number(readFileSync(`/proc/${pid}/status`, 'utf8').match(/PPid:\s+(\d+)/)[1]);

const logOf = (lab, host) => readFileSync(lab.logOf(host), 'utf8');

const environment = (password = 'laurel') => ({
  RQ_REDIS_URL: `redis://:${password}@redis:6379/0`,
  PYTHONPYCACHEPREFIX: '/tmp/lab-rq-bytecode',
});
