import { join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { temporaryFolder } from '../../formats/files/temporary-folder.ts';
import { serve } from '../../sources/harness.ts';
import { runCommand } from '../run-command.ts';
import { lines, loki, WINDOW } from './loki-incident.ts';

function dsdebug(cache: string, args: string[], env = {}) {
  return runCommand(args, { env: { DSDEBUG_CACHE: cache, DSDEBUG_DB: join(cache, 'memory.db'), ...env } });
}

describe('dsdebug fetch', () => {
  it('prints a command that continues a cut fetch', async () => {
    const cache = temporaryFolder();
    const env = { DSDEBUG_SOURCES: `prod=loki:${(await loki()).url}` };
    const cut = await dsdebug(
      cache,
      ['fetch', 'prod', ...WINDOW, '--max-records=70', '--fail-on-incomplete'],
      env,
    );
    expect(cut).toMatchObject({ status: 1, stdout: expect.stringMatching(/^Incomplete/) });
    const [command = ''] = /(?<=dsdebug )fetch .*/.exec(cut.stdout) ?? [];
    const rest = await dsdebug(cache, [...command.split(' '), '--json'], env);
    expect(JSON.parse(rest.stdout)).toMatchObject({ complete: true, records: lines.length });
  });

  it('refuses a malformed source', async () => {
    expect(await dsdebug(temporaryFolder(), ['fetch', '--source', 'prod=lokki:x'])).toMatchObject({
      status: 2,
      stdout: '',
      stderr: expect.stringContaining('did you mean loki'),
    });
  });
});

it('dsdebug doctor tests each source and shows no credential', async () => {
  const locked = await serve(({ headers }, response) => response.writeHead(401).end(headers.authorization));
  onTestFinished(locked.close);
  const sources = [`--source=good=loki:${(await loki()).url}`, `--source=bad=loki:${locked.url}`];
  const cache = temporaryFolder();
  const { status, stdout } = await dsdebug(cache, ['doctor', cache, ...sources], {
    LOKI_BEARER_TOKEN: 'hunter22',
  });
  expect(status).toBe(2);
  expect(stdout).toMatch(/^ok {3}source good \(loki\): Loki/m);
  expect(stdout).toMatch(/^BAD {2}source bad \(loki\): .*401.*LOKI_BEARER_TOKEN/m);
  expect(stdout).not.toContain('hunter22');
});
