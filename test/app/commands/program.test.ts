import { describe, expect, it } from 'vitest';
import type { CommandSpec } from '#app/commands/define-command';
import { parseWords, runWords } from './parse-words.ts';

const command: CommandSpec = {
  name: 'sample',
  summary: 'A command for these tests',
  usage: '--logs GLOB...',
  options: {
    logs: { type: 'string', value: 'GLOB', help: 'Files' },
    'fail-on': { type: 'string', value: 'SEVERITY', help: 'When to fail' },
    draw: { type: 'string', value: 'KIND', choices: ['tree', 'html'], help: 'A picture' },
    baseline: { type: 'string', value: 'GLOB', help: 'Good files' },
    json: { type: 'boolean', help: 'JSON' },
  },
  run: async () => 0,
  operands: '[GLOB...]',
  variadic: 'baseline',
};
const parse = (...argv: string[]) => parseWords(command, argv);

describe('the arguments of a command', () => {
  it('treats the rest of an expanded glob as operands', async () => {
    const input = await parse('--logs', 'a.log', 'b.log', 'c.log', '--json');
    expect([...input.all('logs'), ...input.positionals]).toEqual(['a.log', 'b.log', 'c.log']);
    expect(input.flag('json')).toBe(true);
  });

  it('takes options that are repeated or joined with =', async () => {
    const input = await parse('--logs=a.log', '--logs', 'b,c.log', '--fail-on=high');
    expect(input.all('logs')).toEqual(['a.log', 'b,c.log']);
    expect(input.text('fail-on')).toBe('high');
    expect(input.flag('json')).toBe(false);
  });

  it('accepts an option with an optional value, whatever follows', async () => {
    expect((await parse('--draw')).text('draw')).toBe('tree');
    expect((await parse('--draw', '--json')).flag('json')).toBe(true);
    expect((await parse('--draw', 'html')).text('draw')).toBe('html');
    expect((await parse('--draw=html')).text('draw')).toBe('html');
    const input = await parse('--draw', 'a.log');
    expect([input.text('draw'), ...input.positionals]).toEqual(['tree', 'a.log']);
    expect((await parse('--draw', 'src')).positionals).toEqual(['src']);
    expect((await parse('--draw', 'htm')).text('draw')).toBe('htm');
    expect((await parse('--json')).text('draw')).toBeUndefined();
  });

  it('gives the operands after a variadic option to it, up to the next option', async () => {
    const input = await parse('a', '--baseline', 'b', 'c', '--json', 'd', '--', '--help');
    expect([input.all('baseline'), input.positionals]).toEqual([
      ['b', 'c'],
      ['a', 'd', '--help'],
    ]);
  });

  it.each([
    [['--failon', 'high'], /unknown option '--failon' \(Did you mean --fail-on\?\)/],
    [['--wrong'], /unknown option '--wrong'\. Usage: dsdebug sample --logs GLOB\.\.\.; see --help/],
    [['--logs'], /'--logs <GLOB>' argument missing/],
    [['--logs', '--json'], /'--logs <GLOB>' argument missing/],
    [['--json=yes'], /unknown option '--json=yes'/],
  ])('refuses %j', async (argv, words) => {
    await expect(parse(...argv)).rejects.toThrow(words);
  });

  it('are listed with their values by --help', async () => {
    const { status, printed } = await runWords(command, ['--help']);
    expect(status).toBe(0);
    expect(printed).toContain('Usage: dsdebug sample --logs GLOB...');
    for (const row of [/--logs <GLOB> +Files/, /--draw \[KIND\] +A picture/, /--json +JSON/])
      expect(printed).toMatch(row);
  });
});
