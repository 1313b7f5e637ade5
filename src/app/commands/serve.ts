import { defineCommand } from './define-command.ts';
import { SOURCE_OPTION } from './options.ts';

export const command = defineCommand({
  name: 'serve',
  summary: 'Serve MCP on stdin and stdout',
  usage: '[FOLDER...] [options]',
  options: { source: SOURCE_OPTION },
  async run(input) {
    const { serve } = await import('./stdio-server.ts');
    await serve(input.positionals, input.all('source'));
    // Never resolves: the server exits the process when stdin ends or a signal arrives.
    return new Promise<number>(() => {});
  },
});
