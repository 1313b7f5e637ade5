import { expect, it } from 'vitest';
import { logOf } from './compare-readings.ts';
import { readTable } from './read-table.ts';

/** A line of a machine's syslog, which has whole seconds. */
const line = (second: number, text: string) => `Mar  1 00:00:${10 + second} db1 ${text}`;
const kernel = logOf(5, (i) => line(i * 4, `kernel: I/O error on sector ${i}`));
const all = logOf(20, (i) => [
  ...(i % 4 === 0 ? [line(i, `kernel: I/O error on sector ${i / 4}`)] : []),
  line(i, `cron[7]: ran job ${i}`),
]);
const idle = (count: number) => logOf(count, (i) => line(i, 'worker: nothing to do'));

it.each([
  ['a log has a part of the one beside it', { syslog: all, 'kern.log': kernel }, 25],
  [
    'it also has a line of its own',
    { syslog: all, 'kern.log': `${kernel}${line(17, 'kernel: link up')}\n` },
    26,
  ],
  [
    'it has a line more often',
    { syslog: all, 'kern.log': `${kernel}${line(16, 'kernel: I/O error on sector 4')}\n` },
    26,
  ],
  ['the other has it at other times', { syslog: all, 'kern.log': kernel.replaceAll('00:00:', '00:01:') }, 30],
  [
    'machines without a name write equal lines',
    { 'east.log': all.replaceAll('db1', 'localhost'), 'west.log': kernel.replaceAll('db1', 'localhost') },
    30,
  ],
  ['instances of a program write equal lines', { 'worker-a.log': idle(20), 'worker-b.log': idle(15) }, 35],
])('counts each event once in whole seconds if %s', async (_, files, records) => {
  expect((await readTable(files)).rows).toHaveLength(records);
});
