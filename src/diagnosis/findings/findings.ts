/** Runs the rules, and orders their findings. */

import type { FindingRow, RuledOutRow } from '../answer-schema.ts';
import type { Observed } from '../observed.ts';
import type { Rule } from './finding.ts';

export interface Findings {
  /** The likeliest root cause first. */
  readonly findings: readonly FindingRow[];
  readonly ruledOut: readonly RuledOutRow[];
}

const RULES: readonly Rule[] = [];

export async function nameFindings(observed: Observed): Promise<Findings> {
  for (const rule of RULES) await rule(observed);
  return { findings: [], ruledOut: [] };
}
