// Workers and what they hold; the logs are written for the tests.
import { describeRule } from './describe-rule.ts';
import { task, tasks, workers } from './worker-logs.ts';
import { every, service } from './write-log.ts';

const takenAgain = (firstEndsAfterS: number) =>
  workers({
    1: [tasks(1, 2, 120), ...[60, 70, 80].map((s) => task(`t9x${s}`, s, s + firstEndsAfterS))],
    2: [tasks(2, 2, 120), ...[60, 70, 80].map((s) => task(`t9x${s}`, s + 5, s + 6))],
  });

describeRule('tasks that two workers hold', {
  patterns: ['task-double-claim'],
  fires: [
    {
      name: 'the first is still at them',
      pattern: 'task-double-claim',
      culprits: ['packer1'],
      startS: 60,
      logs: takenAgain(8),
    },
  ],
  quiet: [
    { name: 'the first was done with them', logs: takenAgain(1) },
    {
      name: 'the first had failed, and clears up later',
      logs: workers({
        1: [
          tasks(1, 2, 120),
          ...[60, 70, 80].flatMap((s) => [
            task(`t9x${s}`, s),
            `${s + 1} error "paper torn" "task":"t9x${s}"`,
            `${s + 9} info "scraps swept" "task":"t9x${s}"`,
          ]),
        ],
        2: [tasks(2, 2, 120), ...[60, 70, 80].map((s) => task(`t9x${s}`, s + 5, s + 6))],
      }),
    },
  ],
});

const crossed = (then: string) =>
  workers({
    1: [tasks(1, 2, 60), every(1, 60, 90, `warn "tape is locked by packer2, ${then}"`)],
    2: [tasks(2, 2, 60), every(1, 60, 90, `warn "scale is locked by packer1, ${then}"`)],
  });

describeRule('workers that want what the other holds', {
  patterns: ['livelock'],
  fires: [
    {
      name: 'they let go and come again',
      pattern: 'livelock',
      startS: 60,
      logs: crossed('letting go and trying again'),
    },
  ],
  quiet: [{ name: 'they wait', logs: crossed('standing by') }],
});

const memory = (mb: (n: number) => number) => ({
  'packer.log': service('packer')(every(5, 0, 120, (n) => `info "pulse" "rssMb":${mb(n)}`)),
});
const warm = (n: number): number => Math.min(200, n * 50);

describeRule('memory after a start', {
  patterns: ['memory-leak'],
  fires: [
    {
      name: 'it rests and then grows',
      pattern: 'memory-leak',
      startS: 55,
      logs: memory((n) => warm(n) + Math.max(0, n - 12) * 90),
    },
  ],
  quiet: [{ name: 'it comes to rest', logs: memory((n) => warm(n) + n) }],
});
