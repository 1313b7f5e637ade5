import type { RuleCases } from '../describe-rule.ts';
import type { Logs } from '../diagnose-logs.ts';
import { every, log4j } from '../write-log.ts';

// The cases are written for this test, in the wording of Kafka.

const starts = (second: number): string => `${second} INFO starting (kafka.server.KafkaServer)
  ${second + 1} INFO Kafka Server started`;
const works = (fromS: number, toS: number): string =>
  every(2, fromS, toS, 'INFO Rolled new log segment at offset #');
const TOO_FEW =
  'ERROR The size of the current ISR Set(1, 2) is insufficient to satisfy the min.isr requirement of 3';

const STOPPED = log4j(
  starts(0),
  works(2, 58),
  '59 INFO Terminating process due to signal SIGTERM\n60 INFO shut down completed',
  starts(100),
  works(102, 140),
);

/** Three brokers, of which the third is stopped in order for 40 s. */
const brokers = (said: string): Logs => ({
  'broker1.log': log4j(starts(0), works(2, 140), said),
  'broker2.log': log4j(starts(0), works(2, 140)),
  'broker3.log': STOPPED,
});

export const noneToSpare: RuleCases = {
  patterns: ['quorum-loss'],
  fires: [
    {
      name: 'writes are refused for as long as one broker is stopped in order',
      pattern: 'quorum-loss',
      culprits: ['broker3'],
      startS: 60,
      logs: brokers(every(2, 60, 100, TOO_FEW)),
    },
    {
      name: 'writes are refused for as long as two are',
      pattern: 'quorum-loss',
      culprits: ['broker2', 'broker3'],
      startS: 60,
      logs: { ...brokers(every(2, 60, 100, TOO_FEW)), 'broker2.log': STOPPED },
    },
  ],
  quiet: [
    { name: 'the others go on without it', healthy: true, logs: brokers('') },
    {
      name: 'they refuse only while the lead changes',
      healthy: true,
      logs: brokers(every(1, 60, 64, TOO_FEW)),
    },
  ],
};
