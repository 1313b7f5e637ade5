import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { loki, selector, WINDOW } from '../app/commands/loki-incident.ts';
import { textOf } from '../app/start-server.ts';
import { CLI, spawnServer } from '../e2e/built-program.ts';
import { temporaryFolder } from '../formats/files/temporary-folder.ts';
import { serve } from '../sources/harness.ts';

describe('fetch_telemetry', () => {
  it('reports a server that does not answer within the time budget', async () => {
    const silent = await serve(() => undefined);
    onTestFinished(silent.close);
    const env = { DSDEBUG_SOURCES: `prod=loki:${silent.url}`, DSDEBUG_BUDGET_MS: '500' };
    const server = await spawnServer(temporaryFolder(), env);
    const result = await server.call('fetch_telemetry', { source: 'prod', selector });
    expect([result.isError, textOf(result)]).toEqual([true, expect.stringContaining('time budget')]);
  });
});

describe('dsdebug fetch', () => {
  it('keeps what has arrived when it is interrupted', async () => {
    const [cache, source] = [temporaryFolder(), await loki()];
    const proxy = await serve(async ({ url }, response) => {
      if (proxy.requests.length === 4) return void child.kill('SIGINT');
      const answer = await fetch(`${source.url}${url.pathname}${url.search}`);
      return response.writeHead(answer.status).end(await answer.text());
    });
    onTestFinished(proxy.close);
    const args = [CLI, 'fetch', '--source', `prod=loki:${proxy.url}`, ...WINDOW];
    const child = spawn(process.execPath, args, { env: { DSDEBUG_CACHE: cache } });
    const [output, [status]] = await Promise.all([child.stdout.toArray(), once(child, 'close')]);
    expect([status, output.join('')]).toEqual([130, expect.stringContaining('canceled')]);
    expect(readdirSync(join(cache, 'dsdebug-captures'))).toEqual([expect.stringMatching(/^prod-/)]);
  });
});
