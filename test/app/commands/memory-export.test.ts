import {
  copyFileSync,
  linkSync,
  readFileSync,
  rmSync,
  symlinkSync,
  truncateSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { createMemory } from '#memory/write';
import { temporaryFolder } from '../../formats/files/temporary-folder.ts';
import { connect } from '../../memory/store/connect.ts';
import { runCommand } from '../run-command.ts';
import { COUNT, damageTable, exportFile, filesIn, setUp } from './stored-memories.ts';

function runSql(path: string, sql: string): void {
  const db = connect(path, { unsafe: true });
  db.exec(sql);
  db.close();
}

describe('memory export', () => {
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
    for (const { status, stderr } of [...refused, await exportFile(join(links, 'soft'), `${path}-wal`)]) {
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
    ['without memories', (path) => runSql(path, 'DELETE FROM memories'), /that this database lacks/],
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
    expect((await runCommand(['memory', 'import', backup])).status).toBe(0);
    expect((await exportFile(path, backup)).stderr).toContain(`${COUNT + 1} memories written`);
  });

  it('is complete when only the search index is damaged', async () => {
    const { path, backup } = await setUp();
    runSql(path, 'UPDATE words_data SET block = zeroblob(20) WHERE id > 10');
    expect((await exportFile(path, backup)).stderr).toContain(`${COUNT} memories written`);
  });
});
