/** The latest tables of a process, so that further calls on the same files need not read them again. */

import { sumBy } from '../common/counting.ts';
import { MIB } from '../common/quantity.ts';

/** The table that was used last is kept whatever its size. */
const MAX_TABLES = 4;
const MAX_BYTES = 1024 * MIB;

export class KeptTables<Kept extends { readonly bytes: number }> {
  /** The most recently used last. `idle` settles when the calls that use a table have ended. */
  readonly #byKey = new Map<string, { kept: Kept; idle: Promise<unknown> }>();

  /** Calls `run` with the table under a key, once earlier calls are done with it. */
  use<Result>(key: string, create: () => Kept, run: (kept: Kept) => Promise<Result>): Promise<Result> {
    const entry = this.#byKey.get(key) ?? { kept: create(), idle: Promise.resolve() };
    this.#byKey.delete(key);
    this.#byKey.set(key, entry);
    const result = entry.idle.then(() => run(entry.kept)).finally(() => this.#evict());
    // The caller gets the error; the next call only waits.
    entry.idle = result.then(
      () => undefined,
      () => undefined,
    );
    return result;
  }

  #evict(): void {
    for (const key of this.#byKey.keys()) {
      const { size } = this.#byKey;
      if (
        size === 1 ||
        (size <= MAX_TABLES && sumBy(this.#byKey.values(), ({ kept }) => kept.bytes) <= MAX_BYTES)
      )
        return;
      this.#byKey.delete(key);
    }
  }
}
