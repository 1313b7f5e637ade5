import { requests } from '../../../../src/old-diagnosis/causes/detectors/requests.ts';
import type { Logs } from '../../../synthetic/diagnose-logs.ts';
import { every, log4j, service } from '../../../synthetic/write-log.ts';
import { describeDetector } from './describe-detector.ts';

const app = (name: string, ...blocks: string[]): Logs => ({
  [`${name}.log`]: service(name)(every(0.5, 1, 120, 'info "job done" "n":#'), ...blocks),
});
const retries = (stepS: number, toS: number): string =>
  every(stepS, 50, toS, (n) => `warn "request failed, retrying" "attempt":${1 + (n % 3)},"maxRetries":3`);
const rejections = (stepS: number, toS: number): string =>
  every(stepS, 50, toS, 'warn "rejecting reservation, overloaded" "active":6,"limit":6');

/** A caller that normally logs once every `stepS`, and then fails twenty times per second. */
const failingCaller = (stepS: number): Logs => ({
  'shop.log': log4j(
    every(stepS, 0, 90, 'INFO page # shown'),
    every(0.05, 50, 70, 'ERROR AxiosError: Request failed with status code 500'),
  ),
});

describeDetector(requests, {
  fires: [
    {
      name: 'callers retry what an overloaded service rejects',
      logs: {
        ...app('gateway', retries(0.05, 65)),
        ...app('orders', retries(0.05, 65)),
        ...app('stock', rejections(0.1, 65)),
      },
      pattern: 'retry-storm',
      culprits: ['stock'],
      startS: 50,
    },
    {
      name: 'a caller fails ten times as often as it had requests',
      logs: failingCaller(0.5),
      pattern: 'retry-storm',
      culprits: ['shop'],
      startS: 50,
    },
    {
      name: 'a service rejects work for half a minute',
      logs: app('stock', rejections(0.4, 80)),
      pattern: 'throughput-collapse',
      culprits: ['stock'],
      startS: 50,
    },
  ],
  quiet: [
    { name: 'a few retries', logs: app('gateway', retries(1, 55)), healthy: true },
    {
      name: 'a busy caller fails for some of its requests',
      logs: failingCaller(0.02),
      patterns: ['retry-storm'],
    },
    { name: 'a service rejects work for a moment', logs: app('stock', rejections(0.1, 52)) },
  ],
});
