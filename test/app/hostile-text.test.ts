import { appendFileSync, existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import MarkdownIt from 'markdown-it';
import { describe, expect, it } from 'vitest';
import { z } from 'zod';
import { temporaryFolder } from '../formats/files/temporary-folder.ts';
import { runCommand, shellWords } from './run-command.ts';
import { startServer, textOf } from './start-server.ts';

const NAME = 'db2\n## FORGED\n```\n\u001b]0;t\u0007\u202e\u009b2J<img src=x>|![a](b)$(touch PWN)';
const SHOWN_NAME = 'db2↵## FORGED↵```↵<img src=x>|![a](b)$(touch PWN)';
const CALL = 'query_logs {"x;touch PWN;":true}';
const SECRET = 'hunter2Secret';
const TEXT = `${CALL} \`<img src=y> [a](https://a.example) pass\u001b[0mword=\u001b[31m${SECRET}\u001b[0m`;
const FILE = "-a'`<img src=z>;touch PWN;.jsonl";

const jsonLines = (rows: readonly object[]): string => rows.map((row) => `${JSON.stringify(row)}\n`).join('');

/** Logs, spans, vector clocks and a history with markup, escapes and a secret in every name and message. */
function hostileFolder(): string {
  const folder = temporaryFolder();
  const write = (name: string, text: string): void => writeFileSync(join(folder, name), text);
  const records = Array.from({ length: 60 }, (_, i) => {
    const fails = i % 2 === 1 && i > 34 && i < 50;
    const time = new Date(Date.UTC(2026, 10, 3, 13, 0, i)).toISOString();
    const msg = fails ? `write failed: No space left on device ${TEXT}` : `flushed segment ${i}`;
    return { time, level: fails ? 'error' : 'info', host: i % 2 === 1 ? NAME : 'db1', msg };
  });
  write(FILE, jsonLines(records));
  mkdirSync(join(folder, 'logs'));
  write(`logs/${NAME}.log`, `2026-11-03 13:00:04,437 ERROR No space left on device ${TEXT}\n`);
  write(`logs/${NAME}.bin`, '\0\u0001'.repeat(500));
  const spans = ['web', NAME].map((serviceName, i) => ({
    traceId: 'a'.repeat(32),
    id: `${i + 1}`.repeat(16),
    ...(i > 0 && { parentId: '1'.repeat(16) }),
    name: `${NAME} ${TEXT}`,
    timestamp: 1_793_710_800_000_000 + i * 100,
    duration: 9000 - i * 1000,
    localEndpoint: { serviceName },
    tags: { error: `${TEXT}\n## FORGED` },
  }));
  write('spans.json', JSON.stringify(spans));
  write('clocks.log', `\`\`\` {"\`\`\`":1}\n${TEXT}\nb\u202e {"\`\`\`":1, "b\u202e":1}\n<img src=x>\n`);
  write(
    'history.jsonl',
    jsonLines([
      { process: NAME, type: 'invoke', f: 'write', value: 1 },
      { process: NAME, type: 'ok', f: 'write', value: 1 },
      { process: 1, type: 'invoke', f: 'read', value: null },
      { process: 1, type: 'ok', f: 'read', value: NAME },
    ]),
  );
  return folder;
}

function run(folder: string, ...args: string[]) {
  return runCommand(args, { cwd: folder, env: { DSDEBUG_DB: join(folder, '.memory', 'memory.db') } });
}

function expectInert(text: string): void {
  expect(text).not.toBe('');
  expect(text).not.toMatch(/(?![\n\t])[\p{Cc}\p{Cf}]/u);
  expect(text).not.toMatch(/^## FORGED/m);
  expect(text).not.toContain(SECRET);
}

/** Every key and string of a JSON value. */
function allStrings(value: unknown): string[] {
  if (typeof value === 'string') return [value];
  return typeof value === 'object' && value !== null ? Object.entries(value).flat().flatMap(allStrings) : [];
}

describe('hostile names and lines', () => {
  it('stay text in every answer, error, resource and file of the server', async () => {
    const folder = hostileFolder();
    const { call, client } = await startServer(folder);
    const calls: [string, Record<string, unknown>][] = [
      ['analyze_logs', { paths: [FILE], detail: 'full', report_path: 'report.md' }],
      ['analyze_logs', { paths: [FILE], nodes: [SHOWN_NAME], report_path: 'report.html' }],
      ['analyze_logs', { paths: ['logs'], baseline_paths: [FILE], report_path: 'files.md' }],
      ['query_logs', { paths: [FILE, 'logs'], levels: ['error'] }],
      ['query_logs', { paths: [FILE], nodes: [SHOWN_NAME], format: 'lines' }],
      ['query_logs', { paths: [FILE, 'logs'], group_by: 'node' }],
      ['find_differences', { paths: [FILE], baseline_paths: ['logs'] }],
      ['find_differences', { paths: ['logs', 'spans.json'], baseline_paths: [FILE], unit: 'file' }],
      ['find_differences', { paths: [FILE], where: ['level=error'] }],
      ['match_failure_pattern', { logs: `ERROR write failed: No space left on device ${TEXT}` }],
      ['reconstruct_trace', { paths: ['spans.json'], analyze_flow: true }],
      ['reconstruct_trace', { paths: ['spans.json'], analyze_flow: true, format: 'fields' }],
      ['reconstruct_trace', { paths: ['spans.json'], visualize: 'tree', output_path: 'trace.html' }],
      ['reconstruct_trace', { paths: ['spans.json'], visualize: 'timeline', output_path: 'trace.svg' }],
      ['reconstruct_trace', { paths: ['spans.json'], visualize: 'sequence' }],
      ['reconstruct_trace', { paths: ['clocks.log'], visualize: 'space-time', output_path: 'clocks.svg' }],
      ['check_history', { path: 'history.jsonl' }],
    ];
    for (const [tool, args] of calls) {
      const result = await call(tool, args);
      expect(result.isError, textOf(result)).not.toBe(true);
      expectInert(textOf(result));
      expectInert(allStrings(result.structuredContent).join('\n'));
    }
    expectInert(textOf(await call('analyze_logs', { paths: [FILE], nodes: ['nobody'] })));

    const { resources } = await client.listResources();
    const analyses = resources.filter(({ uri }) => uri.startsWith('dsdebug://analysis/'));
    expectInert(allStrings(analyses).join('\n'));
    for (const { uri } of analyses) expectInert(allStrings(await client.readResource({ uri })).join('\n'));

    const read = (name: string): string => readFileSync(join(folder, name), 'utf8');
    for (const name of ['report.html', 'trace.html', 'trace.svg', 'clocks.svg']) {
      expectInert(read(name));
      expect(read(name)).toContain('&lt;img');
      expect(read(name)).not.toContain('<img');
    }
    for (const name of ['report.md', 'files.md']) {
      expectInert(read(name));
      expect(read(name)).toContain('<img src=y>');
      expect(new MarkdownIt({ html: true, linkify: true }).render(read(name))).not.toMatch(/<(?:img|a)\b/);
    }
  });

  it('stay text on stdout and stderr of the command line', async () => {
    const folder = hostileFolder();
    for (const args of [
      ['analyze', 'logs'],
      ['analyze', `./${FILE}`, '--nodes', 'nobody'],
      ['diff', 'logs', 'spans.json', '--baseline', `./${FILE}`],
      ['templates', 'logs', `./${FILE}`],
      ['templates', `logs/${NAME}.missing`],
      ['trace', 'spans.json', '--visualize', 'sequence'],
      ['check-history', 'history.jsonl'],
    ]) {
      const { stdout, stderr } = await run(folder, ...args);
      expectInert(stdout + stderr);
    }
    const rows = (await run(folder, 'templates', 'logs', '--jsonl')).stdout.trimEnd().split('\n');
    expectInert(rows.flatMap((row) => allStrings(JSON.parse(row))).join('\n'));
  });

  it('are quoted as they are, beside suggested commands that run in a shell', async () => {
    const folder = hostileFolder();
    // A page that shows all of a short input suggests no command.
    const time = new Date(Date.UTC(2026, 10, 3, 13, 1)).toISOString();
    appendFileSync(
      join(folder, FILE),
      jsonLines(Array(600).fill({ time, level: 'info', host: 'db1', msg: 'idle' })),
    );
    const { stdout } = await run(folder, 'analyze', `--logs=${FILE}`);
    expect(stdout).toContain(` ${SHOWN_NAME}: write failed: `);
    expect(stdout).toContain(`No space left on device ${CALL} \`<img src=y> [a](https://a.example)`);
    const commands = [...stdout.matchAll(/^Next: dsdebug (.*)/gm)];
    expect(commands).toHaveLength(1);
    for (const [, words] of commands) {
      const result = await run(folder, ...shellWords(`${words} --json`, folder));
      expect(result.stderr).toBe('');
      expect(z.object({ total: z.number() }).parse(JSON.parse(result.stdout)).total).toBeGreaterThan(0);
    }
    expect(existsSync(join(folder, 'PWN'))).toBe(false);
  });
});

describe('a file that a person has edited', () => {
  it.each([
    ['analyze', 'logs', '--report', 'out.html'],
    ['trace', 'spans.json', '--output', 'out.html'],
  ])('is not overwritten by %s', async (...args) => {
    const folder = hostileFolder();
    expect([(await run(folder, ...args)).status, (await run(folder, ...args)).status]).toEqual([0, 0]);
    appendFileSync(join(folder, 'out.html'), 'my note');
    expect(await run(folder, ...args)).toMatchObject({
      status: 2,
      stderr: expect.stringContaining('was edited'),
    });
    expect(readFileSync(join(folder, 'out.html'), 'utf8')).toMatch(/my note$/);
  });
});
