import type { RuleCases } from '../describe-rule.ts';
import type { Logs } from '../diagnose-logs.ts';
import { every, redis } from '../write-log.ts';

// The cases are written for this test, in the wording of Redis.

const START = '0 M * oO0OoO0OoO0Oo Redis is starting oO0OoO0OoO0Oo\n0.1 M * Ready to accept connections';
const alive = every(2, 1, 120, 'M * 100 changes in 1 seconds. Saving...');
const copies = (fromS: number, toS: number): string =>
  every(6, fromS, toS, 'S * Full resync from master: 0ea04d42625abb0e:1201057');
const drops = (replica: string): string =>
  every(6, 53, 110, `M # Connection with replica ${replica}:6379 lost.`);

function cluster(ofSource: string, second: string, third = ''): Logs {
  return {
    'cache1.log': redis(11)(START, alive, ofSource),
    'cache2.log': redis(12)(START, alive, second),
    'cache3.log': redis(13)(START, alive, third),
  };
}

export const resyncLoop: RuleCases = {
  patterns: ['replication-lag'],
  fires: [
    {
      name: 'a replica begins one full copy after the other',
      pattern: 'replication-lag',
      culprits: ['cache2'],
      startS: 50,
      logs: cluster(drops('cache2'), copies(50, 110)),
    },
    {
      name: 'all replicas of one source do, which drops each in turn',
      pattern: 'replication-lag',
      culprits: ['cache1'],
      startS: 50,
      logs: cluster(`${drops('cache2')}\n${drops('cache3')}`, copies(50, 110), copies(51, 110)),
    },
  ],
  quiet: [
    { name: 'copies come often, and nothing breaks between them', logs: cluster('', copies(50, 110)) },
    { name: 'several replicas are copied twice each', logs: cluster('', copies(50, 60), copies(51, 60)) },
    {
      name: 'the copies follow a change of the source',
      logs: cluster('', copies(50, 72), '58 M * MASTER MODE enabled (user request)'),
    },
  ],
};
