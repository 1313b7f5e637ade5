import { extname } from 'node:path';
import { renderEscaped } from '../../safety/markup.ts';
import { checkOutputPath, writeOutput } from '../../safety/output-file.ts';
import { sanitize } from '../../safety/safe-output.ts';
import type { AnalysisAnswer, RunContext } from '../types.ts';
import { renderHtml } from './html.ts';
import { renderMarkdown } from './markdown.ts';

/**
 * Resolves the path of a report.
 * @throws UserError if it may not be written.
 */
export async function checkReportPath(path: string, context: RunContext): Promise<string> {
  return checkOutputPath(path, {
    parameter: 'report_path',
    endings: ['.md', '.html'],
    baseFolder: context.baseFolder,
    ...(context.mayRead && { mayRead: context.mayRead }),
  });
}

/** Writes the report atomically to a path from {@link checkReportPath}. */
export async function writeReport(path: string, answer: AnalysisAnswer): Promise<void> {
  const safe = sanitize(answer);
  const isHtml = extname(path).toLowerCase() === '.html';
  const body = isHtml ? renderHtml(safe) : `${renderEscaped(safe, renderMarkdown)}\n`;
  await writeOutput(path, body, 'report_path');
}
