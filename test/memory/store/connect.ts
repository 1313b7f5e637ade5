import { Database } from '#memory/store/database';
import type { OpenOptions } from '#memory/store/driver';
import { loadDriver } from '#memory/store/load-driver';

/** The driver that this process selects. `test/full/sqlite-fallback.test.ts` runs the tests again on `node:sqlite`. */
export const driver = await loadDriver();

/** A plain connection, for tests that inspect or damage a file. */
export function connect(path: string, options: OpenOptions = {}): Database {
  return new Database(driver.open(path, options));
}
