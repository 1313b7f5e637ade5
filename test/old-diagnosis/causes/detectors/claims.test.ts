import { expect, it } from 'vitest';
import { tasks as detector } from '../../../../src/old-diagnosis/causes/detectors/tasks/tasks.ts';
import {
  json,
  type Line,
  logsOf,
  range,
  type Story,
  TASK_STYLES,
  taskLogs,
} from '../../../synthetic/coordination-logs.ts';
import { diagnoseLogs } from '../../../synthetic/diagnose-logs.ts';
import { describeDetector } from './describe-detector.ts';

const story = (text: string): Story =>
  text.split(', ').map((step) => {
    const [afterS, event, worker] = step.split(' ');
    return [Number(afterS), event, Number(worker)];
  });

const RACE = story('0 claim 0, 0.05 claim 1, 0.6 done 0, 0.7 done 1');
const HEALTHY = {
  'a retry after a failure': story('0 claim 0, 0.1 fail 0, 0.15 claim 1, 0.7 done 1'),
  'a second claim after a release': story('0 claim 0, 0.1 release 0, 0.15 claim 1, 0.7 done 1'),
  'a retry after an expired lease': story('0 claim 0, 5 expire 0, 5.1 claim 1, 5.7 done 1'),
  'a late result after an expired lease': story(
    '0 claim 0, 5 expire 0, 5.1 claim 1, 5.4 reject 0, 5.7 done 1',
  ),
  'a redelivery after a silent failure': story('0 claim 0, 15 claim 1, 15.6 done 1'),
  'a claim that is lost': story('0 claim 0, 0.05 claim 1, 0.1 reject 1, 0.6 done 0'),
  'a claim that is rejected': story('0 claim 0, 0.05 reject 1, 0.6 done 0'),
  'a task that fails for good': story('0 claim 0, 0.3 fail 0'),
};
const styles = Object.entries(TASK_STYLES);
const prose = TASK_STYLES['prose in one file'];

/** Three workers each log two lines for each of 40 jobs. */
const everyWorker = (line: (step: string, job: number, worker: number) => string, first = 'claimed') =>
  logsOf(
    range(40).flatMap((job) =>
      range(3).flatMap((worker): Line[] => [
        [job + worker / 50, `worker-${worker}`, line(first, job, worker)],
        [job + 0.6 + worker / 50, `worker-${worker}`, line('completed', job, worker)],
      ]),
    ),
  );

describeDetector(detector, {
  fires: [
    ...styles.flatMap(([name, style]) => [
      {
        name: `a race from the first task, in ${name}`,
        pattern: 'task-double-claim',
        startS: 1,
        logs: taskLogs(style, RACE),
      },
      {
        name: `a task without a result, in ${name}`,
        pattern: 'orphaned-task',
        startS: 20,
        logs: taskLogs(style, story('0 claim 0'), (task) => task === 20),
      },
    ]),
    {
      name: 'a single race',
      pattern: 'task-double-claim',
      startS: 30,
      logs: taskLogs(prose, RACE, (task) => task === 30),
    },
    {
      name: 'every task is claimed three times',
      pattern: 'task-double-claim',
      startS: 1,
      logs: everyWorker((step, job) => `$ISO INFO ${step} job ${job}`),
    },
    {
      name: 'only one of two owners logs a result',
      pattern: 'task-double-claim',
      startS: 1,
      logs: taskLogs(prose, story('0 claim 0, 0.05 claim 1, 0.7 done 1')),
    },
    {
      name: 'only claims are logged',
      pattern: 'task-double-claim',
      startS: 1,
      logs: logsOf(
        range(40).flatMap((job) =>
          range(job % 8 === 1 ? 2 : 1).map(
            (n): Line => [job + n / 20, 'queue', `$ISO INFO job ${job} leased by w${(job + n) % 3}`],
          ),
        ),
      ),
    },
    {
      name: 'a lease expires and nobody takes over',
      pattern: 'orphaned-task',
      startS: 25,
      logs: taskLogs(prose, story('0 claim 0, 5 expire 0'), (task) => task === 20),
    },
  ],
  quiet: [
    ...styles.flatMap(([name, style]) => [
      ...Object.entries(HEALTHY).map(([what, steps]) => ({
        name: `${what}, in ${name}`,
        logs: taskLogs(style, steps),
      })),
      {
        name: `work in flight at the end, in ${name}`,
        healthy: true,
        logs: taskLogs(style, story('0 claim 0'), (task) => task > 57),
      },
    ]),
    {
      name: 'every worker runs every job',
      logs: everyWorker((step, job) => `$ISO INFO ${step} job ${job}`, 'started'),
    },
    {
      name: 'each worker claims its own shard of a job',
      logs: everyWorker((step, job, worker) => `$ISO INFO ${step} shard ${worker} of job ${job}`),
    },
    {
      name: 'queues number their jobs separately',
      logs: everyWorker((step, job, worker) =>
        json({ msg: `job ${step}`, jobId: job, queue: ['', 'mail', 'video', 'sms'][worker] }),
      ),
    },
    {
      name: 'agents claim different steps of one job',
      logs: everyWorker((step, job, worker) => `$ISO INFO ${step} t${3 * job + worker} of job fc-${job}`),
    },
    {
      name: 'servers number their connections alike',
      logs: everyWorker(
        (step, job, worker) =>
          json({ msg: `connection ${step}`, connectionId: job % 5 ? 100 * worker + job : job }),
        'accepted',
      ),
    },
    {
      name: 'jobs are broadcast',
      logs: everyWorker((step, job) => `$ISO INFO ${step} broadcast job ${job}`),
    },
    {
      name: 'the replicas of a scheduler log the same assignments',
      logs: everyWorker((step, job) => json({ msg: `job ${step}`, job: `j${job}`, owner: `w${job % 4}` })),
    },
    {
      name: 'workers claim batches of some size',
      logs: everyWorker(
        (step, job, worker) => `$ISO INFO ${step} ${1 + ((job * 7 + worker * (job % 3)) % 30)} jobs`,
      ),
    },
    {
      name: 'every worker takes its own locks',
      logs: everyWorker((step, job) => `$ISO INFO ${step} connection ${job} from pool`, 'acquired'),
    },
  ],
});

it.each([
  ['claimed', 'high'],
  ['accepted', 'medium'],
])('rates jobs that were %s and have no result as %s', (verb, severity) => {
  const lines = range(60).flatMap((job): Line[] => {
    const line = (second: number, msg: string): Line => [
      second,
      `worker-${job % 3}`,
      json({ msg, jobId: `j-${job}` }),
    ];
    const isLost = job >= 10 && job < 16;
    return [line(job, `job ${verb}`), ...(isLost ? [] : [line(job + 0.6, 'job completed')])];
  });
  expect(diagnoseLogs(logsOf(lines))[0]).toMatchObject({ pattern: 'orphaned-task', severity });
});
