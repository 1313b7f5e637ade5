/**
 * Parses globs with minimatch, on POSIX and Windows. A glob is split into a base folder and a pattern, so that only
 * that folder has to be walked.
 */
import { posix, win32 } from 'node:path';
import { braceExpand, escape as escapeGlob, Minimatch } from 'minimatch';
import { splitRoot, withoutLongPrefix } from './windows-path.ts';

/** A glob, split at its first name with a wildcard. */
export interface GlobPattern {
  /** The folder before that name. */
  base: string;
  /** Whether a path below `base`, with forward slashes, matches. With `partial`, whether a path under it could. */
  match(path: string, partial?: boolean): boolean;
}

/** The rules of a shell, without extended patterns. The library sees no root of Windows, and only forward slashes. */
const OPTIONS = {
  nonegate: true,
  nocomment: true,
  noext: true,
  braceExpandMax: 1000,
  platform: 'linux',
} as const;
const EXPANDED = { ...OPTIONS, nobrace: true };
const IS_WINDOWS = process.platform === 'win32';

/** The patterns that an absolute glob with forward slashes stands for, one for each alternative in braces. */
export function parseGlob(glob: string, isWindows: boolean = IS_WINDOWS): GlobPattern[] {
  // Braces are expanded even in brackets.
  const escaped = glob.replaceAll('[{]', '\\{').replaceAll('[}]', '\\}');
  return braceExpand(escaped, OPTIONS).map((alternative) => {
    const [root, rest] = isWindows ? splitRoot(alternative) : ['', alternative];
    const { set, globParts } = new Minimatch(rest.replace(/(?<=.)\/$/, ''), EXPANDED);
    const [names = []] = set;
    const wild = names.findIndex((name) => typeof name !== 'string');
    const below = new Minimatch(globParts[0]?.slice(wild).join('/') ?? '', {
      ...EXPANDED,
      nocase: isWindows,
    });
    return {
      base: `${root}${names.slice(0, wild).join('/')}/`,
      match: (path, partial) => below.match(path, partial),
    };
  });
}

/** A glob as an absolute one with forward slashes. Wildcards in the folder's own name stand for themselves. */
export function globUnder(folder: string, glob: string, isWindows: boolean = IS_WINDOWS): string {
  if (!isWindows && posix.isAbsolute(glob)) return posix.normalize(glob);
  const slashed = (path: string): string =>
    isWindows ? withoutLongPrefix(path).replaceAll('\\', '/') : path;
  const withSlashes = slashed(glob);
  // `\logs` and `C:logs` depend on the folder too.
  const start = isWindows ? win32.parse(withSlashes).root : '';
  const [root, rest] = splitRoot(slashed(start === '' ? folder : win32.resolve(folder, start)));
  // A backslash cannot escape on Windows, where the result may be given again as a path.
  const literal = escapeGlob(rest, { magicalBraces: true, windowsPathsNoEscape: isWindows });
  return root + posix.join('/', literal, withSlashes.slice(start.length));
}
