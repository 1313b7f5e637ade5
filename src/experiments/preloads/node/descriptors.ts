/**
 * Remembers the path under which each descriptor and `FileHandle` was opened, so that reports can name the file. Also
 * postpones closing a file while a fault holds (delays) an operation on it.
 */

import fs from 'node:fs';
import type { Caller } from './callers.ts';
import { unwatched } from './unwatched.ts';
import { apply, callThrough, field, isObject, wrap } from './wrap.ts';

export interface OpenFile {
  readonly path: string;
  readonly opener: Caller;
  /** Whether a descriptor still refers to this file. It may have been closed unseen, and its number used again. */
  isAt(fd: number): boolean;
  /** The held operations on this file that have not ended, and the calls of `close` that wait for them. */
  readonly held: Set<object>;
  readonly closers: (() => void)[];
}

const { fstatSync } = fs;
const byNumber = new Map<number, OpenFile>();
const byHandle = new WeakMap<object, OpenFile>();

export function watchClosing(): void {
  for (const name of ['close', 'closeSync'])
    wrap(fs, name, (real, self, args) => {
      const fd = args[0] as number;
      const file = byNumber.get(fd);
      byNumber.delete(fd);
      if (!file?.held.size) return callThrough(real, self, args);
      // A held write must not reach the next file that gets this number.
      file.closers.push(() => apply(real, self, args));
      return undefined;
    });
}

/** @param opened a descriptor or a `FileHandle` */
export function noteOpen(opened: unknown, path: string, opener: Caller): void {
  const fd = isObject(opened) ? field(opened, 'fd') : opened;
  if (typeof fd !== 'number') return;
  const identity = identityOf(fd);
  const file: OpenFile = {
    path,
    opener,
    isAt: (each) => identityOf(each) === identity,
    held: new Set(),
    closers: [],
  };
  byNumber.set(fd, file);
  if (!isObject(opened)) return;
  byHandle.set(opened, file);
  // A handle closes only after the operations that were begun on it.
  wrap(opened, 'close', (real, self, args) => {
    if (byNumber.get(fd) === file) byNumber.delete(fd);
    byHandle.delete(opened);
    if (file.held.size === 0) return apply(real, self, args);
    return new Promise((resolve) => file.closers.push(() => resolve(apply(real, self, args))));
  });
}

export function openFileOf(opened: unknown): OpenFile | undefined {
  if (isObject(opened)) return byHandle.get(opened);
  if (typeof opened !== 'number') return undefined;
  const file = byNumber.get(opened);
  return file?.isAt(opened) ? file : undefined;
}

/** Keeps a file open until the returned function is called. */
export function keepOpen(file: OpenFile): () => void {
  const reason = {};
  file.held.add(reason);
  return () => {
    file.held.delete(reason);
    if (file.held.size === 0) for (const close of file.closers.splice(0)) close();
  };
}

function identityOf(fd: number): string | undefined {
  try {
    const { dev, ino } = unwatched(() => fstatSync(fd));
    return `${dev} ${ino}`;
  } catch {
    return undefined;
  }
}
