import { type SpawnSyncOptions, spawnSync } from 'node:child_process';
import {
  chmodSync,
  closeSync,
  copyFileSync,
  linkSync,
  lstatSync,
  openSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  statSync,
  symlinkSync,
  truncateSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { exportToFile, textLines } from '../../src/app/commands/memory-backup.ts';
import { UserError } from '../../src/common/user-error.ts';
import { importMemories } from '../../src/memory/backup.ts';
import { closeMemory } from '../../src/memory/connection.ts';
import { createMemory } from '../../src/memory/write.ts';
import { connect } from '../memory/store/connect.ts';
import { temporaryMemory } from '../memory/temporary-memory.ts';
import { CLI, canRunAsNobody, temporaryFolder } from './start-server.ts';

const COUNT = 40;
const BACKUP = '{"id":"mem-0123456789ab"}\n'.repeat(COUNT);
const hasPrlimit = spawnSync('prlimit', ['--version']).status === 0;

let template: Buffer | undefined;

/** A closed memory of COUNT entries, and an earlier backup beside it. The database is built once and then copied. */
async function setUp() {
  const { folder, path } = temporaryMemory();
  if (template === undefined) {
    for (let i = 0; i < COUNT; i += 1)
      await createMemory({ content: `Quorum ${i}. ${'long text '.repeat(150)}` });
    await closeMemory();
    template = readFileSync(path);
  } else writeFileSync(path, template, { mode: 0o600 });
  const backup = join(folder, 'backup.jsonl');
  writeFileSync(backup, BACKUP);
  return { folder, path, backup };
}

/** `memory export FILE` in this process. Only stdout, resource limits and other users need a process of their own. */
async function exportFile(db: string, target: string): Promise<{ status: number; stderr: string }> {
  const before = process.env.DSDEBUG_DB;
  process.env.DSDEBUG_DB = db;
  let stderr = '';
  const err = (text: string): void => {
    stderr += text;
  };
  try {
    const status = await exportToFile(target, { out: () => {}, err, colour: false, progress: false });
    return { status, stderr };
  } catch (error) {
    if (error instanceof UserError) return { status: 2, stderr: error.message };
    throw error;
  } finally {
    process.env.DSDEBUG_DB = before;
  }
}

function runSql(path: string, sql: string): void {
  const db = connect(path, { unsafe: true });
  db.exec(sql);
  db.close();
}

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

const filesIn = (folder: string) =>
  Object.fromEntries(readdirSync(folder).map((name) => [name, readFileSync(join(folder, name), 'base64')]));
const lineCount = (text: string) => text.split('\n').length - 1;

/** Overwrites one leaf page of a table. */
function damageTable(path: string, table: string): void {
  const db = connect(path);
  const sql = "SELECT pageno FROM dbstat WHERE name = ? AND pagetype = 'leaf'";
  const page = Number(db.value(sql, table));
  db.close();
  writeFileSync(path, readFileSync(path).fill(0xa5, (page - 1) * 4096, page * 4096));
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

  it('refuses the database, its journals and other databases as the target', async () => {
    const { folder, path } = await setUp();
    const links = temporaryFolder();
    symlinkSync(path, join(links, 'soft'));
    symlinkSync(`${path}-wal`, join(links, 'dangling'));
    symlinkSync(folder, join(links, 'folder'));
    linkSync(path, join(folder, 'hard'));
    copyFileSync(path, join(folder, 'other.db'));
    const before = filesIn(folder);
    const names = ['soft', 'dangling', 'folder/memory.db-shm', 'folder/hard', 'folder/other.db'];
    const refused = [];
    for (const target of [path, ...names.map((name) => join(links, name))])
      refused.push(await exportFile(path, target));
    for (const { status, stderr } of [
      ...refused,
      await exportFile(join(links, 'soft'), `${path}-wal`),
      memory(path, ['export'], stdoutTo(path)),
    ]) {
      expect(stderr).toMatch(/database( itself)?; nothing was written/);
      expect(status).toBe(2);
    }
    expect(filesIn(folder)).toEqual(before);
  });

  it.each<[string, (path: string) => void, RegExp]>([
    ['missing', (path) => rmSync(path), /no memory at/],
    ['of length zero', (path) => truncateSync(path), /is empty/],
    ['truncated', (path) => truncateSync(path, 20_000), /is damaged/],
    ['overwritten', (path) => writeFileSync(path, 'junk '.repeat(999)), /none of it can be read/],
    [
      'damaged in one page',
      (path) => damageTable(path, 'memories'),
      /is damaged.*To recover the readable memories/,
    ],
    ['without memories', (path) => runSql(path, 'DELETE FROM memories'), /only 0 memories/],
  ])('changes no file when the database is %s', async (_name, damage, message) => {
    const { folder, path, backup } = await setUp();
    damage(path);
    const before = filesIn(folder);
    expect(await exportFile(path, backup)).toMatchObject({
      status: 2,
      stderr: expect.stringMatching(message),
    });
    expect(filesIn(folder)).toEqual(before);
  });

  it('keeps a backup that holds more than a memory that was started again after damage', async () => {
    const { path, backup } = await setUp();
    await exportFile(path, backup);
    const complete = readFileSync(backup, 'utf8');
    writeFileSync(path, 'junk '.repeat(999));
    await createMemory({ content: 'after the damage' });
    expect(await exportFile(path, backup)).toMatchObject({
      status: 2,
      stderr: expect.stringContaining('set aside'),
    });
    expect(readFileSync(backup, 'utf8')).toBe(complete);
    expect(memory(path, ['import', backup]).status).toBe(0);
    expect((await exportFile(path, backup)).stderr).toContain(`${COUNT + 1} memories written`);
  });

  it('is complete when only the search index is damaged', async () => {
    const { path, backup } = await setUp();
    runSql(path, 'UPDATE words_data SET block = zeroblob(20) WHERE id > 10');
    expect((await exportFile(path, backup)).stderr).toContain(`${COUNT} memories written`);
  });
});

describe('recovering a damaged database', () => {
  it.each<[string, (path: string) => void, RegExp]>([
    ['a page of memories', (path) => damageTable(path, 'memories'), /\d+ of 40 memories could not be read/],
    ['the history', (path) => damageTable(path, 'history'), /the history of 40 memories could not be read/],
    ['the end', (path) => truncateSync(path, statSync(path).size - 20_000), /malformed/],
  ])('says that the export is partial when %s is lost', async (_name, damage, loss) => {
    const { folder, path, backup } = await setUp();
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
    expect(readFileSync(backup, 'utf8')).toBe(BACKUP);
    expect(memory(setAside, ['export'])).toMatchObject({ status: 0, stdout: live.stdout });
    expect(await exportFile(setAside, saved)).toMatchObject({
      status: 0,
      stderr: expect.stringContaining('partial'),
    });
    expect((await importMemories(textLines(saved))).added).toBe(lineCount(live.stdout));
  });
});

// Permissions do not bind root, so the command runs as another user.
describe.skipIf(!canRunAsNobody())('a database that cannot be written', () => {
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
      memory(db, args, { uid: 65_534, gid: 65_534, env: { TMPDIR: scratch } });
    expect(run('search', 'newest').stdout).toContain(id);
    expect(run('get', id).stdout).toContain('The newest entry.');
    expect(lineCount(run('export').stdout)).toBe(COUNT + 1);
    expect(run('create', '--content', 'x')).toMatchObject({
      status: 2,
      stderr: expect.stringMatching(/can only be read: .*set DSDEBUG_DB/),
    });
    expect(filesIn(folder)).toEqual(before);
    expect(readdirSync(scratch)).toEqual([]);
  });
});
