import { resolve } from 'node:path';
import { z } from 'zod';
import type { analyzeLogsPageOutput } from '#analysis/diagnosis/answer-schema';
import type { KeptAnalysis } from '#analysis/diagnosis/memory/kept-analysis';
import { createAnalysisStore } from '#analysis/query/analysis-store';
import type { reconstructTracePageOutput } from '#analysis/traces/answer-schema';
import { UserError } from '#common/user-error';
import { storeLocation } from '#memory/store/location';
import { parseSources } from '#sources/config';
import { KeptTables } from '#telemetry/kept-tables';
import type { TableLoad } from '#telemetry/with-table';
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
import { runExperimentTool } from '../tools/run-experiment.ts';
import type * as types from './types.ts';

/** Options of one call. */
interface CallOptions {
  /** The folder that relative paths are resolved against. Default: the working directory. */
  baseFolder?: string | undefined;
  /** Cancels the call, which then rejects with the signal's reason. */
  signal?: AbortSignal | undefined;
  /** After this time the call stops reading and resolves with a partial answer that says so. Default: no limit. */
  timeBudgetMs?: number | undefined;
  /** Called while files are read, with bytes. An experiment gives its seconds, a total of 0, and a message. */
  onProgress?: ((done: number, total: number, message?: string) => void) | undefined;
}

/** The options of `fetchTelemetry`. */
interface FetchOptions extends CallOptions {
  /** Definitions such as `prod=loki:http://localhost:3100`, in addition to those in `DSDEBUG_SOURCES`. */
  sources?: string[] | undefined;
}

interface OpenMemoryOptions {
  /** The SQLite file. Default: `DSDEBUG_DB`, else `memory.db` in the user's data folder. */
  path?: string | undefined;
}

/** A debugging memory. Each method runs the `memory_*` tool of the same name. */
interface Memory {
  /** The absolute path of the file. */
  readonly path: string;
  create(args: types.MemoryCreateArguments): Promise<types.MemoryCreateAnswer>;
  search(args?: types.MemorySearchArguments): Promise<types.MemorySearchAnswer>;
  get(args: types.MemoryGetArguments): Promise<types.MemoryGetAnswer>;
  update(args: types.MemoryUpdateArguments): Promise<types.MemoryUpdateAnswer>;
  delete(args: types.MemoryDeleteArguments): Promise<types.MemoryDeleteAnswer>;
  stats(args?: types.MemoryStatsArguments): Promise<types.MemoryStatsAnswer>;
  /** Waits for calls in progress and closes the file. Later calls reject. */
  close(): Promise<void>;
}

type ToolFunction<Arguments, Answer> = (args: Arguments, options?: CallOptions) => Promise<Answer>;
type PageRequest = Omit<types.AnalyzeLogsArguments, 'format'> & { format: 'text' };

/** Diagnoses a system from its logs, as one page of text. */
export function analyzeLogs(
  args: PageRequest,
  options?: CallOptions,
): Promise<z.input<typeof analyzeLogsPageOutput>>;
/** Diagnoses a system from its logs: suspects, ranked findings with evidence, what changed, and a timeline. */
export function analyzeLogs(
  args: types.AnalyzeLogsArguments,
  options?: CallOptions,
): Promise<types.AnalyzeLogsAnswer>;
export function analyzeLogs(
  args: types.AnalyzeLogsArguments | PageRequest,
  options?: CallOptions,
): Promise<object> {
  return invoke(analyzeLogsTool, args, options);
}

/** Filters, counts or pages through the records of an analysis or of log files. */
export const queryLogs: ToolFunction<types.QueryLogsArguments, types.QueryLogsAnswer> =
  toFunction(queryLogsTool);

/** Runs one read-only SQL query over the tables `logs`, `spans` and `metrics`, or describes them. */
export const querySql: ToolFunction<types.QuerySqlArguments, types.QuerySqlAnswer> = toFunction(querySqlTool);

/** Finds what distinguishes failing runs, a bad period or bad requests from good ones. */
export const findDifferences: ToolFunction<types.FindDifferencesArguments, types.FindDifferencesAnswer> =
  toFunction(findDifferencesTool);

type TracePageRequest = Omit<types.ReconstructTraceArguments, 'format'> & { format: 'text' };

/** Shows one trace, or an overview of many, as one page of text. */
export function reconstructTrace(
  args: TracePageRequest,
  options?: CallOptions,
): Promise<z.input<typeof reconstructTracePageOutput>>;
/** Reconstructs one trace, or ranks many traces and the services most likely at fault. */
export function reconstructTrace(
  args: types.ReconstructTraceArguments,
  options?: CallOptions,
): Promise<types.ReconstructTraceAnswer>;
export function reconstructTrace(
  args: types.ReconstructTraceArguments | TracePageRequest,
  options?: CallOptions,
): Promise<object> {
  return invoke(reconstructTraceTool, args, options);
}

/** Finds what changed in metrics, checks thresholds, and fits how cost grows with size. */
export const analyzeMetrics: ToolFunction<types.AnalyzeMetricsArguments, types.AnalyzeMetricsAnswer> =
  toFunction(analyzeMetricsTool);

/** Ranks the known failure patterns that match symptoms, log lines or an analysis. */
export const matchFailurePattern: ToolFunction<
  types.MatchFailurePatternArguments,
  types.MatchFailurePatternAnswer
> = toFunction(matchFailurePatternTool);

/** Checks a history of client operations against a consistency model. */
export const checkHistory: ToolFunction<types.CheckHistoryArguments, types.CheckHistoryAnswer> =
  toFunction(checkHistoryTool);

/** Compares state snapshots of several nodes: who agrees, what differs, and whether it is lag or divergence. */
export const compareState: ToolFunction<types.CompareStateArguments, types.CompareStateAnswer> =
  toFunction(compareStateTool);

/** Downloads a time window from a source into a folder that the other functions take in `paths`. */
export async function fetchTelemetry(
  args: types.FetchTelemetryArguments,
  options?: FetchOptions,
): Promise<types.FetchTelemetryAnswer> {
  const fetchOptions = callOptions.extend({ sources: z.array(z.string()).optional() });
  const { sources = [], ...others } = parseOptions(fetchOptions, options);
  return invoke(fetchTelemetryTool, args, others, { sources: parseSources(sources, process.env) });
}

/** Runs a system's command under some faults, or searches for them. `system` is a system file, or a name in `DSDEBUG_SYSTEMS`. */
export async function runExperiment(
  args: types.RunExperimentArguments,
  options?: CallOptions,
): Promise<types.RunExperimentAnswer> {
  const { readNamedSystem, readNamedSystems } = await import('#experiments/tool/named-systems');
  const systems = await readNamedSystems(process.env.DSDEBUG_SYSTEMS ?? '');
  const system = args?.system;
  if (typeof system !== 'string' || systems.some(({ name }) => name === system))
    return invoke(runExperimentTool, args, options, { systems });
  const file = resolve(parseOptions(callOptions, options).baseFolder ?? '.', system);
  return invoke(runExperimentTool, args, options, { systems: [await readNamedSystem(system, file)] });
}

/** Finds the smallest fault that makes a system's passing command fail, as `dsdebug provoke` does. */
export function provoke(
  args: types.ProvokeArguments,
  options?: CallOptions,
): Promise<types.RunExperimentAnswer> {
  return runExperiment({ ...args, search: true }, options);
}

const startOptions = z.strictObject({ out: z.string().min(1).optional() });

/** Starts the services of a system file, or of an object with its keys, so that a test can inject faults. */
export async function startSystem(
  system: string | URL | types.SystemDescription,
  options?: types.StartOptions,
): Promise<types.RunningSystem> {
  const { startSystem: start } = await import('#experiments/start-system');
  return start(system, parseOptions(startOptions, options));
}

const openOptions = z.strictObject({ path: z.string().min(1).optional() });

/** Opens a debugging memory. The first write creates the file and its folder; until then the memory is empty. */
export async function openMemory(options?: OpenMemoryOptions): Promise<Memory> {
  const { path } = parseOptions(openOptions, options);
  const location = path === undefined ? storeLocation() : { path: resolve(path), isDefault: false };
  const { closeMemory, withMemoryAt } = await import('#memory/connection');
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

function toFunction<Input extends z.ZodObject, Output extends z.ZodObject>(
  tool: ToolSpec<Input, Output>,
): ToolFunction<z.input<Input>, z.input<Output>> {
  return (args, options) => invoke(tool, args, options);
}

/**
 * Runs a tool and returns its sanitized, structured answer. Rejects with a `UserError` for bad input, with the signal's
 * reason when canceled, and with the original error for anything else.
 */
async function invoke<Input extends z.ZodObject, Output extends z.ZodObject>(
  tool: ToolSpec<Input, Output>,
  args: z.input<Input> | undefined,
  options?: CallOptions,
  configured: Pick<ToolContext, 'sources' | 'systems'> = {},
): Promise<z.input<Output>> {
  const { baseFolder = '.', signal, timeBudgetMs, onProgress } = parseOptions(callOptions, options);
  signal?.throwIfAborted();
  const outcome = await callTool(tool, args, {
    analyses,
    tables,
    ...configured,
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
