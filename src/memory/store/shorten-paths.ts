/**
 * Removes this machine's paths from the text of a memory before the memory is shared. `sharing/files.ts` applies this
 * when it writes a file, and `shared-files.ts` when it records a value to compare with that file.
 */

import { homedir } from 'node:os';
import { isAbsolute, sep, win32 } from 'node:path';
import type { NewRecord } from './record.ts';

/** A word that starts like an absolute path. */
const PATH = /(?<![\w.~/\\-])(?:[A-Za-z]:)?[/\\][^\s"'`:,;()<>]*/g;

/**
 * Returns a function that rewrites paths: relative inside the project, the file name alone for other files that the
 * memory cites, and `~` for the home folder. Other paths may be those of the system under study, and stay.
 */
export function pathShortener(
  { evidence, links, baseline }: NewRecord,
  root: string,
): (text: string) => string {
  const modules = links.flatMap(({ kind, target }) => (kind === 'module' ? [target] : []));
  const cited = new Set([...modules, ...[...evidence, ...(baseline?.lines ?? [])].map(({ file }) => file)]);
  const outside = [...cited].filter((path) => isAbsolute(path) && !path.startsWith(root + sep));
  const replacements: (readonly [string, string])[] = [
    [root + sep, ''],
    ...outside.map((path) => [path, win32.basename(path)] as const),
    [root, '.'],
    [homedir(), '~'],
  ];
  return (text) => {
    let result = '';
    let done = 0;
    for (const { index } of text.matchAll(PATH)) {
      const found = replacements.find(([path]) => hasPathAt(text, index, path));
      if (found === undefined || index < done) continue;
      result += text.slice(done, index) + found[1];
      done = index + found[0].length;
    }
    return result + text.slice(done);
  };
}

/** `/home/al` is not at the start of `/home/alice`. */
function hasPathAt(text: string, index: number, path: string): boolean {
  const isWhole = path.endsWith(sep) || !/[\w-]/.test(text.charAt(index + path.length));
  return path.length > 1 && isWhole && text.startsWith(path, index);
}
