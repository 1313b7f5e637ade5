import { UserError } from '../../common/user-error.ts';
import { queryLogsTool } from '../tools/query-logs.ts';
import { defineCommand } from './define-command.ts';
import { runTool } from './run-tool.ts';
import { JSON_OPTION, logPaths, type RawArguments, readArguments, toolOptions } from './tool-options.ts';

export const command = defineCommand({
  name: 'query',
  summary: 'Filter, count or page through log records, or show the context of a line',
  usage: '--logs GLOB... [filters]',
  options: { ...toolOptions(queryLogsTool), json: JSON_OPTION },
  async run(input, terminal) {
    const args: RawArguments<typeof queryLogsTool.input> = {};
    const hasPaths = input.flag('logs') || input.positionals.length > 0;
    if (hasPaths || !input.flag('analysis-id')) args.paths = logPaths(input);
    const position = input.text('around');
    const members = readArguments(queryLogsTool, input, 'around');
    if (position !== undefined) args.around = { ...parsePosition(position), ...members };
    else if (Object.keys(members).length > 0)
      terminal.err('dsdebug: --before and --after are ignored without --around FILE:LINE.\n');
    const answer = await runTool(queryLogsTool, args, input, terminal);
    return answer === undefined ? 2 : 0;
  },
});

function parsePosition(position: string): { file: string; line: string } {
  const colon = position.lastIndexOf(':');
  if (colon < 1 || !/^\s*\+?0*[1-9]\d*\s*$/.test(position.slice(colon + 1)))
    throw new UserError(`--around must be FILE:LINE, such as node1.log:120, but got "${position}".`);
  return { file: position.slice(0, colon), line: position.slice(colon + 1) };
}
