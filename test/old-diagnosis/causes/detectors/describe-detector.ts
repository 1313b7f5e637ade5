import { describe, expect, it } from 'vitest';
import { renderAll } from '../../../../src/old-diagnosis/answer/explain/messages.ts';
import type { Finding } from '../../../../src/old-diagnosis/answer/types.ts';
import type { Detector } from '../../../../src/old-diagnosis/causes/detectors/detector.ts';
import type { Scored } from '../../../../src/old-diagnosis/causes/ranking/score.ts';
import { diagnosisOf, type Logs } from '../../../synthetic/diagnose-logs.ts';
import { atSecond } from '../../../synthetic/write-log.ts';

/** Logs in which a pattern is the first root cause. */
interface Firing {
  name: string;
  logs: Logs;
  pattern: string;
  /** In any order; not checked if absent. */
  culprits?: string[];
  /** The second at which it begins, within `withinS` (default 10); undefined for logs without timestamps. */
  startS: number | undefined;
  withinS?: number;
  /** With `false`, the pattern may be any finding. */
  first?: boolean;
  /** Default: `root-cause`. */
  role?: Finding['role'];
}

/** A near miss: none of the detector's patterns is likely. */
interface Quiet {
  name: string;
  logs: Logs;
  /** Nothing is wrong at all: no finding of any pattern is high or critical. */
  healthy?: boolean;
  /** Check only these of the detector's patterns. */
  patterns?: string[];
}

const LIKELY = 0.5;

/** Runs a detector's table of cases through the whole diagnosis, on a frozen timeline. */
export function describeDetector(
  detector: Detector,
  { fires, quiet }: { fires: readonly Firing[]; quiet: readonly Quiet[] },
): void {
  describe(detector.id, () => {
    it.each(fires)(
      'reports $pattern: $name',
      ({ logs, pattern, culprits, startS, withinS = 10, first = true, role = 'root-cause' }) => {
        const findings = checkedFindings(logs);
        const context = `found:\n${findings.map(summarize).join('\n')}`;
        const found = first ? findings[0] : findings.find((finding) => finding.pattern === pattern);
        expect(detector.patterns).toContain(pattern);
        expect(found?.pattern, context).toBe(pattern);
        if (first) expect(found?.role, context).toBe(role);
        if (culprits) expect(found?.culprits?.toSorted(), context).toEqual(culprits.toSorted());
        const offMs = Math.abs(Date.parse(found?.start ?? '') - atSecond(startS ?? 0));
        if (startS === undefined) expect(found?.start).toBeUndefined();
        else expect(offMs, context).toBeLessThanOrEqual(withinS * 1_000);
        expect(found?.summary).not.toBe('');
        expect(found?.evidence.length).toBeGreaterThan(0);
        for (const { file, line, text } of found?.evidence ?? [])
          expect(logs[file]?.split('\n')[line - 1]).toContain(text.replace(/^…|…$/g, ''));
      },
    );

    it.each(quiet)('stays quiet: $name', ({ logs, healthy, patterns = detector.patterns }) => {
      const reported = checkedFindings(logs).filter(({ severity, pattern, confidence }) =>
        healthy
          ? severity === 'critical' || severity === 'high'
          : patterns.includes(pattern) && confidence >= LIKELY,
      );
      expect(reported.map(summarize)).toEqual([]);
    });
  });
}

/** The findings of some logs. Every candidate, also one that loses, must fit its entry in the catalog. */
function checkedFindings(logs: Logs): Finding[] {
  const { candidates, findings } = diagnosisOf(logs);
  expect([...new Set(candidates.flatMap(mismatchesOf))]).toEqual([]);
  return findings;
}

/** A sentence with a missing value is left out, so the mistake does not show otherwise. */
function mismatchesOf({ candidate, spec }: Scored): string[] {
  return (['title', 'summary'] as const)
    .filter((key) => renderAll(spec[key], candidate).length === 0)
    .map(
      (key) => `${candidate.pattern}/${candidate.message.id} has no ${key} that the candidate can fill in`,
    );
}

function summarize({ role, pattern, culprits, start, confidence, title }: Finding): string {
  return `${role} ${pattern} [${culprits}] ${start} ${confidence} ${title}`;
}
