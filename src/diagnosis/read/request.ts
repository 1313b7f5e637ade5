import type { TimeRange } from '../../logs/times/parse-time.ts';
import type { AnalyzeArguments } from '../arguments.ts';

/** The arguments of `analyze_logs` that decide its result, and the range that `since` and `until` stand for. */
export interface AnalyzeRequest
  extends Omit<AnalyzeArguments, 'text' | 'detail' | 'max_bytes' | 'report_path'>,
    TimeRange {
  /** Pasted text has a path too. */
  paths: string[];
  /** The context read on either side of `sinceMs` and `untilMs`. With 0, the logs are treated as ending there. */
  aroundMs?: number;
  /** The id to use in place of a new one, when an analysis is rebuilt. */
  analysisId?: string;
}
