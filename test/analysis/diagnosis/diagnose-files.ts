import { createAnalysisStore } from '#analysis/query/analysis-store';
import { analyzeLogsTool } from '#app/tools/analyze-logs';
import { callTool } from '#app/tools/call-tool';
import { temporaryFolder } from '../../formats/files/temporary-folder.ts';

const START_MS = Date.parse('2026-11-03T08:00:00Z');

/** The ISO time some seconds after 08:00:00. */
export const timeAt = (seconds: number) => new Date(START_MS + seconds * 1000).toISOString();

/** A log with what `linesAt` returns for each second: nothing, a line, or several. Each gets its time in front. */
export function logOf(seconds: number, linesAt: (second: number) => string | false | (string | false)[]) {
  return Array.from({ length: seconds }, (_, second) =>
    [linesAt(second)].flat().flatMap((line) => (line ? `${timeAt(second)} ${line}\n` : [])),
  )
    .flat()
    .join('');
}

/** Calls `analyze_logs` on some files. Returns its fields, its page, and the context for further calls. */
export async function diagnoseFiles(
  files: Record<string, string | Uint8Array>,
  args: object = {},
  extra: object = {},
) {
  const context = {
    baseFolder: temporaryFolder(files),
    analyses: createAnalysisStore<never>(),
    ...extra,
  };
  const outcome = await callTool(
    analyzeLogsTool,
    { ...(!('text' in args) && { paths: ['.'] }), ...args },
    context,
  );
  if (!outcome.ok) throw outcome.unexpected ?? new Error(outcome.message);
  return { ...outcome.answer.data, page: outcome.answer.text, context };
}
