/**
 * Keeps the work that follows a held (delayed) operation in its original working folder, so that it cannot damage
 * the project.
 *
 * A test in a temporary folder starts `await readFile('a'); await writeFile('a')`, and changes back to the project
 * while the read is held. Without the hold the write would have gone to the temporary folder, so it still does.
 */

import { AsyncResource, createHook, executionAsyncResource } from 'node:async_hooks';
import { resolve } from 'node:path';
import timers from 'node:timers';
import { isPromise } from 'node:util/types';
import { isAtHome, workingFolder } from './places.ts';
import { onUndo, replace } from './undo.ts';
import { after, apply, field, isCallable, isObject, rethrow, wrap } from './wrap.ts';

/** The asynchronous resources that fire once. A socket or an interval may go on to serve other work. */
const STEP = /^(?:FSREQ|FILEHANDLECLOSEREQ|Timeout|Immediate|TickObject|Microtask|PROMISE)/;

const { setImmediate } = timers;
/** The timers, requests and promises that go back to a held operation, each with the working folder of that time. */
let folders = new WeakMap<object, string>();
/**
 * The promises that other work has made in the project's folder. Code that continues from such a promise expects that
 * folder.
 */
const ofProject = new WeakSet<object>();
/** The folder that the current turn of the event loop belongs in, if the turn follows a held operation. */
let left: string | undefined;
let isFollowing = false;

/** Nothing is hooked until an operation is held outside the project's folder. */
function startFollowing(): void {
  if (isFollowing) return;
  isFollowing = true;
  const hook = createHook({
    init(_id, type, _trigger, resource) {
      if (left === undefined) {
        if (type === 'PROMISE' && isAtHome()) ofProject.add(resource);
      } else if (STEP.test(type) && !field(resource, '_repeat')) folders.set(resource, left);
    },
    before() {
      const resource = executionAsyncResource();
      if (ofProject.has(resource)) left = undefined;
      else if (folders.has(resource)) left = folders.get(resource);
      // Other promises and the like run within the turn of another resource.
      else if (!isPromise(resource) && !(resource instanceof AsyncResource)) left = undefined;
    },
  }).enable();
  onUndo(process, () => hook.disable());
  // `path.resolve` calls `process.cwd`.
  wrap(process, 'cwd', (real, self, args) => leftFolder() ?? apply(real, self, args));
}

/** Stops redirecting once delayed work calls `chdir` itself: the program has evidently waited for that work. */
export function watchFolderChanges(): void {
  after(process, 'chdir', () => {
    if (left !== undefined) folders = new WeakMap();
    left = undefined;
  });
}

/**
 * The folder in which the current turn would have run if nothing had been held, if the program has since returned to
 * the project's folder.
 */
export function leftFolder(): string | undefined {
  return left !== undefined && isAtHome() ? left : undefined;
}

/** The options of a child program, with the `cwd` that it would have had if nothing had been held. */
export function withLeftFolder(options: object): object {
  const [folder, cwd] = [leftFolder(), field(options, 'cwd') || '.'];
  return folder !== undefined && typeof cwd === 'string'
    ? { ...options, cwd: resolve(folder, cwd) }
    : options;
}

/** Makes a database class open a relative path in `leftFolder`, if there is one. */
export function keepDatabaseFolder(exports: unknown, name: string): void {
  const real = field(exports, name);
  if (!isObject(exports) || !isCallable(real)) return;
  const value = new Proxy(real, {
    construct(_real, args, target) {
      const [folder, path] = [leftFolder(), args[0]];
      const isFile =
        typeof path === 'string' && path !== '' && path !== ':memory:' && !path.startsWith('file:');
      try {
        return Reflect.construct(real, folder && isFile ? args.with(0, resolve(folder, path)) : args, target);
      } catch (error) {
        return rethrow(error);
      }
    },
  });
  for (const key of Object.keys(exports)) if (field(exports, key) === real) replace(exports, key, value);
  replace(real.prototype, 'constructor', value);
}

/**
 * To be called when a hold begins. The returned function is to be called in the turn in which the operation resumes.
 */
export function followHold(): () => void {
  let folder = leftFolder();
  // The folder is read after this turn, since a `chdir` in this turn would precede the operation's end even without a
  // hold.
  setImmediate(() => {
    if (isAtHome()) return;
    folder = workingFolder();
    startFollowing();
  }).unref();
  return () => {
    left = folder;
  };
}
