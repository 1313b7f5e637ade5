import { UserError } from '../../common/user-error.ts';
import { readLines } from '../../input/files/read-lines.ts';
import { findFiles } from '../../logs/find-files.ts';
import { matchFailurePatternTool } from '../tools/match-failure-pattern.ts';
import { defineCommand, type Terminal } from './define-command.ts';
import { forwardOptions, JSON_OPTION, MAX_BYTES_OPTION } from './options.ts';
import { runTool } from './run-tool.ts';

/** Half of the longest string that Node can hold. */
const MAX_EXCERPT_CHARS = 256 * 2 ** 20;

export const command = defineCommand({
  name: 'match',
  summary: 'Match a description of symptoms or a log excerpt against known failure patterns',
  usage: '[SYMPTOMS...] [--logs FILE|-] [options]',
  options: {
    symptoms: { type: 'string', value: 'TEXT', help: 'The symptoms, in your own words' },
    logs: { type: 'string', value: 'FILE', help: 'A log excerpt, or - for standard input' },
    'analysis-id': {
      type: 'string',
      value: 'ID',
      help: 'An earlier analysis, whose findings count as evidence',
    },
    category: { type: 'string', value: 'AREA', help: 'Only patterns in this category, such as consensus' },
    limit: { type: 'string', value: 'N', help: 'Maximum number of patterns (default: 5)' },
    'max-bytes': MAX_BYTES_OPTION,
    json: JSON_OPTION,
  },
  async run(input, terminal) {
    const symptoms = [input.text('symptoms') ?? '', ...input.positionals].join(' ').trim();
    const path = input.text('logs');
    const logs = path === undefined ? '' : await readExcerpt(path, terminal);
    if (symptoms === '' && logs.trim() === '' && input.text('analysis-id') === undefined)
      throw new UserError('nothing to match. Describe the symptoms, or pass a log excerpt with --logs FILE.');
    const args = {
      symptoms: symptoms === '' ? null : symptoms,
      logs: logs === '' ? null : logs,
      ...forwardOptions(input, ['symptoms', 'logs']),
    };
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
