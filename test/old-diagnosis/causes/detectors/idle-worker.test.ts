import { idleWorker } from '../../../../src/old-diagnosis/causes/detectors/idle-worker.ts';
import { task, tasks, workers } from '../../../synthetic/worker-logs.ts';
import { every } from '../../../synthetic/write-log.ts';
import { describeDetector } from './describe-detector.ts';

const expected = { pattern: 'byzantine-silent-failure', culprits: ['packer1'], startS: 60 };
const firstMinute = tasks(1, 2, 60);

describeDetector(idleWorker, {
  fires: [
    { name: 'a worker hangs in a task', ...expected, logs: workers({ 1: [firstMinute, task('t9x1', 60)] }) },
    { name: 'a worker stops taking tasks', ...expected, logs: workers({ 1: [firstMinute] }) },
  ],
  quiet: [
    {
      name: 'it reports progress on a long task',
      logs: workers({
        1: [firstMinute, task('t9x1', 60, 118), every(8, 65, 118, 'info "next layer" "task":"t9x1"')],
      }),
    },
    {
      name: 'there is no work for any worker',
      logs: workers({ 1: [firstMinute], 2: [tasks(2, 2, 60)], 3: [tasks(3, 2, 60)] }),
      healthy: true,
    },
    {
      name: 'it logs why it does no work',
      logs: workers({ 1: [firstMinute, every(5, 61, 120, 'error "queue: connection refused"')] }),
    },
  ],
});
