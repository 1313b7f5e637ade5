import { closeSync, openSync, readSync } from 'node:fs';
import type { LogFile } from '../event.ts';

type Sized = Pick<LogFile, 'path' | 'bytes'>;

/** Bytes of a file's beginning or end that are looked at before it is read. */
export const END_BYTES = 16_384;

/** The first part of a file as text; empty where it cannot be read or is compressed. */
export const headOf = (file: Sized): string => textAt(file, 0);

/** The last part of a file as text; empty where it cannot be read or is compressed. */
export const tailOf = (file: Sized): string => textAt(file, Math.max(0, file.bytes - END_BYTES));

function textAt(file: Sized, from: number): string {
  return /\.(?:gz|zst)$/.test(file.path) ? '' : partOf(file, from, END_BYTES);
}

/** At most `length` bytes of a file, a character each; empty where it cannot be read. */
export function partOf({ path, bytes }: Sized, from: number, length: number): string {
  let handle: number | undefined;
  try {
    handle = openSync(path, 'r');
    const buffer = Buffer.alloc(Math.min(length, bytes));
    return buffer.toString('latin1', 0, readSync(handle, buffer, 0, buffer.length, from));
  } catch {
    return '';
  } finally {
    if (handle !== undefined) closeSync(handle);
  }
}
