/**
 * Keeps the database's copies of *shared* memories, those with a file in `.dsdebug/memory`, equal to the files of the
 * current project. It never writes a file. A *stamp* is cheap file metadata that shows a change without reading, and a
 * *tombstone* is the file of a deleted memory.
 */

import { lstatSync } from 'node:fs';
import { join } from 'node:path';
import { counted } from '#common/plural';
import { currentRoots, projectFolders } from '#common/project-folders';
import { indexText } from '../content.ts';
import { describeFault } from '../serialize.ts';
import type { Database } from '../store/database.ts';
import {
  addHistory,
  findMemory,
  fullHistory,
  type HistoryEntry,
  insertRow,
  mergeHistory,
  updateRow,
} from '../store/memories.ts';
import type { Store } from '../store/open.ts';
import type { NewRecord } from '../store/record.ts';
import { indexMemory } from '../store/search-index.ts';
import {
  editsOf,
  type FileEntry,
  forgetFiles,
  isFolderLoaded,
  isLoaded,
  loadedStamps,
  noteCheckout,
  noteFolder,
  noteTombstone,
  saveEntry,
  sharingOf,
  tombstoneBranch,
} from '../store/shared-files.ts';
import { digest, findCheckout } from './checkout.ts';
import {
  formatSharedFile,
  formatTombstone,
  hasText,
  listFiles,
  parseSharedFile,
  readSharedFile,
  type SharedListing,
} from './files.ts';
import { mergeEdits } from './merge.ts';

/** Above this many files, they are checked only when their folder changes, as it does whenever git writes one. */
const ALWAYS_CHECKED = 1000;
/** A folder that changed this recently may still be changing, within the resolution of its timestamp. */
const SETTLE_MS = 2000;
/** Files in one transaction, so that other writers get their turn. */
const BATCH = 200;
const MAX_WARNINGS = 5;

/** A project folder, with its `.dsdebug/memory` if it has one. */
export interface Project {
  root: string;
  folder: string | undefined;
  branch: string;
}

export function readProject(root: string): Project {
  const [folder] = projectFolders({ baseFolder: root, roots: [root] }, 'memory');
  return { root, folder, branch: findCheckout(root)?.branch ?? '' };
}

/** Makes the shared memories of the current project visible, and no others. Returns warnings about its files. */
export function refreshShared({ db, readOnly }: Store): string[] {
  db.roots = currentRoots();
  const projects = db.roots.map(readProject);
  if (readOnly !== undefined) {
    db.roots = [];
    return projects.flatMap(({ folder }) =>
      folder
        ? `The shared memories in ${folder} are left out: indexing them needs a writable DSDEBUG_DB.`
        : [],
    );
  }
  const problems = projects.flatMap((project) => refreshProject(db, project));
  const more = problems.splice(MAX_WARNINGS).length;
  if (more > 0)
    problems.push(
      `${counted(more, 'more shared file')} cannot be used; dsdebug memory sync --dry-run lists all.`,
    );
  return problems;
}

function refreshProject(db: Database, project: Project): string[] {
  const changedMs = project.folder === undefined ? 0 : lstatSync(project.folder).ctimeMs;
  const stamp = `${changedMs} ${project.branch}`;
  if (isFolderLoaded(db, project.root, stamp)) return [];
  const isSettled = changedMs < Date.now() - SETTLE_MS;
  const { files, problems } = scanProject(db, project);
  if (isSettled && files.size > ALWAYS_CHECKED && problems.size === 0) noteFolder(db, project.root, stamp);
  return [...problems.values()];
}

/** Loads the files that changed. `problems` has a warning for each that is unusable, by id or else by name. */
export function scanProject(
  db: Database,
  { root, folder, branch }: Project,
): SharedListing & { problems: Map<string, string> } {
  const problems = new Map<string, string>();
  let listing = listFiles(undefined);
  try {
    listing = listFiles(folder);
  } catch (error) {
    problems.set('.', `The shared memories in ${folder} are left out: ${describeFault(error)}.`);
  }
  const ignore = (key: string, path: string, why: string): unknown =>
    problems.set(key, `The shared file ${path} is ignored: ${why}.`);
  for (const name of listing.misnamed)
    ignore(name, join(folder ?? '', name), 'expected a name like mem-0123456789ab.json');
  const stamps = loadedStamps(db, root);
  const pending: (() => void)[] = [];
  const flush = (): void => {
    if (pending.length > 0) db.transaction(() => pending.splice(0).map((store) => store()));
  };
  for (const [id, path] of listing.files) {
    const feedback = listing.feedback.get(id) ?? [];
    try {
      const { size, ctimeMs, ino } = lstatSync(path);
      const stamp = `${size} ${ctimeMs} ${ino} ${feedback.length} ${feedback.at(-1)?.at_ms}`;
      if (stamps.get(id) === stamp || staysDeleted(db, { id, root, branch }, path)) continue;
      pending.push(prepareLoad(db, { id, root, stamp, branch }, readSharedFile(path), feedback));
    } catch (error) {
      ignore(id, path, describeFault(error));
    }
    if (pending.length === BATCH) flush();
  }
  flush();
  noteCheckout(db, root, branch, listing.files);
  return { ...listing, problems };
}

/**
 * Whether a memory that the user deleted stays deleted. It comes back only if its tombstone was replaced on the branch
 * that had the tombstone, as by a revert.
 */
function staysDeleted(
  db: Database,
  { id, root, branch }: Pick<FileEntry, 'id' | 'root' | 'branch'>,
  path: string,
): boolean {
  if (sharingOf(db, id) !== 'deleted') return false;
  const hadTombstone = tombstoneBranch(db, id, root) === branch;
  const isTombstone = hasText(path, formatTombstone(id));
  if (isTombstone && !hadTombstone) noteTombstone(db, id, root, branch);
  if (isTombstone || !hadTombstone) return true;
  forgetFiles(db, id);
  return false;
}

/** Parses a file, or throws. Returns the part of loading it that needs the write lock. */
function prepareLoad(
  db: Database,
  file: Omit<FileEntry, 'state' | 'version'>,
  text: string,
  feedback: readonly HistoryEntry[],
): () => void {
  const { id, root } = file;
  const isPrivate = (other: string): boolean => sharingOf(db, other) === 'private';
  const privateMemory = isPrivate(id) ? findMemory(db, id) : undefined;
  // The very same text is the user's own file, after an interrupted sync or a restored backup.
  if (privateMemory && formatSharedFile(privateMemory, root, isPrivate) !== text) {
    throw new Error(
      `a private memory has its id. To share yours instead, run dsdebug memory sync ${id}; to use the file, delete yours`,
    );
  }
  const record = parseSharedFile(text, id);
  return () => {
    if (sharingOf(db, id) === 'deleted') return;
    const edits = editsOf(db, id, root);
    const version = digest(text + (edits ?? ''));
    if (record && !privateMemory && !isLoaded(db, id, version))
      storeVersion(db, mergeEdits(record, edits, () => fullHistory(db, id)).record);
    if (privateMemory) addHistory(db, id, Date.now(), 'shared');
    if (record && mergeHistory(db, id, feedback) > 0) countFeedback(db, id);
    saveEntry(db, { ...file, version, state: record ? 'present' : 'tombstone' });
  };
}

function storeVersion(db: Database, record: NewRecord): void {
  const known = findMemory(db, record.id, 'main.memories');
  const seq = known?.seq ?? insertRow(db, record);
  if (known) {
    updateRow(db, { ...record, seq, helped: known.helped, misled: known.misled, updated_ms: Date.now() });
  }
  indexMemory(db, seq, indexText(record));
}

function countFeedback(db: Database, id: string): void {
  const memory = findMemory(db, id, 'main.memories');
  const actions = fullHistory(db, id).map(({ action }) => action);
  if (memory === undefined) return;
  for (const kind of ['helped', 'misled'] as const)
    memory[kind] = Math.max(memory[kind], actions.filter((action) => action === kind).length);
  updateRow(db, memory);
}
