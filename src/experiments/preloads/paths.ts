/** Gives paths names that are the same in every run. */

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
/** The clock of the file system is coarser than ours. */
const CLOCK_MS = 50;

export class PathNames {
  /** Each also as its real path. */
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

  /** `claims/lint` below the working folder, `TMP/claims/lint` below a temporary one that the run made, or else as it is. */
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
   * What tells a file from all others in a run: its name with its temporary folder, and the same for the path to which
   * symbolic links lead now.
   * @param isOfLink whether a link at the end of the path is meant itself, as by `unlink`
   */
  placesOf(path: string, isOfLink: boolean): string[] {
    const real = isOfLink ? join(realPathOf(dirname(path)), basename(path)) : realPathOf(path);
    return distinct(distinct([path, real]).map((one) => this.#placeOf(one)));
  }

  /** The outermost temporary folder counts, since removing it also removes those within. */
  #placeOf(path: string): string {
    let place = this.nameOf(path);
    for (let folder = path; folder !== dirname(folder); folder = dirname(folder)) {
      const real = this.#temporary.get(folder);
      if (real !== undefined) place = placeIn(real, path.slice(folder.length));
    }
    return place;
  }

  /** A line of source code is relative to the working folder, or to the folder of packages that has it. */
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

/** Also of a file that does not exist yet. */
export function realPathOf(path: string): string {
  let known = path;
  while (known !== dirname(known) && !existsSync(known)) known = dirname(known);
  try {
    return join(realpathSync.native(known), path.slice(known.length));
  } catch {
    return path;
  }
}
