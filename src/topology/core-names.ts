import type { NodeDirectory } from './node-directory.ts';

/** The parts of a name, and between them what parts them. */
const PARTS = /([-_])/;
/** `db1`, `etcd-a`: a name that is no word of a sentence. */
const OF_A_HOST = /^[a-z]{2}[a-z]{0,60}(?:\d|[-_.][a-z\d])/;
/** What says of a file only how it was got. */
const LABEL = /^(?:logs?|journal(?:ctl)?|syslog|docker|kubectl|dump|export|output)$/;

/**
 * Whoever collects logs adds the same to the name of each (`journal-db1.txt`, `db1_patroni.log`), and the nodes know
 * nothing of that: each also goes by its name without what all names begin or end with.
 */
export function addCoreNames(directory: NodeDirectory): void {
  const names = directory.nodes.map(({ name }) => name.toLowerCase().split(PARTS));
  if (names.length < 2) return;
  const taken = new Set(names.map((parts) => parts.join('')));
  const [before, behind] = [sharedOf(names), sharedOf(names.map((parts) => parts.toReversed()))];
  for (const [i, node] of directory.nodes.entries()) {
    const parts = names[i] ?? [];
    for (let from = 0; from <= before; from += 2) {
      for (let to = parts.length - behind; to <= parts.length; to += 2) {
        const core = parts.slice(from, to).join('');
        const added = [...parts.slice(0, from), ...parts.slice(to)].filter((part) => !PARTS.test(part));
        const isName =
          OF_A_HOST.test(core) || (/^[a-z]{3}/.test(core) && added.every((part) => LABEL.test(part)));
        if (isName && !taken.has(core)) directory.addAlias(node, core);
      }
    }
  }
}

/** How many parts, with the mark behind each, all names begin with. */
function sharedOf([first = [], ...others]: readonly string[][]): number {
  let count = 0;
  while (
    count + 1 < first.length &&
    others.every((parts) => count + 1 < parts.length && parts[count] === first[count])
  )
    count += 2;
  return count;
}
