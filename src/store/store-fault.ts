/** What can go wrong with the file, in the terms of what to do about it. */
export type StoreFault = 'busy' | 'read-only' | 'full' | 'damaged' | 'unreachable';

const FAULTS: readonly [RegExp, StoreFault][] = [
  [/^SQLITE_(?:BUSY|LOCKED|PROTOCOL)/, 'busy'],
  [/^SQLITE_(?:READONLY|PERM|AUTH)/, 'read-only'],
  [/^SQLITE_FULL/, 'full'],
  [/^SQLITE_(?:CORRUPT|NOTADB)/, 'damaged'],
  [/^SQLITE_(?:CANTOPEN|IOERR)|^E(?:ACCES|PERM|NOTDIR|EXIST|ISDIR|ROFS|IO|NAMETOOLONG|LOOP)$/, 'unreachable'],
];

/** better-sqlite3 names a result code; `node:sqlite` gives its number, whose low byte is the primary code. */
const PRIMARY_CODES: Readonly<Record<number, string>> = {
  3: 'PERM',
  5: 'BUSY',
  6: 'LOCKED',
  8: 'READONLY',
  10: 'IOERR',
  11: 'CORRUPT',
  13: 'FULL',
  14: 'CANTOPEN',
  15: 'PROTOCOL',
  23: 'AUTH',
  26: 'NOTADB',
};

/** The fault that an error of SQLite or of the file system stands for; undefined for any other error. */
export function storeFault(error: unknown): StoreFault | undefined {
  if (!(error instanceof Error) || !('code' in error) || typeof error.code !== 'string') return undefined;
  const code =
    'errcode' in error ? `SQLITE_${PRIMARY_CODES[Number(error.errcode) & 0xff] ?? 'ERROR'}` : error.code;
  if (code === 'ENOSPC' || code === 'EDQUOT') return 'full';
  return FAULTS.find(([pattern]) => pattern.test(code))?.[1];
}

/** The result of `read`; undefined where SQLite finds damage, or a table or stored value is garbled. Other faults throw. */
export function unlessDamaged<T>(read: () => T): T | undefined {
  try {
    return read();
  } catch (error) {
    if ((storeFault(error) ?? 'damaged') !== 'damaged') throw error;
    return undefined;
  }
}
