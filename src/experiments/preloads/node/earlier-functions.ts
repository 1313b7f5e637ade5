/**
 * For when dsdebug starts watching a program that is already running, as `race` does: reports the calls of functions
 * that were taken from `node:fs` before they were wrapped, as by `const { readFile } = require('fs/promises')` or
 * graceful-fs. All of them end in one native binding, which is wrapped here.
 */

import { isBigInt64Array, isFloat64Array } from 'node:util/types';
import { findDirectCaller, originOf } from './callers.ts';
import { type Call, FORMS } from './calls.ts';
import { noteOpen, openFileOf } from './descriptors.ts';
import { OPERATIONS } from './file-operations.ts';
import { nextNumber } from './gate.ts';
import { digest, systemError } from './outcomes.ts';
import { absolute, isShared } from './places.ts';
import { replace } from './undo.ts';
import { isWatching } from './unwatched.ts';
import { apply, type Callable, field, isCallable, isObject, wrap } from './wrap.ts';

/** The functions of the binding that have other names in `node:fs`. */
const RENAMED: Readonly<Record<string, string>> = {
  existsSync: 'exists',
  openFileHandle: 'open',
  readBuffers: 'readv',
  readFileUtf8: 'readFile',
  readdirRecursive: 'readdir',
  rmSync: 'rm',
  writeBuffer: 'write',
  writeBuffers: 'writev',
  writeFileUtf8: 'writeFile',
  writeString: 'write',
};
/**
 * Calls that take several native steps. The first step is reported under the call's name, since later steps have no
 * caller on the stack.
 */
const WHOLES = new Set(['rm', 'cp', 'truncate', 'appendFile']);
/** These classes do a whole call in one step. */
const JOBS = { ReadFileJob: 'readFile', WriteFileJob: 'writeFile' };

export function watchEarlierFunctions(): void {
  const binding = apply(Reflect.get(process, 'binding') as Callable, process, ['fs']) as object;
  for (const key of Object.keys(binding)) {
    const name = RENAMED[key] ?? key;
    if (Object.hasOwn(OPERATIONS, name)) watchFunction(binding, key, name);
  }
  for (const [key, name] of Object.entries(JOBS)) watchJobs(binding, key, name);
}

function watchFunction(binding: object, key: string, name: string): void {
  wrap(binding, key, (real, self, args) => {
    const call = describe(name, args);
    if (call === undefined) return apply(real, self, args);
    const request = args.find((arg) => isCallable(field(arg, 'oncomplete')));
    if (isObject(request)) return callBack(call, request, 'oncomplete', () => apply(real, self, args));
    return FORMS[args.includes(field(binding, 'kUsePromises')) ? 'promise' : 'sync'](call, real, self, args);
  });
}

/**
 * Wraps a job class. The callback functions of `node:fs` keep their own reference to the class, so the paths of their
 * jobs are unknown.
 */
function watchJobs(binding: object, key: string, name: string): void {
  const Job = field(binding, key);
  if (!isCallable(Job)) return;
  const made = new WeakMap<object, unknown[]>();
  const construct = (_real: unknown, args: unknown[]): object => {
    const job = Reflect.construct(Job, args);
    made.set(job, args);
    return job;
  };
  replace(binding, key, new Proxy(Job, { construct }));
  wrap(Job.prototype, 'run', (real, job, args) => {
    const call = isObject(job) && describe(name, made.get(job));
    return call ? callBack(call, job, 'ondone', () => apply(real, job, args)) : apply(real, job, args);
  });
}

function callBack(call: Call, request: object, key: string, begin: () => unknown): unknown {
  const withCallback: Callable = (done) => {
    // The next `stat` fills the same array.
    const kept = (value: unknown): unknown =>
      isFloat64Array(value) || isBigInt64Array(value) ? value.slice() : value;
    Reflect.set(request, key, (...given: unknown[]) => apply(done as Callable, request, given.map(kept)));
    return begin();
  };
  return FORMS.callback(call, withCallback, request, [field(request, key)]);
}

function describe(name: string, args: readonly unknown[] | undefined): Call | undefined {
  if (!isWatching()) return undefined;
  const file = openFileOf(args?.[0]);
  const named = args ? (OPERATIONS[name]?.paths ?? []).map((at) => absolute(args[at])) : [];
  const paths = file ? [file.path] : named;
  if (!paths.every((path) => path !== undefined) || (args && !paths.some(isShared))) return undefined;
  const { caller, entry = '' } = findDirectCaller() ?? {};
  if (caller === undefined) return undefined;
  const [, first, second] = args ?? [];
  const isOpening = (name === 'open' || name === 'writeFile') && typeof first === 'number';
  const opening = isOpening && { flags: first, mode: Number(second) };
  const operation = WHOLES.has(entry) ? entry : name;
  return {
    report: { type: 'file', call: nextNumber(), operation, paths, ...opening, ...originOf(caller) },
    succeeded(result) {
      if (name === 'open') noteOpen(field(result, 'fd') ?? result, paths[0] ?? '', caller);
      if (name === 'exists') return String(result);
      return name === 'readFile' && result !== undefined ? digest(result as string) : 'ok';
    },
    cut() {
      throw systemError('EIO', name, `EIO: i/o error, ${name}`);
    },
  };
}
