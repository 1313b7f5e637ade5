import { existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { StdioClientTransport } from '@modelcontextprotocol/sdk/client/stdio.js';
import { describe, expect, it, onTestFinished } from 'vitest';
import { connectClient, serverEnv, textOf } from '../app/start-server.ts';
import { temporaryFolder } from '../formats/files/temporary-folder.ts';
import { CLI } from './built-program.ts';

const LINE = '2026-01-01T00:00:00Z ERROR write failed: no space left on device\n';

/** A home folder that contains `logs/app.log`. */
function setUp() {
  const home = temporaryFolder();
  mkdirSync(join(home, 'logs'));
  writeFileSync(join(home, 'logs/app.log'), LINE);
  return { home, env: serverEnv(home, { HOME: home }) };
}

async function serveInHome(...folders: string[]) {
  const { home, env } = setUp();
  const args = [CLI, 'serve', ...folders];
  const transport = new StdioClientTransport({
    command: process.execPath,
    args,
    cwd: home,
    env,
    stderr: 'pipe',
  });
  let stderr = '';
  transport.stderr?.on('data', (text) => {
    stderr += text;
  });
  const { call, close } = await connectClient(transport);
  onTestFinished(close);
  return { home, call, stderr: () => stderr };
}

describe('a server that starts in the home folder', () => {
  it('refuses every path when no folder is given, and answers calls without a path', async () => {
    const { home, call, stderr } = await serveInHome();
    for (const [tool, input] of [
      ['analyze_logs', { paths: ['logs'] }],
      ['analyze_logs', { text: LINE, baseline_paths: ['logs'] }],
      ['analyze_logs', { text: LINE, report_path: 'report.md' }],
      ['query_logs', { paths: [join(home, 'logs/app.log')] }],
      ['find_differences', { paths: ['logs'], where: ['status>=500'] }],
      ['reconstruct_trace', { paths: ['**/*.log'] }],
      ['check_history', { path: 'logs/app.log' }],
    ] as const) {
      const result = await call(tool, input);
      expect(result.isError).toBe(true);
      expect(textOf(result)).toMatch(/No folder was given.*dsdebug serve \/path\/to\/logs.*DSDEBUG_ALLOW/);
    }
    expect(existsSync(join(home, 'report.md'))).toBe(false);
    const { structuredContent } = await call('analyze_logs', { text: LINE });
    expect(textOf(await call('query_logs', { analysis_id: structuredContent?.analysis_id }))).toContain(
      'no space left',
    );
    expect((await call('match_failure_pattern', { symptoms: 'cluster has no leader' })).isError).not.toBe(
      true,
    );
    expect((await call('memory_create', { content: 'The disk filled up.' })).isError).not.toBe(true);
    expect(stderr()).toContain('No folder was given');
  });

  it('reports a missing folder and resolves relative paths against the first that exists', async () => {
    const { home, call, stderr } = await serveInHome('~/typo', '~/logs');
    const problem = `${home}/typo (from the command line) does not exist`;
    expect(textOf(await call('query_logs', { paths: ['app.log'] }))).toContain('no space left');
    const outside = textOf(await call('query_logs', { paths: [home] }));
    expect(outside).toContain('outside the allowed folders');
    expect(outside).toContain(problem);
    expect(stderr()).toContain(problem);
  });
});
