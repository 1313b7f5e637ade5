import { copyFileSync, existsSync, readdirSync, writeFileSync } from 'node:fs';
import { describe, expect, it, onTestFinished } from 'vitest';
import type { Database } from '#memory/store/database';
import type { OpenOptions } from '#memory/store/driver';
import { storeFailure } from '#memory/store/driver';
import { connectReadOnly } from '#memory/store/read-only';
import { temporaryMemory } from '../temporary-memory.ts';
import { connect, driver } from './connect.ts';

function open(path: string, options?: OpenOptions): Database {
  const db = connect(path, options);
  onTestFinished(() => db.close());
  return db;
}

/** A database in WAL mode with one table. Its name has the characters that are special in a URI. */
function setUp() {
  const { folder, path } = temporaryMemory('a b?#%41.db');
  const db = open(path);
  db.exec('PRAGMA journal_mode = WAL; CREATE TABLE t (n INTEGER)');
  const add = (n: number) => db.run('INSERT INTO t VALUES (?)', n);
  return { folder, path, db, add };
}

function failureOf(work: () => unknown): string | undefined {
  try {
    work();
    return 'no error';
  } catch (error) {
    return storeFailure(error);
  }
}

describe(`the driver ${driver.name}`, () => {
  it('is better-sqlite3, unless addons are refused', () => {
    expect(driver.name).toBe(process.execArgv.includes('--no-addons') ? 'node:sqlite' : 'better-sqlite3');
  });

  it('returns one statement in every shape and ignores unused named parameters', () => {
    const { db, add } = setUp();
    expect(add(7)).toEqual({ changes: 1, lastInsertRowid: 1 });
    const query = ["SELECT n, 'é😀' AS text FROM t WHERE n = @n", { n: 7, unused: null }] as const;
    expect(db.arrays(...query)).toEqual([[7, 'é😀']]);
    expect(db.all(...query)).toEqual([{ n: 7, text: 'é😀' }]);
    expect(db.column(...query)).toEqual([7]);
    expect(db.value('SELECT n FROM t WHERE n = ?', 8)).toBeUndefined();
  });

  it('rolls back a failed transaction, and only the savepoint of a nested one', () => {
    const { db, add } = setUp();
    const fail = (n: number) => () =>
      db.transaction(() => {
        add(n);
        throw new Error('stop');
      });
    expect(fail(1)).toThrow('stop');
    db.transaction(() => {
      add(2);
      expect(fail(3)).toThrow('stop');
      db.transaction(() => add(4));
    });
    expect(db.column('SELECT n FROM t')).toEqual([2, 4]);
  });

  it('takes the write lock when a transaction begins', () => {
    const { path, db } = setUp();
    const other = open(path);
    expect(other.pragma('busy_timeout')).toBe(5000);
    other.pragma('busy_timeout = 0');
    expect(db.transaction(() => failureOf(() => other.transaction(() => {})))).toBe('busy');
  });

  it('classifies errors', () => {
    const { folder, path, db } = setUp();
    expect(failureOf(() => open(path, { readOnly: true }).exec('DELETE FROM t'))).toBe('read-only');
    expect(failureOf(() => open(`${folder}/missing.db`, { mustExist: true }))).toBe('unreachable');
    expect(existsSync(`${folder}/missing.db`)).toBe(false);
    writeFileSync(`${folder}/junk.db`, 'junk '.repeat(999));
    expect(failureOf(() => open(`${folder}/junk.db`).pragma('user_version'))).toBe('damaged');
    db.pragma('max_page_count = 2');
    expect(failureOf(() => db.transaction(() => db.exec('INSERT INTO t VALUES (zeroblob(99999))')))).toBe(
      'full',
    );
    expect(failureOf(() => db.exec('SELECT * FROM no_table'))).toBeUndefined();
  });

  it('never shows later writes in a snapshot, and creates no files for it', () => {
    const { folder, path, db, add } = setUp();
    add(1);
    db.close();
    // A log without its index cannot be read in place.
    writeFileSync(`${path}-wal`, '');
    using snapshot = connectReadOnly(driver, path);
    expect(readdirSync(folder)).toHaveLength(2);
    open(path, { mustExist: true }).exec('INSERT INTO t VALUES (zeroblob(99999))');
    expect(snapshot.column('SELECT n FROM t')).toEqual([1]);
  });

  it('reads the changes in a write-ahead log that was copied without its index', () => {
    const { folder, path, add } = setUp();
    add(1);
    for (const suffix of ['', '-wal']) copyFileSync(path + suffix, `${folder}/copy.db${suffix}`);
    const before = readdirSync(folder);
    const copy = connectReadOnly(driver, `${folder}/copy.db`);
    expect(copy.column('SELECT n FROM t')).toEqual([1]);
    copy.close();
    expect(readdirSync(folder)).toEqual(before);
  });
});
