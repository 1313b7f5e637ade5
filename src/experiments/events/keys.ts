/** Keys name what an event is about: `seat:7`, `/tasks/lint`, a table. */

/** Whether two lists have the same key, or a path and one below it. */
export function shareKey(these: readonly string[], those: readonly string[]): boolean {
  return these.some((a) => those.some((b) => a === b || a.startsWith(`${b}/`) || b.startsWith(`${a}/`)));
}

/**
 * Joins a database and a key into a place. The database's slashes are replaced, so that `shareKey` does not take one
 * database's path for the parent of another's.
 */
export function placeIn(database: string, key: string): string {
  return `${database.replaceAll('/', '\0')}\0${key}`;
}

/** The collection that a key belongs to: `seat` for `seat:7`, and `/tasks` for `/tasks/lint`. */
export function resourceOf(key: string): string {
  const end = key.slice(1).search(/[/:]/);
  return end < 0 ? key : key.slice(0, end + 1);
}
