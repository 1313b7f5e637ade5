import { type SpawnSyncOptions, spawnSync } from 'node:child_process';
import {
  closeSync,
  lstatSync,
  openSync,
  readdirSync,
  readFileSync,
  renameSync,
  statSync,
  symlinkSync,
  truncateSync,
} from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { textLines } from '#app/commands/memory-backup';
import { importMemories } from '#memory/backup';
import { createMemory } from '#memory/write';
import { COUNT, damageTable, exportFile, filesIn, setUp } from '../app/commands/stored-memories.ts';
import { CLI } from '../e2e/built-program.ts';

const hasPrlimit = spawnSync('prlimit', ['--version']).status === 0;
const lineCount = (text: string) => text.split('\n').length - 1;

function memory(
  db: string,
  args: readonly string[],
  options: SpawnSyncOptions & { maxFileBytes?: number } = {},
) {
  const limit = options.maxFileBytes === undefined ? [] : ['prlimit', `--fsize=${options.maxFileBytes}`];
  const [command = '', ...rest] = [...limit, process.execPath, CLI, 'memory', ...args];
  const env = { ...process.env, ...options.env, DSDEBUG_DB: db };
  return spawnSync(command, rest, { ...options, encoding: 'utf8', env });
}

function stdoutTo(path: string): SpawnSyncOptions {
  const fd = openSync(path, 'a');
  onTestFinished(() => closeSync(fd));
  return { stdio: ['ignore', fd, 'pipe'] };
}

describe('memory export', () => {
  it('replaces a backup through a link, with mode 0600 and no leftover files', async () => {
    const { folder, path, backup } = await setUp();
    const link = join(folder, 'latest');
    symlinkSync('backup.jsonl', link);
    expect(memory(path, ['export', link]).status).toBe(0);
    expect(readFileSync(backup, 'utf8')).toBe(memory(path, ['export']).stdout);
    expect(lstatSync(link).isSymbolicLink()).toBe(true);
    expect(statSync(backup).mode & 0o777).toBe(0o600);
    expect(readdirSync(folder).sort()).toEqual(['backup.jsonl', 'latest', 'memory.db']);
  });

  it.skipIf(!hasPrlimit)('keeps the backup when the disk fills up', async () => {
    const { folder, path, backup } = await setUp();
    const before = filesIn(folder);
    const { status, stderr } = memory(path, ['export', backup], { maxFileBytes: 40_000 });
    expect(stderr).toMatch(/cannot write the export to .*backup\.jsonl \(EFBIG/);
    expect(status).toBe(2);
    expect(filesIn(folder)).toEqual(before);
  });

  it.skipIf(!hasPrlimit)('works to a pipe when the disk of the database is full', async () => {
    const { path } = await setUp();
    expect(lineCount(memory(path, ['export'], { maxFileBytes: 0 }).stdout)).toBe(COUNT);
  });

  it.skipIf(!hasPrlimit)('fails when stdout takes only a part, or nothing', async () => {
    const { folder, path } = await setUp();
    await createMemory({ content: 'The database stays open in this process.' });
    for (const options of [
      { ...stdoutTo(join(folder, 'out')), maxFileBytes: 40_000 },
      stdoutTo('/dev/full'),
    ]) {
      expect(memory(path, ['export'], options)).toMatchObject({
        status: 2,
        stderr: expect.stringContaining('cannot write the export to standard output'),
      });
    }
  });

  it('refuses the database as standard output', async () => {
    const { folder, path } = await setUp();
    const before = filesIn(folder);
    expect(memory(path, ['export'], stdoutTo(path))).toMatchObject({
      status: 2,
      stderr: expect.stringMatching(/database( itself)?; nothing was written/),
    });
    expect(filesIn(folder)).toEqual(before);
  });
});

describe('recovering a damaged database', () => {
  it.each<[string, (path: string) => void, RegExp]>([
    ['a page of memories', (path) => damageTable(path, 'memories'), /\d+ of 40 memories could not be read/],
    ['the history', (path) => damageTable(path, 'history'), /the history of 40 memories could not be read/],
    ['the end', (path) => truncateSync(path, statSync(path).size - 20_000), /malformed/],
  ])('says that the export is partial when %s is lost', async (_name, damage, loss) => {
    const { folder, path, backup } = await setUp();
    const earlier = readFileSync(backup, 'utf8');
    damage(path);
    const live = memory(path, ['export']);
    expect(live.status).toBe(2);
    expect(live.stderr).toContain('The export is partial');
    expect(live.stderr).toMatch(loss);
    expect(lineCount(live.stdout)).toBeGreaterThan(COUNT / 2);

    const setAside = `${path}.corrupt-1`;
    renameSync(path, setAside);
    const saved = join(folder, 'saved.jsonl');
    expect((await exportFile(setAside, backup)).status).toBe(2);
    expect(readFileSync(backup, 'utf8')).toBe(earlier);
    expect(memory(setAside, ['export'])).toMatchObject({ status: 0, stdout: live.stdout });
    expect(await exportFile(setAside, saved)).toMatchObject({
      status: 0,
      stderr: expect.stringContaining('partial'),
    });
    expect((await importMemories(textLines(saved))).added).toBe(lineCount(live.stdout));
  });
});
