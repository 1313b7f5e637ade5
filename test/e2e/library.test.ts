import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { describe, expect, it } from 'vitest';
import { fencedBlocks } from '../fenced-blocks.ts';
import { temporaryFolder } from '../formats/files/temporary-folder.ts';

const ROOT = fileURLToPath(new URL('../../', import.meta.url));

/** Runs a module in the package's root, where the package's name resolves to its build. */
function run(code: string) {
  const { status, stdout, stderr } = spawnSync(process.execPath, ['--input-type=module', '--eval', code], {
    cwd: ROOT,
    encoding: 'utf8',
  });
  return { status, stdout, stderr };
}

describe('the built library', () => {
  it('runs the documented example', () => {
    const page = readFileSync(join(ROOT, 'docs/library.md'), 'utf8');
    const examples = fencedBlocks(page).filter(({ info }) => info === 'js');
    expect(examples).toHaveLength(1);
    expect(run(examples[0]?.lines.join('\n') ?? '')).toEqual({
      status: 0,
      stdout: expect.stringMatching(/^network-partition on \w+\n(?:\w+: \d+ warnings\n)+$/),
      stderr: '',
    });
  });

  it('prints nothing, adds no process listeners, and lets the process exit with a memory open', () => {
    const folder = temporaryFolder();
    const result = run(`
      process.on('newListener', (event) => console.log('listener for', event));
      const { analyzeLogs, openMemory } = await import('distributed-systems-debugging');
      const folder = ${JSON.stringify(folder)};
      await analyzeLogs({ text: '2026-11-03T13:00:00Z INFO started', report_path: 'r.md' }, { baseFolder: folder });
      const memory = await openMemory({ path: folder + '/memory.db' });
      await memory.create({ content: 'left open' });
    `);
    expect(result).toEqual({ status: 0, stdout: '', stderr: '' });
  });
});
