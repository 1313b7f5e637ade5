import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

/** Vitest's global setup: the tests, and the processes that they start, use a cache that is removed afterward. */
export function setup(): () => void {
  const folder = mkdtempSync(join(tmpdir(), 'dsdebug-test-cache-'));
  process.env.DSDEBUG_CACHE = folder;
  for (const name of ['CACHE_MB', 'CAPTURES_MB', 'CAPTURES_HOURS', 'SOURCES'])
    delete process.env[`DSDEBUG_${name}`];
  return () => rmSync(folder, { recursive: true, force: true });
}
