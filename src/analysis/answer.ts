import type { Analysis, ChangeRow } from './finding.ts';

/** The answer of `analyze_logs` as it leaves: cut to size, the verdict first. */
export interface AnalysisAnswer extends Omit<Analysis, 'digest' | 'unexplained' | 'outside' | 'unread'> {
  verdict: string;
  /** What differs from normal, in time order, whatever the findings say. */
  changes?: ChangeRow[];
  /** One line of every other template, where the whole input fits into the answer: `file:line time (count) text`. */
  other_lines?: string[];
  /** Absolute path of the report that was written. */
  report?: string;
}
