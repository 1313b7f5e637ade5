/** What the preloads leave out, and what counts as a write. They hold no such rule themselves. */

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
/** By the names that Node.js and Python have for them. Any other operation but `open` writes. */
const READS = new Set(
  'access exists lexists isfile isdir islink stat lstat fstat realpath readlink read readv readFile opendir readdir listdir scandir'.split(
    ' ',
  ),
);
const WRITING_FLAGS = constants.O_WRONLY | constants.O_RDWR | constants.O_CREAT | constants.O_TRUNC;

/** A project, or the folder for temporary files, may lie in one of the system's. @param runtime its own files and folders */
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

/** Whether it opens a file so that one which exists is emptied. */
export function truncates({ flags = 'r' }: Pick<ReportOf<'file'>, 'flags'>): boolean {
  return typeof flags === 'number' ? (flags & constants.O_TRUNC) !== 0 : flags.includes('w');
}
