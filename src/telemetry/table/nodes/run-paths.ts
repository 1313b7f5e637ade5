/**
 * Decides from their paths which files belong to one run of a system, and whether an input has several runs at all. A
 * side is one of the two inputs of a comparison, such as the passing or the failing logs. A node is a process, pod or
 * machine within a run.
 */

import { posix } from 'node:path';
import { distinct } from '#common/collections';

/** The files of a side. */
export interface SideFiles {
  /** Relative to the root of the side. */
  readonly files: readonly string[];
  /** The paths that the caller gave, relative to that root. */
  readonly given: readonly string[];
}

const RUN_WORD = /^(?:.{0,200}\b)?(?:run|attempt|try|build|suite)s?(?![a-z])/i;
/** From this many files with one name apart from their numbers, each is taken for a run. */
const MIN_FILE_RUNS = 3;

function mayNameRun(name: string): boolean {
  return RUN_WORD.test(name) || /^\d+$/.test(name);
}

/** Whether a word in the name of a folder or a file calls it a run. A bare number may be that of a node or a restart. */
export function isNamedAsRun(path: string): boolean {
  return RUN_WORD.test(posix.basename(path));
}

/**
 * Returns a function that gives the folder of a file's run. If the caller gave several folders, each is a run.
 * Otherwise each folder directly below the files' common folder is a run. If files lie in the common folder itself, the
 * side is one run, unless a folder beside them is named like a run.
 */
export function folderOfRun({ files, given }: SideFiles): (file: string) => string | undefined {
  const folders = given.filter((path) => files.some((file) => file.startsWith(`${path}/`)));
  if (folders.length > 1) return (file) => folders.find((path) => file.startsWith(`${path}/`));
  // The files of an archive are all below its name, and often below one folder in it.
  const start = commonFolderOf(files).length;
  const firstFolderOf = (file: string): string => file.slice(0, Math.max(0, file.indexOf('/', start)));
  const below = distinct(files.map(firstFolderOf));
  if (below.includes('') && !below.some((name) => mayNameRun(posix.basename(name)))) return () => '';
  return (file) => firstFolderOf(file) || undefined;
}

/** The deepest folder that holds all the files, with its trailing slash. */
function commonFolderOf([first = '', ...others]: readonly string[]): string {
  let folder = first.slice(0, first.lastIndexOf('/') + 1);
  while (!others.every((file) => file.startsWith(folder)))
    folder = folder.slice(0, folder.slice(0, -1).lastIndexOf('/') + 1);
  return folder;
}

/** Whether a side has several runs in folders. Folders that both sides have are nodes, unless they are named as runs. */
export function hasRunFolders(side: SideFiles, other: SideFiles): boolean {
  const runs = Map.groupBy(side.files, folderOfRun(side));
  runs.delete(undefined);
  const names = [...runs.keys()].map((folder = '') => posix.basename(folder));
  const ofOther = new Set(other.files.flatMap((file) => file.split('/').slice(0, -1)));
  if (names.length < 2) return false;
  if (names.every((name) => mayNameRun(name))) return true;
  const contents = [...runs].flatMap(([folder = '', files]) =>
    files.map((file) => file.slice(folder.length)),
  );
  return !names.some((name) => ofOther.has(name)) && distinct(contents).length < contents.length;
}

/** Whether each file of a side is a run: their names differ only in numbers, and are not those of the other side. */
export function hasRunFiles(side: SideFiles, other: SideFiles): boolean {
  const stems = distinct(side.files.map((file) => file.replace(/\d+/g, '')));
  const areNamed = side.files.every((file) => mayNameRun(posix.parse(file).name));
  return (
    side.files.length >= MIN_FILE_RUNS &&
    stems.length === 1 &&
    (areNamed || !side.files.some((file) => other.files.includes(file)))
  );
}

/**
 * A node's name without that of its run. Where every run has an `api.log`, the table takes the runs for the nodes, and
 * the file or folder below the run then names the node.
 */
export function nodeInRun(node: string, file: string, folder: string): string {
  const [run = ''] = posix.basename(folder).split(/\.(?:tar|tgz|zip)/);
  if (run === '' || !node.split(/[/@]/).includes(run)) return node;
  return (
    file
      .slice(folder.length + 1)
      .split(/[/.]/)
      .find((name) => name !== run && name !== '') ?? ''
  );
}
