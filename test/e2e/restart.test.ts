import { spawnSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { CLI, startServer, temporaryFolder, textOf } from './start-server.ts';

const LINE = '2026-01-01T00:00:00Z ERROR write failed: no space left on device\n';

function run(args: string[], input = '') {
  return spawnSync(process.execPath, [CLI, ...args], { input, encoding: 'utf8' });
}

describe('an analysis id in another process', () => {
  it('works in a server and on the command line, within the allowed folders', async () => {
    const folder = temporaryFolder();
    writeFileSync(join(folder, 'app.log'), LINE);
    const first = await startServer(folder);
    const id = String(
      (await first.call('analyze_logs', { paths: ['app.log'] })).structuredContent?.analysis_id,
    );
    const uri = `dsdebug://analysis/${id}`;
    await first.close();

    const second = await startServer(folder);
    expect(JSON.stringify(await second.client.readResource({ uri }))).toContain('no space left');
    expect(textOf(await second.call('query_logs', { analysis_id: id }))).toContain('no space left');
    expect(run(['query', '--analysis-id', id]).stdout).toContain('no space left');
    expect(run(['match', '--analysis-id', id]).status).toBe(0);

    const elsewhere = await startServer(temporaryFolder());
    expect(textOf(await elsewhere.call('query_logs', { analysis_id: id }))).toContain('outside the allowed');
    await expect(elsewhere.client.readResource({ uri })).rejects.toThrow('outside the allowed');
  });

  it('is a clear error for piped input', () => {
    const { analysis_id } = JSON.parse(run(['analyze', '-', '--json'], LINE).stdout);
    expect(run(['query', '--analysis-id', analysis_id])).toMatchObject({
      status: 2,
      stderr: expect.stringContaining('piped input is not saved'),
    });
  });
});
