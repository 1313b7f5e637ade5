// Claude Desktop runs the bundle inside an Electron helper: `process.execPath` runs no script, and the PATH has no node.
import { spawnSync } from 'node:child_process';
import { cpSync, existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { StdioClientTransport } from '@modelcontextprotocol/sdk/client/stdio.js';
import { expect, it, onTestFinished } from 'vitest';
import { assembleBundle } from '../../packaging/mcpb.mjs';
import { ENDLESS } from '../analysis/sql/fixtures.ts';
import { connectClient, NO_LIMIT_MS, serverEnv, textOf } from '../app/start-server.ts';
import { temporaryFolder } from '../formats/files/temporary-folder.ts';
import { CALLS, SESSIONS } from './example-calls.ts';

/** The environment of such a host. Its helper only leaves the file `started` in `home`. */
function hostEnv(home: string, env: Record<string, string>) {
  const [helper, preload] = [join(home, 'helper'), join(home, 'host.cjs')];
  writeFileSync(helper, `#!/bin/sh\n: > '${home}/started'\nexit 133\n`, { mode: 0o755 });
  writeFileSync(preload, `process.execPath = ${JSON.stringify(helper)};`);
  return serverEnv(home, { PATH: home, HOME: home, NODE_OPTIONS: `--require="${preload}"`, ...env });
}

/** Starts a bundle from its manifest. */
async function startInHost(bundle: string, home: string, env: Record<string, string>) {
  const config = JSON.parse(readFileSync(join(bundle, 'manifest.json'), 'utf8')).server.mcp_config;
  // An experiment records into the first folder.
  const [logs, system] = [join(home, 'logs'), join(home, 'system.yaml')];
  cpSync(SESSIONS, logs, { recursive: true });
  writeFileSync(system, 'command: echo done');
  const settings = { __dirname: bundle, log_folders: logs, sources: '', systems: `shop=${system}` };
  const fill = (text) => text.replace(/\$\{(?:user_config\.)?(\w+)\}/, (_, name) => settings[name]);
  const args = config.args.map(fill);
  const filled = Object.fromEntries(Object.entries(config.env).map(([name, value]) => [name, fill(value)]));
  const transport = new StdioClientTransport({
    command: process.execPath,
    args: ['--no-addons', ...args],
    cwd: '/',
    env: hostEnv(home, { ...filled, ...env }),
  });
  const server = await connectClient(transport);
  onTestFinished(() => server.close());
  return server;
}

it.runIf(process.platform !== 'win32')('the bundle works where no script can be started', async () => {
  const [bundle, home, TMPDIR] = [temporaryFolder(), temporaryFolder(), temporaryFolder()];
  assembleBundle(bundle);
  expect(existsSync(join(bundle, 'node_modules/better-sqlite3'))).toBe(false);
  const { client, call } = await startInHost(bundle, home, { TMPDIR });
  const called = new Set<string>();
  const answer = async (name: string, args: Record<string, unknown>) => {
    const result = await call(name, args);
    expect(result.isError, textOf(result)).not.toBe(true);
    called.add(name);
    return result.structuredContent;
  };

  for (const [name, args] of Object.entries(CALLS)) await answer(name, args);
  const repeated = await answer('run_experiment', { system: 'shop', repeat: 2 });
  expect(repeated.verdict).toMatch(/^All 2 runs passed/);
  const { id } = await answer('memory_create', { content: 'The disk filled up.' });
  await answer('memory_update', { id, content: 'The quorum was lost.' });
  expect(await answer('memory_search', { query: 'quorum' })).toMatchObject({ total: 1 });
  await answer('memory_get', { ids: [id] });
  await answer('memory_stats', {});
  await answer('memory_delete', { id });
  expect([...called].sort()).toEqual((await client.listTools()).tools.map(({ name }) => name).sort());

  const query = (sql: string) => ({ ...CALLS.query_sql, sql });
  const counted = await answer('query_sql', query('SELECT count(DISTINCT node) FROM logs'));
  expect(counted.rows).toEqual([[3]]);
  const canceling = new AbortController();
  const options = { signal: canceling.signal, timeout: NO_LIMIT_MS };
  const endless = client.callTool({ name: 'query_sql', arguments: query(ENDLESS) }, undefined, options);
  const greedy = ENDLESS.replace('max(i) FROM n', 'zeroblob(4000000) || i AS b FROM n ORDER BY b');
  expect(textOf(await call('query_sql', query(greedy)))).toContain('memory limit of 1024 MiB');
  canceling.abort();
  await expect(endless).rejects.toThrow();
  expect(await answer('query_sql', query('SELECT count(DISTINCT node) FROM logs'))).toEqual(counted);

  const hurried = await startInHost(bundle, home, { TMPDIR, DSDEBUG_BUDGET_MS: '2000' });
  expect(textOf(await hurried.call('query_sql', query(ENDLESS)))).toContain('time budget');
  expect((await hurried.call('memory_stats', {})).isError).not.toBe(true);

  const doctor = spawnSync(
    process.execPath,
    ['--no-addons', join(bundle, 'dist/cli.js'), 'doctor', SESSIONS],
    {
      env: hostEnv(home, { TMPDIR }),
      encoding: 'utf8',
    },
  );
  expect([doctor.status, doctor.stdout]).toEqual([0, expect.stringContaining(join(home, 'helper'))]);

  expect(readdirSync(TMPDIR)).toEqual([]);
  expect(existsSync(join(home, 'started'))).toBe(false);
});
