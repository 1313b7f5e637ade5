/**
 * Saves the arguments, working folder and umask of an asynchronous `node:fs` call that a fault holds (delays). The
 * program may change all of them meanwhile, and the call must later do what it would have done at once.
 */

import { Buffer } from 'node:buffer';
import fs from 'node:fs';
import { fileURLToPath } from 'node:url';
import { isDate } from 'node:util/types';
import { truncates, writes } from '../policy.ts';
import { anchor } from './anchor.ts';
import type { Held } from './calls.ts';
import { keepOpen, type OpenFile } from './descriptors.ts';
import type { Operation } from './file-operations.ts';
import { absolute, keepFolder } from './places.ts';
import { keepUmask } from './umask.ts';
import { apply, type Callable, field, isCallable, isObject } from './wrap.ts';

/**
 * Every operation on this path and this descriptor fails without effect, so they can be used to validate the other
 * arguments.
 */
const NO_PATH = '/dev/null/none';
const NO_DESCRIPTOR = 2 ** 31 - 1;

/** The synchronous functions of `node:fs`, taken before they are wrapped and before a test can replace them. */
const unwrapped: Readonly<Record<string, unknown>> = Object.fromEntries(
  Object.keys(fs).flatMap((name) => (name.endsWith('Sync') ? [[name, field(fs, name)]] : [])),
);

/** @param given for a method of a `FileHandle`, the handle comes first */
export function holdFileCall(
  name: string,
  operation: Operation,
  given: readonly unknown[],
  file: OpenFile | undefined,
): Held {
  const originals = new Map<unknown, unknown>();
  const isAborted = signalOf(given)?.aborted === true;
  const args = given.map((arg, at) => {
    if (file && at === 0) return arg;
    if (field(arg, 'protocol') === 'file:') return fileURLToPath(arg as URL);
    if (at === 1 && (name === 'read' || name === 'readv') && ArrayBuffer.isView(arg)) return arg;
    const isData = at === 1 && (operation.hasData === true || name === 'readv');
    const copy = Array.isArray(arg)
      ? arg.map(name === 'readv' ? (view) => view : copyOf)
      : copyOf(arg, isData);
    if (isData) originals.set(copy, arg);
    return copy;
  });
  const hasStream = operation.hasData && isObject(args[1]) && args[1] === given[1];
  // The signal is dropped: an abort would not undo a write that has begun, and could stop a write of several steps
  // with the file emptied.
  if (operation.hasData && !hasStream && !isAborted && field(args[2], 'signal'))
    Reflect.set(args[2] as object, 'signal', undefined);
  const folder = keepFolder();
  const letClose = file && keepOpen(file);
  const beforeCreating = operation.modeAt === undefined ? undefined : keepUmask(name, args[operation.modeAt]);
  let afterCreating: (() => void) | undefined;
  let restoreNames = (value: unknown): unknown => value;

  function resume(): unknown[] {
    const anchored = anchor(name, args, operation.paths, folder());
    restoreNames = anchored.restore;
    afterCreating = beforeCreating?.(absolute(anchored.args[0]) ?? '/');
    // Another thread may have closed the descriptor, and its number may be another file's by now.
    const isLost = file && typeof args[0] === 'number' && !file.isAt(args[0]);
    return isLost ? anchored.args.with(0, NO_DESCRIPTOR) : anchored.args;
  }

  const twin = unwrapped[`${name}Sync`];
  // At an exit, an `open` is completed only if it writes without truncating. A file that was emptied then would never
  // be filled.
  const opening = { operation: name, flags: flagsOf(args) };
  const isMoot = name === 'open' && (!writes(opening) || truncates(opening));
  const isFinishedAtExit = operation.outlastsExit && !isMoot && !isAborted && !hasStream;
  return {
    resume,
    harmless: args.map((arg, at) => {
      if (operation.paths.includes(at)) return typeof arg === 'number' ? NO_DESCRIPTOR : NO_PATH;
      return isCallable(field(arg, 'filter')) && name === 'cp'
        ? { ...(arg as object), filter: undefined }
        : arg;
    }),
    ...(isFinishedAtExit && {
      finishNow() {
        const [first, second, ...rest] = resume().filter((arg) => !isCallable(arg));
        const data = Array.isArray(second) && name !== 'writev' ? joined(second, rest[0]) : second;
        return apply(twin as Callable, fs, [field(first, 'fd') ?? first, data, ...rest]);
      },
    }),
    end(hasSucceeded) {
      letClose?.();
      if (hasSucceeded) afterCreating?.();
    },
    restore(value) {
      for (const key of ['buffer', 'buffers'])
        if (!ArrayBuffer.isView(value) && originals.has(field(value, key)))
          Reflect.set(value as object, key, originals.get(field(value, key)));
      return originals.get(value) ?? restoreNames(value);
    },
  };
}

/** The flags of a call of `open`. */
export function flagsOf([, flags]: readonly unknown[]): string | number {
  return typeof flags === 'string' || typeof flags === 'number' ? flags : 'r';
}

/** The abort signal among the options of a call. */
export function signalOf(args: readonly unknown[]): AbortSignal | undefined {
  const signals = args.slice(1).map((arg) => field(arg, 'signal') as AbortSignal | undefined);
  return signals.find((signal) => typeof field(signal, 'aborted') === 'boolean');
}

/** @param isData if so, an object other than bytes is a stream or an iterator, which cannot be copied */
function copyOf(value: unknown, isData: unknown): unknown {
  if (ArrayBuffer.isView(value))
    return Buffer.from(new Uint8Array(value.buffer, value.byteOffset, value.byteLength));
  if (isDate(value)) return new Date(value);
  if (!isObject(value) || isCallable(value) || isData === true) return value;
  // Node.js also reads the options of a prototype.
  const options: Record<string, unknown> = {};
  for (const key in value) options[key] = field(value, key);
  return Object.setPrototypeOf(options, Object.getPrototypeOf(value));
}

function joined(chunks: readonly (string | Buffer)[], options: unknown): Buffer {
  const encoding = (field(options, 'encoding') ??
    (isObject(options) ? undefined : options)) as BufferEncoding;
  return Buffer.concat(
    chunks.map((chunk) => (typeof chunk === 'string' ? Buffer.from(chunk, encoding) : chunk)),
  );
}
