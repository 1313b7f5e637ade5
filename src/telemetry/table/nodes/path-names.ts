/**
 * Names the writer of each log after the part of its path that tells it from the others.
 *
 * A node is the process, pod or machine that wrote a log. A stem is a file's name without its extensions. A label is
 * the name that records give their writer. The place of a log is the path of the folder or file that names its node.
 */

import { distinct, memoize, tally } from '#common/collections';
import { baseName, isOpaqueId } from '../../system/names.ts';
import { isGeneric, isKindOfLog, isNoFile, stemsOf } from './file-stems.ts';

/** A log, and what its records say about its machine. */
export interface LogPath {
  path: string;
  /** The label of its only writer. */
  label: string | undefined;
  addresses: readonly string[];
}

interface File extends LogPath {
  stem: string;
  /** The folders above the file that may be named after a node, the outermost first. */
  folders: string[];
  /** Those folders as a path. */
  folder: string;
}

/** Folders that say what they hold or how it was collected. */
const PLAIN_FOLDER = /^(?:|var|logs?|pods?|containers?|nodes|hosts|namespaces|tmp|out|output|stdin|pasted)$/i;
/** `sosreport-HOST-CASE-DATE-RANDOM`: the support bundle of a machine. */
const SUPPORT_BUNDLE = /^sosreport-(.{1,120}?)(?:-\d{5,12})?-20\d\d-\d\d-\d\d-[a-z]{7}$/;
/** `run_id=7/attempt=1.log`: the log of a task, which belongs to the folder above. */
const KEY_VALUE = /^\w{1,60}=/;
const MACHINE = /^(?:node|host|server|machine|vm|ip)[-_]?\d/i;
/** A folder that shares this many file names with others holds all logs of a machine. */
const MIN_BUNDLE_FILES = 3;

/** The name for each path. Piped and pasted text has none. */
export function pathNames(logs: readonly LogPath[]): Map<string, string> {
  const stems = stemsOf(logs.map(({ path }) => path));
  const files = logs.map((log) => fileOf(log, stems.get(log.path) ?? log.path));
  const layout = new FolderLayout(files);
  const places = files
    .filter(({ stem }) => !isNoFile(stem))
    .map((file) => ({ file, place: layout.placeOf(file) }));
  // Two places with the same last part are different nodes, so they keep their whole paths.
  const namesakes = tally(distinct(places.map(({ place }) => place)).map(lastPart));
  return new Map(
    places.map(({ file, place }) => [
      file.path,
      namesakes.get(lastPart(place)) === 1 ? lastPart(place) : place,
    ]),
  );
}

function fileOf(log: LogPath, stem: string): File {
  const all = log.path.split('/').slice(0, -1);
  const folders = all
    .filter((name) => !PLAIN_FOLDER.test(name) && !KEY_VALUE.test(name))
    .map((name) => name.replace(SUPPORT_BUNDLE, '$1'));
  const isTask = KEY_VALUE.test(stem) && folders.length > 0;
  return { ...log, stem: isTask ? 'log' : stem, folders, folder: folders.join('/') };
}

class FolderLayout {
  readonly #byFolder: Map<string, File[]>;
  readonly #byStem: Map<string, File[]>;
  /** The folders that tell equally named files apart, each with those names. */
  readonly #machines = new Map<string, Set<string>>();
  /** For each folder, how many of the folders in `#machines` are directly in it. */
  readonly #machinesIn: Map<string, number>;

  constructor(files: readonly File[]) {
    this.#byFolder = Map.groupBy(files, ({ folder }) => folder);
    this.#byStem = Map.groupBy(files, ({ stem }) => stem);
    for (const file of files) {
      const machine = this.#machineOf(file);
      if (machine !== undefined) this.#machines.getOrInsertComputed(machine, () => new Set()).add(file.stem);
    }
    this.#machinesIn = tally([...this.#machines.keys()].map(parentOf));
  }

  /** The path of the folder that is a file's node, or else the file's own. So `web1.log` goes with `web1/`. */
  placeOf(file: File): string {
    const { folders, folder, stem } = file;
    const bundle = folders
      .map((_, depth) => folders.slice(0, depth + 1).join('/'))
      .find((above) => (this.#machines.get(above)?.size ?? 0) >= MIN_BUNDLE_FILES || this.#isHost(above));
    const place = bundle ?? this.#machineOf(file) ?? (this.#belongsToFolder(file) ? folder : undefined);
    return place ?? (folder === '' ? stem : `${folder}/${stem}`);
  }

  /** The folder that tells a file from those of the same name: `n1` for `n1/redis.log` beside `n2/redis.log`. */
  #machineOf({ stem, folders }: File): string | undefined {
    const variety = this.#varietyOf(stem);
    if (variety === undefined) return undefined;
    const depth = namingDepth(folders, variety);
    return depth < 0 ? undefined : folders.slice(0, depth + 1).join('/');
  }

  /** Whether a file with a name of its own is still one of the logs of its folder's node. */
  #belongsToFolder({ stem, folder }: File): boolean {
    if (folder === '' || this.#holdsNodes(folder)) return false;
    const isAlone = this.#stemsIn(folder).length === 1;
    if (isKindOfLog(stem) || (isAlone && isGeneric(stem))) return true;
    if (this.#machines.has(folder)) return isGeneric(stem) || stem.includes(lastPart(folder));
    // `pool1/pgbouncer.log` beside `web1/app.log` and `web2/app.log`.
    return isAlone && (this.#machinesIn.get(parentOf(folder)) ?? 0) > 1;
  }

  /** The number of different folder names at each depth above the files with a stem. Undefined if these name no nodes. */
  readonly #varietyOf = memoize((stem: string): number[] | undefined => {
    const namesakes = this.#byStem.get(stem) ?? [];
    const folders = distinct(namesakes.map(({ folder }) => folder));
    if (folders.length < 2 || folders.some((folder) => !isKindOfLog(stem) && this.#holdsNodes(folder)))
      return undefined;
    const depth = namesakes.reduce((most, file) => Math.max(most, file.folders.length), 0);
    return Array.from({ length: depth }, (_, i) => new Set(namesakes.map((file) => file.folders[i])).size);
  });

  readonly #stemsIn = memoize((folder: string) =>
    distinct((this.#byFolder.get(folder) ?? []).map(({ stem }) => stem)),
  );

  /** Whether a folder is a cluster: it is the root, or has numbered members (`db-1`, `db-2`) or several machines' logs. */
  readonly #holdsNodes = memoize((folder: string): boolean => {
    const numbered = this.#stemsIn(folder).filter(
      (stem) => baseName(stem) !== stem.toLowerCase() && !isKindOfLog(stem),
    );
    const addressed = (this.#byFolder.get(folder) ?? []).filter(({ addresses }) => addresses.length > 0);
    const [first] = addressed;
    const isElsewhere = ({ stem, addresses }: File): boolean =>
      stem !== first?.stem && !addresses.some((address) => first?.addresses.includes(address));
    return (
      folder === '' || new Set(numbered.map(baseName)).size < numbered.length || addressed.some(isElsewhere)
    );
  });

  /** Whether a folder is named like the host in one of its logs, and has no other nodes. */
  readonly #isHost = memoize(
    (folder: string): boolean =>
      (this.#byFolder.get(folder) ?? []).some(({ label }) => label === lastPart(folder)) &&
      !this.#holdsNodes(folder),
  );
}

/**
 * The depth of the folder that names the node, or -1. That is the depth with the most different names, since there are
 * usually more nodes than runs (`run-7/n1`). A name like a machine's (`node1/block-0`) gets half a point to win a tie,
 * and otherwise the innermost folder wins. A number or an id scores only 1, as the last resort.
 */
function namingDepth(folders: readonly string[], variety: readonly number[]): number {
  let [best, bestScore] = [-1, 0];
  for (const [depth, name] of folders.entries()) {
    const count = variety[depth] ?? 0;
    const isMeaningless = /^\d{1,20}$/.test(name) || isOpaqueId(name);
    const score = isMeaningless ? 1 : count + (MACHINE.test(name) ? 0.5 : 0);
    if (count > 1 && score >= bestScore) [best, bestScore] = [depth, score];
  }
  return best;
}

function lastPart(path: string): string {
  return path.slice(path.lastIndexOf('/') + 1);
}

function parentOf(path: string): string {
  return path.slice(0, Math.max(0, path.lastIndexOf('/')));
}
