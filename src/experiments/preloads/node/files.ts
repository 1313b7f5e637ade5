/**
 * Wraps the functions of `node:fs`, so that the program's file operations are reported and a fault can delay them or
 * make them fail. Only shared files count: those outside installed packages and excluded folders. Operations that a
 * tool, such as a test runner, makes for itself are skipped. This file is part of the preload, which dsdebug loads
 * into a Node.js program to report and delay its operations.
 */

import fs from 'node:fs';
import { anchor } from './anchor.ts';
import { asTool, type Caller, findCaller, originOf } from './callers.ts';
import { type Call, type Form, watchCalls } from './calls.ts';
import { noteOpen, openFileOf, watchClosing } from './descriptors.ts';
import { HANDLE_METHODS, OPERATIONS } from './file-operations.ts';
import { ask, nextNumber } from './gate.ts';
import { flagsOf, holdFileCall, signalOf } from './held-file-call.ts';
import { systemError } from './outcomes.ts';
import { absolute, isShared } from './places.ts';
import { leftFolder, watchFolderChanges } from './stragglers.ts';
import { watchUmask } from './umask.ts';
import { isWatching } from './unwatched.ts';
import { after, apply, callThrough, field, isCallable, isObject, wrap } from './wrap.ts';

const MAX_UNOPENED_STREAMS = 1000;

const { closeSync } = fs;
/**
 * By path, the code that created each stream which will open its file in a later tick. Undefined stands for a tool.
 */
const streamMakers = new Map<string, Caller | undefined>();
let areHandlesWatched = false;

export function watchFiles(): void {
  for (const name of Object.keys(OPERATIONS)) {
    watchCalls(fs, `${name}Sync`, 'sync', (args) => describe(name, args, 'sync'));
    watchCalls(fs, name, 'callback', (args) => describe(name, args, 'callback'));
  }
  watchCalls(fs.realpathSync, 'native', 'sync', (args) => describe('realpath', args, 'sync'));
  watchCalls(fs.realpath, 'native', 'callback', (args) => describe('realpath', args, 'callback'));
  watchClosing();
  watchFolderChanges();
  watchUmask();
  for (const name of ['createReadStream', 'createWriteStream']) after(fs, name, noteStream);
  for (const name of ['mkdtempSync', 'mkdtempDisposableSync', 'mkstempSync']) after(fs, name, noteTemporary);
  for (const name of ['mkdtemp', 'mkstemp'])
    wrap(fs, name, (real, self, args) => {
      aroundCallback(args, (run, [, made]) => {
        noteTemporary(made);
        return run();
      });
      return callThrough(real, self, args);
    });
  watchPromises(fs.promises);
}

function watchPromises(promises: object): void {
  for (const name of Object.keys(OPERATIONS))
    watchCalls(promises, name, 'promise', (args) => describe(name, args, 'promise'));
  for (const name of ['mkdtemp', 'mkdtempDisposable', 'mkstemp'])
    wrap(promises, name, (real, self, args) =>
      (apply(real, self, args) as Promise<unknown>).then((made) => {
        noteTemporary(made);
        return made;
      }),
    );
}

/** Wraps the methods of `FileHandle`. The class is not exported, so it is known only from its first instance. */
function watchHandles(handle: object): void {
  if (areHandlesWatched) return;
  areHandlesWatched = true;
  for (const [method, name] of Object.entries(HANDLE_METHODS))
    watchCalls(Object.getPrototypeOf(handle), method, 'promise', (args, self) =>
      asMethod(describe(name, [self, ...args], 'promise')),
    );
}

/** The handle is the first argument of a function, but no argument of a method. */
function asMethod(call: Call | undefined): Call | undefined {
  const hold = call?.hold;
  if (call === undefined || hold === undefined) return call;
  return {
    ...call,
    hold() {
      const held = hold();
      return { ...held, resume: () => held.resume().slice(1) };
    },
  };
}

function describe(name: string, args: unknown[], form: Form): Call | undefined {
  const operation = OPERATIONS[name];
  if (operation === undefined) return undefined;
  const file = openFileOf(args[0]);
  const left = leftFolder();
  const moved = left !== undefined ? anchor(name, args, operation.paths, left) : undefined;
  const paths = file ? [file.path] : operation.paths.map((at) => absolute((moved?.args ?? args)[at]));
  if (!paths.every((path) => path !== undefined) || !paths.some(isShared)) return undefined;
  const [path = '', dest] = paths;
  // The promisified `exists` is a function of `node:fs` that calls the plain one.
  let caller = findCaller(name !== 'exists');
  if (name === 'open' && form === 'callback' && streamMakers.has(path)) {
    caller = streamMakers.get(path);
    streamMakers.delete(path);
  }
  if (caller === undefined) {
    if (form === 'callback') aroundCallback(args, asTool);
    return undefined;
  }
  if (moved) Object.assign(args, moved.args);
  const named = file && !caller.project && file.opener.project ? file.opener : caller;
  const origin = originOf({ ...named, isLoading: caller.isLoading });
  const opener = caller;
  return {
    report: {
      type: 'file',
      call: nextNumber(),
      operation: name,
      paths,
      ...(name === 'open' && { flags: flagsOf(args) }),
      ...(name === 'writeFile' && !file && openingOf(args[2])),
      ...origin,
    },
    neverFails: name === 'exists',
    succeeded(result) {
      if (name === 'open') noteOpen(result, path, opener);
      if (name === 'open' && isObject(result)) watchHandles(result);
      // A `stat` that was told not to throw.
      if (result === undefined && name.endsWith('stat')) return 'ENOENT';
      return operation.outcome?.(result, args) ?? 'ok';
    },
    cut() {
      if (name === 'exists') return false;
      const quoted = paths.map((each) => `'${each}'`).join(' -> ');
      throw systemError('EIO', name, `EIO: i/o error, ${name} ${quoted}`, dest ? { path, dest } : { path });
    },
    discard(result) {
      if (name === 'open' && typeof result === 'number') closeSync(result);
      else if (name === 'open' || name === 'opendir') void (result as fs.Dir).close().catch(() => {});
    },
    hold: () => holdFileCall(name, operation, args, file),
    ...(moved && { restore: moved.restore }),
    signal: name.endsWith('File') && form !== 'sync' ? signalOf(args) : undefined,
  };
}

/** How `writeFile` opens its file. */
function openingOf(options: unknown): { flags: string | number; mode: string | number } {
  const [flags, mode] = ['flag', 'mode'].map((key) => field(options, key) as string | number | undefined);
  return { flags: flags || 'w', mode: mode ?? 0o666 };
}

/** Replaces the callback among the arguments with one that runs it through `around`. */
function aroundCallback(args: unknown[], around: (run: () => unknown, given: unknown[]) => unknown): void {
  const at = args.findLastIndex(isCallable);
  const callback = args[at];
  if (!isCallable(callback)) return;
  args[at] = function (this: unknown, ...given: unknown[]) {
    return around(() => apply(callback, this, given), given);
  };
}

function noteStream(stream: unknown): void {
  const path = absolute(field(stream, 'path'));
  if (path === undefined || !isShared(path) || !isWatching()) return;
  if (streamMakers.size >= MAX_UNOPENED_STREAMS) streamMakers.clear();
  const maker = findCaller();
  // A stream works long after it was made, so its operations do not count as part of loading a module.
  streamMakers.set(path, maker && { ...maker, isLoading: false });
}

function noteTemporary(made: unknown): void {
  const path = absolute(field(made, 'path') ?? made);
  if (path === undefined) return;
  ask({ type: 'temporary', path });
  // `mkstemp` also opens its file.
  const handle = field(made, 'handle');
  noteOpen(handle ?? field(made, 'fd'), path, {});
  if (isObject(handle)) watchHandles(handle);
}
