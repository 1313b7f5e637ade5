/** The public types. They are derived from the tools' schemas and import nothing else, which keeps the .d.ts files few. */
import type { z } from 'zod';
import type { analyzeLogsInput } from '../../diagnosis/arguments.ts';
import type { analyzeLogsOutput } from '../tools/analyze-logs.ts';
import type { analyzeMetricsInput, analyzeMetricsOutput } from '../tools/schemas/analyze-metrics.ts';
import type { checkHistoryInput, checkHistoryOutput } from '../tools/schemas/check-history.ts';
import type { compareStateInput, compareStateOutput } from '../tools/schemas/compare-state.ts';
import type { fetchTelemetryInput, fetchTelemetryOutput } from '../tools/schemas/fetch-telemetry.ts';
import type {
  matchFailurePatternInput,
  matchFailurePatternOutput,
} from '../tools/schemas/match-failure-pattern.ts';
import type * as answers from '../tools/schemas/memory-answers.ts';
import type * as parameters from '../tools/schemas/memory-arguments.ts';
import type { queryLogsInput, queryLogsOutput } from '../tools/schemas/query-logs.ts';
import type { reconstructTraceInput, reconstructTraceOutput } from '../tools/schemas/reconstruct-trace.ts';

/** Options of one call. */
export interface CallOptions {
  /** The folder that relative paths are resolved against. Default: the working directory. */
  baseFolder?: string | undefined;
  /** Cancels the call, which then rejects with the signal's reason. */
  signal?: AbortSignal | undefined;
  /** After this time the call stops reading and resolves with a partial answer that says so. Default: no limit. */
  timeBudgetMs?: number | undefined;
  /** Called while files are read. */
  onProgress?: ((doneBytes: number, totalBytes: number) => void) | undefined;
}

export type AnalyzeLogsArguments = z.input<typeof analyzeLogsInput>;
export type AnalyzeLogsAnswer = z.output<typeof analyzeLogsOutput>;
export type Finding = NonNullable<AnalyzeLogsAnswer['findings']>[number];

export type QueryLogsArguments = z.input<typeof queryLogsInput>;
export type QueryLogsAnswer = z.output<typeof queryLogsOutput>;

export type ReconstructTraceArguments = z.input<typeof reconstructTraceInput>;
export type ReconstructTraceAnswer = z.output<typeof reconstructTraceOutput>;

export type AnalyzeMetricsArguments = z.input<typeof analyzeMetricsInput>;
export type AnalyzeMetricsAnswer = z.output<typeof analyzeMetricsOutput>;

export type MatchFailurePatternArguments = z.input<typeof matchFailurePatternInput>;
export type MatchFailurePatternAnswer = z.output<typeof matchFailurePatternOutput>;

export type CheckHistoryArguments = z.input<typeof checkHistoryInput>;
export type CheckHistoryAnswer = z.output<typeof checkHistoryOutput>;

export type CompareStateArguments = z.input<typeof compareStateInput>;
export type CompareStateAnswer = z.output<typeof compareStateOutput>;

/** The arguments of `fetchTelemetry`. */
export type FetchTelemetryArguments = z.input<typeof fetchTelemetryInput>;
/** The answer of `fetchTelemetry`. */
export type FetchTelemetryAnswer = z.output<typeof fetchTelemetryOutput>;

/** The options of `fetchTelemetry`. */
export interface FetchOptions extends CallOptions {
  /** Definitions such as `prod=loki:http://localhost:3100`, in addition to those in `DSDEBUG_SOURCES`. */
  sources?: string[] | undefined;
}

export type MemoryCreateArguments = z.input<typeof parameters.memoryCreateInput>;
export type MemoryCreateAnswer = z.output<typeof answers.memoryCreateOutput>;

export type MemorySearchArguments = z.input<typeof parameters.memorySearchInput>;
export type MemorySearchAnswer = z.output<typeof answers.memorySearchOutput>;

export type MemoryGetArguments = z.input<typeof parameters.memoryGetInput>;
export type MemoryGetAnswer = z.output<typeof answers.memoryGetOutput>;

export type MemoryUpdateArguments = z.input<typeof parameters.memoryUpdateInput>;
export type MemoryUpdateAnswer = z.output<typeof answers.memoryUpdateOutput>;

export type MemoryDeleteArguments = z.input<typeof parameters.memoryDeleteInput>;
export type MemoryDeleteAnswer = z.output<typeof answers.memoryDeleteOutput>;

export type MemoryStatsArguments = z.input<typeof parameters.memoryStatsInput>;
export type MemoryStatsAnswer = z.output<typeof answers.memoryStatsOutput>;

export interface OpenMemoryOptions {
  /** The SQLite file. Default: `DSDEBUG_DB`, else `memory.db` in the user's data folder. */
  path?: string | undefined;
}

/** A debugging memory. Each method runs the `memory_*` tool of the same name. */
export interface Memory {
  /** The absolute path of the file. */
  readonly path: string;
  create(args: MemoryCreateArguments): Promise<MemoryCreateAnswer>;
  search(args?: MemorySearchArguments): Promise<MemorySearchAnswer>;
  get(args: MemoryGetArguments): Promise<MemoryGetAnswer>;
  update(args: MemoryUpdateArguments): Promise<MemoryUpdateAnswer>;
  delete(args: MemoryDeleteArguments): Promise<MemoryDeleteAnswer>;
  stats(args?: MemoryStatsArguments): Promise<MemoryStatsAnswer>;
  /** Waits for calls in progress and closes the file. Later calls reject. */
  close(): Promise<void>;
}
