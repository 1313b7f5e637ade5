import { describe, expect, it } from 'vitest';
import { diagnoseFiles, timeAt } from './diagnose-files.ts';

const HOUR = 3_600;

/** A line every 6 s from one second to another, on a clock that is some hours ahead of UTC. */
function log(from: number, to: number, hours: number, zone: string, text = 'INFO rolled segment'): string {
  const count = Math.floor((to - from) / 6);
  const stamp = (i: number) => timeAt(from + 6 * i + hours * HOUR).slice(0, -1) + zone;
  return Array.from({ length: count }, (_, i) => `${stamp(i)} ${text} ${i}\n`).join('');
}

const failing = (hours: number, zone: string) =>
  log(0, HOUR - 300, hours, zone) + log(HOUR - 300, HOUR, hours, zone, 'ERROR fetch failed for batch');
const SILENCE = /logged nothing|none in the last \d+ h/;

describe('a log that ends before another', () => {
  it.each([
    ['east of UTC', { 'api.log': failing(8, ''), 'gc.log': log(0, HOUR, 8, '+0800') }],
    ['west of UTC', { 'api.log': failing(-5, ''), 'gc.log': log(0, HOUR, -5, '-0500') }],
    ['by half an hour', { 'api.log': failing(5.5, ''), 'gc.log': log(0, HOUR, 5.5, '+0530') }],
    [
      'with other starts and ends',
      { 'api.log': failing(2, ''), 'gc.log': log(-700, HOUR - 200, 2, '+0200') },
    ],
    ['without any zone', { 'api.log': failing(0, ''), 'gc.log': log(-700, HOUR, 3, '') }],
    ['of the same node', { 'api.log.1': log(0, HOUR, 8, '+0800'), 'api.log': failing(8, '') }],
  ])('is not silent if a zone explains it: %s', async (_, files) => {
    expect((await diagnoseFiles(files)).page).not.toMatch(SILENCE);
  });

  it.each([
    ['both state their zone', { 'api.log': failing(0, 'Z'), 'db.log': log(600, 3 * HOUR, 0, 'Z') }, {}],
    ['both start together', { 'api.log': failing(0, ''), 'db.log': log(0, 3 * HOUR, 0, 'Z') }, {}],
    ['no zone is that near', { 'api.log': failing(0, ''), 'db.log': log(600, HOUR + 900, 0, 'Z') }, {}],
    [
      'the caller names the zone',
      { 'api.log': failing(0, ''), 'db.log': log(600, 3 * HOUR, 0, 'Z') },
      { timezone: 'UTC' },
    ],
  ])('is silent if %s', async (_, files, args) => {
    expect((await diagnoseFiles(files, args)).page).toMatch(/api logged nothing after/);
  });
});
