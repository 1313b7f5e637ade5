import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { z } from 'zod';
import { toolCommand } from '#app/commands/tool-command';
import { defineTool, toolResult } from '#app/tools/define-tool';
import { TOOLS } from '#app/tools/index';
import { toJsonSchema } from '#app/tools/json-schema';
import { maxBytesParam, withoutDefaults } from '#common/arguments';
import { flag, flagsOf } from '#common/flags';
import { COMMAND_OF_TOOL, commandLine } from '#common/safety/command-line';
import { runWords } from './parse-words.ts';

const run = async (command, words) => (await runWords(command, words)).printed;

describe('an argument that is only in a schema', () => {
  const input = z.strictObject({
    min_count: z.int().min(1).default(3).describe('Fewest records'),
    order: z.enum(['oldest', 'newest']).describe('What comes first').optional(),
    hosts: z.array(z.string()).describe('Only these hosts').optional(),
    is_exact: z.boolean().default(false).describe('Match case'),
    merge: z.boolean().default(true).describe('Merge files'),
    dump_path: z.string().describe('Write a dump').optional(),
    rules: z
      .array(z.string())
      .describe('Rules')
      .optional()
      .register(flag, { name: 'rule', value: 'TEXT', form: 'repeated', help: 'A rule' }),
    max_bytes: maxBytesParam,
  });
  const tool = defineTool({
    name: 'sample_tool',
    input,
    handler: async (args) => ({ ...toolResult(args), page: () => JSON.stringify(args) }),
  });
  const command = toolCommand(tool, {
    name: 'sample',
    summary: 'A sample',
    usage: '[options]',
  });
  const received = async (...words) => JSON.parse(await run(command, words));
  const DEFAULTS = { min_count: 3, is_exact: false, merge: true, max_bytes: 16_000 };
  const GIVEN = {
    min_count: 7,
    order: 'newest',
    hosts: ['a', 'b'],
    is_exact: true,
    merge: false,
    dump_path: 'd.txt',
    rules: ['x,y', 'z'],
  };
  const WORDS =
    '--min-count 7 --order newest --hosts a,b --is-exact --merge false --dump d.txt --rule=x,y --rule=z';

  it('has a flag and a line of help', async () => {
    const help = (await run(command, ['--help'])).replace(/\s+/g, ' ');
    expect(help).toContain(
      [
        '--min-count <N> Fewest records (default: 3)',
        '--order <ORDER> What comes first (oldest, newest)',
        '--hosts <HOSTS,...> Only these hosts',
        '--is-exact Match case',
        '--merge <BOOLEAN> Merge files (default: true)',
        '--dump <DUMP> Write a dump',
        '--rule <TEXT> A rule (may be repeated)',
        '--max-bytes <N> Size limit of the answer, up to 40000 (default: 16000)',
      ].join(' '),
    );
  });

  it('reaches the handler with its type, or as its default', async () => {
    expect(await received(...WORDS.split(' '))).toEqual({ ...DEFAULTS, ...GIVEN });
    expect(await received()).toEqual(DEFAULTS);
    expect(await received('--max-bytes', '90000')).toEqual({ ...DEFAULTS, max_bytes: 40_000 });
  });

  it('is named by its flag in an error', async () => {
    expect(await run(command, ['--min-count', '0'])).toContain(
      '--min-count must be an integer of at least 1',
    );
    await expect(run(command, ['--rules', 'x'])).rejects.toThrow('Did you mean --rule?');
  });

  it('is repeated in a suggested command unless it has its default', () => {
    const suggest = (args) =>
      commandLine({ tool: 'query_logs', arguments: withoutDefaults(input, args) }, flagsOf(input), []);
    expect(suggest({ ...GIVEN, max_bytes: 16_000 })).toBe(`dsdebug query ${WORDS}`);
    expect(suggest(DEFAULTS)).toBe('dsdebug query');
  });

  it('is not preceded by the paths that were read in a suggested fetch', () => {
    const call = { tool: 'fetch_telemetry', arguments: { source: 'kubernetes' } };
    expect(commandLine(call, {}, ['bundle'])).toBe('dsdebug fetch --source kubernetes');
  });

  it('keeps its hints out of the JSON Schema', () => {
    expect(toJsonSchema(input).properties.rules).toEqual({
      type: 'array',
      items: { type: 'string' },
      description: 'Rules',
    });
  });
});

/** The arguments that no command sets, and why. */
const NOT_OFFERED = {
  'analyze_logs.text': 'the path - reads pasted lines from standard input',
  'reconstruct_trace.text': 'the path - reads pasted spans from standard input',
  'check_history.history': 'the path - reads a history from standard input',
};

/** The words that set an argument, if they are not its flag with any text. */
const SPECIAL_WORDS = {
  paths: ['a.log'],
  path: ['a.log'],
  id: ['mem-1'],
  ids: ['mem-1', 'mem-2'],
  around: ['--around', 'a.log:1'],
  'around.before': ['--around', 'a.log:1', '--before', '1'],
  'around.after': ['--around', 'a.log:1', '--after', '1'],
  'match_failure_pattern.logs': ['--logs', import.meta.filename],
};

/** What a command needs before it calls its tool. */
const REQUIRED_WORDS = {
  analyze: ['a.log'],
  query: ['a.log'],
  sql: ['a.log'],
  diff: ['a.log'],
  trace: ['a.log'],
  metrics: ['a.log'],
  'compare-state': ['a.log'],
  'check-history': ['a.log'],
  match: ['slow'],
  update: ['mem-1'],
};

describe.each(TOOLS)('the command of $name', (tool) => {
  const [name, ...verb] = COMMAND_OF_TOOL.get(tool.name).split(' ');
  const load = async () => (await import(`../../../src/app/commands/${name}.ts`)).command;
  const flags = Object.entries(flagsOf(tool.input));
  const offered = flags.filter(([, { argument }]) => !NOT_OFFERED[`${tool.name}.${argument}`]);

  it.each(offered)('passes on --%s', async (option, { argument, type }) => {
    // The tool's schema gets what the command made of the words. Failing there keeps the tool from running.
    const check = vi.spyOn(tool.input, 'safeParse').mockReturnValue(z.never().safeParse(0));
    onTestFinished(() => check.mockRestore());
    const words =
      SPECIAL_WORDS[`${tool.name}.${argument}`] ??
      SPECIAL_WORDS[argument] ??
      (type === 'boolean' ? [`--${option}`] : [`--${option}`, 'x']);
    const required = /^(?:paths?|id)$/.test(argument) ? [] : (REQUIRED_WORDS[verb[0] ?? name] ?? []);
    await run(await load(), [...verb, ...required, ...words]);
    expect(check.mock.lastCall[0]).toHaveProperty(argument, expect.anything());
  });

  it('gives each argument a flag of its own', () => {
    const named = flags.map(([, { argument }]) => argument).filter((argument) => !argument.includes('.'));
    expect(named).toEqual(Object.keys(tool.input.shape));
  });

  it('has help that names flags and commands, not arguments and tools', async () => {
    const names = TOOLS.flatMap((other) => [other.name, ...Object.keys(other.input.shape)]);
    const command = await load();
    const { options } = command.commands?.find((member) => member.name === verb[0]) ?? command;
    const lines = Object.values(options).map(({ help }) => help);
    expect(lines).not.toContain('');
    const words = lines.join(' ').match(/\w+_\w+/g) ?? [];
    expect(words.filter((word) => names.includes(word))).toEqual([]);
  });
});
