import type { Operation } from './operation.ts';

export type Verdict = 'valid' | 'invalid' | 'unknown';

/** Behavior that a correct system does not show. */
export interface Anomaly {
  type: string;
  summary: string;
  /** The operations that demonstrate it, in invocation order. */
  operations: readonly Operation[];
  /** The total for this type, if it occurs more than once. */
  count?: number;
}

export interface Check {
  verdict: Verdict;
  /** Most severe first. */
  anomalies: Anomaly[];
  /** The smallest known set of operations that is contradictory regardless of the others. */
  counterexample?: readonly Operation[];
  /** Why an unfinished check stopped, and how far it got. */
  progress?: string;
  /** Assumptions and limits of the check. */
  notes: string[];
  /** For transactions: the requested isolation levels, and the weakest ones that are violated. */
  levels?: string[];
  ruledOut?: string[];
}
