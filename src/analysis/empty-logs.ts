import type { LogFile } from '../logs/event.ts';
import { groupBy } from '../statistics/group-by.ts';

const MOST_NAMED = 4;

/**
 * A warning of logs that are empty, where nothing else can be their node's: `db1.log` beside `db2.log`, or all in `db1/`, but
 * not `db1.err` beside `db1.log`. Such a node is in no other part of the answer.
 */
export function emptyLogs(files: readonly Pick<LogFile, 'name' | 'bytes'>[]): string[] {
  const empty = [...groupBy(files, ({ name }) => ownerOf(name)).values()].flatMap((own) =>
    own.every(({ bytes }) => bytes === 0) ? own.slice(0, 1).map(({ name }) => name) : [],
  );
  if (empty.length === 0) return [];
  const more = empty.length > MOST_NAMED ? ` and ${empty.length - MOST_NAMED} more` : '';
  return [
    `${empty.slice(0, MOST_NAMED).join(', ')}${more}: empty. If a process should have written there, see whether it was ever started, or logs elsewhere.`,
  ];
}

/** Its folder; at the top, its name up to the first dot. */
function ownerOf(name: string): string {
  const slash = name.lastIndexOf('/');
  return slash > 0 ? name.slice(0, slash + 1) : (name.split('.')[0] ?? name);
}
