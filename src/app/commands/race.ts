/**
 * The options of `dsdebug race`, which interleaves the steps of two commands to find a race between them.
 * `record/run-race.ts` runs it, and is loaded only then.
 */

import type { CommandSpec } from './define-command.ts';

export const command: CommandSpec = {
  name: 'race',
  summary: 'Run two commands in every order of their steps, and show an outcome that no serial order gives',
  usage: "[options] 'COMMAND' 'COMMAND'",
  operands: '[COMMAND...]',
  options: {
    setup: { type: 'string', value: 'COMMAND', help: 'Puts the state back before each run' },
    observe: { type: 'string', value: 'COMMAND', help: 'Prints the state after each run, as lines or JSON' },
    system: {
      type: 'string',
      value: 'FILE',
      help: 'Start the services of this system file, and run its reset before each run',
    },
    allow: {
      type: 'string',
      value: 'TEXT',
      help: 'A command that fails with this text passes if it left no trace (repeatable)',
    },
    ignore: {
      type: 'string',
      value: 'PATH',
      help: 'A part of the outcome that may differ, such as observed.*.id (repeatable)',
    },
    switches: {
      type: 'string',
      value: 'N',
      help: 'How often a run may stop one command for the other: 1 (default) or 2',
    },
    schedule: { type: 'string', value: 'ORDER', help: 'Run only this order, as a report printed it' },
    'max-time': {
      type: 'string',
      value: 'SECONDS',
      help: 'Give up the search after this long (default: 60)',
    },
    report: { type: 'string', value: 'FILE', help: 'Also write the report into an .html or .md file' },
    json: { type: 'boolean', help: 'Print the report as JSON' },
  },
  async run(input, terminal) {
    const { race } = await import('./record/run-race.ts');
    return race(input, terminal);
  },
};
