/**
 * `dsdebug compare-state`: runs the tool `compare_state`. Its `gate` is the flag that turns a bad verdict into exit
 * status 1.
 */

import { compareStateTool } from '../tools/compare-state.ts';
import { toolCommand } from './tool-command.ts';

export const command = toolCommand(compareStateTool, {
  name: 'compare-state',
  summary: 'Compare state snapshots of several nodes: lag, concurrent updates and broken merges',
  usage: 'FILE... [options]',
  operands: '<FILE...>',
  operandNames: { paths: 'FILE' },
  read: ({ positionals, flag, all }) => ({
    paths: positionals,
    ...(flag('key') && { key: all('key').join(',') }),
    // A comma separates paths, except inside brackets: `[region,id=eu,7]`.
    ...(flag('ignore') && { ignore: all('ignore').flatMap((list) => list.split(/,(?![^[\]]{0,500}\])/)) }),
  }),
  gate: {
    name: 'fail-on-diverged',
    help: 'Exit with status 1 if the nodes have diverged or not all was compared; lag alone does not count',
    fails: ({ verdict, partial }) => verdict === 'diverged' || Boolean(partial),
  },
});
