import { spawnSync } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { describe, expect, it } from 'vitest';
import { CLI } from '../e2e/built-program.ts';
import { temporaryFolder } from '../formats/files/temporary-folder.ts';

describe.skipIf(spawnSync('prlimit', ['--version']).status !== 0)('a report on a full disk', () => {
  it('is an error that leaves the earlier report intact', () => {
    const folder = temporaryFolder();
    const logs = fileURLToPath(new URL('../../sessions/etcd-leader-cut-off/logs', import.meta.url));
    const args = [CLI, 'analyze', logs, '--report', 'report.md'];
    expect(spawnSync(process.execPath, args, { cwd: folder }).status).toBe(0);
    const before = readFileSync(join(folder, 'report.md'), 'utf8');
    const limited = spawnSync('prlimit', ['--fsize=1000', process.execPath, ...args], {
      cwd: folder,
      encoding: 'utf8',
    });
    expect(limited).toMatchObject({ status: 2, stderr: expect.stringContaining('cannot write') });
    expect(readFileSync(join(folder, 'report.md'), 'utf8')).toBe(before);
    expect(readdirSync(folder)).toEqual(['report.md']);
  });
});
