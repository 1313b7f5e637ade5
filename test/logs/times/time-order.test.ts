import { describe, expect, it } from 'vitest';
import type { LogEvent } from '../../../src/logs/event.ts';
import { TimeOrder } from '../../../src/logs/times/time-order.ts';
import { analyzeLogs } from '../../../src/old-diagnosis/analyze-logs.ts';
import { temporaryFolder } from '../../input/files/temporary-folder.ts';

const NOW_MS = Date.parse('2026-11-02T12:00:00Z');

/** The warnings for a file with records at these seconds. */
function warningsFor(seconds: readonly (number | undefined)[]): string[] {
  const order = new TimeOrder(NOW_MS);
  for (const [i, second] of seconds.entries()) {
    const event: Pick<LogEvent, 'line' | 'timeMs'> = {
      line: i + 1,
      timeMs: second === undefined ? undefined : NOW_MS - 3_600_000 + second * 1000,
    };
    order.add(event);
  }
  return order.warnings('app.log');
}

const upTo = (count: number): number[] => Array.from({ length: count }, (_, i) => i);

describe('TimeOrder', () => {
  it('warns of records out of order, and says where they begin', () => {
    const [warning, ...others] = warningsFor([0, 100, 20, 120, 40, 140, 60, 160, 80, 180, 90]);
    expect(warning).toMatch(
      /^app\.log: 5 records are older than the same node's previous one, starting at line 3:/,
    );
    expect(others).toEqual([]);
  });

  it('does not take a shuffled file for a newest-first one', () => {
    const seconds = upTo(60).map((i) => 100 - ((i * 17) % 60));
    expect(warningsFor(seconds)).toEqual([expect.stringMatching(/out of order/)]);
  });

  it('warns of a file that was exported newest first', () => {
    expect(warningsFor(upTo(60).reverse())).toEqual([
      expect.stringMatching(/^app\.log: records are ordered newest first/),
    ]);
  });

  it('takes a short log for newest-first if its time only falls', () => {
    expect(warningsFor([60, 60, 60, 1, 1])).toEqual([expect.stringMatching(/ordered newest first/)]);
  });

  it('warns of a file without any time', () => {
    expect(warningsFor([undefined, undefined, undefined])).toEqual([
      expect.stringMatching(/^app\.log: no record has a timestamp/),
    ]);
  });

  it('stays quiet on records without a time between others that have one, and on a lone one', () => {
    expect(warningsFor([undefined, undefined, undefined, 1, undefined])).toEqual([]);
    expect(warningsFor([undefined])).toEqual([]);
  });

  it('warns of records in the future', () => {
    const year = 366 * 86_400;
    expect(warningsFor([0, year, 2])).toEqual([
      expect.stringMatching(/^app\.log: 1 record is in the future, starting at line 2:/),
    ]);
  });

  it.each<[string, (number | undefined)[]]>([
    ['records in order', upTo(50)],
    ['threads that write a little out of order', [0, 2, 1, 4, 3, 6, 5, 8, 7]],
    ['a clock that was stepped back once', [...upTo(50), ...upTo(50)]],
    ['a clock that was stepped back to before the first record', [100, 101, 102, 3, 4]],
    ['a clock that was stepped back three times', [...upTo(20), ...upTo(20), ...upTo(20), ...upTo(20)]],
    [
      'late records and one step of the clock',
      upTo(200).map((i) => i - (i % 10 ? 0 : 4) - (i > 99 ? 60 : 0)),
    ],
    ['records without times', [undefined, undefined]],
    ['a clock some hours ahead', [3_600 * 5]],
    ['a few steps back among very many records', [...upTo(400), ...upTo(400), ...upTo(400), ...upTo(400)]],
  ])('does not warn of %s', (_name, seconds) => {
    expect(warningsFor(seconds)).toEqual([]);
  });
});

/** A line a second for four hours, whose clock is moved by `byMs` when it shows `at`. */
function shiftedLog(at: string, byMs: number): string {
  return Array.from({ length: 14_400 }, (_, i) => {
    const clock = new Date(Date.parse(`${at}Z`) + (i - 7_200) * 1_000 + (i < 7_200 ? 0 : byMs));
    return `${clock.toISOString().slice(0, 19).replace('T', ' ')} INFO order is paid\n`;
  }).join('');
}

async function analyze(log: string, timezone?: string) {
  const request = { paths: ['.'], max_findings: 10 };
  const baseFolder = temporaryFolder({ 'shop-1.log': log, 'shop-2.log': log.replaceAll('paid', 'sent') });
  const { analysis } = await analyzeLogs({ ...request, ...(timezone && { timezone }) }, { baseFolder });
  return {
    patterns: analysis.findings.map(({ pattern }) => pattern),
    warnings: analysis.warnings?.join('\n') ?? '',
  };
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
        patterns: [],
        warnings: expect.stringContaining('daylight saving'),
      });
    },
  );

  it.each(CHANGES)('are continuous in their zone when daylight saving time %s', async (_, log) => {
    expect(await analyze(log, 'Europe/Berlin')).toEqual({
      patterns: [],
      warnings: expect.not.stringMatching(/daylight saving|clock|order/),
    });
  });

  it.each([
    ['on a Monday', shiftedLog('2025-10-27T03:00:00', -3_600_000)],
    ['at noon', shiftedLog('2025-10-26T12:00:00', -3_600_000)],
    ['in the middle of an hour', shiftedLog('2025-10-26T02:30:00', -3_600_000)],
    ['by half an hour', shiftedLog('2025-10-26T03:00:00', -1_800_000)],
  ])('show a clock that is stepped back %s', async (_, log) => {
    const { patterns, warnings } = await analyze(log);
    expect(patterns).toContain('clock-skew');
    expect(warnings).not.toContain('daylight saving');
  });
});
