import { expect, it } from 'vitest';
import { backlog } from '../../../../src/old-diagnosis/causes/detectors/backlog.ts';
import { diagnoseLogs } from '../../../synthetic/diagnose-logs.ts';
import { FROM_S, type Pipeline, pipeline, TO_S } from '../../../synthetic/pipeline.ts';
import { every } from '../../../synthetic/write-log.ts';
import { describeDetector } from './describe-detector.ts';

// No line of these logs mentions a queue: it shows only in the message IDs.

const ALIVE = every(2, 1, 160, 'INFO heap in order');
/** The pricer stops consuming, and logs some other lines. */
const stalled = (lines: string): Pipeline => ({
  fault: 'hangs',
  at: 'pricer',
  extraLines: { pricer: lines },
});
const failures = (stepS: number, text: string): string => every(stepS, FROM_S + 0.2, TO_S, text);

describeDetector(backlog, {
  fires: [
    {
      name: 'a consumer keeps running and consumes nothing',
      pattern: 'throughput-collapse',
      culprits: ['pricer'],
      startS: FROM_S,
      logs: pipeline(stalled(ALIVE)),
    },
    {
      name: 'one instance stops consuming its partition',
      pattern: 'throughput-collapse',
      culprits: ['checker-2'],
      startS: FROM_S,
      logs: pipeline({
        fault: 'hangs',
        at: 'checker-2',
        partitioned: true,
        extraLines: { 'checker-2': ALIVE },
      }),
    },
    {
      name: 'a consumer falls behind',
      pattern: 'message-delay',
      culprits: ['pricer'],
      startS: FROM_S,
      logs: pipeline({ fault: 'slow', at: 'pricer' }),
    },
    {
      name: 'more arrives than a consumer can process',
      pattern: 'message-delay',
      culprits: ['mailer'],
      startS: FROM_S,
      logs: pipeline({ rate: 24 }),
    },

    {
      name: 'a consumer retries the first message',
      pattern: 'poison-message',
      culprits: ['pricer'],
      startS: FROM_S,
      logs: pipeline(stalled(failures(2, 'WARN could not work it out, once more eventId=ID'))),
    },
    {
      name: 'a consumer logs a steady error and consumes nothing',
      pattern: 'poison-message',
      culprits: ['pricer'],
      startS: FROM_S,
      logs: pipeline(stalled(failures(2, 'ERROR Error while consuming'))),
    },
  ],
  quiet: [
    { name: 'every stage keeps up', healthy: true, logs: pipeline({}) },
    { name: 'a burst is within capacity', healthy: true, logs: pipeline({ rate: 11 }) },
    { name: 'a consumer is restarted', healthy: true, logs: pipeline({ released: 'pricer' }) },
    { name: 'a stage rejects some messages', logs: pipeline({ fault: 'rejects', at: 'pricer' }) },
    {
      name: 'requests end before the later services',
      patterns: ['message-loss'],
      logs: pipeline({ fault: 'drops', at: 'pricer', field: 'requestId' }),
    },
    {
      name: 'the errors are about a different message each time',
      patterns: ['poison-message'],
      logs: pipeline(stalled(failures(2, 'WARN could not work it out, once more eventId=ev_77#a'))),
    },
    {
      name: 'every message has its own error',
      patterns: ['poison-message'],
      logs: pipeline(stalled(failures(0.125, 'ERROR Error while consuming'))),
    },
  ],
});

it('reports the backlog of a crashed consumer as a consequence', () => {
  const findings = diagnoseLogs(pipeline({ fault: 'dies', at: 'pricer' }));
  const queue = findings.find(({ pattern }) => pattern === 'throughput-collapse');
  expect([findings[0]?.pattern, queue?.role]).toEqual(['node-crash', 'consequence']);
});

it('takes the messages of a period that never arrive for a loss', () => {
  const logs = pipeline({ fault: 'drops', at: 'pricer', extraLines: { ledger: ALIVE, mailer: ALIVE } });
  expect(diagnoseLogs(logs)[0]).toMatchObject({ pattern: 'message-loss', role: 'root-cause' });
});
