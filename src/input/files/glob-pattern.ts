import { posix, sep } from 'node:path';
import { braceExpand, escape as escapeGlob, Minimatch } from 'minimatch';

/** A glob, split at its first name with a wildcard. */
export interface GlobPattern {
  /** The folder before that name. */
  base: string;
  /** Whether a path below `base`, with forward slashes, matches. With `partial`, whether a path under it could. */
  match(path: string, partial?: boolean): boolean;
}

/** The rules of a shell, without extended patterns. */
const OPTIONS = { nonegate: true, nocomment: true, noext: true, braceExpandMax: 1000 };
const EXPANDED = { ...OPTIONS, nobrace: true };

/** The patterns that an absolute glob with forward slashes stands for, one for each alternative in braces. */
export function parseGlob(glob: string): GlobPattern[] {
  return braceExpand(glob, OPTIONS).map((alternative) => {
    const { set, globParts } = new Minimatch(alternative.replace(/(?<=.)\/$/, ''), EXPANDED);
    const [names = []] = set;
    const wild = names.findIndex((name) => typeof name !== 'string');
    const below = new Minimatch(globParts[0]?.slice(wild).join('/') ?? '', EXPANDED);
    return {
      base: `${names.slice(0, wild).join('/')}/`,
      match: (path, partial) => below.match(path, partial),
    };
  });
}

/** A glob relative to a folder as an absolute one. Wildcards in the folder's own name stand for themselves. */
export function globUnder(folder: string, glob: string): string {
  return posix.join(escapeGlob(folder.replaceAll(sep, '/'), { magicalBraces: true }), glob);
}
