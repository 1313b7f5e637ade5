// The logs are written for the tests.
import { describeRule } from '../describe-rule.ts';
import type { Logs } from '../diagnose-logs.ts';
import { app } from '../everyday-logs.ts';
import { every, log4j } from '../write-log.ts';

const WORK = every(1, 0, 50, 'INFO sheet # taken');
const GOODBYE = '50 INFO received SIGTERM, shutting down';
const MISTYPED = 'illegal word "trai" for a directive';
const beside = (log: string): Logs => ({ 'spool.log': log, 'desk.log': app('desk') });
const failed = { pattern: 'node-crash', culprits: ['spool'], startS: 50 };

describeRule('a start that fails in unknown words', {
  patterns: ['node-crash', 'crash-loop'],
  fires: [
    {
      name: 'an error after the goodbye is the last word',
      ...failed,
      logs: beside(log4j(WORK, GOODBYE, `51 ERROR ${MISTYPED}`)),
    },
    {
      name: 'it is printed without a time',
      ...failed,
      logs: beside(`${log4j(WORK, GOODBYE)}spoold: ${MISTYPED}\n`),
    },
  ],
  quiet: [
    {
      name: 'a quiet server says so, which nobody stopped or misses',
      logs: beside(log4j(every(20, 0, 50, 'INFO sheet # taken'), `51 ERROR ${MISTYPED}`)),
    },
    {
      name: 'the next process works all the same',
      logs: beside(log4j(WORK, GOODBYE, `51 ERROR ${MISTYPED}`, every(1, 53, 120, 'INFO sheet # taken'))),
    },
  ],
});
