import { UserError } from '../../common/user-error.ts';
import { analyzeMetricsOutput, analyzeMetricsTool } from '../tools/analyze-metrics.ts';
import { defineCommand } from './define-command.ts';
import { forwardOptions, JSON_OPTION, MAX_BYTES_OPTION, TIMEZONE_OPTION } from './options.ts';
import { runTool } from './run-tool.ts';

export const command = defineCommand({
  name: 'metrics',
  summary: 'Find what changed in metrics, check thresholds, and fit how cost grows with size',
  usage: 'FILE... [options]',
  operands: { paths: 'FILE' },
  options: {
    since: {
      type: 'string',
      value: 'TIME',
      help: 'When the trouble began (ISO 8601, or 1h); earlier data is the baseline',
    },
    until: { type: 'string', value: 'TIME', help: 'End of the time in question, inclusive' },
    baseline: {
      type: 'string',
      multiple: true,
      value: 'GLOB',
      help: 'Metrics from a healthy period to compare with',
    },
    series: {
      type: 'string',
      multiple: true,
      value: 'GLOB',
      help: 'Analyze only these series; may be repeated',
    },
    threshold: {
      type: 'string',
      multiple: true,
      value: 'RULE',
      help: "A rule such as 'p99(latency_ms)<250'; may be repeated",
    },
    'fail-on-breach': { type: 'boolean', help: 'Exit with status 1 unless every threshold holds' },
    'scale-by': {
      type: 'string',
      value: 'NAME',
      help: 'The series, column or label with the size of the system: fits O(1) to O(n^3)',
    },
    timezone: TIMEZONE_OPTION,
    output: {
      type: 'string',
      value: 'FILE',
      help: 'Write a report to an .md file, or with charts to an .html file',
    },
    limit: { type: 'string', value: 'N', help: 'Maximum number of rows in each list (default: 15)' },
    'max-bytes': MAX_BYTES_OPTION,
    json: JSON_OPTION,
  },
  async run(input, terminal) {
    if (input.positionals.length === 0)
      throw new UserError('no metrics given. Usage: dsdebug metrics FILE...');
    const isGate = input.flag('fail-on-breach');
    if (isGate && !input.flag('threshold'))
      throw new UserError("--fail-on-breach needs a rule to check: add --threshold 'p99(latency_ms)<250'");
    const args = {
      paths: [...input.positionals],
      ...forwardOptions(input, ['series', 'threshold', 'fail-on-breach']),
      // A comma within braces separates labels, not names.
      ...(input.flag('series') && {
        series: input.all('series').flatMap((name) => (name.includes('{') ? name : name.split(','))),
      }),
      ...(input.flag('threshold') && { thresholds: input.all('threshold') }),
    };
    const answer = await runTool(analyzeMetricsTool, args, input, terminal);
    if (answer === undefined) return 2;
    if (!isGate) return 0;
    // Rules that fail come first, so one is listed however short the answer is.
    const { thresholds = [] } = analyzeMetricsOutput.pick({ thresholds: true }).parse(answer.data);
    return thresholds[0]?.holds === true ? 0 : 1;
  },
});
