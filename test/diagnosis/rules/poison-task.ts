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

/** Workers whose records have no level; behind that of the task that comes back stands `rest`. */
function withoutLevels(rest: string): Record<string, string> {
  const write = (line: string): string => {
    const { time, msg, task } = JSON.parse(line);
    return `${time} ${msg}${task ? ` task=${task}` : ''}${msg.startsWith('cannot') ? rest : ''}`;
  };
  const logs = Object.entries(everywhere('no such size'));
  return Object.fromEntries(logs.map(([file, text]) => [file, text.replace(/^.+$/gm, write)]));
}

export const poisonTask: RuleCases = {
  patterns: ['poison-message'],
  fires: [
    {
      name: 'one task fails at each worker',
      pattern: 'poison-message',
      startS: 61,
      logs: everywhere('no such size'),
    },
    {
      name: 'the same where nothing but a stack trace tells a failure',
      pattern: 'poison-message',
      startS: 61,
      logs: withoutLevels('\nTraceback (most recent call last):\n  File "wrap.py", line 4\nKeyError: size'),
    },
  ],
  quiet: [
    { name: 'a task comes back, and nothing tells a failure', logs: withoutLevels('') },
    { name: 'it is given up after four tries', logs: everywhere('no such size', 68) },
    { name: 'what it needs does not answer', logs: everywhere('connection refused') },
    { name: 'it fails at one worker alone', logs: workers({ 1: fails(1, 'no such size') }) },
  ],
};
