import { resolve } from 'node:path';
import { z } from 'zod';
import { createAnalysisStore } from '../../analyses/analysis-store.ts';
import { UserError } from '../../common/user-error.ts';
import type { KeptAnalysis } from '../../diagnosis/memory/kept-analysis.ts';
import { parseSources } from '../../input/sources/config.ts';
import { storeLocation } from '../../memory/store/location.ts';
import { KeptTables } from '../../table/kept-tables.ts';
import type { TableLoad } from '../../table/load-table.ts';
import { analyzeLogsTool } from '../tools/analyze-logs.ts';
import { analyzeMetricsTool } from '../tools/analyze-metrics.ts';
import { callTool } from '../tools/call-tool.ts';
import { checkHistoryTool } from '../tools/check-history.ts';
import { compareStateTool } from '../tools/compare-state.ts';
import type { ToolContext, ToolSpec } from '../tools/define-tool.ts';
import { fetchTelemetryTool } from '../tools/fetch-telemetry.ts';
import { findDifferencesTool } from '../tools/find-differences.ts';
import { matchFailurePatternTool } from '../tools/match-failure-pattern.ts';
import {
  memoryCreateTool,
  memoryDeleteTool,
  memoryGetTool,
  memorySearchTool,
  memoryStatsTool,
  memoryUpdateTool,
} from '../tools/memory.ts';
import { queryLogsTool } from '../tools/query-logs.ts';
import { querySqlTool } from '../tools/query-sql.ts';
import { reconstructTraceTool } from '../tools/reconstruct-trace.ts';
import type {
  AnalyzeLogsAnswer,
  AnalyzeLogsArguments,
  AnalyzeLogsPage,
  AnalyzeLogsPageArguments,
  AnalyzeMetricsAnswer,
  AnalyzeMetricsArguments,
  CallOptions,
  CheckHistoryAnswer,
  CheckHistoryArguments,
  CompareStateAnswer,
  CompareStateArguments,
  FetchOptions,
  FetchTelemetryAnswer,
  FetchTelemetryArguments,
  FindDifferencesAnswer,
  FindDifferencesArguments,
  MatchFailurePatternAnswer,
  MatchFailurePatternArguments,
  Memory,
  OpenMemoryOptions,
  QueryLogsAnswer,
  QueryLogsArguments,
  QuerySqlAnswer,
  QuerySqlArguments,
  ReconstructTraceAnswer,
  ReconstructTraceArguments,
} from './types.ts';

/** Diagnoses a system from its logs, as one page of text. */
export function analyzeLogs(args: AnalyzeLogsPageArguments, options?: CallOptions): Promise<AnalyzeLogsPage>;
/** Diagnoses a system from its logs: suspects, ranked findings with evidence, what changed, and a timeline. */
export function analyzeLogs(args: AnalyzeLogsArguments, options?: CallOptions): Promise<AnalyzeLogsAnswer>;
export function analyzeLogs(
  args: AnalyzeLogsArguments | AnalyzeLogsPageArguments,
  options?: CallOptions,
): Promise<object> {
  return invoke(analyzeLogsTool, args, options);
}

/** Filters, counts or pages through the records of an analysis or of log files. */
export function queryLogs(args: QueryLogsArguments, options?: CallOptions): Promise<QueryLogsAnswer> {
  return invoke(queryLogsTool, args, options);
}

/** Runs one read-only SQL query over the tables `logs`, `spans` and `metrics`, or describes them. */
export function querySql(args: QuerySqlArguments, options?: CallOptions): Promise<QuerySqlAnswer> {
  return invoke(querySqlTool, args, options);
}

/** Finds what distinguishes failing runs, a bad period or bad requests from good ones. */
export function findDifferences(
  args: FindDifferencesArguments,
  options?: CallOptions,
): Promise<FindDifferencesAnswer> {
  return invoke(findDifferencesTool, args, options);
}

/** Reconstructs one trace, or ranks many traces and the services most likely at fault. */
export function reconstructTrace(
  args: ReconstructTraceArguments,
  options?: CallOptions,
): Promise<ReconstructTraceAnswer> {
  return invoke(reconstructTraceTool, args, options);
}

/** Finds what changed in metrics, checks thresholds, and fits how cost grows with size. */
export function analyzeMetrics(
  args: AnalyzeMetricsArguments,
  options?: CallOptions,
): Promise<AnalyzeMetricsAnswer> {
  return invoke(analyzeMetricsTool, args, options);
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

/** Compares state snapshots of several nodes: who agrees, what differs, and whether it is lag or divergence. */
export function compareState(
  args: CompareStateArguments,
  options?: CallOptions,
): Promise<CompareStateAnswer> {
  return invoke(compareStateTool, args, options);
}

/** Downloads a time window from a source into a folder that the other functions take in `paths`. */
export async function fetchTelemetry(
  args: FetchTelemetryArguments,
  options?: FetchOptions,
): Promise<FetchTelemetryAnswer> {
  const fetchOptions = callOptions.extend({ sources: z.array(z.string()).optional() });
  const { sources = [], ...others } = parseOptions(fetchOptions, options);
  return invoke(fetchTelemetryTool, args, others, parseSources(sources, process.env));
}

const openOptions = z.strictObject({ path: z.string().min(1).optional() });

/** Opens a debugging memory. The first write creates the file and its folder; until then the memory is empty. */
export async function openMemory(options?: OpenMemoryOptions): Promise<Memory> {
  const { path } = parseOptions(openOptions, options);
  const location = path === undefined ? await storeLocation() : { path: resolve(path), isDefault: false };
  const { closeMemory, withMemoryAt } = await import('../../memory/connection.ts');
  const running = new Set<Promise<unknown>>();
  let isClosed = false;

  const method =
    <Input extends z.ZodObject, Output extends z.ZodObject>(tool: ToolSpec<Input, Output>) =>
    async (args?: z.input<Input>): Promise<z.input<Output>> => {
      if (isClosed) throw new UserError(`The memory at ${location.path} is closed. Call openMemory again.`);
      const call = withMemoryAt(location, () => invoke(tool, args));
      running.add(call);
      return call.finally(() => running.delete(call));
    };

  return {
    path: location.path,
    create: method(memoryCreateTool),
    search: method(memorySearchTool),
    get: method(memoryGetTool),
    update: method(memoryUpdateTool),
    delete: method(memoryDeleteTool),
    stats: method(memoryStatsTool),
    async close() {
      isClosed = true;
      await Promise.allSettled(running);
      await closeMemory(location.path);
    },
  };
}

/** Shared by all calls, so that an `analysis_id` works in later ones. */
const analyses = createAnalysisStore<KeptAnalysis>();
const tables = new KeptTables<TableLoad>();

const callOptions = z.strictObject({
  baseFolder: z.string().min(1).optional(),
  signal: z.instanceof(AbortSignal).optional(),
  timeBudgetMs: z.number().min(0).optional(),
  onProgress: z
    .custom<NonNullable<CallOptions['onProgress']>>(
      (value) => typeof value === 'function',
      'expected a function',
    )
    .optional(),
});

/** Validates an options object. Throws a `UserError` that names the problem and the valid options. */
function parseOptions<Schema extends z.ZodObject>(schema: Schema, given: unknown): z.output<Schema> {
  const parsed = schema.safeParse(given ?? {});
  if (parsed.success) return parsed.data;
  const problems = parsed.error.issues.map(({ path, message }) => [...path, message].join(': '));
  throw new UserError(
    `Invalid options: ${problems.join('; ')}. Valid options: ${Object.keys(schema.shape).join(', ')}.`,
  );
}

/**
 * Runs a tool and returns its sanitized, structured answer. Rejects with a `UserError` for bad input, with the signal's
 * reason when canceled, and with the original error for anything else.
 */
async function invoke<Input extends z.ZodObject, Output extends z.ZodObject>(
  tool: ToolSpec<Input, Output>,
  args: z.input<Input> | undefined,
  options?: CallOptions,
  sources: NonNullable<ToolContext['sources']> = [],
): Promise<z.input<Output>> {
  const { baseFolder = '.', signal, timeBudgetMs, onProgress } = parseOptions(callOptions, options);
  signal?.throwIfAborted();
  const outcome = await callTool(tool, args, {
    analyses,
    tables,
    sources,
    baseFolder: resolve(baseFolder),
    // Every file is allowed. Setting the check at all refuses standard input and pipes, which belong to the caller.
    mayRead: () => true,
    ...(signal && { signal }),
    ...(timeBudgetMs !== undefined && { deadlineMs: performance.now() + timeBudgetMs }),
    ...(onProgress && { onProgress }),
  });
  signal?.throwIfAborted();
  if (!outcome.ok) throw outcome.unexpected ?? new UserError(outcome.message);
  return outcome.answer.data;
}
