/** Gives the launchers to the shells that this process starts: see `../launchers.ts`. */

import { LAUNCHERS_VARIABLE } from '../protocol.ts';

const SHELLS = new Set(['sh', 'bash', 'dash', 'zsh', 'make']);
const [folder, ...entries] = process.env[LAUNCHERS_VARIABLE]?.split(':') ?? [];

export function isShell(file: string): boolean {
  return file.endsWith('.sh') || SHELLS.has(file.slice(file.lastIndexOf('/') + 1));
}

/** A path that has lost entries stays as it is, since a launcher's program may be missing from it. */
export function withLaunchers(path: string): string {
  const given = path.split(':');
  const isComplete = entries.every((entry) => given.includes(entry));
  return folder && given[0] !== folder && isComplete ? `${folder}:${path}` : path;
}
