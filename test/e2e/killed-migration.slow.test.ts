import { spawnSync } from 'node:child_process';
import { copyFileSync, statSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { loadDriver } from '#memory/store/load-driver';
import { MIGRATIONS, SCHEMA_VERSION, schemaVersion } from '#memory/store/migrations/index';
import { temporaryFolder } from '../formats/files/temporary-folder.ts';
import { connect } from '../memory/store/connect.ts';
import { CLI, spawnCommand } from './built-program.ts';

const RELEASED = new URL('../memory/released/memory-v1.db', import.meta.url);
const SQL = MIGRATIONS[1]?.sql ?? '';
const STATEMENTS = SQL.split(';').slice(0, -1);
const DRIVER =
  (await loadDriver()).name === 'node:sqlite'
    ? "require('node:sqlite').DatabaseSync"
    : `require(${JSON.stringify(createRequire(import.meta.url).resolve('better-sqlite3'))})`;

/** A script that kills the program after some statements of the migration. A tiny cache forces their pages to disk. */
const killer = (count: number): string => `
  const { prototype } = ${DRIVER};
  const { exec } = prototype;
  prototype.exec = function (sql) {
    if (sql !== ${JSON.stringify(SQL)}) return exec.call(this, sql);
    exec.call(this, ${JSON.stringify(`PRAGMA cache_size = 1; ${STATEMENTS.slice(0, count).join(';')}`)});
    process.kill(process.pid, 'SIGKILL');
  };`;

function inspect(path: string): { version: number; integrity: unknown; schema: unknown[]; rows: unknown[] } {
  const db = connect(path);
  try {
    return {
      version: schemaVersion(db),
      integrity: db.pragma('integrity_check'),
      schema: db.column('SELECT sql FROM sqlite_schema'),
      rows: db.all('SELECT * FROM memories'),
    };
  } finally {
    db.close();
  }
}

describe('a migration that is killed', () => {
  it.each([1, 4, STATEMENTS.length])('after %i statements leaves format 1, and is repeated', (count) => {
    const folder = temporaryFolder();
    const [path, script] = [join(folder, 'memory.db'), join(folder, 'kill.cjs')];
    copyFileSync(RELEASED, path);
    writeFileSync(script, killer(count));
    const before = inspect(path);
    const env = { ...process.env, DSDEBUG_DB: path };
    const args = ['memory', 'search', 'firewall'];
    expect(spawnSync(process.execPath, ['--require', script, CLI, ...args], { env }).signal).toBe('SIGKILL');
    if (count === STATEMENTS.length) expect(statSync(`${path}-wal`).size).toBeGreaterThan(0);
    expect(inspect(path)).toEqual({ ...before, version: 1 });
    expect(spawnCommand(args, { env }).stdout).toContain('etcd3 cut off by a firewall change');
    expect(inspect(path)).toMatchObject({ version: SCHEMA_VERSION, integrity: 'ok', rows: before.rows });
  });
});
