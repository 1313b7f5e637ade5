/**
 * Chooses the findings (problems that fit a failure pattern) that an answer lists, by the arguments `check`,
 * `nodes`, `max_findings` and `detail`.
 */

import { distinct } from '#common/collections';
import { unknownValue } from '#common/nearest-name';
import { truncateText } from '#common/shorten';
import { UserError } from '#common/user-error';
import type { FindingRow } from '../answer-schema.ts';
import type { AnalyzeArguments } from '../arguments.ts';
import type { Observed } from '../observed.ts';

export type ListingArguments = Partial<Pick<AnalyzeArguments, 'check' | 'nodes' | 'max_findings' | 'detail'>>;

export interface ListedFindings {
  readonly rows: readonly FindingRow[];
  /** How many findings pass `check` and `nodes`. */
  readonly total: number;
  readonly isFull: boolean;
}

/** The lines of evidence of the first finding in a concise answer. */
const FIRST_EVIDENCE = 3;
const OTHER_QUOTE_CHARS = 180;

/** @throws UserError if `nodes` has a name that stands for nothing in the input */
export function listFindings(
  observed: Observed,
  findings: readonly FindingRow[],
  args: ListingArguments,
): ListedFindings {
  const { check = [], nodes = [], max_findings: limit, detail } = args;
  const wanted = nodes.flatMap((name) => nodesNamed(observed, findings, name));
  const chosen = findings.filter(
    ({ category, culprits, nodes: affected }) =>
      (check.length === 0 || check.includes('all') || check.includes(category)) &&
      (nodes.length === 0 || [...culprits, ...affected].some((node) => wanted.includes(node))),
  );
  const isFull = detail === 'full';
  const rows = isFull ? chosen : chosen.filter(({ severity }) => severity !== 'info').map(concise);
  return { rows: rows.slice(0, limit), total: chosen.length, isFull };
}

/** Only the first finding has a summary and advice. Each of the others has one line of evidence. */
function concise(finding: FindingRow, index: number): FindingRow {
  if (index === 0) return { ...finding, evidence: finding.evidence.slice(0, FIRST_EVIDENCE) };
  const evidence = finding.evidence
    .slice(0, 1)
    .map((line) => ({ ...line, text: truncateText(line.text, OTHER_QUOTE_CHARS) }));
  return { ...finding, summary: '', evidence, recommendations: undefined };
}

/** A name may also be that of an object, a service or a server that has no log. */
function nodesNamed({ run, facts }: Observed, findings: readonly FindingRow[], name: string): string[] {
  const known = distinct(
    run.nodes.flatMap((node) => node.name ?? []),
    [...facts, ...findings].flatMap(({ nodes }) => nodes),
    findings.flatMap(({ culprits }) => culprits),
  );
  const named = [
    ...run.loaded.nodes.named(name),
    ...known.filter((node) => node.toLowerCase() === name.toLowerCase()),
  ];
  if (named.length > 0 || run.loaded.inputs.map.get(name)) return [name, ...named];
  throw new UserError(
    known.length > 0
      ? unknownValue('"nodes"', name, known)
      : '"nodes": nothing in the input names a node. Leave it out',
  );
}
