import { execFile } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { describe, expect, it } from 'vitest';
import * as z from 'zod';

const SCRIPT = fileURLToPath(new URL('../../eval/scripts/corpus.mjs', import.meta.url));

/**
 * Limits on the shares that `npm run eval:corpus -- --subset` prints. They lie a few points from the measured values,
 * so that single answers may change. eval/recordings/README.md defines the measures.
 */
const LIMITS = {
  atLeast: { exact: 0.62, accepted: 0.74, culprit: 0.64, onset: 0.6 },
  atMost: { falseAlarm: 0.05 },
};

const Totals = z.record(z.string(), z.object({ count: z.number(), of: z.number() }));

describe('the subset of the recordings', () => {
  it('is diagnosed within the limits', async () => {
    const { stdout } = await promisify(execFile)(process.execPath, [SCRIPT, '--subset', '--json']);
    const totals = Totals.parse(JSON.parse(stdout));
    const shareOf = (measure: string): number => {
      const total = totals[measure];
      return total === undefined ? Number.NaN : total.count / total.of;
    };
    expect({ faults: totals.exact?.of, healthy: totals.falseAlarm?.of }).toEqual({
      faults: 160,
      healthy: 40,
    });
    for (const [measure, floor] of Object.entries(LIMITS.atLeast))
      expect.soft(shareOf(measure), measure).toBeGreaterThanOrEqual(floor);
    for (const [measure, ceiling] of Object.entries(LIMITS.atMost))
      expect.soft(shareOf(measure), measure).toBeLessThanOrEqual(ceiling);
  });
});
