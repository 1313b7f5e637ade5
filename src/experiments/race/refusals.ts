/**
 * Classifies the errors of raced operations. A refusal is an error with which a database or a lock says that another
 * client came first, such as a deadlock; a race accepts it if the operation changed nothing. A programming error is a
 * mistake in the code, such as a `TypeError`.
 */

/** The refusal codes of PostgreSQL, MySQL, SQLite, MongoDB, Prisma and file locks. */
const CODES =
  /^(?:40001|40P01|55P03|ER_LOCK_(?:DEADLOCK|WAIT_TIMEOUT|NOWAIT)|ER_CHECKREAD|SQLITE_(?:BUSY|LOCKED)\w{0,20}|WriteConflict|P2034|ELOCKED)$/;
const NAMES = /Locked|OptimisticLock|Conflict|^WatchError$|^VersionError$/;
/** For drivers without codes, and for the output of a program. */
const MESSAGES =
  /could not serialize access|deadlock (?:detected|found)|could not obtain lock|lock wait timeout exceeded|database (?:table )?is locked/i;
/** Where libraries keep the error of their driver. */
const CAUSES = ['cause', 'original', 'driverError', 'nativeError'];
const MAX_DEPTH = 4;

export function isRefusal(error: unknown, depth = 0): boolean {
  if (typeof error !== 'object' || error === null || depth > MAX_DEPTH) return false;
  const has = (field: string, words: RegExp): boolean => {
    const text = Reflect.get(error, field);
    return typeof text === 'string' && words.test(text);
  };
  return (
    has('code', CODES) ||
    has('codeName', CODES) ||
    has('name', NAMES) ||
    has('message', MESSAGES) ||
    CAUSES.some((field) => isRefusal(Reflect.get(error, field), depth + 1))
  );
}

/** An error with a cause does not count: it only passes on another error, as the `TypeError` of `fetch` does. */
export function isProgrammingError(error: unknown): boolean {
  const { name, cause } = Object(error);
  return ['TypeError', 'ReferenceError', 'SyntaxError'].includes(name) && cause === undefined;
}
