import { UserError } from '../../common/user-error.ts';
import { findDifferencesTool } from '../tools/find-differences.ts';
import { defineCommand } from './define-command.ts';
import { runTool } from './run-tool.ts';
import { JSON_OPTION, toolOptions } from './tool-options.ts';

export const command = defineCommand({
  name: 'diff',
  summary: 'Find what distinguishes failing runs, a bad period or bad requests from good ones',
  usage: 'BAD... (--baseline GOOD... | --where CONDITION) [options]',
  operands: { paths: 'BAD' },
  variadic: 'baseline',
  options: { ...toolOptions(findDifferencesTool, { except: ['paths'] }), json: JSON_OPTION },
  async run(input, terminal) {
    if (input.positionals.length === 0)
      throw new UserError('no paths given. Usage: dsdebug diff BAD... --baseline GOOD...');
    return (await runTool(findDifferencesTool, { paths: input.positionals }, input, terminal)) === undefined
      ? 2
      : 0;
  },
});
