import { existsSync } from 'node:fs';
import type { Database } from './load-database.ts';
import type { Part } from './parts.ts';

/** The number of requests whose databases are kept. */
const MAX_KEPT = 3;

interface Request {
  key: string;
  /** The state of the files. Undefined if a change could go unnoticed. */
  version: string | undefined;
  parts: readonly Part[];
}

interface Entry extends Request {
  database: Promise<Database>;
  /** The calls that use it, plus one while it is kept. */
  users: number;
}

/** The most recently used last. */
const kept = new Set<Entry>();

/**
 * Calls `use` with a database that has the requested parts. An earlier or parallel load of the same version of the
 * files is reused. A new load has no other parts, so earlier calls cannot make it exceed a limit.
 */
export async function withDatabase<Result>(
  request: Request,
  load: (parts: readonly Part[]) => Promise<Database>,
  use: (database: Database) => Promise<Result>,
): Promise<Result> {
  const { key, version, parts } = request;
  forget((other) => other.key === key && (version === undefined || other.version !== version));
  const known = [...kept].find((other) => covers(other, request));
  const entry = known ?? { ...request, database: load(parts), users: 1 };
  entry.users++;
  kept.delete(entry);
  const recent = [...new Set([...kept.add(entry)].reverse().map(({ key }) => key))].slice(0, MAX_KEPT);
  forget((other) => !recent.includes(other.key));
  try {
    const database = await entry.database.catch((error: unknown) => {
      forget((other) => other === entry);
      // Another call's load may have been canceled, or have had less time.
      if (!known) throw error;
    });
    // A cleaner of temporary files may have removed it.
    const isLost = database === undefined || (known && !existsSync(database.path));
    forget((other) => (isLost ? other === entry : other !== entry && covers(entry, other)));
    return await (isLost ? withDatabase(request, load, use) : use(database));
  } finally {
    release(entry);
  }
}

function covers({ key, version, parts }: Request, other: Request): boolean {
  return key === other.key && version === other.version && other.parts.every((part) => parts.includes(part));
}

function forget(isObsolete: (entry: Entry) => boolean): void {
  for (const entry of kept) if (isObsolete(entry) && kept.delete(entry)) release(entry);
}

function release(entry: Entry): void {
  if (--entry.users === 0)
    entry.database.then(
      ({ remove }) => remove(),
      () => {},
    );
}
