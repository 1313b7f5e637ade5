import { UserError } from '../../common/user-error.ts';
import { readLines } from '../../input/files/read-lines.ts';
import { findFiles } from '../../logs/find-files.ts';
import { matchFailurePatternTool } from '../tools/match-failure-pattern.ts';
import { defineCommand, type Terminal } from './define-command.ts';
import { runTool } from './run-tool.ts';
import { JSON_OPTION, toolOptions } from './tool-options.ts';

/** Half of the longest string that Node can hold. */
const MAX_EXCERPT_CHARS = 256 * 2 ** 20;

export const command = defineCommand({
  name: 'match',
  summary: 'Match a description of symptoms or a log excerpt against known failure patterns',
  usage: '[SYMPTOMS...] [--logs FILE|-] [options]',
  // Advice to pass paths means the excerpt here.
  operands: { paths: '--logs' },
  options: { ...toolOptions(matchFailurePatternTool), json: JSON_OPTION },
  async run(input, terminal) {
    const symptoms = [input.text('symptoms') ?? '', ...input.positionals].join(' ').trim();
    const path = input.text('logs');
    const logs = path === undefined ? '' : await readExcerpt(path, terminal);
    if (symptoms === '' && logs.trim() === '' && input.text('analysis-id') === undefined)
      throw new UserError('nothing to match. Describe the symptoms, or pass a log excerpt with --logs FILE.');
    const args = { symptoms: symptoms || undefined, logs: logs || undefined };
    const answer = await runTool(matchFailurePatternTool, args, input, terminal);
    return answer === undefined ? 2 : 0;
  },
});

async function readExcerpt(path: string, terminal: Terminal): Promise<string> {
  const { files, warnings } = await findFiles([path], { baseFolder: process.cwd() });
  const lines: string[] = [];
  let chars = 0;
  for (const file of files) {
    const report = await readLines(file, (line) => {
      chars += line.length + 1;
      if (chars > MAX_EXCERPT_CHARS)
        throw new UserError(`${path} is too long for an excerpt. Use dsdebug analyze for complete logs.`);
      lines.push(line);
    });
    warnings.push(...report.warnings);
  }
  for (const warning of warnings) terminal.err(`dsdebug: ${warning}\n`);
  return lines.join('\n');
}
