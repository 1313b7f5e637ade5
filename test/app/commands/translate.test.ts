import { execFileSync } from 'node:child_process';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { command as query } from '#app/commands/query';
import { suggestedCommand } from '#app/commands/run-tool';
import { TOOLS } from '#app/tools/index';
import { temporaryFolder } from '../../formats/files/temporary-folder.ts';
import { parseWords } from './parse-words.ts';

const commandOf = (tool: string, args: Record<string, unknown>) =>
  suggestedCommand({ tool, arguments: args }, TOOLS, ['logs/', 'my logs']);

/** The arguments that `sh` passes to the program for each command line. */
function runInShell(lines: readonly string[]): string[][] {
  const input = [`dsdebug() { printf '%s\\0' "$@"; echo; }`, ...lines].join('\n');
  const output = execFileSync('sh', { input, encoding: 'utf8', cwd: temporaryFolder() });
  return output
    .split('\0\n')
    .slice(0, -1)
    .map((line) => line.split('\0'));
}

describe('a suggested call', () => {
  it.each<[string, Record<string, unknown>, string]>([
    [
      'query_logs',
      { analysis_id: 'an-1', since: '2026-11-02T10:00:00.000Z', levels: ['warn', 'error'] },
      "query logs/ 'my logs' --since 2026-11-02T10:00:00.000Z --levels warn,error",
    ],
    [
      'query_logs',
      { around: { file: 'a.log', line: 7, before: 10 } },
      "query logs/ 'my logs' --around a.log:7 --before 10",
    ],
    ['query_logs', { paths: ['a'], text: "it's" }, "query a --text 'it'\\''s'"],
    [
      'query_logs',
      { paths: ['a'], where: ['status>=500', 'host=pg3'], exclude: ['--x, y'] },
      "query a --where='status>=500' --where=host=pg3 --exclude='--x, y'",
    ],
    ['query_logs', { paths: ['-', '--json'], text: '-v' }, 'query - ./--json --text=-v'],
    [
      'analyze_logs',
      { paths: ['/x y'], check: undefined, nodes: [], max_bytes: 40000 },
      "analyze '/x y' --max-bytes 40000",
    ],
    [
      'analyze_logs',
      { paths: ['a'], baseline_paths: ['b', 'c,d'], report_path: 'r.md' },
      'analyze a --baseline=b --baseline=c,d --report r.md',
    ],
    [
      'memory_get',
      { id: 'mem-1', offset: 12000, history: true },
      'memory get mem-1 --offset 12000 --history',
    ],
    ['memory_get', { ids: ['mem-1', '--json'], history: true }, 'memory get --history -- mem-1 --json'],
    ['check_history', { path: 'h', partition: true, wfr_keys: false }, 'check-history h --partition true'],
    ['match_failure_pattern', { paths: [], symptoms: 'slow' }, 'match --symptoms slow'],
    ['memory_create', { symptoms: ['a, b', 'c'] }, "memory create --symptom='a, b' --symptom=c"],
    ['memory_search', { module: 'src/a' }, 'memory search --module src/a'],
    [
      'check_history',
      { path: 'my history.edn', partition: false, initial_value: [1, 'a'] },
      `check-history 'my history.edn' --partition false --initial-value '[1,"a"]'`,
    ],
  ])('of %s with %j is a command', (tool, args, expected) => {
    expect(commandOf(tool, args)).toBe(`dsdebug ${expected}`);
  });

  it('stays a call when its tool has no command', () => {
    expect(commandOf('other_tool', { a: 1 })).toBe('other_tool {"a":1}');
  });

  it('has its option names quoted', () => {
    expect(runInShell([commandOf('query_logs', { paths: ['a'], 'x;echo no;': true })])).toEqual([
      ['query', 'a', '--x;echo no;'],
    ]);
  });

  it('passes any value through the shell and the option parser unchanged', async () => {
    const unit = fc.constantFrom(...'ah- \'"`$();&|<>*?~#!\\={}é', '--json', '$(echo no)');
    const values = await fc.sample(fc.string({ unit, minLength: 1 }), { seed: 1, numRuns: 300 });
    const received = runInShell(
      values.map((value) =>
        commandOf('query_logs', {
          paths: [value],
          text: value,
          exclude: [value],
          around: { file: value, line: 1 },
        }),
      ),
    );
    expect(received).toHaveLength(values.length);
    for (const [i, value] of values.entries()) {
      const input = await parseWords(query, received[i]?.slice(1) ?? []);
      expect(input.positionals).toEqual([/^-./.test(value) ? `./${value}` : value]);
      expect([input.text('text'), input.text('exclude'), input.text('around')]).toEqual([
        value,
        value,
        `${value}:1`,
      ]);
      expect(input.flag('json')).toBe(false);
    }
  });
});
