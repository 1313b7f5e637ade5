import type { RuleCases } from '../describe-rule.ts';
import type { Logs } from '../diagnose-logs.ts';
import { every, service } from '../write-log.ts';

const start = '0 info "service starting"\n0.3 info "listening"';
const handled = (from: number, to: number): string =>
  every(0.25, from, to, (n) => `info "transfer done" "n":${from * 1000 + n}`);

/** Three nodes that write four records a second each; some have a gap, from one second to another. */
const desks = (gaps: Record<number, [number, number]>, back = ''): Logs =>
  Object.fromEntries(
    [1, 2, 3].map((n) => {
      const [from, to] = gaps[n] ?? [100, 100];
      const after = gaps[n] === undefined ? '' : back;
      return [`desk-${n}.log`, service(`desk-${n}`)(start, handled(1, from), after, handled(to, 120))];
    }),
  );

/** Three nodes that tell of a check every two seconds; the second has a gap, after which it writes so many at once. */
const checked = (atOnce: number): Logs =>
  Object.fromEntries(
    [1, 2, 3].map((n) => {
      const checks = (from: number, to: number, stepS = 2): string =>
        every(stepS, from, to, 'info "caller hung up"');
      const own =
        n === 2 ? [checks(1, 50), checks(90, 90 + atOnce / 100, 0.01), checks(91, 140)] : [checks(1, 140)];
      return [`desk-${n}.log`, service(`desk-${n}`)(start, ...own)];
    }),
  );

/** A talkative server and its caller, silent from one moment on; the caller has one word meanwhile. */
const waited = (word: string): Logs => ({
  'desk-1.log': service('desk-1')(start, handled(1, 50), handled(86, 140)),
  'kiosk.log': service('kiosk')(start, handled(1, 50), `72 ${word}`, handled(86, 140)),
});

export const loneSilence: RuleCases = {
  patterns: ['process-pause'],
  fires: [
    {
      name: 'a talkative node that alone says nothing for long and goes on as before',
      pattern: 'process-pause',
      culprits: ['desk-2'],
      startS: 50,
      logs: desks({ 2: [50, 75] }),
      first: false,
    },
    {
      name: 'a node that seldom writes, and after a long gap all that it had left out',
      pattern: 'process-pause',
      culprits: ['desk-2'],
      startS: 49,
      logs: checked(20),
    },
    {
      name: 'a server whose caller is silent too, until its request times out',
      pattern: 'process-pause',
      culprits: ['desk-1'],
      startS: 50,
      logs: waited('error "ping: timed out after 22000 ms"'),
    },
  ],
  quiet: [
    { name: 'a node that seldom writes, and after a long gap as seldom', logs: checked(1) },
    { name: 'nodes that have nothing to do at the same time', logs: desks({ 1: [50, 75], 2: [50, 75] }) },
    { name: 'a server whose caller rests too', logs: waited('info "nothing to sell"') },
    { name: 'a talkative node with a short gap', logs: desks({ 2: [50, 54] }) },
    {
      name: 'a node that starts anew after the gap',
      logs: desks({ 2: [50, 75] }, '74 info "service starting"\n74.3 info "listening"'),
    },
  ],
};
