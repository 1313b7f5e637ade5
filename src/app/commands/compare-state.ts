import { UserError } from '../../common/user-error.ts';
import { compareStateTool } from '../tools/compare-state.ts';
import { defineCommand } from './define-command.ts';
import { forwardOptions, JSON_OPTION, MAX_BYTES_OPTION } from './options.ts';
import { runTool } from './run-tool.ts';

export const command = defineCommand({
  name: 'compare-state',
  summary: 'Compare state snapshots of several nodes: lag, concurrent updates and broken merges',
  usage: 'FILE... [options]',
  operands: { paths: 'FILE' },
  options: {
    key: {
      type: 'string',
      multiple: true,
      value: 'FIELD',
      help: 'Fields that identify the rows of a list (default: inferred)',
    },
    ignore: {
      type: 'string',
      multiple: true,
      value: 'PATH',
      help: "Paths to skip, such as 'users[*].seen' or 'cache.**'; may be repeated",
    },
    limit: { type: 'string', value: 'N', help: 'Number of differences to list (default: 20)' },
    offset: { type: 'string', value: 'N', help: 'Number of differences to skip (default: 0)' },
    'max-bytes': MAX_BYTES_OPTION,
    'fail-on-diverged': {
      type: 'boolean',
      help: 'Exit with status 1 if the nodes have diverged; lag alone does not count',
    },
    json: JSON_OPTION,
  },
  async run(input, terminal) {
    if (input.positionals.length === 0)
      throw new UserError('no snapshots given. Usage: dsdebug compare-state FILE...');
    const args = forwardOptions(input, ['key', 'ignore', 'fail-on-diverged']);
    args.paths = [...input.positionals];
    if (input.flag('key')) args.key = input.all('key').join(',');
    // A comma separates paths, except inside brackets: `[region,id=eu,7]`.
    if (input.flag('ignore'))
      args.ignore = input.all('ignore').flatMap((list) => list.split(/,(?![^[\]]{0,500}\])/));
    const answer = await runTool(compareStateTool, args, input, terminal);
    if (answer === undefined) return 2;
    const hasDiverged = 'verdict' in answer.data && answer.data.verdict === 'diverged';
    return hasDiverged && input.flag('fail-on-diverged') ? 1 : 0;
  },
});
