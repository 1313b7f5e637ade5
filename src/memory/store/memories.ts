/**
 * Reads and writes the rows of memories, with their tags, links and history, for the operations in `src/memory`. The
 * search index is in `search-index.ts`.
 *
 * `seq` is a memory's row number, and `id` is the name that users see. In SQL, `memories` is the view of the memories
 * that are visible in the current call (`views.ts`), and `main.memories` is the whole table.
 */

import { z } from 'zod';
import { tally } from '#common/collections';
import type { Database } from './database.ts';
import { type SqlValue, unlessDamaged } from './driver.ts';
import { filterClause, type MemoryFilter } from './filter.ts';
import { indexFingerprint } from './recall-index.ts';
import { type MemoryRecord, memoryRow, type NewRecord } from './record.ts';
import { recordEdits } from './shared-files.ts';

/** Every column of a memory, with its tags and links as JSON lists in a fixed order. */
const SELECT = `SELECT m.*,
  (SELECT json_group_array(tag) FROM (SELECT tag FROM tags WHERE seq = m.seq ORDER BY tag)) AS tags,
  (SELECT json_group_array(json_object('rel', rel, 'kind', kind, 'target', target))
     FROM (SELECT rel, kind, target FROM links WHERE seq = m.seq ORDER BY kind, target, rel)) AS links`;

const COLUMNS = Object.keys(memoryRow.omit({ seq: true, tags: true, links: true, shared: true }).shape);
const INSERT = `INSERT INTO main.memories (${COLUMNS.join(', ')}) VALUES (${COLUMNS.map((name) => `@${name}`).join(', ')})`;
const UPDATE = `UPDATE main.memories SET ${COLUMNS.map((name) => `${name} = @${name}`).join(', ')} WHERE seq = @seq`;

/** The memory with an id. With `main.memories`, also finds shared memories that are not visible in this call. */
export function findMemory(
  db: Database,
  id: string,
  from: 'memories' | 'main.memories' = 'memories',
): MemoryRecord | undefined {
  return db.rows(memoryRow, `${SELECT} FROM ${from} m WHERE m.id = ?`, id)[0];
}

/** The memories with these row numbers, in the given order. */
export function findBySeq(db: Database, seqs: readonly number[]): MemoryRecord[] {
  const sql = `${SELECT} FROM memories m WHERE m.seq IN (SELECT value FROM json_each(?))`;
  const found = new Map(db.rows(memoryRow, sql, JSON.stringify(seqs)).map((record) => [record.seq, record]));
  return seqs.flatMap((seq) => found.get(seq) ?? []);
}

/** The id index and the table each list every row, so either can be read if the other is damaged. */
const ROW_SOURCES = ['memories INDEXED BY sqlite_autoindex_memories_1', 'memories NOT INDEXED'];
/** If damage hides which rows exist, the row numbers from 1 to this limit are tried. */
const MAX_GUESSED_ROWS = 100_000;

/** The row numbers of all memories, ascending. If damage hides them, returns a range to try instead. */
export function rowNumbers(db: Database): { seqs: number[]; isExact: boolean } {
  const lists: unknown[][] = [];
  for (const source of ROW_SOURCES) {
    const seqs = unlessDamaged(() => db.column(`SELECT seq FROM ${source}`));
    if (seqs !== undefined) lists.push(seqs);
  }
  if (lists.length === 0)
    return { seqs: Array.from({ length: MAX_GUESSED_ROWS }, (_, i) => i + 1), isExact: false };
  return { seqs: [...new Set(lists.flat().map(Number))].sort((a, b) => a - b), isExact: true };
}

/** The title, as `shared memory "…"` if the memory comes from a repository, for lists that have no other such mark. */
const MARKED_TITLE = `iif(shared, 'shared memory "' || title || '"', title) AS title`;

/** Titles by id. Unknown ids are left out. */
export function findTitles(db: Database, ids: readonly string[]): Map<string, string> {
  const rows = db.arrays(
    `SELECT id, ${MARKED_TITLE} FROM memories WHERE id IN (SELECT value FROM json_each(?))`,
    JSON.stringify(ids),
  );
  return new Map(rows.map(([id, title]) => [String(id), String(title)]));
}

const titled = z.object({ id: z.string(), title: z.string() });

/** The newest memories whose id or title contains `text`, ignoring ASCII case. */
export function findTitled(db: Database, text: string, limit: number): z.infer<typeof titled>[] {
  const sql = `SELECT id, ${MARKED_TITLE} FROM memories WHERE instr(lower(id || ' ' || title), lower(?)) > 0 ORDER BY seq DESC LIMIT ?`;
  return db.rows(titled, sql, text, limit);
}

/** Stores a new memory with its tags and links; returns its row number. */
export function insertRow(db: Database, record: NewRecord): number {
  const seq = db.run(INSERT, toColumns(record)).lastInsertRowid;
  insertTagsAndLinks(db, seq, record);
  indexFingerprint(db, seq, record.fingerprint);
  return seq;
}

/**
 * Writes all columns, tags and links of an existing memory. A change to a shared memory is recorded for the next sync.
 */
export function updateRow(db: Database, record: MemoryRecord): void {
  const before = record.shared && findMemory(db, record.id);
  if (before) recordEdits(db, before, record);
  db.run(UPDATE, { ...toColumns(record), seq: record.seq });
  db.run('DELETE FROM tags WHERE seq = ?', record.seq);
  db.run('DELETE FROM links WHERE seq = ?', record.seq);
  insertTagsAndLinks(db, record.seq, record);
  indexFingerprint(db, record.seq, record.fingerprint);
}

/** Deletes a memory with its index entries, tags, links and history. Returns the number of incoming links. */
export function deleteRow(db: Database, { seq, id }: MemoryRecord): number {
  db.run('DELETE FROM words WHERE rowid = ?', seq);
  const dropped = db.run(`DELETE FROM links WHERE kind = 'memory' AND target = ?`, id).changes;
  db.run('UPDATE main.memories SET superseded_by = NULL WHERE superseded_by = ?', id);
  db.run('DELETE FROM history WHERE memory_id = ?', id);
  db.run('DELETE FROM main.memories WHERE seq = ?', seq);
  return dropped;
}

function toColumns(record: NewRecord): Record<string, SqlValue> {
  const fields: Record<string, NewRecord[keyof NewRecord]> = record;
  return Object.fromEntries(COLUMNS.map((name) => [name, toSql(fields[name])]));
}

/** The reverse of `memoryRow`. */
function toSql(value: NewRecord[keyof NewRecord]): SqlValue {
  if (value === undefined || value === null) return null;
  if (typeof value === 'object') return JSON.stringify(value);
  return typeof value === 'boolean' ? Number(value) : value;
}

function insertTagsAndLinks(db: Database, seq: number, { tags, links }: NewRecord): void {
  for (const tag of tags) db.run('INSERT OR IGNORE INTO tags (seq, tag) VALUES (?, ?)', seq, tag);
  const sql = 'INSERT OR IGNORE INTO links (seq, rel, kind, target) VALUES (@seq, @rel, @kind, @target)';
  for (const link of links) db.run(sql, { ...link, seq });
}

/** Drops links and `superseded_by` references to missing memories. Returns how many were dropped. */
export function dropDangling(db: Database): number {
  const links = db.run(
    `DELETE FROM links WHERE kind = 'memory' AND target NOT IN (SELECT id FROM main.memories)`,
  ).changes;
  const successors = db.run(`UPDATE main.memories SET superseded_by = NULL
     WHERE superseded_by IS NOT NULL AND superseded_by NOT IN (SELECT id FROM main.memories)`).changes;
  return links + successors;
}

const incoming = z.object({ rel: z.string(), id: z.string(), title: z.string(), shared: z.number() });
/** A memory that links to another. */
export type IncomingLink = z.infer<typeof incoming>;

/** The memories that link to the memory `id`, newest first. */
export function linksTo(db: Database, id: string, limit: number): IncomingLink[] {
  const sql = `SELECT l.rel, m.id, m.title, m.shared FROM links l JOIN memories m ON m.seq = l.seq
     WHERE l.kind = 'memory' AND l.target = ? ORDER BY m.seq DESC LIMIT ?`;
  return db.rows(incoming, sql, id, limit);
}

/** The memories that a memory replaced, oldest first. */
export function replacedBy(db: Database, id: string): string[] {
  return db.column('SELECT id FROM memories WHERE superseded_by = ? ORDER BY seq', id).map(String);
}

/** Row numbers of the memories that pass a filter, newest first. */
export function findLatest(db: Database, filter: MemoryFilter, limit: number = NO_LIMIT): number[] {
  const { sql, params } = filterClause(filter);
  const query = `SELECT m.seq FROM memories m WHERE ${sql} ORDER BY m.created_ms DESC, m.seq DESC LIMIT ?`;
  return db.column(query, ...params, limit).map(Number);
}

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
/** One change to a memory, or feedback on it. */
export type HistoryRow = z.infer<typeof historyRow>;

/** A history row without its memory id. */
export type HistoryEntry = Omit<HistoryRow, 'memory_id'>;

/** Appends a history entry. `details` is stored as JSON. */
export function addHistory(
  db: Database,
  memoryId: string,
  atMs: number,
  action: string,
  details?: unknown,
): void {
  const sql = 'INSERT INTO history (memory_id, at_ms, action, details) VALUES (?, ?, ?, ?)';
  db.run(sql, memoryId, atMs, action, JSON.stringify(details) ?? null);
}

/** The history of a memory, newest first. */
export function recentHistory(db: Database, memoryId: string, limit: number): HistoryRow[] {
  const sql =
    'SELECT memory_id, at_ms, action, details FROM history WHERE memory_id = ? ORDER BY n DESC LIMIT ?';
  return db.rows(historyRow, sql, memoryId, limit);
}

/** The complete history of a memory, oldest first. */
export function fullHistory(db: Database, memoryId: string): HistoryRow[] {
  return recentHistory(db, memoryId, NO_LIMIT).reverse();
}

/**
 * The `entries` that `known` lacks. Entries are matched by time and action, since masking may have changed their
 * details.
 */
export function missingFrom(
  known: readonly HistoryEntry[],
  entries: readonly HistoryEntry[],
): HistoryEntry[] {
  const keyOf = ({ at_ms, action }: HistoryEntry): string => `${at_ms} ${action}`;
  const unmatched = tally(known.map(keyOf));
  const missing: HistoryEntry[] = [];
  for (const entry of entries) {
    const left = unmatched.get(keyOf(entry)) ?? 0;
    if (left === 0) missing.push(entry);
    else unmatched.set(keyOf(entry), left - 1);
  }
  return missing;
}

/** Adds the entries that the history of a memory lacks, in time order; returns how many. */
export function mergeHistory(db: Database, memoryId: string, entries: readonly HistoryEntry[]): number {
  const known = fullHistory(db, memoryId);
  const missing = missingFrom(known, entries);
  if (missing.length === 0) return 0;
  const merged = known.length === 0 ? missing : [...known, ...missing].sort((a, b) => a.at_ms - b.at_ms);
  db.run('DELETE FROM history WHERE memory_id = ?', memoryId);
  for (const { at_ms, action, details } of merged) addHistory(db, memoryId, at_ms, action, details);
  return missing.length;
}
