// Fetches and analyzes through the tools, as a host does.

import { createAnalysisStore } from '#analysis/query/analysis-store';
import type { AnalyzeLogsAnswer, FetchTelemetryAnswer, FetchTelemetryArguments } from '#app/library/types';
import { callTool } from '#app/tools/call-tool';
import type { ToolContext, ToolSpec } from '#app/tools/define-tool';
import { TOOLS } from '#app/tools/index';
import { parseSources } from '#sources/config';

/** A tool's answer. Rejects with its error message. */
export async function runTool<Answer>(name: string, args: object, context: Partial<ToolContext> = {}) {
  const tool = TOOLS.find((candidate) => candidate.name === name) as ToolSpec;
  const outcome = await callTool(tool, args, {
    analyses: createAnalysisStore(),
    baseFolder: '/',
    ...context,
  });
  if (!outcome.ok) throw outcome.unexpected ?? new Error(outcome.message);
  return outcome.answer.data as Answer;
}

/**
 * Fetches from a source such as `loki:http://127.0.0.1:3100#option=value`. Set credentials with `vi.stubEnv`.
 * `context.onProgress` is called after each page, which is the place to kill a server in mid-fetch.
 */
export function fetchFrom(source: string, args: FetchTelemetryArguments, context: Partial<ToolContext> = {}) {
  const sources = parseSources([`test=${source}`], {});
  return runTool<FetchTelemetryAnswer & { path: string }>(
    'fetch_telemetry',
    { source: 'test', ...args },
    { sources, ...context },
  );
}

export function analyze(path: string) {
  return runTool<AnalyzeLogsAnswer>('analyze_logs', { paths: [path] });
}

/** The pattern and culprits of the first finding. */
export async function firstFinding(path: string) {
  const [first] = (await analyze(path)).findings ?? [];
  return first && { pattern: first.pattern, culprits: first.culprits ?? [] };
}
