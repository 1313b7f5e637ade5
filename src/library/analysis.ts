import { analyzeLogsTool } from '../tools/analyze-logs.ts';
import { checkHistoryTool } from '../tools/check-history.ts';
import { matchFailurePatternTool } from '../tools/match-failure-pattern.ts';
import { queryLogsTool } from '../tools/query-logs.ts';
import { reconstructTraceTool } from '../tools/reconstruct-trace.ts';
import { invoke } from './invoke.ts';
import type {
  AnalyzeLogsAnswer,
  AnalyzeLogsArguments,
  CallOptions,
  CheckHistoryAnswer,
  CheckHistoryArguments,
  MatchFailurePatternAnswer,
  MatchFailurePatternArguments,
  QueryLogsAnswer,
  QueryLogsArguments,
  ReconstructTraceAnswer,
  ReconstructTraceArguments,
} from './types.ts';

/** Diagnoses a system from its logs: ranked findings with evidence, what changed, and a timeline. */
export function analyzeLogs(args: AnalyzeLogsArguments, options?: CallOptions): Promise<AnalyzeLogsAnswer> {
  return invoke(analyzeLogsTool, args, options);
}

/** Filters, counts or pages through the records of an analysis or of log files. */
export function queryLogs(args: QueryLogsArguments, options?: CallOptions): Promise<QueryLogsAnswer> {
  return invoke(queryLogsTool, args, options);
}

/** Reconstructs one trace, or ranks many traces and the services most likely at fault. */
export function reconstructTrace(
  args: ReconstructTraceArguments,
  options?: CallOptions,
): Promise<ReconstructTraceAnswer> {
  return invoke(reconstructTraceTool, args, options);
}

/** Ranks the known failure patterns that match symptoms, log lines or an analysis. */
export function matchFailurePattern(
  args: MatchFailurePatternArguments,
  options?: CallOptions,
): Promise<MatchFailurePatternAnswer> {
  return invoke(matchFailurePatternTool, args, options);
}

/** Checks a history of client operations against a consistency model. */
export function checkHistory(
  args: CheckHistoryArguments,
  options?: CallOptions,
): Promise<CheckHistoryAnswer> {
  return invoke(checkHistoryTool, args, options);
}
