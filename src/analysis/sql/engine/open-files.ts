/**
 * A virtual file system for SQLite as WebAssembly. A database is a file that is already open, and its name is the file
 * descriptor. A query therefore cannot reach any path.
 */

import { fstatSync, ftruncateSync, readSync, writeSync } from 'node:fs';
import { memoizeWeakly } from '#common/collections';
import { errorMessage } from '#common/errors';
import type { Engine, Pointer } from './engine.ts';

const NAME = 'open-files';
const MAX_NAME_BYTES = 64;
const SECTOR_BYTES = 4096;
/** The methods that touch no file are SQLite's own. */
const BORROWED = ['$xRandomness', '$xSleep', '$xCurrentTime', '$xCurrentTimeInt64'];

/** A file could not be read or written. The cause is the system's error. */
export class StorageError extends Error {}

/** Installs the file system once for each engine, and returns it. */
export const openFilesOf = memoizeWeakly((engine: Engine) => {
  const { capi, wasm, vfs } = engine.sqlite;
  /** An `sqlite3_file` is the address of its methods, here followed by the descriptor. */
  const descriptorOf = (file: Pointer): number => engine.heap().readInt32LE(file + 4);
  const answerNo = (answer: Pointer): number => {
    engine.heap().writeInt32LE(0, answer);
    return capi.SQLITE_OK;
  };
  const attempt = (work: () => unknown): number => {
    try {
      return work() === false ? capi.SQLITE_IOERR_SHORT_READ : capi.SQLITE_OK;
    } catch (error) {
      engine.failure ??= new StorageError(errorMessage(error), { cause: error });
      return capi.SQLITE_IOERR;
    }
  };

  // No two methods may be the same function: they would share one WebAssembly signature.
  const io = Object.assign(new capi.sqlite3_io_methods(), { $iVersion: 1 });
  io.installMethods({
    xRead: (file: Pointer, target: Pointer, bytes: number, offset: bigint) =>
      attempt(() => {
        const read = readSync(descriptorOf(file), engine.heap(), target, bytes, Number(offset));
        engine.heap().fill(0, target + read, target + bytes);
        return read === bytes;
      }),
    xWrite: (file: Pointer, source: Pointer, bytes: number, offset: bigint) =>
      attempt(() => {
        const fd = descriptorOf(file);
        for (let done = 0; done < bytes;)
          done += writeSync(fd, engine.heap(), source + done, bytes - done, Number(offset) + done);
      }),
    xTruncate: (file: Pointer, size: bigint) =>
      attempt(() => ftruncateSync(descriptorOf(file), Number(size))),
    xFileSize: (file: Pointer, size: Pointer) =>
      attempt(() => engine.heap().writeBigInt64LE(BigInt(fstatSync(descriptorOf(file)).size), size)),
    // A file is written once before anyone reads it, and its owner closes it.
    xClose: () => capi.SQLITE_OK,
    xSync: () => capi.SQLITE_OK,
    xLock: () => capi.SQLITE_OK,
    xUnlock: () => capi.SQLITE_OK,
    xCheckReservedLock: (_file: Pointer, answer: Pointer) => answerNo(answer),
    xFileControl: () => capi.SQLITE_NOTFOUND,
    xSectorSize: () => SECTOR_BYTES,
    xDeviceCharacteristics: () => 0,
  });

  const system = Object.assign(new capi.sqlite3_vfs(), {
    $iVersion: 2,
    $szOsFile: 8,
    $mxPathname: MAX_NAME_BYTES,
  });
  const standard = new capi.sqlite3_vfs(capi.sqlite3_vfs_find('unix-none'));
  for (const method of BORROWED) Reflect.set(system, method, Reflect.get(standard, method));
  system.installMethods({
    xOpen(_vfs: Pointer, name: Pointer, file: Pointer, flags: number, granted: Pointer) {
      const isDatabase = (flags & capi.SQLITE_OPEN_MAIN_DB) !== 0;
      const heap = engine.heap();
      heap.writeInt32LE(isDatabase ? io.pointer : 0, file);
      if (!isDatabase) return capi.SQLITE_CANTOPEN;
      heap.writeInt32LE(Number(wasm.cstrToJs(name)), file + 4);
      if (granted !== 0) heap.writeInt32LE(flags, granted);
      return capi.SQLITE_OK;
    },
    xFullPathname(_vfs: Pointer, name: Pointer, bytes: number, target: Pointer) {
      if (!/^\d+$/.test(wasm.cstrToJs(name) ?? '')) return capi.SQLITE_CANTOPEN;
      wasm.cstrncpy(target, name, bytes);
      return capi.SQLITE_OK;
    },
    xAccess: (_vfs: Pointer, _name: Pointer, _flags: number, answer: Pointer) => answerNo(answer),
    xDelete: () => capi.SQLITE_OK,
    xGetLastError: () => capi.SQLITE_OK,
  });
  vfs.installVfs({ vfs: { struct: system, methods: {}, name: NAME } });
  return { name: NAME };
});
