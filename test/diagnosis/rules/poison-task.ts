import type { RuleCases } from '../describe-rule.ts';
import { tasks, workers } from '../worker-logs.ts';
import { every } from '../write-log.ts';

// The cases are written for this test.

const fails = (i: number, why: string, toS = 90): string[] => [
  tasks(i, 2, 120),
  every(4, 60 + i, toS, 'info "picked up" "task":"t9x1"'),
  every(4, 60.2 + i, toS + 0.2, `error "cannot wrap: ${why}" "task":"t9x1"`),
];
const everywhere = (why: string, toS?: number) => workers({ 1: fails(1, why, toS), 2: fails(2, why, toS) });

export const poisonTask: RuleCases = {
  patterns: ['poison-message'],
  fires: [
    {
      name: 'one task fails at each worker',
      pattern: 'poison-message',
      startS: 61,
      logs: everywhere('no such size'),
    },
  ],
  quiet: [
    { name: 'it is given up after four tries', logs: everywhere('no such size', 68) },
    { name: 'what it needs does not answer', logs: everywhere('connection refused') },
    { name: 'it fails at one worker alone', logs: workers({ 1: fails(1, 'no such size') }) },
  ],
};
