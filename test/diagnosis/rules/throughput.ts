import type { RuleCases } from '../describe-rule.ts';
import { every, service } from '../write-log.ts';

// The cases are written for this test.

/** A number that grows from second 60 to second 100, and is soon as it was. */
const monitor = (field: string, step = 5) =>
  service('monitor')(
    every(
      2,
      2,
      150,
      (n) => `info "statistics" "${field}":${2 + (n > 30 && n <= 50 ? (n - 30) * step : n % 2)}`,
    ),
  );

/** Four jobs a second, and in that time one every `stepS`. */
const worker = (stepS: number) =>
  service('worker')(
    every(0.25, 1, 60, 'info "job done"'),
    every(stepS, 60, 100, 'info "job done"'),
    every(0.25, 100, 150, 'info "job done"'),
  );

const logs = (counts: string, stepS: number) => ({ 'monitor.log': counts, 'worker.log': worker(stepS) });

export const throughput: RuleCases = {
  patterns: ['throughput-collapse', 'connection-exhaustion'],
  fires: [
    {
      name: 'a queue grows while its worker does less',
      pattern: 'throughput-collapse',
      culprits: ['worker'],
      startS: 60,
      logs: logs(monitor('queueDepth'), 1),
    },
    {
      name: 'connections grow at the same load',
      pattern: 'connection-exhaustion',
      startS: 60,
      logs: logs(monitor('connections'), 0.25),
    },
  ],
  quiet: [
    { name: 'a rush fills the queue and is worked off', logs: logs(monitor('queueDepth'), 0.1) },
    { name: 'less is done, and nothing waits', logs: logs(monitor('queueDepth', 0), 2) },
    { name: 'connections grow with the load', logs: logs(monitor('connections'), 0.1) },
    { name: 'all connections ever made are counted', logs: logs(monitor('totalConnections'), 0.25) },
  ],
};
