import { querySqlTool } from '../tools/query-sql.ts';
import { defineCommand } from './define-command.ts';
import { runTool } from './run-tool.ts';
import { JSON_OPTION, logPaths, toolOptions } from './tool-options.ts';

/** An operand that is a query and not a path. */
const QUERY = /^\s*(?:select|with|values)[\s(*]/i;

export const command = defineCommand({
  name: 'sql',
  summary: 'Query logs, spans and metrics with SQL, or describe their tables',
  usage: '--logs GLOB... [--sql QUERY] [options]',
  options: { ...toolOptions(querySqlTool), json: JSON_OPTION },
  async run(input, terminal) {
    const sql = input.text('sql') ?? input.positionals.find((operand) => QUERY.test(operand));
    const positionals = input.positionals.filter((operand) => operand !== sql);
    const hasPaths = input.flag('logs') || positionals.length > 0 || !input.flag('analysis-id');
    const paths = hasPaths ? logPaths({ ...input, positionals }) : undefined;
    return (await runTool(querySqlTool, { paths, sql }, input, terminal)) === undefined ? 2 : 0;
  },
});
