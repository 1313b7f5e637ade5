import { UserError } from '../../common/user-error.ts';
import { queryLogsTool } from '../tools/query-logs.ts';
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
  name: 'query',
  summary: 'Filter, count or page through log records, or show the context of a line',
  usage: '--logs GLOB... [filters]',
  options: {
    logs: LOGS_OPTION,
    'analysis-id': {
      type: 'string',
      value: 'ID',
      help: 'In place of --logs: the files and node names of an earlier analysis',
    },
    nodes: { type: 'string', multiple: true, value: 'NAME,...', help: 'Only records from these nodes' },
    levels: {
      type: 'string',
      multiple: true,
      value: 'LEVEL,...',
      help: 'Only these levels: trace, debug, info, warn, error or fatal',
    },
    ...TIME_RANGE_OPTIONS,
    text: { type: 'string', value: 'TEXT', help: 'Only records that contain this text or match /regex/i' },
    template: {
      type: 'string',
      value: 'TEMPLATE',
      help: 'Only records that match this template; <*> is a wildcard',
    },
    'trace-id': { type: 'string', value: 'ID', help: 'Only records with this trace id' },
    exclude: {
      type: 'string',
      multiple: true,
      value: 'TEXT',
      help: 'Exclude records that match this text, /regex/i or template; may be repeated',
    },
    where: {
      type: 'string',
      multiple: true,
      value: 'CONDITION',
      help: "Field condition, such as 'status>=500', host=pg3 or 'took>1.5s'; may be repeated",
    },
    around: { type: 'string', value: 'FILE:LINE', help: 'Show the context of this line' },
    before: { type: 'string', value: 'N', help: 'With --around: lines before (default: 10)' },
    after: { type: 'string', value: 'N', help: 'With --around: lines after (default: 10)' },
    'group-by': {
      type: 'string',
      value: 'KEY',
      help: 'Count records by template, node, level, minute, time or field:NAME',
    },
    bucket: {
      type: 'string',
      value: 'DURATION',
      help: 'With --group-by time: bucket width, such as 5s (default: 1m)',
    },
    stats: { type: 'string', value: 'FIELD', help: 'Count, p50, p95, p99 and max of a numeric field' },
    fields: {
      type: 'string',
      multiple: true,
      value: 'NAME,...',
      help: 'Show only these fields of each record',
    },
    format: {
      type: 'string',
      value: 'FORMAT',
      help: 'records (default), or lines (compact, with repeats collapsed)',
    },
    limit: { type: 'string', value: 'N', help: 'Maximum number of records, lines or groups (default: 50)' },
    cursor: { type: 'string', value: 'CURSOR', help: 'Continue from a previous page' },
    timezone: TIMEZONE_OPTION,
    'date-order': DATE_ORDER_OPTION,
    'max-bytes': MAX_BYTES_OPTION,
    json: JSON_OPTION,
  },
  async run(input, terminal) {
    const args = forwardOptions(input, ['logs', 'around', 'before', 'after']);
    const hasPaths = input.all('logs').length > 0 || input.positionals.length > 0;
    if (hasPaths || args.analysis_id === undefined) args.paths = logPaths(input);
    const around = input.text('around');
    if (around !== undefined) args.around = parseAround(around, input.text('before'), input.text('after'));
    else if (input.flag('before') || input.flag('after'))
      terminal.err('dsdebug: --before and --after are ignored without --around FILE:LINE.\n');
    const answer = await runTool(queryLogsTool, args, input, terminal);
    return answer === undefined ? 2 : 0;
  },
});

function parseAround(
  position: string,
  before: string | undefined,
  after: string | undefined,
): Record<string, unknown> {
  const colon = position.lastIndexOf(':');
  if (colon < 1 || !/^\s*\+?0*[1-9]\d*\s*$/.test(position.slice(colon + 1)))
    throw new UserError(`--around must be FILE:LINE, such as node1.log:120, but got "${position}".`);
  const around: Record<string, unknown> = { file: position.slice(0, colon), line: position.slice(colon + 1) };
  if (before !== undefined) around.before = before;
  if (after !== undefined) around.after = after;
  return around;
}
