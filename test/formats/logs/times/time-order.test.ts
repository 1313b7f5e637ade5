import { describe, expect, it } from 'vitest';
import { diagnoseFiles } from '../../../analysis/diagnosis/diagnose-files.ts';

const START_MS = Date.parse('2025-11-03T11:00:00Z');

/** The warnings for a file with records at these seconds. */
async function warningsFor(seconds: readonly (number | undefined)[]): Promise<string[]> {
  const timeOf = (second?: number): string =>
    second === undefined ? '' : `${new Date(START_MS + second * 1000).toISOString()} `;
  const log = seconds.map((second) => `${timeOf(second)}INFO order is paid\n`).join('');
  return (await diagnoseFiles({ 'app.log': log })).warnings ?? [];
}

const upTo = (count: number): number[] => Array.from({ length: count }, (_, i) => i);

describe('the order of a file', () => {
  it.each<[string, (number | undefined)[], RegExp]>([
    ['records out of order', [0, 100, 20, 120, 40, 140, 60, 160, 80, 180, 90], /steps back at line 3,/],
    ['a shuffled file', upTo(60).map((i) => 100 - ((i * 17) % 60)), /out of order/],
    ['a clock that was stepped back', [...upTo(50), ...upTo(50)], /steps back at line 51,/],
    ['a file without any time', [undefined, undefined, undefined], /no record has a timestamp/],
    ['a record in the future', [0, 1, 4e9], /1 record is in the future, starting at line 3:/],
  ])('gives a warning for %s', async (_, seconds, warning) => {
    expect(await warningsFor(seconds)).toEqual([expect.stringMatching(warning)]);
  });

  it.each<[string, (number | undefined)[]]>([
    ['records in order', upTo(50)],
    ['a file that was exported newest first', upTo(60).reverse()],
    ['threads that write a little out of order', [0, 2, 1, 4, 3, 6, 5, 8, 7]],
    ['two records without times', [undefined, undefined]],
  ])('gives no warning for %s', async (_, seconds) => {
    expect(await warningsFor(seconds)).toEqual([]);
  });
});

/** A line every five seconds for four hours, whose clock is moved by `byMs` when it shows `at`. */
function shiftedLog(at: string, byMs: number): string {
  return Array.from({ length: 2_880 }, (_, i) => {
    const clock = new Date(Date.parse(`${at}Z`) + (i - 1_440) * 5_000 + (i < 1_440 ? 0 : byMs));
    return `${clock.toISOString().slice(0, 19).replace('T', ' ')} INFO order is paid\n`;
  }).join('');
}

async function analyze(log: string, timezone?: string) {
  const files = { 'shop-1.log': log, 'shop-2.log': log.replaceAll('paid', 'sent') };
  const { verdict, warnings = [] } = await diagnoseFiles(files, { timezone });
  return { verdict, warnings: warnings.join('\n') };
}

const CHANGES = [
  ['ends', shiftedLog('2025-10-26T03:00:00', -3_600_000)],
  ['begins', shiftedLog('2025-03-30T02:00:00', 3_600_000)],
];

describe('local times', () => {
  it.each(CHANGES)(
    'show no fault when daylight saving time %s, and a warning asks for the zone',
    async (_, log) => {
      expect(await analyze(log)).toEqual({
        verdict: expect.stringMatching(/^No (failure|incident)/),
        warnings: expect.stringContaining('daylight saving'),
      });
    },
  );

  it.each(CHANGES)('are continuous in their zone when daylight saving time %s', async (_, log) => {
    expect(await analyze(log, 'Europe/Berlin')).toEqual({
      verdict: expect.stringMatching(/^No failure found/),
      warnings: expect.not.stringMatching(/daylight saving|clock|order/),
    });
  });

  it.each([
    ['on a Monday', shiftedLog('2025-10-27T03:00:00', -3_600_000)],
    ['at noon', shiftedLog('2025-10-26T12:00:00', -3_600_000)],
    ['in the middle of an hour', shiftedLog('2025-10-26T02:30:00', -3_600_000)],
    ['by half an hour', shiftedLog('2025-10-26T03:00:00', -1_800_000)],
  ])('show a clock that is stepped back %s', async (_, log) => {
    const { warnings } = await analyze(log);
    expect(warnings).toContain('time steps back at line 1441');
    expect(warnings).not.toContain('daylight saving');
  });
});
