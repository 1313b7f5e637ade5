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
  summary: 'Find, count or page through log records; see the lines around one line',
  usage: '--logs GLOB... [filters]',
  options: {
    logs: {
      type: 'string',
      multiple: true,
      value: 'GLOB',
      help: 'Files, folders, archives, globs or - (standard input); may be repeated',
    },
    nodes: { type: 'string', multiple: true, value: 'NAME,...', help: 'Only records of these nodes' },
    levels: {
      type: 'string',
      multiple: true,
      value: 'LEVEL,...',
      help: 'Only trace, debug, info, warn, error or fatal',
    },
    since: {
      type: 'string',
      value: 'TIME',
      help: 'From this time on: ISO 8601, 1h, "10 minutes ago", yesterday, or 13:00 on the day of the logs',
    },
    until: { type: 'string', value: 'TIME', help: 'Up to this time' },
    text: { type: 'string', value: 'TEXT', help: 'Holds this text, or matches /regex/i' },
    template: { type: 'string', value: 'TEMPLATE', help: 'Is of this template, with <*> for what varies' },
    'trace-id': { type: 'string', value: 'ID', help: 'Belongs to this trace' },
    exclude: {
      type: 'string',
      multiple: true,
      value: 'TEXT',
      help: 'Leave out this text, /regex/i or template; may be repeated',
    },
    where: {
      type: 'string',
      multiple: true,
      value: 'CONDITION',
      help: "Such as 'status>=500', host=pg3 or 'took>1.5s'; may be repeated",
    },
    around: { type: 'string', value: 'FILE:LINE', help: 'The lines around one line' },
    before: { type: 'string', value: 'N', help: 'With --around: lines before (10)' },
    after: { type: 'string', value: 'N', help: 'With --around: lines after (10)' },
    'group-by': {
      type: 'string',
      value: 'WHAT',
      help: 'Counts by template, node, level, minute, time or field:NAME',
    },
    bucket: {
      type: 'string',
      value: 'DURATION',
      help: 'With --group-by time: width of a group, such as 5s (1m)',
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
      help: 'records (default), or lines: short, with repeats folded',
    },
    limit: { type: 'string', value: 'N', help: 'Most records, lines or groups (50)' },
    cursor: { type: 'string', value: 'CURSOR', help: 'Go on where an answer ended' },
    timezone: { type: 'string', value: 'ZONE', help: 'Zone of logs that name none (UTC)' },
    'date-order': {
      type: 'string',
      value: 'ORDER',
      help: 'Of dates like 03/11/26: day-first, month-first or year-first (inferred)',
    },
    'max-bytes': { type: 'string', value: 'N', help: 'Size of the answer (16000, at most 40000)' },
    json: { type: 'boolean', help: 'Print the structured answer' },
  },
  async run(input, terminal) {
    const args: Record<string, unknown> = { paths: logPaths(input, 'query') };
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
    const answer = await runTool(queryLogsTool, args, terminal, input.flag('json'));
    return answer === undefined ? 2 : 0;
  },
});

function aroundOf(
  place: string,
  before: string | undefined,
  after: string | undefined,
): Record<string, unknown> {
  const colon = place.lastIndexOf(':');
  const around: Record<string, unknown> = { file: place.slice(0, colon), line: place.slice(colon + 1) };
  if (before !== undefined) around.before = before;
  if (after !== undefined) around.after = after;
  return around;
}
