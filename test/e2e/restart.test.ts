import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { runCommand } from '../app/run-command.ts';
import { startServer, textOf } from '../app/start-server.ts';
import { temporaryFolder } from '../formats/files/temporary-folder.ts';
import { spawnCommand, spawnServer } from './built-program.ts';

const LINE = '2026-01-01T00:00:00Z ERROR write failed: no space left on device\n';

describe('an analysis id in another process', () => {
  it('works in a server and on the command line, within the allowed folders', async () => {
    const folder = temporaryFolder();
    writeFileSync(join(folder, 'app.log'), LINE);
    const first = await spawnServer(folder);
    const id = String(
      (await first.call('analyze_logs', { paths: ['app.log'] })).structuredContent?.analysis_id,
    );
    const uri = `dsdebug://analysis/${id}`;
    await first.close();

    const second = await startServer(folder);
    expect(JSON.stringify(await second.client.readResource({ uri }))).toContain('no space left');
    expect(textOf(await second.call('query_logs', { analysis_id: id }))).toContain('no space left');
    expect((await runCommand(['query', '--analysis-id', id])).stdout).toContain('no space left');
    expect((await runCommand(['match', '--analysis-id', id])).status).toBe(0);

    const elsewhere = await startServer(temporaryFolder());
    expect(textOf(await elsewhere.call('query_logs', { analysis_id: id }))).toContain('outside the allowed');
    await expect(elsewhere.client.readResource({ uri })).rejects.toThrow('outside the allowed');
  });

  it('is a clear error for piped input', async () => {
    const { analysis_id } = JSON.parse(spawnCommand(['analyze', '-', '--json'], { input: LINE }).stdout);
    expect(await runCommand(['query', '--analysis-id', analysis_id])).toMatchObject({
      status: 2,
      stderr: expect.stringContaining('piped input is not saved'),
    });
  });
});
