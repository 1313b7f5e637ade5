import { describe, expect, it } from 'vitest';
import { analyzeLogs } from '../../../src/analysis/analyze-logs.ts';
import { temporaryFolder } from '../../logs/files/temporary-folder.ts';

/** A line a second for four hours, whose clock is moved by `byMs` when it shows `at`. */
function logOf(at: string, byMs: number): string {
  return Array.from({ length: 14_400 }, (_, i) => {
    const clock = new Date(Date.parse(`${at}Z`) + (i - 7_200) * 1_000 + (i < 7_200 ? 0 : byMs));
    return `${clock.toISOString().slice(0, 19).replace('T', ' ')} INFO order is paid\n`;
  }).join('');
}

async function analyse(log: string, timezone?: string) {
  const request = { paths: ['.'], maxFindings: 10, detail: 'concise' as const, maxBytes: 16_384 };
  const baseFolder = temporaryFolder({ 'shop-1.log': log, 'shop-2.log': log.replaceAll('paid', 'sent') });
  const { analysis } = await analyzeLogs({ ...request, ...(timezone && { timezone }) }, { baseFolder });
  return {
    patterns: analysis.findings.map(({ pattern }) => pattern),
    warnings: analysis.warnings?.join('\n') ?? '',
  };
}

const CHANGES = [
  ['ends', logOf('2025-10-26T03:00:00', -3_600_000)],
  ['begins', logOf('2025-03-30T02:00:00', 3_600_000)],
];

describe('local times', () => {
  it.each(CHANGES)('show no fault when summer time %s, and the zone is asked for', async (_, log) => {
    expect(await analyse(log)).toEqual({
      patterns: [],
      warnings: expect.stringContaining('daylight saving'),
    });
  });

  it.each(CHANGES)('run on evenly in their zone when summer time %s', async (_, log) => {
    expect(await analyse(log, 'Europe/Berlin')).toEqual({ patterns: [], warnings: '' });
  });

  it.each([
    ['on a Monday', logOf('2025-10-27T03:00:00', -3_600_000)],
    ['at noon', logOf('2025-10-26T12:00:00', -3_600_000)],
    ['amid an hour', logOf('2025-10-26T02:30:00', -3_600_000)],
    ['by half an hour', logOf('2025-10-26T03:00:00', -1_800_000)],
  ])('show a clock that is put back %s', async (_, log) => {
    const { patterns, warnings } = await analyse(log);
    expect(patterns).toContain('clock-skew');
    expect(warnings).not.toContain('daylight saving');
  });
});
