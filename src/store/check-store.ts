import type { Database } from './database.ts';
import type { Driver } from './driver.ts';
import { connectReadOnly } from './read-only.ts';
import { storeFault } from './store-fault.ts';

/** How sound a database file is. `index-damaged`: the memories are whole, only the search index is not. */
export interface Soundness {
  state: 'sound' | 'index-damaged' | 'damaged';
  /** What SQLite says of it, at most a few lines. */
  details: string[];
}

/** Checks the whole file on a fresh connection, which sees what is on disk. Reads only. */
export function checkStore(driver: Driver, path: string): Soundness {
  let db: Database | undefined;
  try {
    db = connectReadOnly(driver, path);
    const details = db.column('PRAGMA integrity_check(10)').map(String);
    if (details.join() === 'ok') return { state: 'sound', details: [] };
    const isIndex = details.every((line) => /fts5/i.test(line));
    return {
      state: isIndex ? 'index-damaged' : 'damaged',
      details: details.slice(0, 3).map((line) => line.replaceAll('\n', ' ')),
    };
  } catch (error) {
    if (storeFault(error) !== 'damaged') throw error;
    return { state: 'damaged', details: [error instanceof Error ? error.message : String(error)] };
  } finally {
    db?.close();
  }
}
