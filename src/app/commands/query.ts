/** `dsdebug query`: runs the tool `query_logs`. */

import { UserError } from '#common/user-error';
import { queryLogsTool } from '../tools/query-logs.ts';
import { logPaths, readArguments, toolCommand } from './tool-command.ts';

export const command = toolCommand(queryLogsTool, {
  name: 'query',
  summary: 'Filter, count or page through log records, or show the context of a line',
  usage: '--logs GLOB... [filters]',
  operands: '[GLOB...]',
  read(input, terminal) {
    const paths = logPaths(input);
    const position = input.text('around');
    const members = readArguments(queryLogsTool, input, 'around');
    if (position !== undefined) return { paths, around: { ...parsePosition(position), ...members } };
    if (Object.keys(members).length > 0)
      terminal.err('dsdebug: --before and --after are ignored without --around FILE:LINE.\n');
    return { paths };
  },
});

function parsePosition(position: string): { file: string; line: string } {
  const colon = position.lastIndexOf(':');
  if (colon < 1 || !/^\s*\+?0*[1-9]\d*\s*$/.test(position.slice(colon + 1)))
    throw new UserError(`--around must be FILE:LINE, such as node1.log:120, but got "${position}".`);
  return { file: position.slice(0, colon), line: position.slice(colon + 1) };
}
