import { analyzeLogs } from '../../../src/diagnosis/analyze-logs.ts';
import type { AnalysisAnswer } from '../../../src/diagnosis/answer/answer-schema.ts';
import { fitSize } from '../../../src/diagnosis/answer/size/fit-size.ts';
import type { AnalyzeRequest } from '../../../src/diagnosis/arguments.ts';
import { temporaryFolder } from '../../input/files/temporary-folder.ts';

const DEFAULTS = { max_findings: 10, detail: 'concise', maxBytes: 16_000 } as const;

/** The default answer of `analyze_logs` for the logs under a folder. */
export async function answerIn(
  baseFolder: string,
  options: Partial<AnalyzeRequest> = {},
): Promise<AnalysisAnswer> {
  const request = { ...DEFAULTS, paths: ['.'], ...options };
  const { analysis } = await analyzeLogs(request, { baseFolder });
  return fitSize(analysis, { ...request, call: {} });
}

/** The same for logs given by file name. */
export function answerFor(
  logs: Record<string, string | Uint8Array>,
  options: Partial<AnalyzeRequest> = {},
): Promise<AnalysisAnswer> {
  return answerIn(temporaryFolder(logs), options);
}
