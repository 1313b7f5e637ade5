/**
 * Tracks the files of *shared* memories, which are kept in a project's repository, for `memory/sharing`. The table
 * `shared_files` has one *entry* for each memory and project folder (`root`). A memory without an entry is private.
 *
 * The row of a shared memory is a copy of its file, plus the user's `edits` that are not synced yet. Two checkouts may
 * hold different versions of a file; `is_loaded` marks the entries whose version is in the row. A *tombstone* is a file
 * that says that its memory was deleted. A *stamp* is a cheap value that changes with a file or folder, so that an
 * unchanged one is not read again.
 */

import type { Database } from './database.ts';
import { CLAIM, JUDGMENT, type MemoryRecord } from './record.ts';
import { pathShortener } from './shorten-paths.ts';

/** Whether an entry makes its memory visible in the current call. */
export const IS_VISIBLE = `is_loaded AND state IN ('present', 'elsewhere')
  AND root IN (SELECT value FROM json_each(project_roots()))`;

export interface FileEntry {
  id: string;
  root: string;
  /**
   * - `present`: the checkout has the memory's file.
   * - `elsewhere`: the user shared the memory, and its file was last seen on another branch.
   * - `missing`: the file is gone.
   * - `tombstone`: the file is a tombstone that came from the repository, as when a teammate deleted the memory.
   * - `deleted`: this user deleted the memory, whatever the file says.
   */
  state: 'present' | 'elsewhere' | 'missing' | 'tombstone' | 'deleted';
  /**
   * Changes whenever the file or the feedback on the memory changes. A `deleted` entry needs no real stamp, so there
   * the word `tombstone` marks that the file has been replaced by a tombstone (see `noteTombstone`).
   */
  stamp: string;
  /** A hash of the file and the edits. */
  version: string;
  /** What was checked out when the file was last seen. */
  branch: string;
}

/** Inserts or updates an entry. A present file becomes the loaded version, so the caller must have stored it. */
export function saveEntry(db: Database, entry: FileEntry): void {
  db.run(
    `INSERT INTO shared_files (id, root, state, stamp, version, branch)
     VALUES (@id, @root, @state, @stamp, @version, @branch)
     ON CONFLICT DO UPDATE SET state = @state, stamp = @stamp, version = @version, branch = @branch, is_loaded = 0`,
    { ...entry },
  );
  if (entry.state === 'present')
    db.run('UPDATE shared_files SET is_loaded = (version = ?) WHERE id = ?', entry.version, entry.id);
}

/** By id, the stamps of the files that need not be read again unless they changed. */
export function loadedStamps(db: Database, root: string): Map<unknown, unknown> {
  const sql = `SELECT id, stamp FROM shared_files WHERE root = ? AND (state = 'tombstone' OR state = 'present' AND is_loaded)`;
  return new Map(db.arrays(sql, root).map(([id, stamp]) => [id, stamp]));
}

/** Whether the row of a memory holds this version or, without `version`, the version of any checkout. */
export function isLoaded(db: Database, id: string, version?: string): boolean {
  const versions = db.column('SELECT version FROM shared_files WHERE id = ? AND is_loaded', id);
  return version === undefined ? versions.length > 0 : versions.includes(version);
}

/** Records that all files of a folder were loaded when it had this stamp. */
export function noteFolder(db: Database, root: string, stamp: string): void {
  db.run('INSERT OR REPLACE INTO shared_folders (root, stamp) VALUES (?, ?)', root, stamp);
}

/** Whether a folder was noted with this stamp, and no other checkout has loaded its own version of a file since. */
export function isFolderLoaded(db: Database, root: string, stamp: string): boolean {
  const sql = `SELECT 1 FROM shared_folders f WHERE root = ? AND stamp = ?
    AND NOT EXISTS (SELECT 1 FROM shared_files WHERE root = f.root AND state = 'present' AND NOT is_loaded)`;
  return db.value(sql, root, stamp) !== undefined;
}

/** The ids that have one of some states in a folder. */
export function idsInState(db: Database, root: string, ...states: FileEntry['state'][]): string[] {
  const sql = 'SELECT id FROM shared_files WHERE root = ? AND state IN (SELECT value FROM json_each(?))';
  return db.column(sql, root, JSON.stringify(states)).map(String);
}

/**
 * Marks a file as absent from the checkout: `elsewhere` if the user shared it and it was last seen on another branch,
 * else `missing`.
 */
const MARK_ABSENT = `UPDATE shared_files SET state = iif(branch <> @branch AND
  EXISTS (SELECT 1 FROM history WHERE memory_id = id AND action = 'shared'), 'elsewhere', 'missing')
  WHERE root = @root AND id = @id`;

/** Records which files a checkout has, and its branch. Takes the write lock only if that changed. */
export function noteCheckout(
  db: Database,
  root: string,
  branch: string,
  files: ReadonlyMap<string, unknown>,
): void {
  const sql = `SELECT id, state = 'present', branch = ? FROM shared_files
    WHERE root = ? AND state IN ('present', 'elsewhere')`;
  const changed = db
    .arrays(sql, branch, root)
    .filter(([id, wasPresent, isSameBranch]) =>
      wasPresent ? !isSameBranch || !files.has(String(id)) : isSameBranch,
    )
    .map(([id]) => String(id));
  if (changed.length === 0) return;
  const seen = 'UPDATE shared_files SET branch = @branch WHERE root = @root AND id = @id';
  db.transaction(() => {
    db.run('DELETE FROM shared_folders WHERE root = ?', root);
    for (const id of changed) db.run(files.has(id) ? seen : MARK_ABSENT, { id, root, branch });
  });
}

/**
 * Whether a memory is private or shared. `deleted` if the user deleted it while it was shared; undefined if it is not
 * stored.
 */
export function sharingOf(db: Database, id: string): 'private' | 'shared' | 'deleted' | undefined {
  const states = db.column('SELECT state FROM shared_files WHERE id = ?', id);
  if (states.includes('deleted')) return 'deleted';
  if (db.value('SELECT 1 FROM main.memories WHERE id = ?', id) === undefined) return undefined;
  return states.length > 0 ? 'shared' : 'private';
}

/**
 * Whether a memory came only from a repository: the user did not create, import or share it. Throws for a database of
 * schema version 1, which has no `shared_files`.
 */
export function isSharedByOthers(db: Database, id: string): boolean {
  const sql = `SELECT 1 FROM history WHERE memory_id = ? AND action IN ('created', 'imported', 'shared')`;
  return sharingOf(db, id) === 'shared' && db.value(sql, id) === undefined;
}

/** Whether a repository says that a memory was deleted. Throws for a database of schema version 1. */
export function hasTombstone(db: Database, id: string): boolean {
  return db.value(`SELECT 1 FROM shared_files WHERE id = ? AND state = 'tombstone'`, id) !== undefined;
}

/** Keeps a memory from being loaded again, and makes the next sync replace its file by a tombstone. */
export function markDeleted(db: Database, id: string): void {
  db.run(
    `UPDATE shared_files SET state = 'deleted', is_loaded = 0, version = iif(edits IS NULL, version, ''), edits = NULL WHERE id = ?`,
    id,
  );
}

/** The branch on which a folder last had the tombstone of a memory that the user deleted. */
export function tombstoneBranch(db: Database, id: string, root: string): unknown {
  return db.value(
    `SELECT branch FROM shared_files WHERE id = ? AND root = ? AND stamp = 'tombstone'`,
    id,
    root,
  );
}

/**
 * Whether a file's version differs from the last one loaded. False if the user had edited the memory, since an edit
 * clears the stored version.
 */
export function hasOtherVersion(db: Database, id: string, root: string, version: string): boolean {
  const known = db.value('SELECT version FROM shared_files WHERE id = ? AND root = ?', id, root);
  return Boolean(known) && known !== version;
}

/**
 * Records that the file of a memory which the user deleted is now a tombstone on `branch`, so that no sync writes the
 * tombstone again. The state stays `deleted`, since the state `tombstone` is for deletions that came from the
 * repository. The stamp serves as the flag that `tombstoneBranch` looks for.
 */
export function noteTombstone(db: Database, id: string, root: string, branch: string): void {
  saveEntry(db, { id, root, branch, state: 'deleted', stamp: 'tombstone', version: '' });
}

export function forgetFiles(db: Database, id: string): void {
  db.run('DELETE FROM shared_files WHERE id = ?', id);
}

/**
 * The fields that a memory's file does not hold: feedback has files of its own, and the time of change is not shared.
 */
const NOT_IN_FILE = new Set(['helped', 'misled', 'updated_ms']);

/**
 * The member of `edits` that holds the *base* of each edited field: the value from which the edit started, for merging.
 * Earlier releases ignore this member.
 */
export const BASES = 'bases';

/** Adds the fields that changed to the edits of the current project. Other checkouts load their own version again. */
export function recordEdits(db: Database, before: MemoryRecord, after: MemoryRecord): void {
  const was = new Map(Object.entries(before));
  const root = db.value(`SELECT root FROM shared_files WHERE id = ? AND ${IS_VISIBLE}`, after.id);
  const shorten = pathShortener(before, String(root));
  // A base is compared with the file, which has shorter paths than its author's row.
  const baseOf = (name: string): string =>
    JSON.stringify(CLAIM.includes(name) ? shorten(String(was.get(name))) : (was.get(name) ?? null));
  for (const [name, value] of Object.entries(after)) {
    if (NOT_IN_FILE.has(name) || JSON.stringify(was.get(name)) === JSON.stringify(value)) continue;
    db.run(`UPDATE shared_files SET is_loaded = (${IS_VISIBLE}) WHERE id = ?`, after.id);
    // A further edit keeps its base, unless the row has since taken a value from the file.
    db.run(
      `UPDATE shared_files SET version = '', stamp = '', edits = json_set(coalesce(edits, '{}'), @field, json(@value), @base,
         json(iif(edits -> @field = json(@was) OR json_type(edits, @field) = 'array', coalesce(edits -> @base, @from), @from)))
       WHERE id = @id AND is_loaded`,
      {
        id: after.id,
        field: `$.${name}`,
        base: `$.${BASES}.${name}`,
        value: JSON.stringify(value ?? null),
        was: JSON.stringify(was.get(name) ?? null),
        from: baseOf(name),
      },
    );
    // `CLAIM` is the fields that state an explanation (title, content), and `JUDGMENT` is the fields that say whether
    // it held (status, outcome). An edit in either group also saves the bases of the other group. The merge can then
    // notice that the user refuted a text that a teammate has since rewritten, or the reverse.
    for (const seen of CLAIM.includes(name) ? JUDGMENT : JUDGMENT.includes(name) ? CLAIM : [])
      db.run(
        `UPDATE shared_files SET edits = json_set(edits, @base, json(@from))
         WHERE id = @id AND is_loaded AND json_type(edits, @field) IS NULL`,
        { id: after.id, field: `$.${seen}`, base: `$.${BASES}.${seen}`, from: baseOf(seen) },
      );
  }
}

/** The unsynced fields of a memory as a JSON object, with null for those that were cleared. */
export function editsOf(db: Database, id: string, root: string): string | undefined {
  const sql = 'SELECT edits FROM shared_files WHERE id = ? AND root = ? AND edits IS NOT NULL';
  return db.value(sql, id, root)?.toString();
}

/** Drops the unsynced edits, unless they have changed since the caller read them as `edits`. */
export function clearEdits(db: Database, id: string, root: string, edits: string | undefined): void {
  db.run(
    'UPDATE shared_files SET edits = nullif(edits, ?) WHERE id = ? AND root = ?',
    edits ?? null,
    id,
    root,
  );
}

/** The private memories that could be shared, oldest first, with where they were created. */
export function findUnshared(
  db: Database,
  nowMs: number,
): { id: string; project: unknown; origin: unknown }[] {
  return db
    .arrays(
      `SELECT id, project,
         (SELECT details ->> 'origin' FROM history WHERE memory_id = m.id AND action = 'created')
       FROM memories m WHERE NOT shared AND type <> 'working' AND coalesce(expires_ms > ?, TRUE)
         AND NOT EXISTS (SELECT 1 FROM history WHERE memory_id = m.id AND action = 'shared') ORDER BY seq`,
      nowMs,
    )
    .map(([id, project, origin]) => ({ id: String(id), project, origin }));
}
