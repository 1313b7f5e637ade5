/**
 * Builds the findings of an answer, numbered F1, F2 and so on in the order of their ranking. A finding is a
 * problem that fits a failure pattern.
 */

import type { FindingRow, RuledOutRow } from '../answer-schema.ts';
import type { Judged } from '../problems/judge.ts';
import type { Problem } from '../problems/problem.ts';
import { alternativesOf, findingRow, isNamed } from './finding-rows.ts';
import { type ListedFindings, type ListingArguments, listFindings } from './listing.ts';

export interface Findings {
  /** The likeliest root cause first. */
  readonly findings: readonly FindingRow[];
  readonly problemById: ReadonlyMap<string, Problem>;
  /** The alternatives to the first finding. */
  readonly ruledOut: readonly RuledOutRow[];
  /** The findings that the caller asked to see. */
  readonly listing: ListedFindings;
}

/**
 * @param mayConfirm whether the verdict may name a root cause
 * @throws UserError if `nodes` has an unknown name
 */
export function findingsOf(judged: Judged, args: ListingArguments = {}, mayConfirm = false): Findings {
  const named = judged.problems.filter(isNamed);
  const ids = new Map<Problem, string>(named.map((problem, i) => [problem, `F${i + 1}`]));
  const idOf = (problem: Problem): string => ids.get(problem) ?? '';
  const findings = named.map((problem) => ({
    ...findingRow(judged.run, problem, idOf(problem), judged.causes.get(problem)?.map(idOf) ?? []),
    ...(mayConfirm && problem === judged.rootCause && { confirmed: true }),
  }));
  const [first] = named;
  const ruledOut = first && first.role === undefined ? alternativesOf(first, named) : [];
  const problemById = new Map(named.map((problem) => [idOf(problem), problem]));
  return { findings, problemById, ruledOut, listing: listFindings(judged, findings, args) };
}
