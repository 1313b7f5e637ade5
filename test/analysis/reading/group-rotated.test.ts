import { describe, expect, it } from 'vitest';
import { analyzeLogs } from '../../../src/analysis/analyze-logs.ts';
import { temporaryFolder } from '../../logs/files/temporary-folder.ts';

/** A record a second, each with an id of its own. */
function orders(fromS: number, toS: number, first = 0): string {
  const at = (second: number): string =>
    new Date(Date.parse('2026-01-15T10:00:00Z') + second * 1_000).toISOString();
  return Array.from(
    { length: toS - fromS },
    (_, i) => `${at(fromS + i)} INFO paid order=${1_000 + first + fromS + i}\n`,
  ).join('');
}

async function analyse(files: Record<string, string>) {
  const request = { paths: ['.'], maxFindings: 10, detail: 'concise' as const, maxBytes: 16_384 };
  return (await analyzeLogs(request, { baseFolder: temporaryFolder(files) })).analysis;
}

describe('pieces of one log', () => {
  it('count once where they overlap, and that is said', async () => {
    const { findings, warnings } = await analyse({
      'shop.log.1': orders(0, 200),
      'shop.log': orders(120, 300),
    });
    expect(findings).toEqual([]);
    expect(warnings).toEqual(['shop.log: overlaps the previous file by 80 lines, counted once.']);
  });

  it.each([
    ['follow each other', orders(200, 300)],
    ['are of the same time with other records', orders(120, 300, 5_000)],
  ])('lose no record where they %s', async (_, later) => {
    const { warnings = [] } = await analyse({ 'shop.log.1': orders(0, 200), 'shop.log': later });
    expect(warnings.join()).not.toContain('counted once');
  });
});
