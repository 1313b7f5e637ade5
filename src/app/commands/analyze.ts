import { z } from 'zod';
import { unknownValue } from '../../common/nearest-name.ts';
import { UserError } from '../../common/user-error.ts';
import { SEVERITIES } from '../../diagnosis/types.ts';
import { analyzeLogsTool } from '../tools/analyze-logs.ts';
import { defineCommand } from './define-command.ts';
import {
  DATE_ORDER_OPTION,
  forwardOptions,
  JSON_OPTION,
  LOGS_OPTION,
  logPaths,
  MAX_BYTES_OPTION,
  TIME_RANGE_OPTIONS,
  TIMEZONE_OPTION,
} from './options.ts';
import { runTool } from './run-tool.ts';

export const command = defineCommand({
  name: 'analyze',
  summary: 'Find what failed first, on which node and when, with evidence from the logs',
  usage: '--logs GLOB... [options]',
  options: {
    logs: LOGS_OPTION,
    check: {
      type: 'string',
      multiple: true,
      value: 'AREA,...',
      help: 'consensus, message-ordering, state-sync, network-partition, performance, liveness, node or all (default)',
    },
    ...TIME_RANGE_OPTIONS,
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
    timezone: TIMEZONE_OPTION,
    'date-order': DATE_ORDER_OPTION,
    'max-findings': { type: 'string', value: 'N', help: 'Maximum number of findings (default: 10)' },
    detail: { type: 'string', value: 'LEVEL', help: 'concise (default) or full' },
    'max-bytes': MAX_BYTES_OPTION,
    report: { type: 'string', value: 'FILE', help: 'Also write a report to a .md or .html file' },
    json: JSON_OPTION,
    'fail-on': {
      type: 'string',
      value: 'SEVERITY',
      help: 'Exit with status 1 if a finding is at least this severe: critical, high, medium, low or info',
    },
  },
  async run(input, terminal) {
    const failOn = severityRank(input.text('fail-on'));
    const args = { paths: logPaths(input), ...forwardOptions(input, ['logs', 'fail-on']) };
    const answer = await runTool(analyzeLogsTool, args, input, terminal);
    if (answer === undefined) return 2;
    const { findings } = FINDINGS.parse(answer.data);
    return findings.some(({ severity }) => SEVERITIES.indexOf(severity) <= failOn) ? 1 : 0;
  },
});

const FINDINGS = z.object({ findings: z.array(z.object({ severity: z.enum(SEVERITIES) })).default([]) });

/** The index in `SEVERITIES`, or -1 without a name, which no finding reaches. */
function severityRank(name: string | undefined): number {
  if (name === undefined) return -1;
  const rank = SEVERITIES.map(String).indexOf(name.toLowerCase());
  if (rank < 0) throw new UserError(unknownValue('--fail-on', name, SEVERITIES));
  return rank;
}
