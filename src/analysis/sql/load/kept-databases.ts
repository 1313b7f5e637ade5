/**
 * Keeps the databases of recent `query_sql` calls, so that further queries on the same files need no new load. A
 * database has only some *parts*: the tables and costly columns that its query needed. Its file is closed when it is
 * neither kept nor in use.
 */

import { closeSync } from 'node:fs';
import { LRUCache } from 'lru-cache';
import type { LoadedDatabase } from './load-database.ts';
import { hasPart, type LoadPart } from './parts.ts';

/** The number of requests whose databases are kept. */
const MAX_KEPT = 3;

interface DatabaseRequest {
  key: string;
  /** The state of the files. Undefined if a change could go unnoticed. */
  version: string | undefined;
  parts: readonly LoadPart[];
}

interface KeptDatabase extends DatabaseRequest {
  database: Promise<LoadedDatabase>;
  /** The number of calls that use the database, plus one while it is kept. */
  users: number;
}

/** By the key of their request. One request may have several databases, with different parts. */
const kept = new LRUCache<string, Set<KeptDatabase>>({
  max: MAX_KEPT,
  memoMethod: () => new Set(),
  dispose: (entries) => forget(entries, () => true),
});

/**
 * Calls `use` with a database that has the requested parts. An earlier or parallel load of the same version of the
 * files is reused. A new load has no other parts, so earlier calls cannot make it exceed a limit.
 */
export async function withDatabase<Result>(
  request: DatabaseRequest,
  load: (parts: readonly LoadPart[]) => Promise<LoadedDatabase>,
  use: (database: LoadedDatabase) => Promise<Result>,
): Promise<Result> {
  const { key, version, parts } = request;
  const entries = kept.memo(key);
  forget(entries, (other) => version === undefined || other.version !== version);
  const known = [...entries].find((other) => covers(other, request));
  const entry = known ?? { ...request, database: load(parts), users: 1 };
  entry.users++;
  entries.add(entry);
  try {
    const database = await entry.database.catch((error: unknown) => {
      forget(entries, (other) => other === entry);
      // Another call's load may have been canceled, or have had less time.
      if (!known) throw error;
    });
    if (database === undefined) return await withDatabase(request, load, use);
    forget(entries, (other) => other !== entry && covers(entry, other));
    return await use(database);
  } finally {
    release(entry);
  }
}

function covers({ version, parts }: DatabaseRequest, other: DatabaseRequest): boolean {
  return version === other.version && other.parts.every((part) => hasPart(parts, part));
}

function forget(entries: Set<KeptDatabase>, isObsolete: (entry: KeptDatabase) => boolean): void {
  for (const entry of entries) if (isObsolete(entry) && entries.delete(entry)) release(entry);
}

function release(entry: KeptDatabase): void {
  if (--entry.users === 0)
    entry.database.then(
      ({ fd }) => closeSync(fd),
      () => {},
    );
}
