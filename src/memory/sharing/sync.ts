/**
 * `dsdebug memory sync`: writes the user's new, edited and deleted *memories* (stored notes from investigations) to the
 * project's `.dsdebug/memory`, to be shared through git. Reading those files needs no command. A *tombstone* is the
 * file of a deleted memory.
 */

import { existsSync, mkdirSync, realpathSync } from 'node:fs';
import { basename, join } from 'node:path';
import { errorMessage } from '#common/errors';
import { inProject, projectRoot } from '#common/project-folders';
import { isAllowed } from '#common/safety/allowed-paths';
import { replaceFile, writeAll } from '#common/safety/output-file';
import { UserError } from '#common/user-error';
import { changeMemory, readMemory, requireWritable } from '../connection.ts';
import { unknownMemory } from '../get.ts';
import { describeFault } from '../serialize.ts';
import type { Database } from '../store/database.ts';
import { addHistory, deleteRow, findMemory, fullHistory } from '../store/memories.ts';
import {
  clearEdits,
  editsOf,
  findUnshared,
  hasOtherVersion,
  idsInState,
  isLoaded,
  noteTombstone,
  saveEntry,
  sharingOf,
  tombstoneBranch,
} from '../store/shared-files.ts';
import { publicNames } from '../views.ts';
import { digest, findCheckout, originOf } from './checkout.ts';
import { formatSharedFile, formatTombstone, hasText, parseSharedFile, readSharedFile } from './files.ts';
import { mergeEdits } from './merge.ts';
import { type Project, readProject, scanProject } from './refresh.ts';

export interface SyncRequest {
  /** Memories to share whatever their project, or to write again. */
  ids: readonly string[];
  /** The project whose memories are shared. Defaults to the name of the repository's folder. */
  project: string | undefined;
  isDryRun: boolean;
}

/**
 * One change of a sync. `erased` means that the user's copy of a memory was removed because somebody else deleted it.
 */
interface SyncChange {
  action: 'added' | 'updated' | 'feedback' | 'deleted' | 'erased';
  id: string;
  title?: string;
  /** The fields that somebody else changed too. */
  conflicts?: string[];
}

interface SyncStep extends SyncChange {
  file?: { name: string; text: string };
  /** Records the step, once its file is written. */
  record?: (db: Database) => void;
}

export interface SyncAnswer {
  folder: string;
  project: string;
  changes: SyncChange[];
  /** The folder's memories after the sync. */
  shared: number;
  /** Memories that stay private because they belong to another project or to none. */
  private: number;
  /** The user's own shared memories that have no file in this checkout. */
  absent: string[];
  warnings: string[];
}

/** Throws a `UserError` for an unknown id, a read-only database and a folder that cannot be written. */
export function syncMemories(baseFolder: string, request: SyncRequest): Promise<SyncAnswer> {
  const root = projectRoot(realpathSync.native(baseFolder));
  const folder = join(root, '.dsdebug', 'memory');
  const name = request.project ?? basename(findCheckout(root)?.repository ?? root);
  return inProject({ baseFolder: root }, async () => {
    const found = await readMemory(
      (store) => planSync(requireWritable(store).db, readProject(root), name, request),
      true,
    );
    if (found === undefined && request.ids[0] !== undefined) throw unknownMemory(request.ids[0]);
    const { steps, ...state } = found?.value ?? {
      steps: [],
      shared: 0,
      private: 0,
      absent: [],
      warnings: [],
    };
    if (!request.isDryRun) await carryOut(steps, root);
    const changes = steps.map(({ file, record, ...change }) => change);
    return { folder, project: name, changes, ...state };
  });
}

function planSync(db: Database, project: Project, name: string, { ids }: SyncRequest) {
  const { root, branch } = project;
  const { files, feedback, problems } = scanProject(db, project);
  const origin = originOf([root]);
  const unshared = findUnshared(db, Date.now());
  const belonging = unshared.filter((memory) =>
    typeof memory.project === 'string'
      ? memory.project.toLowerCase() === name.toLowerCase()
      : memory.origin === origin,
  );
  const chosen = new Set([...ids, ...belonging.map(({ id }) => id).filter((id) => !files.has(id))]);
  const present = idsInState(db, root, 'present').filter((id) => !problems.has(id));
  const isPrivate = (id: string): boolean => !chosen.has(id) && sharingOf(db, id) === 'private';
  const steps: SyncStep[] = [];
  for (const id of new Set([...chosen, ...present])) {
    const edits = editsOf(db, id, root);
    const isDue = chosen.has(id) || edits !== undefined;
    const memory = findMemory(db, id, 'main.memories');
    if (memory === undefined) throw unknownMemory(id);
    const { title } = memory;
    try {
      const text = isDue ? formatSharedFile(memory, root, isPrivate) : undefined;
      if (text !== undefined && !hasText(files.get(id), text)) {
        // This throws for a file that others could not read, so such a file is not written.
        parseSharedFile(text, id);
        problems.delete(id);
        const record = (db: Database): void => {
          if (!files.has(id) || sharingOf(db, id) === 'private') addHistory(db, id, Date.now(), 'shared');
          clearEdits(db, id, root, edits);
          saveEntry(db, { id, root, branch, state: 'present', stamp: '', version: digest(text) });
        };
        steps.push({
          action: files.has(id) ? 'updated' : 'added',
          id,
          title,
          ...conflictsIn(db, id, files.get(id), edits),
          file: { name: `${id}.json`, text },
          record,
        });
      } else if (edits !== undefined) clearEdits(db, id, root, edits);
    } catch (error) {
      problems.set(id, `${id} was not written: ${describeFault(error)}.`);
      continue;
    }
    const written = new Set(feedback.get(id)?.map(({ action, at_ms }) => `${action}-${at_ms}`));
    for (const { action, at_ms } of fullHistory(db, id)) {
      if ((action === 'helped' || action === 'misled') && !written.has(`${action}-${at_ms}`))
        steps.push({ action: 'feedback', id, title, file: { name: `${id}.${action}-${at_ms}`, text: '' } });
    }
  }
  const absent = idsInState(db, root, 'missing', 'elsewhere').filter(
    (id) => !chosen.has(id) && fullHistory(db, id).some(({ action }) => action === 'shared'),
  );
  steps.push(...planDeletions(db, project, new Map([...files].filter(([id]) => !chosen.has(id))), problems));
  const kept = unshared.filter(({ id }) => !chosen.has(id)).length;
  const shared = new Set([...present, ...chosen.difference(problems)]).size;
  return { steps, shared, private: kept, absent, warnings: [...problems.values()] };
}

function conflictsIn(
  db: Database,
  id: string,
  path: string | undefined,
  edits: string | undefined,
): Pick<SyncChange, 'conflicts'> {
  const file =
    path !== undefined &&
    edits !== undefined &&
    isLoaded(db, id) &&
    parseSharedFile(readSharedFile(path), id);
  const conflicts = file ? publicNames(mergeEdits(file, edits, () => fullHistory(db, id)).conflicts) : [];
  return conflicts.length > 0 ? { conflicts } : {};
}

function planDeletions(
  db: Database,
  { root, branch }: Project,
  files: ReadonlyMap<string, string>,
  problems: Map<string, string>,
): SyncStep[] {
  const steps: SyncStep[] = [];
  for (const [id, path] of files) {
    const text = formatTombstone(id);
    // A tombstone is written only once. Git carries it to other branches, and may revert it.
    if (sharingOf(db, id) === 'deleted' && tombstoneBranch(db, id, root) === undefined) {
      const record = (db: Database): void => noteTombstone(db, id, root, branch);
      const isChanged = hasOtherVersion(db, id, root, versionOf(path));
      steps.push({
        action: 'deleted',
        id,
        ...(isChanged && { conflicts: ['the file'] }),
        file: { name: `${id}.json`, text },
        record,
      });
    }
  }
  for (const id of idsInState(db, root, 'tombstone')) {
    const memory = findMemory(db, id, 'main.memories');
    // Another checkout may still have the memory.
    if (memory === undefined || !files.has(id) || isLoaded(db, id)) continue;
    if (editsOf(db, id, root) !== undefined) {
      problems.set(
        id,
        `Somebody else deleted ${id}, which you have edited. To keep it, run dsdebug memory sync ${id}; otherwise run dsdebug memory delete ${id}.`,
      );
      continue;
    }
    const record = (db: Database): void => void deleteRow(db, memory);
    steps.push({ action: 'erased', id, title: memory.title, record });
  }
  return steps;
}

function versionOf(path: string): string {
  try {
    return digest(readSharedFile(path));
  } catch {
    return '';
  }
}

/** Each file is replaced atomically, so a sync that was interrupted is completed by the next one. */
async function carryOut(steps: readonly SyncStep[], root: string): Promise<void> {
  for (const { file, record } of steps) {
    try {
      if (file) await replaceFile(join(makeFolder(root), file.name), (fd) => writeAll(fd, file.text), 0o666);
    } catch (error) {
      throw new UserError(
        `cannot write ${file?.name} to ${join(root, '.dsdebug', 'memory')}: ${errorMessage(error)}. Fix that and sync again.`,
      );
    }
    // Run without project folders, so that their files are not scanned again for each step.
    if (record) await inProject({ baseFolder: root, roots: [] }, () => changeMemory(({ db }) => record(db)));
  }
}

/** Creates `.dsdebug/memory`. Throws if a link would lead the files elsewhere. */
function makeFolder(root: string): string {
  let folder = root;
  for (const name of ['.dsdebug', 'memory']) {
    folder = join(folder, name);
    if (!existsSync(folder)) mkdirSync(folder);
    if (!isAllowed([root])(realpathSync.native(folder)))
      throw new Error(`${folder} is a link that leads out of the project`);
  }
  return folder;
}
