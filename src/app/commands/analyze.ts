import { createAnalysisStore } from '../../analyses/analysis-store.ts';
import { SEVERITIES } from '../../catalog/patterns/categories.ts';
import { unknownValue } from '../../common/nearest-name.ts';
import { UserError } from '../../common/user-error.ts';
import type { KeptAnalysis } from '../../old-diagnosis/answer/analysis-store.ts';
import { analyzeLogsTool } from '../tools/analyze-logs.ts';
import { nextAnalyzeLogsTool, USES_NEXT } from '../tools/analyze-logs-next.ts';
import { defineCommand } from './define-command.ts';
import { runTool } from './run-tool.ts';
import { JSON_OPTION, logPaths, toolOptions } from './tool-options.ts';

export const command = defineCommand({
  name: 'analyze',
  summary: 'Find what failed first, on which node and when, with evidence from the logs',
  usage: '--logs GLOB... [options]',
  options: {
    ...toolOptions(analyzeLogsTool, { except: ['text'] }),
    'fail-on': {
      type: 'string',
      value: 'SEVERITY',
      help: 'Exit with status 1 if a finding is at least this severe: critical, high, medium, low or info, the result is partial or a recorded command failed. With --before, if it is new or the fault is not gone',
    },
    json: JSON_OPTION,
  },
  async run(input, terminal) {
    const failOn = severityRank(input.text('fail-on'));
    if (USES_NEXT) {
      const next = await runTool(nextAnalyzeLogsTool, { paths: logPaths(input) }, input, terminal);
      const { isAllClear } = await import('../../diagnosis/answer/verdict.ts');
      return next === undefined ? 2 : Number(failOn >= 0 && !isAllClear(next.verdict));
    }
    const analyses = createAnalysisStore<KeptAnalysis>();
    const answer = await runTool(analyzeLogsTool, { paths: logPaths(input) }, input, terminal, { analyses });
    if (answer === undefined) return 2;
    // The status does not depend on which findings fit into the answer.
    const { analysis } = analyses.get(answer.analysis_id) ?? {};
    const { findings = [], verification, novel, unread, hasFailedCommand } = analysis ?? {};
    if (failOn >= 0 && (unread !== undefined || hasFailedCommand)) return 1;
    if (failOn >= 0 && verification && verification.outcome !== 'gone') return 1;
    const severities = novel ?? findings.map(({ severity }) => severity);
    return severities.some((severity) => SEVERITIES.indexOf(severity) <= failOn) ? 1 : 0;
  },
});

/** The index in `SEVERITIES`, or -1 without a name, which no finding reaches. */
function severityRank(name: string | undefined): number {
  if (name === undefined) return -1;
  const rank = SEVERITIES.map(String).indexOf(name.toLowerCase());
  if (rank < 0) throw new UserError(unknownValue('--fail-on', name, SEVERITIES));
  return rank;
}
