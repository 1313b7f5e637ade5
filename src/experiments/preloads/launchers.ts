/**
 * Puts launchers on `PATH`. A launcher is a shell script (`launcher.sh`) that restores the preload and then starts the
 * real runtime. Without a launcher, a shell line such as `NODE_OPTIONS=--no-warnings jest` would drop the preload.
 *
 * Each folder of `PATH` that has a runtime is preceded by a folder with a launcher of the same name. The launcher for
 * `/usr/bin/node` is `STORE/usr/bin/node`, where STORE is a folder in the cache (see `launcher-store.ts`). Launchers
 * are kept after the run, because a script may have saved the output of `command -v node`.
 *
 * Both the `dsdebug` process and the preload for Node.js use this file.
 */

import fs from 'node:fs';
import { dirname, isAbsolute, join } from 'node:path';
import { threadId } from 'node:worker_threads';
import { LANGUAGES } from './languages.ts';
import { BEFORE_CODE, decode, markOf, type Preload } from './settings.ts';

/** The name of a folder in the path of every launcher, by which launchers are recognized on `PATH`. */
export const LAUNCHERS = 'dsdebug-launchers';

const NAMES = [...LANGUAGES.flatMap(({ launchers }) => launchers), 'go'];
// These functions are captured at load time, before the preload wraps them or a test mocks them.
const { accessSync, constants, existsSync, mkdirSync, readFileSync, renameSync, statSync, writeFileSync } =
  fs;

/** Adds the launcher folders to a `PATH`, and a last entry from which the launchers read the preload's settings. */
export function withLaunchers(path: string, preload: Preload): string {
  const entries = withoutLaunchers(path).split(':');
  const folders = entries.flatMap((entry) => [...new Set(launchersOf(entry, preload)), entry]);
  return folders.length > entries.length ? [...folders, markOf(preload)].join(':') : entries.join(':');
}

/** Removes the launcher folders from a `PATH`, and the settings entry, which contains `/.dsdebug/` (`BEFORE_CODE`). */
export function withoutLaunchers(path: string): string {
  return path
    .split(':')
    .filter((entry) => !entry.includes(`/${LAUNCHERS}/`) && !entry.includes(BEFORE_CODE))
    .join(':');
}

/**
 * Returns the launcher folders for the runtimes in one folder of `PATH`. If a launcher cannot be written to the cache,
 * the generic launcher that the package ships for that program name is used.
 */
function launchersOf(folder: string, preload: Preload): string[] {
  return (isAbsolute(folder) ? NAMES : []).flatMap((name) => {
    if (!isProgram(`${folder}/${name}`)) return [];
    const launcher = writeLauncher(join(folder, name), preload) ?? join(preload.home, LAUNCHERS, name, name);
    return isProgram(launcher) ? dirname(launcher) : [];
  });
}

/** Writes a program's launcher if it is missing. Returns its path, or undefined if it cannot be written or run. */
function writeLauncher(program: string, { home, code }: Preload): string | undefined {
  const { launchers, owner } = decode(code);
  const launcher = launchers + program;
  if (launchers === '') return undefined;
  try {
    if (!existsSync(launcher) && process.geteuid?.() === owner) {
      const quoted = `'${program.replaceAll("'", "'\\''")}'`;
      const script = readFileSync(`${home}/launcher.sh`, 'utf8').replace(
        '_program=',
        () => `_program=${quoted}`,
      );
      const draft = `${launcher}.${process.pid}.${threadId}`;
      mkdirSync(dirname(launcher), { recursive: true });
      writeFileSync(draft, script, { mode: 0o700 });
      renameSync(draft, launcher);
    }
  } catch {
    // The disk is full or read-only.
  }
  return isProgram(launcher) ? launcher : undefined;
}

function isProgram(file: string): boolean {
  try {
    if (!existsSync(file)) return false;
    accessSync(file, constants.X_OK);
    return statSync(file).isFile();
  } catch {
    return false;
  }
}
