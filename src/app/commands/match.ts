/**
 * `dsdebug match`: runs the tool `match_failure_pattern`. The tool takes a log excerpt as text, so this command
 * reads the file.
 */

import { UserError } from '#common/user-error';
import { readLines } from '#formats/files/read-lines';
import { findFiles } from '#formats/logs/find-files';
import { matchFailurePatternTool } from '../tools/match-failure-pattern.ts';
import type { Terminal } from './define-command.ts';
import { toolCommand } from './tool-command.ts';

/** Half of the longest string that Node can hold. */
const MAX_EXCERPT_CHARS = 256 * 2 ** 20;

export const command = toolCommand(matchFailurePatternTool, {
  name: 'match',
  summary: 'Match a description of symptoms or a log excerpt against known failure patterns',
  usage: '[SYMPTOMS...] [--logs FILE|-] [options]',
  operands: '[SYMPTOMS...]',
  // Where the tool's advice names the parameter `paths`, this command shows `--logs`.
  operandNames: { paths: '--logs' },
  async read(input, terminal) {
    const symptoms = [input.text('symptoms') ?? '', ...input.positionals].join(' ').trim();
    const path = input.text('logs');
    const logs = path === undefined ? '' : await readExcerpt(path, terminal);
    if (symptoms === '' && logs.trim() === '' && !input.flag('analysis-id') && !input.flag('pattern'))
      throw new UserError(
        'nothing to match. Describe the symptoms, pass a log excerpt with --logs FILE, or name a --pattern.',
      );
    return { symptoms: symptoms || undefined, logs: logs || undefined };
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
