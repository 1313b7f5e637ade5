import { expect, it } from 'vitest';
import { tasks as detector } from '../../../../src/old-diagnosis/causes/detectors/tasks/tasks.ts';
import { json, type Line, logsOf, range } from '../../../synthetic/coordination-logs.ts';
import { diagnoseLogs, type Logs } from '../../../synthetic/diagnose-logs.ts';
import { describeDetector } from './describe-detector.ts';

type Event = 'boot' | 'active' | 'effect' | 'done' | 'failed' | 'stalled' | 'lockLost' | 'stop';
type Wording = (event: Event, job: number, attempt: number) => string;

const LEVELS = { failed: 'error', stalled: 'warn', lockLost: 'error' };
const levelOf = (event: Event): string => LEVELS[event] ?? 'info';
const PROCESS = { boot: 'worker started', stop: 'received SIGTERM, shutting down' };

const WORDINGS: Record<string, Wording> = {
  JSON: (event, job, attempt) => {
    const fields = {
      active: { msg: 'job active', name: 'invoice', attemptsMade: attempt - 1 },
      effect: { msg: 'card charged', amount: 100 + ((job * 37) % 90) },
      done: { msg: 'job completed', ms: 500 + (job % 9) },
      failed: { msg: 'job failed', attemptsMade: attempt, err: 'gateway said 503' },
      stalled: { msg: 'job stalled' },
    }[event];
    const other = { msg: PROCESS[event] ?? 'worker error' };
    const err = event === 'lockLost' && { err: `Missing lock for job ${job}. moveToFinished` };
    return json({ level: levelOf(event), ...(fields ? { jobId: String(job), ...fields } : other), ...err });
  },
  prose: (event, job, attempt) => {
    const text = {
      ...PROCESS,
      active: `Processing job ${job} (attempt ${attempt}/3)`,
      effect: `Sent receipt to user${job % 7}@example.com for job ${job}`,
      done: `Job ${job} completed in ${500 + (job % 9)}ms`,
      failed: `Job ${job} failed: gateway said 503, will retry`,
      stalled: `Job ${job} has stalled and will be reprocessed`,
      lockLost: `Error: could not renew lock for job ${job}`,
    }[event];
    return `$ISO ${levelOf(event).toUpperCase()} ${text}`;
  },
  logfmt: (event, job, attempt) => {
    const msg = {
      active: 'picked up',
      effect: 'thumbnail written',
      done: 'finished',
      failed: 'attempt failed',
      stalled: 'stalled, moved back to wait',
      lockLost: 'lock lost for job',
    }[event];
    const rest = msg ? `msg="${msg}" job=img-${job} try=${attempt}` : `msg="${PROCESS[event]}"`;
    return `ts=$ISO level=${levelOf(event)} ${rest}`;
  },
};

/** The job that has a story of its own. */
const ODD = 1040;

/**
 * Three workers and a job every second. `story` lists the events of the job of second 40 as `second event worker`.
 * A worker takes no other job between a `down` and its next `boot`, or its `up`.
 */
function queue(wording: Wording, story: string): Logs {
  const steps = story.split(', ').map((step) => {
    const [second, event, worker, job = ODD] = step.split(' ');
    return { second: Number(second), event, worker: Number(worker), job: Number(job) };
  });
  const isDown = (worker: number, second: number): boolean =>
    steps.findLast(
      (step) =>
        step.worker === worker &&
        (step.event === 'down'
          ? step.second <= second + 1.5
          : /boot|up/.test(step.event) && step.second < second),
    )?.event === 'down';
  const line = (second: number, event: Event, worker: number, job = 0, attempt = 1): Line[] => [
    [second, `worker-${worker}`, wording(event, job, attempt)],
  ];
  let attempt = 0;
  return logsOf([
    ...range(3).flatMap((worker) => line(0, 'boot', worker)),
    ...range(120).flatMap((n) => {
      const worker = [0, 1, 2].map((i) => 1 + ((n + i) % 3)).find((one) => !isDown(one, n));
      if (n === 40 || worker === undefined) return [];
      return (['active', 'effect', 'done'] as const).flatMap((event, i) =>
        line(n + i / 4, event, worker, 1000 + n),
      );
    }),
    ...steps.flatMap(({ second, event, worker, job }) =>
      /down|up/.test(event) ? [] : line(second, event, worker, job, event === 'active' ? ++attempt : attempt),
    ),
  ]);
}

const RERUN = '46.1 stalled 2, 46.2 active 2, 46.4 effect 2, 46.7 done 2';
const DOUBLE = {
  'a blocked worker goes on after its job was taken over': `40 active 1, 40 down 1, ${RERUN}, 49 effect 1, 49.1 lockLost 1, 49.2 up 1`,
  'a worker blocks after the effect': `40 active 1, 40.2 effect 1, 40.2 down 1, ${RERUN}, 49.1 lockLost 1, 49.2 up 1`,
  'a worker cannot store its result': `40 active 1, 43.6 effect 1, 43.7 lockLost 1, ${RERUN}`,
  'both workers complete a stalled job': `40 active 1, ${RERUN}, 49.6 effect 1, 49.7 done 1`,
};
const dies = (second: number, worker: number, job = ODD): string =>
  `${second} active ${worker} ${job}, ${second} down ${worker}, ${second + 3} boot ${worker}`;
const POISON = {
  'two workers': `${dies(40, 1)}, 54.9 stalled 2, ${dies(55, 2)}, 70 stalled 3, 70.1 failed 3`,
  'every worker in turn': [dies(40, 1), dies(50, 2), dies(60, 3), dies(70, 1), dies(80, 2), dies(90, 3)].join(
    ', ',
  ),
  'the same worker': [dies(40, 1), dies(50, 1), dies(60, 1), dies(70, 1)].join(', '),
  'workers that stay down': '40 active 1, 40 down 1, 54.9 stalled 2, 55 active 2, 55 down 2',
};
const HEALTHY = {
  'a retry': '40 active 1, 40.2 failed 1, 41.2 active 2, 41.4 effect 2, 41.7 done 2',
  'a retry of a job that failed after its effect':
    '40 active 1, 40.2 effect 1, 40.31 failed 1, 40.3 active 2, 40.5 effect 2, 40.8 done 2',
  'a retry on the same worker':
    '40 active 1, 40.2 effect 1, 40.3 failed 1, 41.3 active 1, 41.5 effect 1, 41.8 done 1',
  'a job that uses up its attempts':
    '40 active 1, 40.2 failed 1, 41.2 active 2, 41.4 failed 2, 43.4 active 3, 43.6 failed 3',
  'a worker that gives way in time': `40 active 1, ${RERUN}, 47.6 lockLost 1`,
};
const CRASHES = {
  'a redelivery after a crash': `40 active 1, 40.2 effect 1, 40.2 down 1, 43 boot 1, ${RERUN}`,
  'crashes during different jobs': `${dies(40, 1)}, ${RERUN}, ${dies(60, 3, 2000)}, 66.1 active 1 2000, 66.6 done 1 2000`,
  'a job that succeeds after two crashes': `${dies(40, 1)}, ${dies(50, 2)}, 60.1 active 3, 60.3 effect 3, 60.6 done 3`,
  'a long job that two planned restarts interrupt':
    '40 active 1, 40 down 1, 41 stop 1, 43 boot 1, 50 active 2, 50 down 2, 51 stop 2, 53 boot 2',
};

const cases = (stories: Record<string, string>, expected: object = {}) =>
  Object.entries(WORDINGS).flatMap(([style, wording]) =>
    Object.entries(stories).map(([name, story]) => ({
      name: `${name}, in ${style}`,
      logs: queue(wording, story),
      ...expected,
    })),
  );

describeDetector(detector, {
  fires: [
    ...cases(DOUBLE, { pattern: 'task-double-claim', startS: 40 }),
    ...cases(POISON, { pattern: 'poison-message', startS: 40 }),
  ],
  quiet: [
    ...cases(HEALTHY),
    ...cases(HEALTHY, { healthy: true }),
    ...cases(CRASHES, { patterns: ['task-double-claim', 'poison-message'] }),
  ],
});

it('quotes the effect that was repeated', () => {
  const [first] = diagnoseLogs(queue(WORDINGS.prose, Object.values(DOUBLE)[0]));
  expect(
    first.evidence.filter(({ text }) => text.includes(`for job ${ODD}`) && text.includes('Sent')),
  ).toHaveLength(2);
  expect(first.severity).toBe('high');
});

it('names the job that crashes its workers, and reports the crashes as its effects', () => {
  const [first, ...rest] = diagnoseLogs(queue(WORDINGS.JSON, POISON['every worker in turn']));
  expect(first.title).toContain(String(ODD));
  expect(rest.filter(({ role }) => role === 'root-cause')).toEqual([]);
});

it.each([
  ['stampCount', ['lost-update']],
  ['connectionCount', []],
])('a %s that stalls while new items arrive gives %j', (field, expected) => {
  const countAt = (n: number): number => n - Math.min(10, Math.max(0, n - 30));
  const lines = range(70).map(
    (n): Line => [n / 2, 'desk', json({ msg: 'accepted', ticket: `tk-${n}x`, [field]: countAt(n) })],
  );
  const findings = diagnoseLogs(logsOf(lines));
  expect(findings.map(({ pattern }) => pattern).filter((one) => one === 'lost-update')).toEqual(expected);
});
