import { UserError } from '../../common/user-error.ts';
import { defineCommand } from './define-command.ts';

const MAX_PORT = 65_535;

export const command = defineCommand({
  name: 'record',
  summary: "Record a run: receive OTLP over HTTP, and save it with the command's output",
  usage: '[options] [-- COMMAND...]',
  options: {
    out: { type: 'string', value: 'FOLDER', help: 'A new or empty folder (default: recording-DATE-TIME)' },
    port: { type: 'string', value: 'N', help: 'Port to listen on; 0 picks a free one (default: 4318)' },
    host: { type: 'string', value: 'ADDRESS', help: 'Address to listen on (default: 127.0.0.1)' },
  },
  async run(input, terminal) {
    const port = input.text('port') ?? '4318';
    if (!/^\d{1,5}$/.test(port) || Number(port) > MAX_PORT)
      throw new UserError(`--port must be a whole number from 0 to ${MAX_PORT}, but got "${port}"`);
    // An empty address would mean all interfaces.
    for (const name of ['out', 'host'])
      if (input.text(name)?.trim() === '')
        throw new UserError(`--${name} is empty; give a value or leave it out`);
    const now = new Date().toISOString().slice(0, 19).replace(/[-:]/g, '').replace('T', '-');
    const { record } = await import('./run-recording.ts');
    return record(
      {
        out: input.text('out') ?? `recording-${now}`,
        host: input.text('host') ?? '127.0.0.1',
        port: Number(port),
        command: input.positionals,
      },
      terminal,
    );
  },
});
