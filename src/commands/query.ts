import { UserError } from '../logs/user-error.ts';
import { queryLogsTool } from '../tools/query-logs.ts';
import { defineCommand } from './define-command.ts';
import { logPaths } from './log-paths.ts';
import { runTool } from './run-tool.ts';

/** Options that the tool has under the same name with underscores. */
const SAME_NAME = [
  'since',
  'until',
  'text',
  'template',
  'trace-id',
  'group-by',
  'bucket',
  'stats',
  'format',
  'limit',
  'cursor',
  'timezone',
  'date-order',
  'max-bytes',
];

export const command = defineCommand({
  name: 'query',
  summary: 'Filter, count or page through log records, or show the context of a line',
  usage: '--logs GLOB... [filters]',
  options: {
    logs: {
      type: 'string',
      multiple: true,
      value: 'GLOB',
      help: 'Files, folders, archives, globs or - (standard input); may be repeated',
    },
    nodes: { type: 'string', multiple: true, value: 'NAME,...', help: 'Only records from these nodes' },
    levels: {
      type: 'string',
      multiple: true,
      value: 'LEVEL,...',
      help: 'Only these levels: trace, debug, info, warn, error or fatal',
    },
    since: {
      type: 'string',
      value: 'TIME',
      help: 'Start time: ISO 8601, 1h, "10 minutes ago", yesterday, or 13:00 (on the date of the logs)',
    },
    until: { type: 'string', value: 'TIME', help: 'End time, inclusive; same formats as --since' },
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
    'max-bytes': {
      type: 'string',
      value: 'N',
      help: 'Size limit of the answer (default: 16000, maximum: 40000)',
    },
    json: { type: 'boolean', help: 'Print the answer as JSON' },
  },
  async run(input, terminal) {
    const args: Record<string, unknown> = { paths: logPaths(input) };
    for (const name of SAME_NAME) {
      const value = input.text(name);
      if (value !== undefined) args[name.replaceAll('-', '_')] = value;
    }
    for (const name of ['nodes', 'levels', 'fields']) {
      const values = input.list(name);
      if (values !== undefined) args[name] = values;
    }
    // These values may contain commas.
    for (const name of ['exclude', 'where']) {
      const values = input.all(name);
      if (values.length > 0) args[name] = values;
    }
    const around = input.text('around');
    if (around !== undefined) args.around = aroundOf(around, input.text('before'), input.text('after'));
    else if (input.flag('before') || input.flag('after'))
      terminal.err('dsdebug: --before and --after are ignored without --around FILE:LINE.\n');
    const answer = await runTool(queryLogsTool, args, input, terminal);
    return answer === undefined ? 2 : 0;
  },
});

function aroundOf(
  place: string,
  before: string | undefined,
  after: string | undefined,
): Record<string, unknown> {
  const colon = place.lastIndexOf(':');
  if (colon < 1 || !/^\s*\+?0*[1-9]\d*\s*$/.test(place.slice(colon + 1)))
    throw new UserError(`--around must be FILE:LINE, such as node1.log:120, but got "${place}".`);
  const around: Record<string, unknown> = { file: place.slice(0, colon), line: place.slice(colon + 1) };
  if (before !== undefined) around.before = before;
  if (after !== undefined) around.after = after;
  return around;
}
