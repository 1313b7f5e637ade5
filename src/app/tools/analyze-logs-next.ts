import { diagnosisOutput } from '../../diagnosis/answer/answer-schema.ts';
import { analyzeLogsTool, inputPaths } from './analyze-logs.ts';
import { defineTool, toolResult } from './define-tool.ts';

/** Whether `analyze_logs` uses `src/diagnosis`, which does not name findings yet. */
export const USES_NEXT = process.env.DSDEBUG_NEXT === '1';

export const nextAnalyzeLogsTool = defineTool({
  ...analyzeLogsTool,
  output: diagnosisOutput,
  async handler(args, context) {
    const { diagnose } = await import('../../diagnosis/diagnose.ts');
    const { renderPage } = await import('../../diagnosis/answer/page.ts');
    const { answer, page } = await diagnose(await inputPaths(args), args, context);
    return toolResult(answer, (_, style) => renderPage(page, style));
  },
});
