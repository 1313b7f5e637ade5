import { posix } from 'node:path';
import type { LogEvent, LogFile } from '../logs/event.ts';
import { readRotation } from '../logs/files/rotation.ts';

const ENDING = /(?=\.[^./]*$|$)/;

/**
 * The log that a record of a file belongs to: `app.log`, or `app(2).log` for the second one of several in it. A file that
 * tells where its records were gathered from stands for a folder that holds those logs: `host1/var/log/app.log`.
 */
export function sourceOf(
  { name, source = name, joins }: LogFile,
  { line, origin }: Pick<LogEvent, 'line' | 'origin'>,
): string {
  if (origin !== undefined) return posix.join(source.slice(0, source.search(ENDING)), pieceOf(origin));
  if (joins === undefined) return source;
  const log = 1 + joins.filter((join) => join <= line).length;
  return source.replace(ENDING, `(${log})`);
}

/** `app.log#app.log.1`: a rotated piece is its node's, and a log apart, since a shell lists the older piece last. */
function pieceOf(origin: string): string {
  const path = posix.join('/', origin);
  const { source } = readRotation(path, () => false);
  return source === path ? path : `${source}${source.includes('#') ? '.' : '#'}${posix.basename(path)}`;
}
