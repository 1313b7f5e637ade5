import type { RuleCases } from '../describe-rule.ts';
import { task, tasks, workers } from '../worker-logs.ts';
import { every } from '../write-log.ts';

// The cases are written for this test.

const ofFirst = { pattern: 'byzantine-silent-failure', culprits: ['packer1'], startS: 60 };
const early = tasks(1, 2, 60);

export const idleWorker: RuleCases = {
  patterns: ['byzantine-silent-failure'],
  fires: [
    { name: 'a worker hangs in a task', ...ofFirst, logs: workers({ 1: [early, task('t9x1', 60)] }) },
    { name: 'a worker takes no more', ...ofFirst, logs: workers({ 1: [early] }) },
  ],
  quiet: [
    {
      name: 'it tells of its progress with a long task',
      logs: workers({
        1: [early, task('t9x1', 60, 118), every(8, 65, 118, 'info "next layer" "task":"t9x1"')],
      }),
    },
    {
      name: 'there is no work for any',
      logs: workers({ 1: [early], 2: [tasks(2, 2, 60)], 3: [tasks(3, 2, 60)] }),
    },
    {
      name: 'it says why',
      logs: workers({ 1: [early, every(5, 61, 120, 'error "queue: connection refused"')] }),
    },
  ],
};
