/**
 * The options of `dsdebug record`, which runs a command with its services and saves their output and telemetry. The
 * code in `record/` runs it, and is loaded only then.
 */

import type { CommandSpec } from './define-command.ts';
import { SYSTEM_OPTIONS } from './record/options.ts';

export const command: CommandSpec = {
  name: 'record',
  summary:
    'Record a command and its services, once or many times, and inject faults: output, messages and OTLP',
  usage: '[options] [-- COMMAND...]',
  operands: '[COMMAND...]',
  options: {
    ...SYSTEM_OPTIONS,
    repeat: {
      type: 'string',
      value: 'N',
      help: 'Run the command N times, into failed/run-NN and passed/run-NN, and print their differences',
    },
  },
  async run(input, terminal) {
    const [{ readSettings }, { record }] = await Promise.all([
      import('./record/settings.ts'),
      import('./record/run-recording.ts'),
    ]);
    return record(await readSettings(input), terminal);
  },
};
