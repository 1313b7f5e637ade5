// Software whose words the vocabulary lacks or mistakes; the logs are written for the tests.
import { describeRule } from './describe-rule.ts';
import { app } from './everyday-logs.ts';
import { every, service } from './write-log.ts';

const ring = (...said: string[][]) =>
  Object.fromEntries(said.map((own, i) => [`ring${i + 1}.log`, app(`ring${i + 1}`, ...own)]));
const frowns = (at: number, fromS = 60): string => every(3, fromS, 90, `warn "baton stays with ring${at}"`);
const ofThird = { pattern: 'network-partition', culprits: ['ring3'], startS: 60 };

const elects = every(10, 62, 90, 'info "starting a new election"');

describeRule('complaints in unknown words', {
  patterns: ['network-partition', 'asymmetric-partition', 'quorum-loss'],
  fires: [
    {
      name: 'all warn of one, which calls elections',
      ...ofThird,
      logs: ring([frowns(3)], [frowns(3)], [frowns(1), frowns(2), elects]),
    },
  ],
  quiet: [
    { name: 'nothing bears the warnings out', logs: ring([frowns(3)], [frowns(3)], [frowns(1), frowns(2)]) },
    { name: 'they warned from the first', logs: ring([frowns(3, 2)], [frowns(3, 2)], [elects]) },
  ],
});

const misses = (whom: string): string => every(3, 60, 90, `warn "${whom}: i/o timeout"`);
const hears = [misses('ring3'), misses('ring1 reports ring3')];

describeRule('news that a member passes on', {
  patterns: ['quorum-loss'],
  fires: [
    {
      name: 'the one that it is about was lost',
      ...ofThird,
      logs: ring([misses('ring3')], hears, [misses('ring1')], hears),
    },
  ],
  quiet: [
    {
      name: 'the one that it comes from was not',
      logs: ring([misses('ring3')], hears, [misses('ring1')], hears),
    },
  ],
});

const short = (second: number, level: string): string[] => [
  `${second} ${level} "action on too many open files: wait"`,
];

describeRule('what sounds like a shortage', {
  patterns: ['connection-exhaustion'],
  fires: [
    {
      name: 'each member finds the disk full at its start',
      pattern: 'disk-full',
      startS: 0,
      logs: ring(...[1, 2].map(() => ['0.1 warn "write failed: No space left on device"'])),
    },
    {
      name: 'it is said long after the start',
      pattern: 'connection-exhaustion',
      startS: 60,
      logs: ring(short(60, 'warn'), []),
    },
    {
      name: 'it is an error at the start',
      pattern: 'connection-exhaustion',
      startS: 0,
      logs: ring(short(0.1, 'error'), []),
    },
  ],
  quiet: [
    { name: 'it is news at the start', logs: ring(short(0.1, 'info'), []) },
    { name: 'each member is so advised at its start', logs: ring(short(0.1, 'warn'), short(0.1, 'warn')) },
  ],
});

const hello = (s: number): string => `${s} info "good morning"\n${s + 0.01} info "tables laid"`;
const returns = (tries: number[]) => ({
  'inn.log': service('inn')(
    hello(0),
    '0.1 info "listening"',
    every(5, 1, 60, 'info "guest served"'),
    ...tries.map(hello),
    hello(90),
    '90.1 info "listening"',
  ),
  'guest.log': app('guest', every(6, 60, 90, 'warn "request failed at inn:80"')),
});

describeRule('starts in unknown words', {
  patterns: ['crash-loop'],
  fires: [
    {
      name: 'the first lines come again and again',
      pattern: 'crash-loop',
      culprits: ['inn'],
      startS: 60,
      logs: returns([62, 68, 74, 80]),
    },
  ],
  quiet: [{ name: 'they come once', logs: returns([]) }],
});
