import type { AnalyzeRequest } from '../../../src/diagnosis/arguments.ts';
import { analyzeLogs } from '../../../src/old-diagnosis/analyze-logs.ts';
import type { AnalysisAnswer } from '../../../src/old-diagnosis/answer/answer-schema.ts';
import {
  fitPage,
  PAGE_BYTES,
  type PageOptions,
  renderPage,
} from '../../../src/old-diagnosis/answer/page/page.ts';
import { fitSize } from '../../../src/old-diagnosis/answer/size/fit-size.ts';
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

/** The page of `format: "text"` for logs given by file name. */
export async function pageFor(
  logs: Record<string, string>,
  options: Partial<AnalyzeRequest & PageOptions> = {},
): Promise<string> {
  const request = { ...DEFAULTS, maxBytes: PAGE_BYTES.concise, paths: ['.'], ...options };
  const { analysis } = await analyzeLogs(request, { baseFolder: temporaryFolder(logs) });
  return renderPage(fitPage(analysis, { ...request, call: {} }));
}
