import { UserError } from '../../common/user-error.ts';
import { compareStateTool } from '../tools/compare-state.ts';
import { defineCommand } from './define-command.ts';
import { runTool } from './run-tool.ts';
import { JSON_OPTION, type RawArguments, toolOptions } from './tool-options.ts';

export const command = defineCommand({
  name: 'compare-state',
  summary: 'Compare state snapshots of several nodes: lag, concurrent updates and broken merges',
  usage: 'FILE... [options]',
  operands: { paths: 'FILE' },
  options: {
    ...toolOptions(compareStateTool, { except: ['paths'] }),
    'fail-on-diverged': {
      type: 'boolean',
      help: 'Exit with status 1 if the nodes have diverged or not all was compared; lag alone does not count',
    },
    json: JSON_OPTION,
  },
  async run(input, terminal) {
    if (input.positionals.length === 0)
      throw new UserError('no snapshots given. Usage: dsdebug compare-state FILE...');
    const args: RawArguments<typeof compareStateTool.input> = { paths: input.positionals };
    if (input.flag('key')) args.key = input.all('key').join(',');
    // A comma separates paths, except inside brackets: `[region,id=eu,7]`.
    if (input.flag('ignore'))
      args.ignore = input.all('ignore').flatMap((list) => list.split(/,(?![^[\]]{0,500}\])/));
    const answer = await runTool(compareStateTool, args, input, terminal);
    if (answer === undefined) return 2;
    return (answer.verdict === 'diverged' || answer.partial) && input.flag('fail-on-diverged') ? 1 : 0;
  },
});
