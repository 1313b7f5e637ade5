// Celery: the incidents of its own runbook.
import { fileURLToPath } from 'node:url';
import { planned, stopGently } from '../faults.mjs';
import { run } from '../network.mjs';
import { incident, runbookOf } from '../runbook.mjs';
import { system as celery } from './celery.mjs';

const WORKERS = ['press1', 'press2', 'press3'];
const FOLDER = fileURLToPath(new URL('../services/', import.meta.url));
const CELERY = ['/usr/bin/python3', '-m', 'celery', '--workdir', FOLDER];
const env = { BROKER_URL: 'redis://:ink@queue:6379/0', PYTHONDONTWRITEBYTECODE: '1' };

const order = (lab, task, count) =>
  run(lab.host('shop'), ['/usr/bin/python3', `${FOLDER}albums.py`, task, String(count)], { env });
const redis = (lab, text) => run(lab.host('queue'), ['redis-cli', '-a', 'ink', ...text.split(' ')]);

/** Workers know the tasks of `albums`, unless their host has another `release`. */
function startHost(lab, host) {
  if (!WORKERS.includes(host.name)) return celery.startHost(lab, host);
  const worker = ['worker', '--loglevel', 'info', '--concurrency', '2', ...(lab.scenario.options ?? [])];
  lab.start(host, [...CELERY, '-A', host.release ?? 'albums', ...worker], {
    env: { ...env, ...lab.scenario.env },
  });
}

export const system = runbookOf(
  { ...celery, startHost },
  {
    'tasks-wait-for-tasks': incident(
      WORKERS,
      'distributed-deadlock',
      'tasks that wait for a subtask take all processes of {culprits}; the subtasks never run',
      {
        also: ['throughput-collapse'],
        culpritsAccepted: ['shop', ...WORKERS],
        before: 10,
        seconds: 28,
        inject: (lab) => order(lab, 'albums.bind', 18),
      },
    ),
    'old-release': incident(
      'press2',
      'version-skew',
      '{culprits} missed a release, and does not know a task that the shop now orders',
      {
        also: ['message-loss'],
        before: 10,
        seconds: 2,
        setUp: (lab) => Object.assign(lab.host('press2'), { release: 'pictures' }),
        inject: async (lab) => {
          for (let i = 0; i < 8; i += 1) {
            order(lab, 'albums.frame', 3);
            await lab.sleep(2);
          }
        },
      },
    ),
    'visibility-timeout': incident(
      'shop',
      'message-duplication',
      'a task of {culprits} takes 25 s and the visibility timeout is 5 s: when an idle worker is restarted, the task is handed out again while it still runs',
      {
        also: ['task-double-claim'],
        culpritsAccepted: ['shop', 'queue', ...WORKERS],
        env: { VISIBILITY: '5' },
        before: 8,
        seconds: 32,
        inject: async (lab) => {
          order(lab, 'albums.print_book', 1);
          await lab.sleep(7);
          const isIdle = (host) => !run(host, ['cat', lab.logOf(host)]).includes('print_book[');
          const idle = WORKERS.map(lab.host).find(isIdle);
          await stopGently(idle);
          lab.startHost(idle);
        },
      },
    ),
    'broker-maxmemory': incident(
      'queue',
      'memory-exhaustion',
      'large results that never expire fill {culprits} to its maxmemory, with no eviction; later the limit is raised',
      {
        before: 10,
        seconds: 20,
        after: 8,
        inject: (lab) => {
          redis(lab, 'config set maxmemory 8mb');
          redis(lab, 'setrange celery-task-meta-album 9000000 x');
        },
        heal: (lab) => redis(lab, 'config set maxmemory 64mb'),
      },
    ),
    'healthy-recycled-processes': planned(
      'processes replaced after 10 tasks each, 20 tasks more at once, the pools grown, the log of the broker rewritten',
      async (lab) => {
        order(lab, 'pictures.resize', 20);
        await lab.sleep(6);
        run(lab.host('shop'), [...CELERY, '-A', 'albums', 'control', 'pool_grow', '1'], { env });
        redis(lab, 'bgrewriteaof');
      },
      { options: ['--max-tasks-per-child', '10'], before: 10, after: 2 },
    ),
  },
);
