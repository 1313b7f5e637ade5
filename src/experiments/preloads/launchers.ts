/**
 * A shell line such as `NODE_OPTIONS=--no-warnings jest` drops the preload. So each folder of `PATH` that has a runtime is
 * preceded by one with a launcher for it (`launcher.sh`), which puts the preload back. That of `/usr/bin/node` is
 * `LAUNCHERS/usr/bin/node`. It stays, since a script may store its path. The core and the preload for Node.js share this file.
 */

import fs from 'node:fs';
import { dirname, isAbsolute, join } from 'node:path';
import { threadId } from 'node:worker_threads';
import { LANGUAGES } from './languages.ts';
import { BEFORE_CODE, decode, markOf, type Preload } from './settings.ts';

/** In the path of every launcher. */
export const LAUNCHERS = 'dsdebug-launchers';

const NAMES = [...LANGUAGES.flatMap(({ launchers }) => launchers), 'go'];
// They are taken before they are wrapped, and before a test can replace them.
const { accessSync, constants, existsSync, mkdirSync, readFileSync, renameSync, statSync, writeFileSync } =
  fs;

export function withLaunchers(path: string, preload: Preload): string {
  const entries = withoutLaunchers(path).split(':');
  const folders = entries.flatMap((entry) => [...new Set(launchersOf(entry, preload)), entry]);
  return folders.length > entries.length ? [...folders, markOf(preload)].join(':') : entries.join(':');
}

export function withoutLaunchers(path: string): string {
  return path
    .split(':')
    .filter((entry) => !entry.includes(`/${LAUNCHERS}/`) && !entry.includes(BEFORE_CODE))
    .join(':');
}

/** The folders that have the launchers for the runtimes in a folder. Without a place for them, the package has one for each name. */
function launchersOf(folder: string, preload: Preload): string[] {
  return (isAbsolute(folder) ? NAMES : []).flatMap((name) => {
    if (!isProgram(`${folder}/${name}`)) return [];
    const launcher = writeLauncher(join(folder, name), preload) ?? join(preload.home, LAUNCHERS, name, name);
    return isProgram(launcher) ? dirname(launcher) : [];
  });
}

/** Undefined if it cannot be written or run. */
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
