import type { RuleCases } from '../describe-rule.ts';
import type { Logs } from '../diagnose-logs.ts';
import { meets, member, tries, work } from '../forming-cluster.ts';

const refused = (other: number): string => tries(other, 0.5, 1, 'connect: connection refused');

/** Two members that try each other and a third once as they start; `later` is what each says of the other. */
const two = (later: (other: number) => string): Logs => ({
  'etcd1.log': member(1, refused(2), refused(3), later(2), work()),
  'etcd2.log': member(2, refused(1), refused(3), later(1), work()),
});

export const neverCame: RuleCases = {
  patterns: ['node-crash'],
  fires: [
    {
      name: 'two members meet, and the third that they tried at the start never comes',
      logs: two(meets),
      pattern: 'node-crash',
      culprits: ['10.0.0.3'],
      startS: 0,
      withinS: 1,
    },
  ],
  quiet: [
    {
      name: 'the third comes, and only its log is missing',
      logs: two((other) => `${meets(other)}\n${meets(3, 4)}`),
      healthy: true,
    },
    { name: 'the software has no words for a meeting', logs: two(() => ''), healthy: true },
  ],
};
