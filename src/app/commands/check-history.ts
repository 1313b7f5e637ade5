/**
 * `dsdebug check-history`: runs the tool `check_history`. Its `gate` is the flag that turns a bad verdict into exit
 * status 1.
 */

import { checkHistoryTool } from '../tools/check-history.ts';
import { toolCommand } from './tool-command.ts';

export const command = toolCommand(checkHistoryTool, {
  name: 'check-history',
  summary: 'Check a recorded history of operations for linearizability or transaction isolation',
  usage: 'FILE [options]',
  operands: '<FILE>',
  operandNames: { path: 'FILE' },
  except: ['history'],
  read: ({ positionals: [path] }) => ({ path }),
  gate: {
    name: 'fail-on-invalid',
    help: 'Exit with status 1 unless the history is valid',
    fails: ({ verdict }) => verdict !== 'valid',
  },
});
