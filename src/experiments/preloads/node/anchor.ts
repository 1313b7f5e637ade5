/**
 * Anchors a call of `node:fs` to a folder: makes its relative paths absolute, and changes them back in its result or
 * error. A call that a fault has delayed thus reaches the same files even if the program has changed its working
 * folder meanwhile.
 */

import { Buffer } from 'node:buffer';
import fs from 'node:fs';
import { join, resolve } from 'node:path';
import { isUint8Array } from 'node:util/types';
import { apply, field, isCallable, isObject, wrap } from './wrap.ts';

export interface Anchored {
  readonly args: unknown[];
  /** Puts the original paths back into a result or an error. */
  restore(value: unknown): unknown;
}

type Rename = (text: string) => string;

/** The functions whose results and errors name files below the given path. */
const WALKERS = ['cp', 'readdir', 'opendir'];

function isRelative(path: unknown): path is string | Uint8Array {
  return typeof path === 'string' ? path[0] !== '/' : isUint8Array(path) && path[0] !== '/'.charCodeAt(0);
}

/** @param positions the indexes of the arguments that are paths */
export function anchor(
  name: string,
  given: readonly unknown[],
  positions: readonly number[],
  folder: string,
): Anchored {
  // The path is not normalized, since `link/..` need not be `.`. The `/./` distinguishes it from a path that was
  // already absolute.
  const prefix = `${folder}/./`;
  const args = [...given];
  const joined: [string, string][] = [];
  for (const at of positions) {
    const path = given[at];
    if (!isRelative(path)) continue;
    args[at] = typeof path === 'string' ? prefix + path : Buffer.concat([Buffer.from(prefix), path]);
    const text = Buffer.from(path).toString();
    if (WALKERS.includes(name)) joined.push([join(resolve(folder, text), '/'), join(text, '_').slice(0, -1)]);
  }
  if (args.every((arg, at) => arg === given[at])) return { args, restore: (value) => value };
  const rename: Rename = (text) =>
    joined.reduce((rest, [long, short]) => rest.split(long).join(short), text.split(prefix).join(''));
  const filter = field(args[2], 'filter');
  if (name === 'cp' && isCallable(filter))
    args[2] = { ...(args[2] as object), filter: (...paths: string[]) => filter(...paths.map(rename)) };

  function restore(value: unknown): unknown {
    if (typeof value === 'string') return name === 'mkdir' ? rename(value) : value;
    if (value instanceof fs.Dir) return restoreDir(value, given[0], restore);
    if (name === 'readdir' && Array.isArray(value)) for (const entry of value) restore(entry);
    else if (value instanceof fs.Dirent)
      value.parentPath =
        String(value.parentPath) === String(args[0])
          ? (given[0] as string)
          : rename(String(value.parentPath));
    else if (typeof field(value, 'code') === 'string')
      for (const error of [value, field(value, 'info')]) restoreError(error, rename);
    return value;
  }
  return { args, restore };
}

function restoreError(error: unknown, rename: Rename): void {
  for (const key of ['stack', 'message', 'path', 'dest']) {
    const text = field(error, key);
    if (isObject(error) && typeof text === 'string') Reflect.set(error, key, rename(text));
  }
}

/** A `Dir` keeps its path in a private field. */
function restoreDir(dir: fs.Dir, path: unknown, restore: (entry: unknown) => unknown): fs.Dir {
  Object.defineProperty(dir, 'path', { value: path, configurable: true });
  wrap(dir, 'readSync', (real) => restore(apply(real, dir, [])));
  wrap(dir, 'read', (real, _self, args) => {
    const [callback] = args;
    if (!isCallable(callback)) return (apply(real, dir, args) as Promise<unknown>).then(restore);
    return apply(real, dir, [(...given: unknown[]) => callback(...given.map(restore))]);
  });
  for (const key of ['entries', Symbol.asyncIterator])
    wrap(dir, key, async function* (real) {
      for await (const entry of apply(real, dir, []) as AsyncIterable<unknown>) yield restore(entry);
    });
  return dir;
}
