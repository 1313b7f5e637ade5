// huey (Python): three consumers that lay out photo books, a shop that orders them, a Redis server between them.
import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { installFromConda } from '../conda.mjs';
import { crash, cutOff, fillDisk, flap, pause, planned, restartEach, smallDisk } from '../faults.mjs';
import { pidsOn, signal } from '../network.mjs';

const CODE = fileURLToPath(new URL('../services/photobooks.py', import.meta.url));
const CONSUMERS = ['layout1', 'layout2', 'layout3'];
const REDIS = '--dir /srv/redis --requirepass spine --bind 0.0.0.0 --appendonly yes';
const CONSUME = 'python -m huey.bin.huey_consumer photobooks.huey --scheduler-interval 5';

/** The fault comes while the picked consumer runs a task. */
const atWork = (scenario) => ({
  ...scenario,
  leadUp: (lab, [host]) => lab.until('a task runs', () => /:Executing .*\n$/.test(logOf(lab, host))),
});

export const system = {
  name: 'huey',
  packages: ['conda-forge::huey', 'conda-forge::redis-py', 'redis-server'],
  version: ['python', '-c', 'import huey; print("huey", huey.__version__)'],
  logFormat: 'huey: "[time] LEVEL:logger:thread:message", stack traces; Redis; Python logging of the shop',
  async prepare(lab) {
    lab.usePrograms([`${installFromConda('huey')}/bin`]);
    const where = ['-c', 'import site; print(site.getsitepackages()[0])'];
    lab.redisLibrary = execFileSync(join(installFromConda('redis-py'), 'bin/python'), where)
      .toString()
      .trim();
    await lab.addHosts(['redis', ...CONSUMERS, 'shop'], { own: ['/srv'], reaps: true });
    lab.shareNames();
    for (const host of lab.hosts()) lab.node(host.name, host);
    smallDisk(lab.host('redis'), '/srv/redis', '20m');
  },
  async startHost(lab, host) {
    if (host.name === 'redis') {
      lab.start(host, ['redis-server', ...REDIS.split(' ')]);
      await lab.until('Redis answers', () => lab.ask(host, ['redis-cli', 'ping']));
    }
    if (!CONSUMERS.includes(host.name)) return;
    start(lab, host, [...CONSUME.split(' '), ...(host.name === CONSUMERS[0] ? [] : ['--no-periodic'])]);
  },
  ready: (lab) =>
    lab.until('consumers run', () =>
      CONSUMERS.every((name) => logOf(lab, lab.host(name)).includes('consumer started')),
    ),
  load: (lab) => shop(lab),
  scenarios: {
    'healthy-rolling-restart': restartEach(CONSUMERS, { stop: finishAndStop, settleSeconds: 6 }),
    'healthy-busy': planned('a second shop front orders 20 books besides', (lab) => shop(lab, '9001', '20'), {
      seconds: 20,
    }),
    'consumer-crash': atWork(crash('layout2', { seconds: 28, also: ['orphaned-task'] })),
    'redis-pause': pause('redis', { seconds: 22 }),
    'consumer-cut-off': cutOff('layout3', { seconds: 30 }),
    'consumer-flapping': flap('layout1', { times: 4, downSeconds: 8, upSeconds: 6, after: 10 }),
    'disk-full': fillDisk('redis', '/srv/redis', { seconds: 24 }),
    'wrong-password': {
      fault: '{culprits} restarted with a password that Redis does not take, later with the right one',
      pattern: 'tls-auth-failure',
      pick: 'layout2',
      inject: (lab, [host]) => restartWith(lab, host, 'spine-2025'),
      heal: (lab, [host]) => restartWith(lab, host, undefined),
    },
  },
};

/** SIGINT, at which a consumer lets its task end. */
async function finishAndStop(lab, host) {
  signal(host, 'SIGINT');
  await lab.until(`${host.name} has ended`, () => pidsOn(host).length === 0);
}

async function restartWith(lab, host, password) {
  await finishAndStop(lab, host);
  host.password = password;
  await lab.startHost(host);
}

function start(lab, host, argv) {
  const env = {
    REDIS_URL: `redis://:${host.password ?? 'spine'}@redis:6379/0?socket_timeout=5`,
    PYTHONPATH: `${dirname(CODE)}:${lab.redisLibrary}`,
    PYTHONDONTWRITEBYTECODE: '1',
  };
  lab.start(host, argv, { env });
}

const shop = (lab, ...words) => start(lab, lab.host('shop'), ['python', CODE, ...words]);

const logOf = (lab, host) => readFileSync(lab.logOf(host), 'utf8');
