import type { RuleCases } from '../describe-rule.ts';
import { app } from '../everyday-logs.ts';

// What the runtimes print, without a time, as in the output of a container.

const python = (top: string): string => `Starting shop 2.1
Traceback (most recent call last):
  File "/app/shop.py", line 9, in ${top}
    url = os.environ["DATABASE_URL"]
KeyError: 'DATABASE_URL'
`;
const java = (thread: string): string =>
  `Exception in thread "${thread}" java.lang.IllegalStateException: no key\n\tat shop.Main.run(Main.java:12)\n`;
const GO =
  'panic: assignment to entry in nil map\n\ngoroutine 1 [running]:\nmain.main()\n\t/src/main.go:12 +0x1d\n';
const loop = { pattern: 'crash-loop', culprits: ['shop'], startS: undefined };

export const untimedDeaths: RuleCases = {
  patterns: ['crash-loop', 'node-crash'],
  fires: [
    {
      name: 'a Python program that lacks a setting',
      ...loop,
      logs: { 'shop.log': python('<module>').repeat(3) },
    },
    {
      name: 'a Java program whose main thread throws',
      ...loop,
      logs: { 'shop.log': java('main').repeat(3) },
    },
    {
      name: 'a Go program that panics at each start, beside a service with times',
      ...loop,
      logs: { 'shop.log': GO.repeat(3), 'gate.log': app('gate') },
    },
    { name: 'one panic', ...loop, pattern: 'node-crash', logs: { 'shop.log': `listening\n${GO}` } },
  ],
  quiet: [
    {
      name: 'errors that a handler caught and printed',
      logs: { 'shop.log': python('handle').repeat(3) },
      healthy: true,
    },
    {
      name: 'threads of a pool that die',
      logs: { 'shop.log': java('pool-1-thread-2').repeat(3) },
      healthy: true,
    },
    { name: 'starts without a report', logs: { 'shop.log': 'Starting shop 2.1\n'.repeat(3) }, healthy: true },
    {
      name: 'a line that speaks of a panic',
      logs: { 'shop.log': 'recovering on panic: enabled\n' },
      healthy: true,
    },
  ],
};
