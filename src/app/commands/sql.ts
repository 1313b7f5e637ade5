/** `dsdebug sql`: runs the tool `query_sql`. The query may also be given without `--sql`, among the paths. */

import { querySqlTool } from '../tools/query-sql.ts';
import { logPaths, toolCommand } from './tool-command.ts';

/** An operand that is a query and not a path. */
const QUERY = /^\s*(?:select|with|values)[\s(*]/i;

export const command = toolCommand(querySqlTool, {
  name: 'sql',
  summary: 'Query logs, spans and metrics with SQL, or describe their tables',
  usage: '--logs GLOB... [--sql QUERY] [options]',
  operands: '[GLOB...]',
  read(input) {
    const sql = input.text('sql') ?? input.positionals.find((operand) => QUERY.test(operand));
    const operands = input.positionals.filter((operand) => operand !== sql);
    return { paths: logPaths(input, operands), sql };
  },
});
