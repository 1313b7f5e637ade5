/**
 * Implements the library's functions, which `api.ts` declares and loads on first use. Most check their options and
 * run the same tool as the MCP server does.
 */

import { resolve } from 'node:path';
import { z } from 'zod';
import type { KeptAnalysis } from '#analysis/diagnosis/memory/kept-analysis';
import { createAnalysisStore } from '#analysis/query/analysis-store';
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
import type { CallOptions, FetchOptions, Memory, OpenMemoryOptions } from './options.ts';
import type * as types from './types.ts';

const TOOLS = {
  analyzeLogs: analyzeLogsTool,
  queryLogs: queryLogsTool,
  querySql: querySqlTool,
  findDifferences: findDifferencesTool,
  reconstructTrace: reconstructTraceTool,
  analyzeMetrics: analyzeMetricsTool,
  matchFailurePattern: matchFailurePatternTool,
  checkHistory: checkHistoryTool,
  compareState: compareStateTool,
};

export type ToolName = keyof typeof TOOLS;

export function callNamed(name: ToolName, args: object, options?: CallOptions): Promise<object> {
  return invoke(
    TOOLS[name] as unknown as ToolSpec<z.ZodObject, z.ZodObject>,
    args as z.input<z.ZodObject>,
    options,
  );
}

export async function fetchTelemetry(
  args: types.FetchTelemetryArguments,
  options?: FetchOptions,
): Promise<types.FetchTelemetryAnswer> {
  const fetchOptions = callOptions.extend({ sources: z.array(z.string()).optional() });
  const { sources = [], ...others } = parseOptions(fetchOptions, options);
  return invoke(fetchTelemetryTool, args, others, { sources: parseSources(sources, process.env) });
}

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

const startOptions = z.strictObject({ out: z.string().min(1).optional() });

export async function startSystem(
  system: string | URL | types.SystemDescription,
  options?: types.StartOptions,
): Promise<types.RunningSystem> {
  const { startSystem: start } = await import('#experiments/start-system');
  return start(system, parseOptions(startOptions, options));
}

const openOptions = z.strictObject({ path: z.string().min(1).optional() });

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

/** Shared by all calls, so that an `analysis_id` works in later calls. */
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
