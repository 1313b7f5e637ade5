/**
 * The checks of the memory database for `dsdebug doctor`. A file that was *set aside* is a damaged database that was
 * renamed, so that a new one could take its place.
 */

import { existsSync, statSync } from 'node:fs';
import { counted } from '#common/plural';
import { inProject } from '#common/project-folders';
import { UserError } from '#common/user-error';
import { readMemory } from './connection.ts';
import { Database } from './store/database.ts';
import type { Driver } from './store/driver.ts';
import { loadDriver } from './store/load-driver.ts';
import { storeLocation } from './store/location.ts';
import { checkStore } from './store/open.ts';
import { whyReadOnly } from './store/read-only.ts';
import { countMemories } from './store/search-index.ts';
import { filesSetAside, salvageAdvice } from './store/set-aside.ts';

/** One line of the `doctor` report. */
export interface MemoryCheck {
  ok: boolean;
  text: string;
}

/**
 * Checks the driver, the file's integrity and permissions, and any files that were set aside. Failures include
 * recovery advice. A damaged file is not changed.
 */
export async function checkMemory(): Promise<MemoryCheck[]> {
  const { path } = storeLocation();
  const checks: MemoryCheck[] = [];
  try {
    const driver = await loadDriver();
    checks.push({ ok: true, text: `SQLite driver: ${describeDriver(driver)}` });
    checks.push(await checkFile(driver, path), ...setAsideChecks(path));
  } catch (error) {
    const text = error instanceof UserError ? error.message : `memory: ${path}: ${String(error)}`;
    checks.push({ ok: false, text });
  }
  return checks;
}

function describeDriver(driver: Driver): string {
  using db = new Database(driver.open(':memory:', {}));
  return `${driver.name} (SQLite ${String(db.value('SELECT sqlite_version()'))})`;
}

async function checkFile(driver: Driver, path: string): Promise<MemoryCheck> {
  if (!existsSync(path)) return { ok: true, text: `memory: none yet; it will be created at ${path}` };
  const { state, details } = checkStore(driver, path);
  return state === 'ok'
    ? inProject({ baseFolder: '.' }, () => describe(path))
    : { ok: false, text: recovery(path, state, details) };
}

async function describe(path: string): Promise<MemoryCheck> {
  const found = await readMemory(({ db, journalMode, readOnly }) => ({
    count: countMemories(db),
    journalMode,
    readOnly,
  }));
  const parts = [`memory: ${path}`, counted(found?.value.count ?? 0, 'memory'), 'integrity check passed'];
  if (found !== undefined) parts.push(`journal mode ${found.value.journalMode}`);
  if (found?.value.readOnly !== undefined) parts.push(`read-only: ${found.value.readOnly}`);
  // The mask selects the permissions of the group and of others.
  const isOpen = process.platform !== 'win32' && (statSync(path).mode & 0o077) !== 0;
  if (isOpen) parts.push(`other users can access it, run: chmod 600 '${path}'`);
  return {
    ok: !isOpen || found?.value.readOnly !== undefined,
    text: [...parts, ...(found?.warnings ?? [])].join('; '),
  };
}

function recovery(path: string, state: 'index-damaged' | 'damaged', details: readonly string[]): string {
  const what = details.join('; ').slice(0, 300);
  const readOnly = whyReadOnly(path);
  if (readOnly !== undefined)
    return `memory: ${path} is damaged (${what}) and cannot be repaired in place: ${readOnly}. ${salvageAdvice(path)}`;
  if (state === 'index-damaged')
    return `memory: the search index of ${path} is damaged (${what}); it is rebuilt automatically when a search detects the damage`;
  return `memory: ${path} is damaged (${what}). On next use it is renamed and an empty memory is created. ${salvageAdvice(path)}`;
}

function setAsideChecks(path: string): MemoryCheck[] {
  return filesSetAside(path).map((name) => ({
    ok: true,
    text: `memory: a damaged file was set aside as ${name}; delete it when you no longer need it. ${salvageAdvice(name)}`,
  }));
}
