/**
 * The options of `dsdebug provoke`, which searches for a *fault*, such as a delayed message, that makes a passing
 * test fail. `record/run-search.ts` runs the search, and is loaded only then.
 */

import { ACTION_NAMES } from '#common/fault';
import { ACTIONS } from '#experiments/faults/actions';
import type { CommandSpec } from './define-command.ts';
import { SYSTEM_OPTIONS } from './record/options.ts';

const HARMFUL = ACTION_NAMES.filter((action) => ACTIONS[action].isHarmful).join(' and ');

export const command: CommandSpec = {
  name: 'provoke',
  summary: 'Make a flaky test fail: find the smallest fault that does it, in one test or a whole suite',
  usage: '[options] -- COMMAND... | --system FILE [options] | --resume FOLDER',
  operands: '[COMMAND...]',
  options: {
    ...SYSTEM_OPTIONS,
    actions: {
      type: 'string',
      value: 'LIST',
      help: `What to try, of ${ACTION_NAMES.join(', ')} (default: all but ${HARMFUL}, which can harm data; partition needs a cluster and --fails-with)`,
    },
    'no-instrument': { type: 'boolean', help: 'Use no preloads, although the system has no tap' },
    'fails-with': {
      type: 'string',
      value: 'TEXT',
      help: 'Look only for a failure that prints this text, and stop at it',
    },
    margin: {
      type: 'string',
      value: 'MS',
      help: 'Report a failure that needs only a delay if a shorter one than this causes it (default: 1000)',
    },
    'max-runs': { type: 'string', value: 'N', help: 'Stop after this many runs' },
    'max-time': {
      type: 'string',
      value: 'SECONDS',
      help: 'Begin no further run after this long, also of a proof (default: 300)',
    },
    resume: {
      type: 'string',
      value: 'FOLDER',
      help: 'Go on with the search in this folder, with its command and options and a new budget',
    },
    shard: {
      type: 'string',
      value: 'I/N',
      help: "Take only the I-th of N shares of a suite's test files, as one job of a CI matrix",
    },
    seed: { type: 'string', value: 'N', help: 'Chooses the order of the attempts (default: 1)' },
    report: {
      type: 'string',
      value: 'FILE',
      help: 'Draw the failing run beside a passing one, in an .html or .md file, or write JUnit .xml',
    },
    json: { type: 'boolean', help: 'Print the answer as JSON' },
  },
  async run(input, terminal) {
    const { provoke } = await import('./record/run-search.ts');
    return provoke(input, terminal);
  },
};
