import { existsSync } from 'node:fs';
import type { Database } from './load-database.ts';

const MAX_KEPT = 3;

interface Entry {
  database: Promise<Database>;
  /** The state of the files. Undefined if a change could go unnoticed. */
  version: string | undefined;
  /** The calls that use it, plus one while it is kept. */
  users: number;
}

/** By request, the most recently used last. */
const kept = new Map<string, Entry>();

/**
 * Calls `use` with the database of a request. It is loaded unless an earlier or a parallel call has loaded the same
 * version of the files.
 */
export async function withDatabase<Result>(
  key: string,
  version: string | undefined,
  load: () => Promise<Database>,
  use: (database: Database) => Promise<Result>,
): Promise<Result> {
  const known = kept.get(key);
  const isReused = version !== undefined && known?.version === version;
  const entry = isReused ? known : { database: load(), version, users: 0 };
  entry.users += 2;
  forget(key);
  kept.set(key, entry);
  for (const oldest of [...kept.keys()].slice(0, -MAX_KEPT)) forget(oldest);
  try {
    const database = await entry.database.catch((error: unknown) => {
      if (kept.get(key) === entry) forget(key);
      // Another call's load may have been canceled, or have had less time.
      if (!isReused) throw error;
    });
    // A cleaner of temporary files may have removed it.
    const isLost = database === undefined || (isReused && !existsSync(database.path));
    if (isLost && kept.get(key) === entry) forget(key);
    return await (isLost ? withDatabase(key, version, load, use) : use(database));
  } finally {
    release(entry);
  }
}

function forget(key: string): void {
  const entry = kept.get(key);
  kept.delete(key);
  if (entry !== undefined) release(entry);
}

function release(entry: Entry): void {
  if (--entry.users === 0)
    entry.database.then(
      ({ remove }) => remove(),
      () => {},
    );
}
