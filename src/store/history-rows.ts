import { z } from 'zod';
import type { Database } from './database.ts';

/** SQLite takes a negative LIMIT as none. */
const NO_LIMIT = -1;

const historyRow = z.object({
  memory_id: z.string(),
  at_ms: z.number(),
  action: z.string(),
  details: z
    .string()
    .nullable()
    .transform((json): unknown => (json === null ? undefined : JSON.parse(json))),
});
/** One thing that was done to a memory. */
export type HistoryRow = z.infer<typeof historyRow>;

/** A history row apart from the memory that it belongs to. */
export type HistoryEntry = Omit<HistoryRow, 'memory_id'>;

/** Writes down what was done to a memory; `details` is kept as JSON. */
export function addHistory(
  db: Database,
  memoryId: string,
  atMs: number,
  action: string,
  details?: unknown,
): void {
  db.run(
    'INSERT INTO history (memory_id, at_ms, action, details) VALUES (?, ?, ?, ?)',
    memoryId,
    atMs,
    action,
    details === undefined ? null : JSON.stringify(details),
  );
}

/** What was done to a memory, newest first. */
export function historyOf(db: Database, memoryId: string, limit: number): HistoryRow[] {
  return db
    .all(
      'SELECT memory_id, at_ms, action, details FROM history WHERE memory_id = ? ORDER BY n DESC LIMIT ?',
      memoryId,
      limit,
    )
    .map((row) => historyRow.parse(row));
}

/** The complete history of a memory, oldest first. */
export function wholeHistory(db: Database, memoryId: string): HistoryRow[] {
  return historyOf(db, memoryId, NO_LIMIT).reverse();
}

/**
 * Adds the entries that the history of a memory lacks, in time order; returns how many. Entries are matched by time and
 * action, not by details, which masking may have changed.
 */
export function mergeHistory(db: Database, memoryId: string, entries: readonly HistoryEntry[]): number {
  const keyOf = ({ at_ms, action }: HistoryEntry): string => `${at_ms} ${action}`;
  const known = wholeHistory(db, memoryId);
  const unmatched = new Map<string, number>();
  for (const key of known.map(keyOf)) unmatched.set(key, (unmatched.get(key) ?? 0) + 1);
  const missing: HistoryEntry[] = [];
  for (const entry of entries) {
    const left = unmatched.get(keyOf(entry)) ?? 0;
    if (left === 0) missing.push(entry);
    else unmatched.set(keyOf(entry), left - 1);
  }
  if (missing.length === 0) return 0;
  const merged = known.length === 0 ? missing : [...known, ...missing].sort((a, b) => a.at_ms - b.at_ms);
  db.run('DELETE FROM history WHERE memory_id = ?', memoryId);
  for (const { at_ms, action, details } of merged) addHistory(db, memoryId, at_ms, action, details);
  return missing.length;
}
