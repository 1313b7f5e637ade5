import { tasks as detector } from '../../../../src/old-diagnosis/causes/detectors/tasks/tasks.ts';
import type { Logs } from '../../../synthetic/diagnose-logs.ts';
import { app } from '../../../synthetic/routine-logs.ts';
import { starts, task, tasks, workers } from '../../../synthetic/worker-logs.ts';
import { every, service } from '../../../synthetic/write-log.ts';
import { describeDetector } from './describe-detector.ts';

const mill = (...lines: string[]): Logs => ({ 'mill.log': app('mill', ...lines), 'shop.log': app('shop') });

/** Two workers and 200 jobs, two a second. */
function jobs(isDoneBy: (worker: number, job: number) => boolean): Logs {
  const log = (worker: number): string =>
    service(`worker-${worker}`)(
      every(0.5, 1 + worker / 5, 101, (n) =>
        isDoneBy(worker, n) ? `info "job done" "jobId":"j-${n}"` : 'info "nothing to do"',
      ),
    );
  return { 'worker-0.log': log(0), 'worker-1.log': log(1) };
}

/** A second worker takes three tasks 5 s after the first did. */
const takenAgain = (firstTakesS: number): Logs =>
  workers({
    1: [tasks(1, 2, 120), ...[60, 70, 80].map((s) => task(`t9x${s}`, s, s + firstTakesS))],
    2: [tasks(2, 2, 120), ...[60, 70, 80].map((s) => task(`t9x${s}`, s + 5, s + 6))],
  });

/** The same in unknown words. The second worker begins after 1 s. */
function rendering(firstTakesS: number): Logs {
  const page = (id: number, fromS: number, takesS: number): string =>
    `${fromS} info "Rendering page-${id}"\n${fromS + takesS} info "page-${id} is on the shelf"`;
  const log = (worker: number): string[] =>
    Array.from({ length: 50 }, (_, n) => page(100 * worker + n, 2 + 2 * n, 0.5)).concat(
      [60, 70, 80].map((s) => (worker === 1 ? page(s, s, firstTakesS) : page(s, s + 1, 0.5))),
    );
  return workers({ 1: log(1), 2: log(2) });
}

const RESTARTS_MID_TASK = [
  tasks(1, 2, 60),
  task('t9x1', 60),
  '60.4 info "received SIGTERM, shutting down"',
  starts(63),
  tasks(1, 66, 120),
];

const failsAtOneTask = (worker: number, error: string, toS = 90): string[] => [
  tasks(worker, 2, 120),
  every(4, 60 + worker, toS, 'info "picked up" "task":"t9x1"'),
  every(4, 60.2 + worker, toS + 0.2, `error "cannot wrap: ${error}" "task":"t9x1"`),
];
const failsOnTwoWorkers = (error: string, toS?: number): Logs =>
  workers({ 1: failsAtOneTask(1, error, toS), 2: failsAtOneTask(2, error, toS) });

/** A desk assigns tickets, and two agents pass some of them to each other. */
function handoffs(
  stepS: number,
  fromS: number,
  toS: number,
  ticket: (n: number, agent: number) => number,
): Logs {
  const agent = (own: number, other: number): string =>
    service(`agent-${own}`)(
      '0 info "agent ready"',
      every(
        stepS,
        fromS + own / 5,
        toS,
        (n) => `info "agent-${other} is the better one for it" "ticket":"T${ticket(n, own)}"`,
      ),
    );
  return {
    'desk.log': service('desk')(every(1, 1, 100, (n) => `info "ticket assigned" "ticket":"T${n + 1}"`)),
    'agent-1.log': agent(1, 2),
    'agent-2.log': agent(2, 1),
  };
}

const parseError = (job: number): string =>
  `error "job ${job} failed: SyntaxError: Unexpected token < in JSON"`;
const tooLarge = (length: number): string =>
  `warn "request with advertised length of ${length} is either a malformed message or too large to process"`;

describeDetector(detector, {
  fires: [
    {
      name: 'two workers do every job from some time on',
      pattern: 'task-double-claim',
      culprits: ['worker-0', 'worker-1'],
      startS: 31,
      logs: jobs((worker, job) => job % 2 === worker || job > 60),
    },
    {
      name: 'a second worker takes tasks that the first still holds',
      pattern: 'task-double-claim',
      culprits: ['packer1'],
      startS: 60,
      logs: takenAgain(8),
    },
    {
      name: 'two workers hold the same items, which are not called tasks',
      pattern: 'task-double-claim',
      startS: 60,
      logs: rendering(3),
    },
    {
      name: 'a worker reports losing its claims',
      pattern: 'task-double-claim',
      startS: 50,
      logs: mill(every(3, 50, 80, 'error "could not renew lock for job #"')),
    },
    {
      name: 'nobody takes over the task of a worker that exited',
      pattern: 'orphaned-task',
      culprits: ['packer1'],
      startS: 60,
      logs: workers({ 1: RESTARTS_MID_TASK }),
    },
    {
      name: 'a coordinator reports expired leases',
      pattern: 'orphaned-task',
      startS: 50,
      logs: mill(every(3, 50, 80, 'warn "lease expired for task j-#"')),
    },
    {
      name: 'one task fails on every worker',
      pattern: 'poison-message',
      startS: 61,
      logs: failsOnTwoWorkers('no such size'),
    },
    {
      name: 'a job that cannot be parsed is retried every second',
      pattern: 'poison-message',
      culprits: ['mill'],
      startS: 50,
      logs: mill(every(1, 50, 70, parseError(7712))),
    },
    {
      name: 'code that worked begins to throw on its input',
      pattern: 'poison-message',
      culprits: ['mill'],
      startS: 50,
      logs: mill(every(1, 50, 80, (n) => parseError(7700 + 3 * n))),
    },
    {
      name: 'requests exceed a size limit',
      pattern: 'poison-message',
      startS: 50,
      logs: mill(every(3, 50, 80, tooLarge(1_200_024))),
    },
    {
      name: 'attempts grow while nothing is completed',
      pattern: 'livelock',
      startS: 40,
      logs: mill(every(0.5, 40, 80, 'warn "lock is held, trying again" "attempts":#,"completed":12')),
    },
    {
      name: 'two agents pass the same tickets back and forth',
      pattern: 'livelock',
      culprits: ['agent-1', 'agent-2'],
      startS: 50,
      logs: handoffs(0.5, 50, 70, (n) => 45 + (n % 2)),
    },
    {
      name: 'a consumer exceeds its processing timeout in every round',
      pattern: 'livelock',
      startS: 40,
      logs: mill(every(30, 40, 110, 'warn "consumer poll timeout has expired"')),
    },
    {
      name: 'a node reports stalled work',
      pattern: 'livelock',
      startS: 50,
      logs: mill(every(3, 50, 80, 'warn "no progress for 15 s"')),
    },
  ],
  quiet: [
    {
      name: 'each job is done by one worker',
      healthy: true,
      logs: jobs((worker, job) => job % 2 === worker),
    },
    { name: 'both workers always get every job', healthy: true, logs: jobs(() => true) },
    { name: 'a second worker renders some pages again after the first', logs: rendering(0.4) },
    {
      name: 'a worker passes pages on in unknown words',
      logs: workers(
        Object.fromEntries(
          [1, 2].map((worker) => [
            worker,
            [
              every(2, 2, 100, (n) => `info "Rendering page-${100 * worker + n}"`),
              every(2, 2.8, 100.8, (n) => `info "page-${100 * worker + n} is on the shelf"`),
              every(10, 60 + worker / 10, 95, 'info "Rendering page-#"'),
              worker === 2 ? every(10, 61, 96, 'info "page-# is on the shelf"') : '',
            ],
          ]),
        ),
      ),
    },
    { name: 'a second subscriber begins later', logs: jobs((worker, job) => worker === 0 || job > 60) },
    { name: 'the first worker had finished before the second began', logs: takenAgain(1) },
    {
      name: 'a peer takes over the task of a worker that exited',
      logs: workers({ 1: RESTARTS_MID_TASK, 2: [tasks(2, 2, 120), task('t9x1', 70, 71)] }),
    },
    {
      name: 'the dispatcher shows that a worker without a log finished it',
      logs: {
        ...workers({ 1: RESTARTS_MID_TASK }),
        'desk.log': service('desk')('71 info "closed" "task":"t9x1"'),
      },
    },
    { name: 'a failing task is given up after four attempts', logs: failsOnTwoWorkers('no such size', 68) },
    { name: 'a task fails because a dependency is down', logs: failsOnTwoWorkers('connection refused') },
    { name: 'a task fails on only one worker', logs: workers({ 1: failsAtOneTask(1, 'no such size') }) },
    {
      name: 'malformed jobs arrive all the time',
      logs: mill(every(3, 2, 100, (n) => parseError(7700 + 3 * n))),
    },
    { name: 'a scanner sends another protocol', logs: mill(every(3, 50, 56, tooLarge(1_195_725_856))) },
    {
      name: 'attempts and completions grow together',
      healthy: true,
      logs: mill(every(0.5, 40, 80, 'info "lock taken" "attempts":#,"completed":#')),
    },
    { name: 'each ticket is passed on once', logs: handoffs(2, 3, 100, (n, agent) => 2 * n + agent - 1) },
  ],
});
