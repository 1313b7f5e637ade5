/**
 * Merges duplicate problems. Several rules may find the same crash, one from the node's own log and another
 * from its peers. `judge.ts` merges the problems of all rules before it looks for causes. A merged problem
 * gets the confidence `agreed` if its parts name the same culprit with evidence from different files.
 */

import { SEVERITIES } from '#catalog/patterns/categories';
import { distinct } from '#common/collections';
import { overlap, spanOf } from '#common/interval';
import type { Run } from '../run/run.ts';
import { CONFIDENCE, type Problem, partsOf } from './problem.ts';

/** Two problems can be the same problem if their periods are at most 30 s apart. */
const SLACK_MS = 30_000;

/**
 * Merges the problems that share a pattern, a culprit and a time. The most certain problem supplies the fact.
 */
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
  // `program-error` covers any unexplained error, so two such problems need not be the same.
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
    // Lines of one file may support both problems, and must not be counted twice.
    evidenceCount: isIndependent
      ? first.evidenceCount + second.evidenceCount
      : Math.max(first.evidenceCount, second.evidenceCount),
  };
}
