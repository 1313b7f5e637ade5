/** `dsdebug analyze`: runs the tool `analyze_logs`. With `--fail-on`, the exit status lets CI act on the result. */

import type { KeptAnalysis } from '#analysis/diagnosis/memory/kept-analysis';
import { createAnalysisStore } from '#analysis/query/analysis-store';
import { SEVERITIES } from '#catalog/patterns/categories';
import { unknownValue } from '#common/nearest-name';
import { UserError } from '#common/user-error';
import { analyzeLogsTool } from '../tools/analyze-logs.ts';
import type { CommandSpec } from './define-command.ts';
import { runTool } from './run-tool.ts';
import { JSON_OPTION, logPaths, readArguments, toolOptions } from './tool-command.ts';

export const command: CommandSpec = {
  name: 'analyze',
  summary: 'Find what failed first, on which node and when, with evidence from the logs',
  usage: '--logs GLOB... [options]',
  operands: '[GLOB...]',
  options: {
    ...toolOptions(analyzeLogsTool, ['text']),
    'fail-on': {
      type: 'string',
      value: 'SEVERITY',
      help: 'Exit with status 1 if a finding is at least this severe: critical, high, medium, low or info, the result is partial or empty, or a recorded command failed. With --before, if it is new, or the outcome is neither "gone" nor "not seen again"',
    },
    json: JSON_OPTION,
  },
  async run(input, terminal) {
    const failOn = severityRank(input.text('fail-on'));
    const analyses = createAnalysisStore<KeptAnalysis>();
    // The fields are built only if they are printed.
    const args = {
      ...(!input.flag('json') && { format: 'text' }),
      ...readArguments(analyzeLogsTool, input),
      paths: logPaths(input),
    };
    const answer = await runTool(analyzeLogsTool, args, input, terminal, { analyses });
    if (answer === undefined) return 2;
    if (failOn < 0) return 0;
    // The answer may list only some of the findings.
    const analysis = analyses.get(answer.analysis_id ?? '');
    if (analysis === undefined) throw new Error('the analysis was not kept');
    const { severity, gaps, hasFailedCommand, isEmpty, isProblemAbsent } = analysis;
    const isSevere = severity !== undefined && SEVERITIES.indexOf(severity) <= failOn;
    const isUnfixed = input.all('before').length > 0 && !isProblemAbsent;
    return Number(isSevere || isUnfixed || hasFailedCommand || isEmpty || gaps.length > 0);
  },
};

/** The index in `SEVERITIES`, or -1 without a name, which no finding reaches. */
function severityRank(name: string | undefined): number {
  if (name === undefined) return -1;
  const rank = SEVERITIES.map(String).indexOf(name.toLowerCase());
  if (rank < 0) throw new UserError(unknownValue('--fail-on', name, SEVERITIES));
  return rank;
}
