import { Database } from '../../../src/memory/store/database.ts';
import type { OpenOptions } from '../../../src/memory/store/driver.ts';
import { loadDriver } from '../../../src/memory/store/load-driver.ts';

/** The driver that this process selects. `test/full/sqlite-fallback.test.ts` runs the tests again on `node:sqlite`. */
export const driver = await loadDriver();

/** A plain connection, for tests that inspect or damage a file. */
export function connect(path: string, options: OpenOptions = {}): Database {
  return new Database(driver.open(path, options));
}
