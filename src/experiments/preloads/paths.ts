/** Gives paths names that are the same in every run: `/tmp/test-aB3xQz/lock` becomes `TMP/lock`. */

import { existsSync, realpathSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, dirname, join, relative, sep } from 'node:path';
import { distinct } from '#common/collections';
import { placeIn } from '../events/keys.ts';
import { inPackages } from './policy.ts';

const TEMPORARY = 'TMP';
/** pytest numbers the folders of its sessions. */
const PYTEST_FOLDER = /^pytest-of-[^/]{1,200}\/pytest-\d{1,9}(?=\/|$)/;
const MAX_FOLDERS = 10_000;
/** File times come from a coarser clock, so a folder dated up to 50 ms before the start still counts as new. */
const CLOCK_MS = 50;

export class PathNames {
  /** The working folder and the system's temporary folder, each as given and with symbolic links resolved. */
  readonly #homes: readonly string[];
  readonly #tmp: readonly string[];
  readonly #startMs = Date.now() - CLOCK_MS;
  /** The temporary folders that the run has made, each with its real path. */
  readonly #temporary = new Map<string, string>();

  /** @param home the working folder */
  constructor(home: string) {
    this.#homes = [home, realPathOf(home)];
    this.#tmp = [tmpdir(), realPathOf(tmpdir())];
  }

  addTemporary(path: string): void {
    if (this.#temporary.size >= MAX_FOLDERS) return;
    const real = realPathOf(path);
    this.#temporary.set(path, real).set(real, real);
  }

  /**
   * Names a path: `claims/lint` in the working folder, and `TMP/claims/lint` in a temporary folder that the run made.
   * Any other path is unchanged.
   */
  nameOf(path: string): string {
    for (let folder = path; folder !== dirname(folder); folder = dirname(folder))
      if (this.#temporary.has(folder)) return TEMPORARY + path.slice(folder.length);
    const [inHome] = below(this.#homes, path);
    if (inHome !== undefined) return inHome.rest || '.';
    const [inTmp] = below(this.#tmp, path);
    if (inTmp === undefined || inTmp.rest === '') return path;
    const pytest = PYTEST_FOLDER.exec(inTmp.rest)?.[0];
    const folder = join(inTmp.root, pytest ?? inTmp.rest.split(sep, 1)[0] ?? '');
    if (pytest === undefined && !this.#isNew(folder)) return path;
    this.addTemporary(folder);
    return TEMPORARY + path.slice(folder.length);
  }

  /**
   * Returns the places of a path, which identify a file within one run. Unlike a name, a place says which temporary
   * folder holds the file. A path through symbolic links also has the place of its target.
   * @param isOfLink whether the operation acts on a final link itself, as `unlink` does
   */
  placesOf(path: string, isOfLink: boolean): string[] {
    const real = isOfLink ? join(realPathOf(dirname(path)), basename(path)) : realPathOf(path);
    return distinct(distinct([path, real]).map((one) => this.#placeOf(one)));
  }

  /** Uses the outermost temporary folder, since removing that folder also removes the folders inside it. */
  #placeOf(path: string): string {
    let place = this.nameOf(path);
    for (let folder = path; folder !== dirname(folder); folder = dirname(folder)) {
      const real = this.#temporary.get(folder);
      if (real !== undefined) place = placeIn(real, path.slice(folder.length));
    }
    return place;
  }

  /** Shortens a source line to be relative to its folder of packages, such as `node_modules`, or the working folder. */
  siteOf(site: string): string {
    return inPackages(site) ?? below(this.#homes, site)[0]?.rest ?? this.nameOf(site);
  }

  /** Whether a program that has no preload, such as `mktemp`, has made a folder with a random name since the start. */
  #isNew(folder: string): boolean {
    if (!/[.-][A-Za-z\d_]{6,12}$/.test(folder) || !/[A-Z]/.test(folder.slice(-12))) return false;
    const stats = statSync(folder, { throwIfNoEntry: false });
    return stats?.isDirectory() === true && stats.birthtimeMs >= this.#startMs;
  }
}

function below(roots: readonly string[], path: string): { root: string; rest: string }[] {
  return roots.flatMap((root) =>
    path === root || path.startsWith(root + sep) ? { root, rest: relative(root, path) } : [],
  );
}

/** Resolves the symbolic links in a path, even if the file does not exist yet. */
export function realPathOf(path: string): string {
  let known = path;
  while (known !== dirname(known) && !existsSync(known)) known = dirname(known);
  try {
    return join(realpathSync.native(known), path.slice(known.length));
  } catch {
    return path;
  }
}
