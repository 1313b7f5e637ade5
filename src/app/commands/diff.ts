/** `dsdebug diff`: runs the tool `find_differences`. */

import { findDifferencesTool } from '../tools/find-differences.ts';
import { toolCommand } from './tool-command.ts';

export const command = toolCommand(findDifferencesTool, {
  name: 'diff',
  summary: 'Find what distinguishes failing runs, a bad period or bad requests from good ones',
  usage: 'BAD... (--baseline GOOD... | --where CONDITION) [options]',
  operands: '<BAD...>',
  operandNames: { paths: 'BAD' },
  variadic: 'baseline',
  read: ({ positionals }) => ({ paths: positionals }),
});
