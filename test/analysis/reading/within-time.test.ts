import { expect, it } from 'vitest';
import { withinTime } from '../../../src/analysis/reading/within-time.ts';
import { eventsOfText } from '../../../src/logs/read-events.ts';
import { atSecond, hashicorp } from '../../synthetic/write-log.ts';

const BANNER = '==> Starting Consul agent...\n';
const LOG = BANNER + hashicorp('10 [INFO]  agent: one', '20 [INFO]  agent: two', '30 [INFO]  agent: three');

function linesKept(text: string, sinceS: number, untilS: number): number[] {
  const lines: number[] = [];
  const { see, end } = withinTime(atSecond(sinceS), atSecond(untilS), ({ line }) => lines.push(line));
  for (const event of eventsOfText(text).events) see(event);
  end();
  return lines;
}

it('leaves out a banner with the records that follow it', () => {
  expect(linesKept(LOG, 15, 40)).toEqual([3, 4]);
});

it('keeps a banner with them, in its place', () => {
  expect(linesKept(LOG, 5, 25)).toEqual([1, 2, 3]);
});

it.each([3, 300])('keeps all %i lines of a log without times', (count) => {
  expect(linesKept('worker is ready\n'.repeat(count), 15, 40)).toHaveLength(count);
});
