import { z } from 'zod';
import { SEVERITIES } from '../analysis/finding.ts';
import { unknownValue } from '../logs/nearest-name.ts';
import { UserError } from '../logs/user-error.ts';
import { analyzeLogsTool } from '../tools/analyze-logs.ts';
import { type CommandInput, defineCommand } from './define-command.ts';
import { logPaths } from './log-paths.ts';
import { runTool } from './run-tool.ts';

export const command = defineCommand({
  name: 'analyze',
  summary: 'Find what failed first, on which node and when, with evidence from the logs',
  usage: '--logs GLOB... [options]',
  options: {
    logs: {
      type: 'string',
      multiple: true,
      value: 'GLOB',
      help: 'Files, folders, archives, globs or - (standard input); may be repeated',
    },
    check: {
      type: 'string',
      multiple: true,
      value: 'AREA,...',
      help: 'consensus, message-ordering, state-sync, network-partition, performance, liveness, node or all (default)',
    },
    since: {
      type: 'string',
      value: 'TIME',
      help: 'Start time: ISO 8601, 1h, "10 minutes ago", yesterday, or 13:00 (on the date of the logs)',
    },
    until: { type: 'string', value: 'TIME', help: 'End time, inclusive; same formats as --since' },
    nodes: {
      type: 'string',
      multiple: true,
      value: 'NAME,...',
      help: 'Only findings that involve these nodes',
    },
    baseline: {
      type: 'string',
      multiple: true,
      value: 'GLOB',
      help: 'Logs of a healthy run to compare with',
    },
    timezone: {
      type: 'string',
      value: 'ZONE',
      help: 'Time zone of timestamps that have none (default: UTC)',
    },
    'date-order': {
      type: 'string',
      value: 'ORDER',
      help: 'How to read dates like 03/11/26: day-first, month-first or year-first (default: inferred)',
    },
    'max-findings': { type: 'string', value: 'N', help: 'Maximum number of findings (default: 10)' },
    detail: { type: 'string', value: 'LEVEL', help: 'concise (default) or full' },
    'max-bytes': {
      type: 'string',
      value: 'N',
      help: 'Size limit of the answer (default: 16000, maximum: 40000)',
    },
    report: { type: 'string', value: 'FILE', help: 'Also write a report to a .md or .html file' },
    json: { type: 'boolean', help: 'Print the answer as JSON' },
    'fail-on': {
      type: 'string',
      value: 'SEVERITY',
      help: 'Exit with status 1 if a finding is at least this severe: critical, high, medium, low or info',
    },
  },
  async run(input, terminal) {
    const failOn = severityRank(input.text('fail-on'));
    const answer = await runTool(analyzeLogsTool, toolArguments(input), input, terminal);
    if (answer === undefined) return 2;
    const { findings } = FINDINGS.parse(answer.data);
    return findings.some(({ severity }) => SEVERITIES.indexOf(severity) <= failOn) ? 1 : 0;
  },
});

const FINDINGS = z.object({ findings: z.array(z.object({ severity: z.enum(SEVERITIES) })).default([]) });

function toolArguments(input: CommandInput): Record<string, unknown> {
  return {
    paths: logPaths(input),
    check: input.list('check') ?? null,
    since: input.text('since') ?? null,
    until: input.text('until') ?? null,
    nodes: input.list('nodes') ?? null,
    baseline_paths: input.all('baseline').length > 0 ? input.all('baseline') : null,
    timezone: input.text('timezone') ?? null,
    date_order: input.text('date-order') ?? null,
    max_findings: input.text('max-findings') ?? null,
    detail: input.text('detail') ?? null,
    max_bytes: input.text('max-bytes') ?? null,
    report_path: input.text('report') ?? null,
  };
}

/** -1 where no severity was given: no finding is that severe. */
function severityRank(name: string | undefined): number {
  if (name === undefined) return -1;
  const rank = SEVERITIES.map(String).indexOf(name.toLowerCase());
  if (rank < 0) throw new UserError(unknownValue('--fail-on', name, SEVERITIES));
  return rank;
}
