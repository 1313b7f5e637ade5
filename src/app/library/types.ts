/**
 * The library's types for the arguments and the answer of each tool. They are derived from the tools' schemas and
 * import nothing else, so that few .d.ts files are shipped. For the same reason, a tool that shares a file with its
 * output schema is marked as internal.
 */
import type { z } from 'zod';
import type { analyzeLogsOutput } from '#analysis/diagnosis/answer-schema';
import type { analyzeLogsInput } from '#analysis/diagnosis/arguments';
import type { findDifferencesInput, findDifferencesOutput } from '#analysis/differences/arguments';
import type { checkHistoryOutput } from '#analysis/histories/answer-schema';
import type { checkHistoryInput } from '#analysis/histories/arguments';
import type { matchFailurePatternOutput } from '#analysis/match/answer-schema';
import type { matchFailurePatternInput } from '#analysis/match/arguments';
import type { analyzeMetricsOutput } from '#analysis/metrics/answer-schema';
import type { analyzeMetricsInput } from '#analysis/metrics/arguments';
import type { queryLogsOutput } from '#analysis/query/answer-schema';
import type { queryLogsInput } from '#analysis/query/arguments';
import type { querySqlInput } from '#analysis/sql/arguments';
import type { compareStateOutput } from '#analysis/state/answer-schema';
import type { compareStateInput } from '#analysis/state/arguments';
import type { reconstructTraceOutput } from '#analysis/traces/answer-schema';
import type { reconstructTraceInput } from '#analysis/traces/arguments';
import type { runExperimentInput, runExperimentOutput } from '#experiments/arguments';
import type * as answers from '#memory/answer-schema';
import type * as parameters from '#memory/arguments';
import type { fetchTelemetryOutput } from '#sources/answer-schema';
import type { fetchTelemetryInput } from '#sources/arguments';
import type { querySqlOutput } from '../tools/query-sql.ts';

export type AnalyzeLogsArguments = Omit<z.input<typeof analyzeLogsInput>, 'format'> & {
  format?: 'fields' | undefined;
};
export type AnalyzeLogsAnswer = z.input<typeof analyzeLogsOutput>;

export type QueryLogsArguments = z.input<typeof queryLogsInput>;
export type QueryLogsAnswer = z.input<typeof queryLogsOutput>;

export type QuerySqlArguments = z.input<typeof querySqlInput>;
export type QuerySqlAnswer = z.input<typeof querySqlOutput>;

export type ReconstructTraceArguments = Omit<z.input<typeof reconstructTraceInput>, 'format'> & {
  format?: 'fields' | undefined;
};
export type ReconstructTraceAnswer = z.input<typeof reconstructTraceOutput>;

export type AnalyzeMetricsArguments = z.input<typeof analyzeMetricsInput>;
export type AnalyzeMetricsAnswer = z.input<typeof analyzeMetricsOutput>;

export type MatchFailurePatternArguments = z.input<typeof matchFailurePatternInput>;
export type MatchFailurePatternAnswer = z.input<typeof matchFailurePatternOutput>;

export type CheckHistoryArguments = z.input<typeof checkHistoryInput>;
export type CheckHistoryAnswer = z.input<typeof checkHistoryOutput>;

export type FindDifferencesArguments = z.input<typeof findDifferencesInput>;
export type FindDifferencesAnswer = z.input<typeof findDifferencesOutput>;

export type CompareStateArguments = z.input<typeof compareStateInput>;
export type CompareStateAnswer = z.input<typeof compareStateOutput>;

export type FetchTelemetryArguments = z.input<typeof fetchTelemetryInput>;
export type FetchTelemetryAnswer = z.input<typeof fetchTelemetryOutput>;

export type RunExperimentArguments = z.input<typeof runExperimentInput>;
export type RunExperimentAnswer = z.input<typeof runExperimentOutput>;
export type ProvokeArguments = Omit<RunExperimentArguments, 'search' | 'repeat'>;

export type { Fault } from '#experiments/faults/actions';
export type {
  InjectedFault,
  RunningSystem,
  ServiceDescription,
  StartOptions,
  SystemDescription,
} from '#experiments/library-types';
export type {
  RaceError,
  RaceFinding,
  RaceOptions,
  RaceOutcome,
  RaceReport,
  RaceResult,
} from '#experiments/race/types';

export type MemoryCreateArguments = z.input<typeof parameters.memoryCreateInput>;
export type MemoryCreateAnswer = z.input<typeof answers.memoryCreateOutput>;

export type MemorySearchArguments = z.input<typeof parameters.memorySearchInput>;
export type MemorySearchAnswer = z.input<typeof answers.memorySearchOutput>;

export type MemoryGetArguments = z.input<typeof parameters.memoryGetInput>;
export type MemoryGetAnswer = z.input<typeof answers.memoryGetOutput>;

export type MemoryUpdateArguments = z.input<typeof parameters.memoryUpdateInput>;
export type MemoryUpdateAnswer = z.input<typeof answers.memoryUpdateOutput>;

export type MemoryDeleteArguments = z.input<typeof parameters.memoryDeleteInput>;
export type MemoryDeleteAnswer = z.input<typeof answers.memoryDeleteOutput>;

export type MemoryStatsArguments = z.input<typeof parameters.memoryStatsInput>;
export type MemoryStatsAnswer = z.input<typeof answers.memoryStatsOutput>;
