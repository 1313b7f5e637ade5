/** Joins the findings that tell one fault. */

import { SEVERITIES } from '../../catalog/patterns/categories.ts';
import { distinct, groupBy } from '../../common/collections.ts';
import { overlap, spanOf } from '../../common/interval.ts';
import type { Run } from '../run/run.ts';
import { CONFIDENCE, type Finding } from './finding.ts';

/** The signs of one fault may be this far apart. */
const SLACK_MS = 30_000;

/** Findings of one pattern, culprit and time become one, in the words of the surest. */
export function mergeFindings(run: Run, findings: readonly Finding[]): Finding[] {
  const surestFirst = findings.toSorted(
    (a, b) => b.confidence - a.confidence || b.culprits.length - a.culprits.length,
  );
  return [...groupBy(surestFirst, ({ pattern }) => pattern).values()].flatMap((own) => {
    const merged: Finding[] = [];
    for (const finding of own) {
      const at = merged.findIndex((other) => isSameFault(other, finding));
      const first = merged[at];
      if (first === undefined) merged.push(finding);
      else merged[at] = join(run, first, finding);
    }
    return merged;
  });
}

function isSameFault(a: Finding, b: Finding): boolean {
  const isSameTime = !a.period || !b.period || overlap(a.period, b.period, SLACK_MS);
  const isSamePlace =
    a.culprits.length === 0 || b.culprits.length === 0
      ? a.nodes.some((node) => b.nodes.includes(node))
      : a.culprits.some((node) => b.culprits.includes(node));
  // Each error that has no name is a finding of its own.
  return a.pattern !== 'program-error' && a.role === b.role && isSameTime && isSamePlace;
}

function join(run: Run, first: Finding, second: Finding): Finding {
  const filesOf = ({ evidence }: Finding): string[] =>
    evidence.map((item) => (typeof item === 'number' ? run.placeOf(item) : item).file);
  const files = new Set(filesOf(first));
  const isIndependent = !filesOf(second).some((file) => files.has(file));
  const agree =
    isIndependent &&
    second.confidence >= CONFIDENCE.stated &&
    first.culprits.some((node) => second.culprits.includes(node));
  const periods = [first.period, second.period].filter((period) => period !== undefined);
  return {
    ...first,
    summary: isIndependent ? distinct([first.summary, second.summary]).join(' ') : first.summary,
    severity: SEVERITIES.find((level) => level === first.severity || level === second.severity) ?? 'info',
    confidence: agree ? CONFIDENCE.agreed : first.confidence,
    alternative: agree ? undefined : first.alternative,
    culprits: first.culprits.length > 0 ? first.culprits : second.culprits,
    nodes: distinct(first.nodes, second.nodes),
    period: periods.length > 0 ? spanOf(periods) : undefined,
    isLasting: first.isLasting || second.isLasting,
    evidence: distinct(
      first.evidence.slice(0, 1),
      second.evidence.slice(0, 1),
      first.evidence,
      second.evidence,
    ),
    // Lines of one file may support both, and must not be counted twice.
    evidenceCount: isIndependent
      ? first.evidenceCount + second.evidenceCount
      : Math.max(first.evidenceCount, second.evidenceCount),
  };
}
