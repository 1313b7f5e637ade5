/**
 * Caches the most recently used tables of log records, so that further calls on the same files need not read them
 * again.
 */

import { LRUCache } from 'lru-cache';
import { MIB } from '#common/quantity';

const MAX_TABLES = 4;
const MAX_BYTES = 1024 * MIB;

export class KeptTables<Kept extends { readonly bytes: number }> {
  /** `idle` settles when the calls that use a table have ended. */
  readonly #byKey = new LRUCache<string, { kept: Kept; idle: Promise<unknown> }>({
    max: MAX_TABLES,
    maxSize: MAX_BYTES,
    // The cap keeps the table that was used last, whatever its size.
    sizeCalculation: ({ kept }) => Math.min(Math.ceil(kept.bytes) || 1, MAX_BYTES),
  });

  /** Calls `run` with the table under a key, once earlier calls are done with it. */
  use<Result>(key: string, create: () => Kept, run: (kept: Kept) => Promise<Result>): Promise<Result> {
    const entry = this.#byKey.get(key) ?? { kept: create(), idle: Promise.resolve() };
    this.#byKey.set(key, entry);
    const result = entry.idle
      .then(() => run(entry.kept))
      .finally(() => {
        // The table may have grown, and the cache measures an entry only when it is added.
        this.#byKey.delete(key);
        this.#byKey.set(key, entry);
      });
    // The caller gets the error; the next call only waits.
    entry.idle = result.then(
      () => undefined,
      () => undefined,
    );
    return result;
  }
}
