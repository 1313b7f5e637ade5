import type { Verdict } from './check.ts';

export interface OperationRow {
  /** The lines of its invocation and completion. */
  line: number;
  end_line?: number;
  process?: string;
  operation: string;
  /** Absent on success. `fail` had no effect; `info` may or may not have had one. */
  outcome?: 'fail' | 'info';
}

export interface AnomalyRow {
  type: string;
  summary: string;
  /** The total for this type, if it occurs more than once. */
  count?: number;
  /** The catalog pattern that describes causes and fixes. */
  pattern?: string;
  operations: OperationRow[];
}

export interface Omission {
  what: string;
  count?: number;
  see?: { tool: string; arguments: Record<string, unknown> };
}

/** The answer of `check_history`. */
export interface HistoryAnswer {
  verdict: Verdict;
  summary: string;
  /** Relative to `root`. Absent if the history was passed inline. */
  file?: string;
  root?: string;
  model: string;
  /** Why the model was chosen, if the caller named none. */
  model_reason?: string;
  /** The isolation levels that were checked, and those that the history rules out. */
  consistency_models?: string[];
  ruled_out?: string[];
  operations: number;
  anomalies?: AnomalyRow[];
  smallest_counterexample?: OperationRow[];
  visualization?: string;
  /** How far an unfinished check got. */
  progress?: string;
  elapsed_ms: number;
  warnings?: string[];
  omissions?: Omission[];
}
