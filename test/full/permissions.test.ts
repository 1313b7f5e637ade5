import { chmodSync, copyFileSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { closeMemory } from '#memory/connection';
import { createMemory } from '#memory/write';
import { COUNT, filesIn, setUp } from '../app/commands/stored-memories.ts';
import { runCommand } from '../app/run-command.ts';
import { spawnCommand } from '../e2e/built-program.ts';
import { temporaryFolder } from '../formats/files/temporary-folder.ts';
import { connect } from '../memory/store/connect.ts';

// Permissions do not bind root, so the command runs as another user. That needs a checkout that everyone can read.
const NOBODY = { uid: 65_534, gid: 65_534 };
const isRoot = process.getuid?.() === 0;
const canRunAsNobody = isRoot && spawnCommand(['--version'], NOBODY).status === 0;

describe.skipIf(process.platform === 'win32' || (isRoot && !canRunAsNobody))(
  'files without permission',
  () => {
    const query = (cwd: string, path: string) =>
      spawnCommand(['query', path, '--json'], { cwd, ...(isRoot && NOBODY) });
    const log = (name: string): string =>
      [0, 1, 2].map((i) => `2025-11-02T10:00:0${i}.000Z INFO ${name} served request ${i}\n`).join('');

    it('are named, and the others are read', () => {
      const folder = temporaryFolder({ 'open.log': log('open'), 'closed.log': log('closed') });
      chmodSync(folder, 0o755);
      chmodSync(join(folder, 'closed.log'), 0);
      const { stdout } = query(folder, '.');
      expect(JSON.parse(stdout)).toMatchObject({
        total: 3,
        warnings: [expect.stringMatching(/closed\.log.*permission denied/)],
      });
      const alone = query(folder, 'closed.log');
      expect(alone.status).toBe(2);
      expect(alone.stderr).toMatch(/closed\.log.*permission denied/);
    });
  },
);

describe('a read-only database', () => {
  it.skipIf(!canRunAsNobody)('is searched, and changes are refused', async () => {
    const folder = temporaryFolder();
    const db = join(folder, 'memory.db');
    const env = { DSDEBUG_DB: db };
    expect(
      (await runCommand(['memory', 'create', '--content', 'The quorum was lost.'], { env })).status,
    ).toBe(0);
    const raw = connect(db);
    raw.pragma('journal_mode = DELETE');
    raw.close();
    chmodSync(folder, 0o755);
    chmodSync(db, 0o444);
    const asNobody = (...args: string[]) => spawnCommand(['memory', ...args], { ...NOBODY, env });
    expect(asNobody('search', 'quorum').stdout).toContain('The quorum was lost');
    const { status, stderr } = asNobody('create', '--content', 'x');
    expect(status).toBe(2);
    expect(stderr).toMatch(/only be read: this user has no write permission for the file/);
  });
});

describe.skipIf(!canRunAsNobody)('a database that cannot be written', () => {
  it.each<[string, string[], number, number]>([
    ['in a read-only folder', [], 0o555, 0o444],
    ['in a read-only folder, itself writable', [], 0o555, 0o666],
    ['in a read-only folder with its -wal', ['-wal'], 0o555, 0o444],
    ['in a read-only folder with its -wal and -shm', ['-wal', '-shm'], 0o555, 0o444],
    ['in a writable folder', [], 0o777, 0o444],
  ])('is searched, read and exported %s', async (_name, suffixes, folderMode, fileMode) => {
    const { path } = await setUp();
    const { id } = (await createMemory({ content: 'The newest entry.' })).memory;
    if (suffixes.length === 0) await closeMemory();
    const folder = temporaryFolder();
    const db = join(folder, 'memory.db');
    for (const suffix of ['', ...suffixes]) {
      copyFileSync(path + suffix, db + suffix);
      chmodSync(db + suffix, fileMode);
    }
    chmodSync(folder, folderMode);
    const before = filesIn(folder);
    const scratch = temporaryFolder();
    chmodSync(scratch, 0o777);
    const run = (...args: string[]) =>
      spawnCommand(['memory', ...args], { ...NOBODY, env: { DSDEBUG_DB: db, TMPDIR: scratch } });
    expect(run('search', 'newest').stdout).toContain(id);
    expect(run('get', id).stdout).toContain('The newest entry.');
    expect(run('export').stdout.split('\n').length - 1).toBe(COUNT + 1);
    expect(run('create', '--content', 'x')).toMatchObject({
      status: 2,
      stderr: expect.stringMatching(/can only be read: .*set DSDEBUG_DB/),
    });
    expect(filesIn(folder)).toEqual(before);
    expect(readdirSync(scratch)).toEqual([]);
  });
});
