/**
 * The public functions of the library. Their implementation is loaded at the first call, so that importing the
 * library costs a test little time.
 */

import type { z } from 'zod';
import type { analyzeLogsPageOutput } from '#analysis/diagnosis/answer-schema';
import type { reconstructTracePageOutput } from '#analysis/traces/answer-schema';
import type { ToolName } from './calls.ts';
import type { CallOptions, FetchOptions, Memory, OpenMemoryOptions } from './options.ts';
import type * as types from './types.ts';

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
  return toFunction<object, object>('analyzeLogs')(args, options);
}

/** Filters, counts or pages through the records of an analysis or of log files. */
export const queryLogs: ToolFunction<types.QueryLogsArguments, types.QueryLogsAnswer> =
  toFunction('queryLogs');

/** Runs one read-only SQL query over the tables `logs`, `spans` and `metrics`, or describes them. */
export const querySql: ToolFunction<types.QuerySqlArguments, types.QuerySqlAnswer> = toFunction('querySql');

/** Finds what distinguishes failing runs, a bad period or bad requests from good ones. */
export const findDifferences: ToolFunction<types.FindDifferencesArguments, types.FindDifferencesAnswer> =
  toFunction('findDifferences');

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
  return toFunction<object, object>('reconstructTrace')(args, options);
}

/** Finds what changed in metrics, checks thresholds, and fits how cost grows with size. */
export const analyzeMetrics: ToolFunction<types.AnalyzeMetricsArguments, types.AnalyzeMetricsAnswer> =
  toFunction('analyzeMetrics');

/** Ranks the known failure patterns that match symptoms, log lines or an analysis. */
export const matchFailurePattern: ToolFunction<
  types.MatchFailurePatternArguments,
  types.MatchFailurePatternAnswer
> = toFunction('matchFailurePattern');

/** Checks a history of client operations against a consistency model. */
export const checkHistory: ToolFunction<types.CheckHistoryArguments, types.CheckHistoryAnswer> =
  toFunction('checkHistory');

/** Compares state snapshots of several nodes: who agrees, what differs, and whether it is lag or divergence. */
export const compareState: ToolFunction<types.CompareStateArguments, types.CompareStateAnswer> =
  toFunction('compareState');

/** Downloads a time window from a source into a folder that the other functions take in `paths`. */
export async function fetchTelemetry(
  args: types.FetchTelemetryArguments,
  options?: FetchOptions,
): Promise<types.FetchTelemetryAnswer> {
  return (await load()).fetchTelemetry(args, options);
}

/** Runs a system's command under some faults, or searches for them. `system` is a system file, or a name in `DSDEBUG_SYSTEMS`. */
export async function runExperiment(
  args: types.RunExperimentArguments,
  options?: CallOptions,
): Promise<types.RunExperimentAnswer> {
  return (await load()).runExperiment(args, options);
}

/** Finds the smallest fault that makes a system's passing command fail, as `dsdebug provoke` does. */
export function provoke(
  args: types.ProvokeArguments,
  options?: CallOptions,
): Promise<types.RunExperimentAnswer> {
  return runExperiment({ ...args, search: true }, options);
}

/** Starts the services of a system file, or of an object with its keys, so that a test can inject faults. */
export async function startSystem(
  system: string | URL | types.SystemDescription,
  options?: types.StartOptions,
): Promise<types.RunningSystem> {
  return (await load()).startSystem(system, options);
}

/** Opens a debugging memory. The first write creates the file and its folder; until then the memory is empty. */
export async function openMemory(options?: OpenMemoryOptions): Promise<Memory> {
  return (await load()).openMemory(options);
}

function load(): Promise<typeof import('./calls.ts')> {
  return import('./calls.ts');
}

function toFunction<Arguments extends object, Answer>(name: ToolName): ToolFunction<Arguments, Answer> {
  return async (args, options) => (await load()).callNamed(name, args, options) as Answer;
}
