import { load } from '../../../../src/old-diagnosis/causes/detectors/load.ts';
import type { Logs } from '../../../synthetic/diagnose-logs.ts';
import { every, service } from '../../../synthetic/write-log.ts';
import { describeDetector } from './describe-detector.ts';

const app = (name: string, ...blocks: string[]): Logs => ({
  [`${name}.log`]: service(name)(every(0.5, 1, 120, 'info "job done" "n":#'), ...blocks),
});
/** A gauge that grows from second 60 to 100, while a worker finishes a job every `stepS` instead of four per second. */
const growing = (field: string, stepS: number): Logs => ({
  'monitor.log': service('monitor')(
    every(2, 2, 150, (n) => `info "statistics" "${field}":${2 + (n > 30 && n <= 50 ? (n - 30) * 5 : n % 2)}`),
  ),
  'worker.log': service('worker')(
    every(0.25, 1, 60, 'info "job done"'),
    every(stepS, 60, 100, 'info "job done"'),
    every(0.25, 100, 150, 'info "job done"'),
  ),
});

/** Reads of eleven partitions. From second 41 to 61 they take `slowMs`, and most go to one partition if `isSkewed`. */
function reads(isSkewed: boolean, slowMs: number): Logs {
  const line = (n: number): string => {
    const isPeak = n > 200 && n < 300;
    const partition = isSkewed && isPeak && n % 8 !== 0 ? 4 : (n * 7) % 11;
    return `info "read done" "partition":"p-${partition}","durationMs":${isPeak ? slowMs : 8 + (n % 5)},"n":${n}`;
  };
  return { 'store.log': service('store')(every(0.2, 1, 100, line)) };
}

/** An instance that has `factor` times its normal work from second 60 to 90, which then takes `slowMs`. */
function oven(name: string, factor: number, slowMs: number): Logs {
  const bakes = (stepS: number, fromS: number, toS: number, ms: number): string =>
    every(stepS, fromS, toS, `info "baked" "durationMs":${ms}`);
  return {
    [`${name}.log`]: service(name)(
      bakes(1, 0, 60, 50),
      bakes(1 / factor, 60, 90, slowMs),
      bakes(1, 90, 200, 50),
    ),
  };
}

describeDetector(load, {
  fires: [
    {
      name: 'a queue grows while its worker does less',
      logs: growing('queueDepth', 1),
      pattern: 'throughput-collapse',
      culprits: ['worker'],
      startS: 60,
    },
    {
      name: 'connections grow at the same load',
      logs: growing('connections', 0.25),
      pattern: 'connection-exhaustion',
      startS: 60,
    },
    {
      name: 'one partition takes most reads, and they slow down',
      logs: reads(true, 700),
      pattern: 'hot-spot',
      culprits: ['store'],
      startS: 41,
    },
    {
      name: 'one of two instances has four times its work and slows down',
      logs: { ...oven('oven1', 4, 2_000), ...oven('oven2', 1, 50) },
      pattern: 'hot-spot',
      culprits: ['oven1'],
      startS: 60,
    },
    {
      name: 'a store reports a hot partition',
      logs: app('store', every(3, 50, 80, 'warn "hot partition detected" "partition":"p-4"')),
      pattern: 'hot-spot',
      culprits: ['store'],
      startS: 50,
    },
  ],
  quiet: [
    { name: 'a surge fills a queue, which then drains', logs: growing('queueDepth', 0.1) },
    { name: 'connections grow with the load', logs: growing('connections', 0.1) },
    { name: 'a counter of all connections ever made grows', logs: growing('totalConnections', 0.25) },
    { name: 'one partition takes most reads, and nothing suffers', logs: reads(true, 10), healthy: true },
    { name: 'reads of all partitions slow down', logs: reads(false, 700) },
    {
      name: 'both instances have four times their work',
      logs: { ...oven('oven1', 4, 2_000), ...oven('oven2', 4, 50) },
    },
  ],
});
