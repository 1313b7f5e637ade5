import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

/**
 * Vitest's global setup: the tests, and the processes that they start, use a cache that is removed afterward, and none
 * of the user's settings.
 */
export function setup(): () => void {
  const folder = mkdtempSync(join(tmpdir(), 'dsdebug-test-cache-'));
  process.env.DSDEBUG_CACHE = folder;
  for (const name of ['ALLOW', 'BUDGET_MS', 'CACHE_MB', 'CAPTURES_MB', 'CAPTURES_HOURS', 'SOURCES'])
    delete process.env[`DSDEBUG_${name}`];
  // `npm run test:full --ignore-scripts` skips the build. The installs under test must still run their scripts.
  delete process.env.npm_config_ignore_scripts;
  return () => rmSync(folder, { recursive: true, force: true });
}
