/** Joins the problems that tell one problem. */

import { SEVERITIES } from '#catalog/patterns/categories';
import { distinct } from '#common/collections';
import { overlap, spanOf } from '#common/interval';
import type { Run } from '../run/run.ts';
import { CONFIDENCE, type Problem, partsOf } from './problem.ts';

/** The signs of one problem may be this far apart. */
const SLACK_MS = 30_000;

/** Problems of one pattern, culprit and time become one, with the fact of the surest. */
export function mergeProblems(run: Run, problems: readonly Problem[]): Problem[] {
  const surestFirst = problems.toSorted(
    (a, b) => b.confidence - a.confidence || b.culprits.length - a.culprits.length,
  );
  return [...Map.groupBy(surestFirst, ({ pattern }) => pattern).values()].flatMap((samePattern) => {
    if (samePattern[0]?.pattern === undefined) return samePattern;
    const merged: Problem[] = [];
    for (const problem of samePattern) {
      const at = merged.findIndex((other) => isSameProblem(other, problem));
      const first = merged[at];
      if (first === undefined) merged.push(problem);
      else merged[at] = join(run, first, problem);
    }
    return merged;
  });
}

function isSameProblem(a: Problem, b: Problem): boolean {
  const isSameTime = !a.period || !b.period || overlap(a.period, b.period, SLACK_MS);
  const isSamePlace =
    a.culprits.length === 0 || b.culprits.length === 0
      ? a.nodes.some((node) => b.nodes.includes(node))
      : a.culprits.some((node) => b.culprits.includes(node));
  // Each error that has no name is a problem of its own.
  return a.pattern !== 'program-error' && a.role === b.role && isSameTime && isSamePlace;
}

function join(run: Run, first: Problem, second: Problem): Problem {
  const filesOf = ({ evidence }: Problem): string[] =>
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
    parts: partsOf([first, second]),
    harm: Math.max(first.harm, second.harm),
    component: first.component ?? second.component,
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
