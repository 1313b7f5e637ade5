import { UserError } from '../../common/user-error.ts';
import { analyzeMetricsTool } from '../tools/analyze-metrics.ts';
import { defineCommand } from './define-command.ts';
import { runTool } from './run-tool.ts';
import { JSON_OPTION, type RawArguments, toolOptions } from './tool-options.ts';

export const command = defineCommand({
  name: 'metrics',
  summary: 'Find what changed in metrics, check thresholds, and fit how cost grows with size',
  usage: 'FILE... [options]',
  operands: { paths: 'FILE' },
  options: {
    ...toolOptions(analyzeMetricsTool, { except: ['paths'] }),
    'fail-on-breach': { type: 'boolean', help: 'Exit with status 1 unless every threshold holds' },
    json: JSON_OPTION,
  },
  async run(input, terminal) {
    if (input.positionals.length === 0)
      throw new UserError('no metrics given. Usage: dsdebug metrics FILE...');
    const isGate = input.flag('fail-on-breach');
    if (isGate && !input.flag('threshold'))
      throw new UserError("--fail-on-breach needs a rule to check: add --threshold 'p99(latency_ms)<250'");
    const args: RawArguments<typeof analyzeMetricsTool.input> = { paths: input.positionals };
    // A comma within braces separates labels, not names.
    if (input.flag('series'))
      args.series = input.all('series').flatMap((name) => (name.includes('{') ? name : name.split(',')));
    const answer = await runTool(analyzeMetricsTool, args, input, terminal);
    if (answer === undefined) return 2;
    if (isGate && answer.verdict.startsWith('Partial result')) return 1;
    // Rules that fail come first, so one is listed however short the answer is.
    return !isGate || answer.thresholds?.[0]?.holds === true ? 0 : 1;
  },
});
