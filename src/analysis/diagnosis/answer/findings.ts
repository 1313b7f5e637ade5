/** The findings of an answer: the faults that have a name, in their order. */

import type { FindingRow, RuledOutRow } from '../answer-schema.ts';
import type { Fault } from '../faults/fault.ts';
import type { Judged } from '../faults/judge.ts';
import { alternativesOf, findingRow, isNamed } from './finding-rows.ts';
import { type ListedFindings, type ListingArguments, listFindings } from './listing.ts';

export interface Findings {
  /** The likeliest root cause first. */
  readonly findings: readonly FindingRow[];
  readonly faultById: ReadonlyMap<string, Fault>;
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
  const named = judged.faults.filter(isNamed);
  const ids = new Map<Fault, string>(named.map((fault, i) => [fault, `F${i + 1}`]));
  const idOf = (fault: Fault): string => ids.get(fault) ?? '';
  const findings = named.map((fault) => ({
    ...findingRow(judged.run, fault, idOf(fault), judged.causes.get(fault)?.map(idOf) ?? []),
    ...(mayConfirm && fault === judged.rootCause && { confirmed: true }),
  }));
  const [first] = named;
  const ruledOut = first && first.role === undefined ? alternativesOf(first, named) : [];
  const faultById = new Map(named.map((fault) => [idOf(fault), fault]));
  return { findings, faultById, ruledOut, listing: listFindings(judged, findings, args) };
}
