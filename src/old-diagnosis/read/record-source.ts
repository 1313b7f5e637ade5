import { posix } from 'node:path';
import { readRotation } from '../../input/files/rotation.ts';
import type { LogEvent, LogFile } from '../../logs/event.ts';

const EXTENSION = /(?=\.[^./]*$|$)/;

/**
 * The log that a record belongs to: `app.log`, or `app(2).log` for the second of several concatenated logs. A file that
 * names the origin of its records acts as a folder of those logs: `host1/var/log/app.log`.
 */
export function sourceOf(
  { name, source = name, joins }: LogFile,
  { line, origin }: Pick<LogEvent, 'line' | 'origin'>,
): string {
  if (origin !== undefined) return posix.join(source.slice(0, source.search(EXTENSION)), rotatedPath(origin));
  if (joins === undefined) return source;
  const log = 1 + joins.filter((join) => join <= line).length;
  return source.replace(EXTENSION, `(${log})`);
}

/**
 * The path of an origin, with a rotated part written as `app.log#app.log.1`. Such a part belongs to the same node but
 * is a separate log, because a shell lists older parts last.
 */
function rotatedPath(origin: string): string {
  const path = posix.join('/', origin);
  const { source } = readRotation(path, () => false);
  return source === path ? path : `${source}${source.includes('#') ? '.' : '#'}${posix.basename(path)}`;
}
