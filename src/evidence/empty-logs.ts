import type { LogFile } from '../logs/event.ts';
import { groupBy } from '../statistics/collections.ts';
import type { EmptyLog } from './evidence.ts';

const MOST_NAMED = 4;

/**
 * Logs that are empty, where nothing else can be their node's: `db1.log` beside `db2.log`, or all in and below `db1/`, but not
 * `db1.err` beside `db1.log`.
 */
export function emptyLogs(files: readonly Pick<LogFile, 'name' | 'bytes'>[]): EmptyLog[] {
  const written = files.filter(({ bytes }) => bytes > 0);
  return [...groupBy(files, ({ name }) => placeOf(name))].flatMap(([place, own]) => {
    const [first] = own;
    if (first === undefined || own.some(({ bytes }) => bytes > 0)) return [];
    if (place.endsWith('/') && written.some(({ name }) => name.startsWith(place))) return [];
    return { file: first.name, owner: place.split('/').findLast((part) => part !== '') ?? place };
  });
}

/** A warning of them: such a node may be in no other part of the answer. */
export function tellEmpty(empty: readonly EmptyLog[]): string[] {
  if (empty.length === 0) return [];
  const named = empty.slice(0, MOST_NAMED).map(({ file }) => file);
  const more = empty.length > MOST_NAMED ? ` and ${empty.length - MOST_NAMED} more` : '';
  return [
    `${named.join(', ')}${more}: empty. If a process should log there, check whether it ever started or logs elsewhere.`,
  ];
}

/** Its folder; at the top, its name up to the first dot. */
function placeOf(name: string): string {
  const slash = name.lastIndexOf('/');
  return slash > 0 ? name.slice(0, slash + 1) : (name.split('.')[0] ?? name);
}
