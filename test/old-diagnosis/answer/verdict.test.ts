import { describe, expect, it } from 'vitest';
import { writeVerdict } from '../../../src/old-diagnosis/answer/explain/verdict.ts';
import type { Finding } from '../../../src/old-diagnosis/answer/types.ts';
import { sampleAnalysis, sampleFinding } from '../sample-analysis.ts';

const verdictWith = (changes?: Partial<Finding>): string =>
  writeVerdict({
    episodes: [],
    prelude: [],
    changes: [],
    steady: [],
    finding: changes && sampleFinding('F1', 1, changes),
    isExcluded: false,
    namesFirst: false,
    summary: sampleAnalysis(2).summary,
    shortfall: {},
    referral: undefined,
  });

describe('the verdict', () => {
  it('gives what, where, when and the confidence of a confirmed cause', () =>
    expect(verdictWith({})).toMatch(
      /^Root cause: node-3 was cut off.*network-partition on node-3.*10:00:32.*ongoing.*0\.91/,
    ));

  it('calls a less certain one probable', () =>
    expect(verdictWith({ confidence: 0.7 })).toMatch(/^Probable root cause/));

  it.each(['root-cause', 'risk'] as const)(
    'is neither a cause nor an all-clear for an unconfirmed %s',
    (role) => {
      const verdict = verdictWith({ role, confirmed: undefined });
      expect(verdict).toContain('node-3 was cut off');
      expect(verdict).not.toMatch(/root.cause|No failure/i);
    },
  );

  it('says plainly that nothing was found', () =>
    expect(verdictWith()).toBe('No failure found in 1980 records from 2 nodes.'));
});
