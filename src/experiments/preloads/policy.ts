/**
 * Decides which paths the preloads do not report, and which file operations are writes. The preloads have no such rules
 * of their own: they ask for the policy when they start. A preload is the module that dsdebug loads into each Node.js
 * and Python process to report and delay its operations.
 */

import { constants } from 'node:fs';
import { join } from 'node:path';
import { LANGUAGES } from './languages.ts';
import type { Policy, ReportOf } from './protocol.ts';

const PACKAGES = ['/node_modules/', '/site-packages/', '/dist-packages/'];
const SYSTEM = [
  ...'proc sys dev etc System Library opt/homebrew nix/store'.split(' ').map((name) => `/${name}`),
  ...['', '/usr', '/usr/local'].flatMap((root) =>
    'bin sbin lib lib64 libexec include share'.split(' ').map((name) => `${root}/${name}`),
  ),
];
/** The file operations that only read, as Node.js and Python name them. For `open`, the flags decide. */
const READS = new Set(
  'access exists lexists isfile isdir islink stat lstat fstat realpath readlink read readv readFile opendir readdir listdir scandir'.split(
    ' ',
  ),
);
const WRITING_FLAGS = constants.O_WRONLY | constants.O_RDWR | constants.O_CREAT | constants.O_TRUNC;

/**
 * Builds the rules for a process. The longest matching folder wins, so a project in `/usr/share/app` is reported.
 * @param own the working folder and the temporary folder
 * @param runtime the files and folders of Node.js or Python itself
 */
export function policyFor(own: readonly (string | undefined)[], runtime: readonly string[]): Policy {
  const rules = [
    ...[...SYSTEM, ...runtime].map((path) => `-${join(path, '/')}`),
    ...[...own, '/dev/shm', '/'].flatMap((path) => (path?.startsWith('/') ? `+${join(path, '/')}` : [])),
  ];
  return {
    folders: rules.sort((a, b) => b.length - a.length),
    packages: PACKAGES,
    tools: LANGUAGES.flatMap(({ tools }) => tools.split(/\s+/)),
  };
}

/** `pg/lib/query.js:40` for a line of an installed package, and otherwise undefined. */
export function inPackages(path: string): string | undefined {
  const start = Math.max(
    ...PACKAGES.map((name) => (path.includes(name) ? path.lastIndexOf(name) + name.length : 0)),
  );
  return start > 0 ? path.slice(start) : undefined;
}

export function writes({ operation, flags = 'r' }: Pick<ReportOf<'file'>, 'operation' | 'flags'>): boolean {
  if (operation !== 'open') return !READS.has(operation);
  return typeof flags === 'number' ? (flags & WRITING_FLAGS) !== 0 : /[wax+]/.test(flags);
}

/** Whether the flags of an `open` empty an existing file. */
export function truncates({ flags = 'r' }: Pick<ReportOf<'file'>, 'flags'>): boolean {
  return typeof flags === 'number' ? (flags & constants.O_TRUNC) !== 0 : flags.includes('w');
}
