/**
 * The options of `dsdebug serve`. The server itself is in `stdio-server.ts`, and is loaded only when the command
 * runs.
 */

import type { OptionSpec } from '#common/safety/command-line';
import type { CommandSpec } from './define-command.ts';

export const SOURCE_OPTION: OptionSpec = {
  type: 'string',
  value: 'NAME=KIND:URL',
  help: 'Define a source of telemetry, in addition to those in DSDEBUG_SOURCES; may be repeated',
};

export const command: CommandSpec = {
  name: 'serve',
  summary: 'Serve MCP on stdin and stdout',
  usage: '[FOLDER...] [options]',
  operands: '[FOLDER...]',
  options: { source: SOURCE_OPTION },
  async run(input) {
    const { serve } = await import('./stdio-server.ts');
    await serve(input.positionals, input.all('source'));
    // Never resolves: the server exits the process when stdin ends or a signal arrives.
    return new Promise<number>(() => {});
  },
};
