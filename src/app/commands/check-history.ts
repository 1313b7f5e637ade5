import { UserError } from '../../common/user-error.ts';
import { checkHistoryTool } from '../tools/check-history.ts';
import { defineCommand } from './define-command.ts';
import { runTool } from './run-tool.ts';
import { JSON_OPTION, toolOptions } from './tool-options.ts';

export const command = defineCommand({
  name: 'check-history',
  summary: 'Check a recorded history of operations for linearizability or transaction isolation',
  usage: 'FILE [options]',
  operands: { path: 'FILE' },
  options: {
    ...toolOptions(checkHistoryTool, { except: ['path', 'history'] }),
    'fail-on-invalid': { type: 'boolean', help: 'Exit with status 1 unless the history is valid' },
    json: JSON_OPTION,
  },
  async run(input, terminal) {
    const [path, ...more] = input.positionals;
    if (path === undefined || more.length > 0)
      throw new UserError('expected exactly one history file. Usage: dsdebug check-history FILE');
    const answer = await runTool(checkHistoryTool, { path }, input, terminal);
    if (answer === undefined) return 2;
    return answer.verdict !== 'valid' && input.flag('fail-on-invalid') ? 1 : 0;
  },
});
