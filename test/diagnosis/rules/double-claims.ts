import type { RuleCases } from '../describe-rule.ts';
import { every, service } from '../write-log.ts';

// The cases are written for this test.

/** Two workers and 200 jobs, two a second; `does` tells whether worker 0 or 1 does one. */
function workers(does: (worker: number, job: number) => boolean) {
  const log = (worker: number) =>
    service(`worker-${worker}`)(
      every(0.5, 1 + worker / 5, 101, (n) =>
        does(worker, n) ? `info "job done" "jobId":"j-${n}"` : 'info "nothing to do"',
      ),
    );
  return { 'worker-0.log': log(0), 'worker-1.log': log(1) };
}

export const doubleClaims: RuleCases = {
  patterns: ['task-double-claim'],
  fires: [
    {
      name: 'two workers do every job from some time on',
      pattern: 'task-double-claim',
      culprits: ['worker-0', 'worker-1'],
      startS: 31,
      logs: workers((worker, job) => job % 2 === worker || job > 60),
    },
  ],
  quiet: [
    { name: 'each job is done by one', logs: workers((worker, job) => job % 2 === worker) },
    { name: 'both are meant to get all', logs: workers(() => true) },
    { name: 'a second subscriber begins later', logs: workers((worker, job) => worker === 0 || job > 60) },
  ],
};
