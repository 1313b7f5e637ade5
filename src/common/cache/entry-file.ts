import { closeSync, constants, fstatSync, futimesSync, openSync, readSync, writeFileSync } from 'node:fs';
import { crc32 } from 'node:zlib';
import { isOwn } from './private-folder.ts';

// An entry's file is a magic number, a checksum of the key and the content, and then the content.
const MAGIC = 0x31_63_73_64;
export const HEADER_BYTES = 8;

/**
 * The content of an entry, which is marked as used. Undefined if the file is damaged or holds another key.
 * @throws if the file cannot be read
 */
export function readEntry(path: string, key: string): Buffer | undefined {
  const fd = openSync(path, constants.O_RDONLY | constants.O_NOFOLLOW | constants.O_NONBLOCK);
  try {
    const stats = fstatSync(fd);
    if (!stats.isFile() || !isOwn(stats) || stats.size < HEADER_BYTES) return undefined;
    // Not from the shared pool, so that the content is aligned for typed arrays.
    const file = Buffer.allocUnsafeSlow(stats.size);
    if (readSync(fd, file, 0, file.length, 0) < file.length) return undefined;
    const content = file.subarray(HEADER_BYTES);
    if (!header(key, content).equals(file.subarray(0, HEADER_BYTES))) return undefined;
    markUsed(fd);
    return content;
  } finally {
    closeSync(fd);
  }
}

/** Creates a new file. It is not synced: the checksum reveals a write that a power failure cut short. */
export function writeEntry(path: string, key: string, content: Uint8Array): void {
  const fd = openSync(path, 'wx', 0o600);
  try {
    writeFileSync(fd, header(key, content));
    writeFileSync(fd, content);
    markUsed(fd);
  } finally {
    closeSync(fd);
  }
}

function header(key: string, content: Uint8Array): Buffer {
  const bytes = Buffer.alloc(HEADER_BYTES);
  bytes.writeUInt32LE(MAGIC, 0);
  bytes.writeUInt32LE(content.length === 0 ? crc32(key) : crc32(content, crc32(key)), 4);
  return bytes;
}

/** Eviction goes by modification time, because many file systems do not record the time of access. */
function markUsed(fd: number): void {
  const seconds = Date.now() / 1000;
  try {
    futimesSync(fd, seconds, seconds);
  } catch {
    // The entries on a read-only file system are still valid.
  }
}
