/**
 * Makes child processes and workers load the preloads too, even if the program gives them a filtered environment. A
 * preload is the script that dsdebug loads into a Node.js or Python program to report and delay its operations.
 */

import { SHARE_ENV } from 'node:worker_threads';
import { changesFor } from '../children.ts';
import { lineFor, wordsFor } from '../commands.ts';
import { NODE } from '../languages.ts';
import type { LocalCore } from '../protocol.ts';
import {
  type Environment,
  loadsPreload,
  type Preload,
  PUT_BACK,
  scriptOf,
  withPreload,
} from '../settings.ts';
import { builtin } from './builtins.ts';
import { withLeftFolder } from './stragglers.ts';
import { unwatched } from './unwatched.ts';
import { apply, callThrough, field, isObject, rethrow, wrap } from './wrap.ts';

/**
 * The wrappers of `programs.ts` go around those installed here, and clean the stacks of errors.
 * @param exports those of `node:child_process`
 */
export function keepInPrograms(exports: unknown, preload: Preload): void {
  changeSpawns(exports, ([file = '', ...words], env) => ({
    argv: wordsFor(file, [file, ...words], preload),
    env: restored([file, ...words], env, preload),
  }));
  for (const name of ['spawnSync', 'execFileSync', 'execSync'])
    wrap(exports, name, (real, self, args) => apply(real, self, forSync(name, args, preload)));
}

/** `spawn`, `fork`, `exec` and `execFile` all end in one method. */
export function changeSpawns(exports: unknown, launch: LocalCore['launch']): void {
  wrap(field(field(exports, 'ChildProcess'), 'prototype'), 'spawn', (real, child, args) => {
    const [options] = args;
    const [file, words, pairs] = ['file', 'args', 'envPairs'].map((name) => field(options, name));
    if (typeof file !== 'string' || !Array.isArray(words) || !Array.isArray(pairs) || isOtherUser(options))
      return apply(real, child, args);
    const given = Object.fromEntries(pairs.map((pair) => splitPair(String(pair))));
    const changed = launch([file, ...words.slice(1).map(String)], given);
    if (changed === undefined) return apply(real, child, args);
    const envPairs = Object.entries(changed.env).map((pair) => pair.join('='));
    try {
      return apply(real, child, [
        { ...withLeftFolder(Object(options)), envPairs, args: [words[0], ...changed.argv.slice(1)] },
      ]);
    } finally {
      Reflect.set(Object(child), 'spawnargs', words);
    }
  });
}

export function keepInExecve(preload: Preload): void {
  wrap(process, 'execve', (real, self, args) => {
    const [file, words = [], env = process.env] = args;
    if (typeof file !== 'string' || !Array.isArray(words) || !isObject(env))
      return callThrough(real, self, args);
    const argv = words.map(String);
    const changed = restored([file, ...argv.slice(1)], { ...env }, preload);
    return callThrough(real, self, [file, wordsFor(file, words, preload), changed]);
  });
}

/**
 * A worker with `env` or `execArgv` reads its options anew from those two, so the preload is added there. Other
 * workers inherit it.
 */
export function keepInWorkers(preload: Preload): void {
  const threads = builtin('node:worker_threads');
  const putBack = { ...preload, code: preload.code + PUT_BACK };
  const change = (options: object): object | undefined => {
    const [env, execArgv] = [field(options, 'env') ?? process.env, field(options, 'execArgv')];
    const value = String(field(env === SHARE_ENV ? process.env : env, 'NODE_OPTIONS') ?? '');
    if (loadsPreload(NODE, value)) return undefined;
    if (Array.isArray(execArgv)) return { execArgv: ['--require', scriptOf(putBack), ...execArgv] };
    if (!isObject(field(options, 'env'))) return undefined;
    return { env: { ...Object(env), NODE_OPTIONS: withPreload(NODE, value, putBack) } };
  };
  threads.Worker = new Proxy(threads.Worker, {
    construct(real, args, target) {
      const [file, options, ...rest] = args;
      const changes = isObject(options) && unwatched(() => change(options));
      try {
        return Reflect.construct(
          real,
          changes ? [file, Object.setPrototypeOf(changes, options), ...rest] : args,
          target,
        );
      } catch (error) {
        return rethrow(error);
      }
    },
  });
  Reflect.set(threads.Worker.prototype, 'constructor', threads.Worker);
}

/** Arguments that Node.js would refuse stay as they are. */
function forSync(name: string, args: unknown[], preload: Preload): unknown[] {
  const [file, second] = args;
  const hasWords = name !== 'execSync' && (Array.isArray(second) || second === undefined || second === null);
  const options = args[hasWords ? 2 : 1] ?? {};
  if (
    typeof file !== 'string' ||
    typeof options !== 'object' ||
    Array.isArray(options) ||
    isOtherUser(options)
  )
    return args;
  const given: Record<string, string> = {};
  const source = field(options, 'env') || process.env;
  // Node.js also passes on the variables of a prototype.
  for (const key in source as object)
    if (field(source, key) !== undefined) given[key] = `${field(source, key)}`;
  const hasShell = name === 'execSync' || Boolean(field(options, 'shell'));
  const argv = [file, ...(hasWords && Array.isArray(second) ? second.map(String) : [])];
  const changed = { ...withLeftFolder(options), env: restored(hasShell ? ['sh'] : argv, given, preload) };
  if (name === 'execSync') return [lineFor(file, preload), changed];
  if (hasShell) return [lineFor(file, preload), argv.slice(1), changed];
  return [file, wordsFor(file, argv, preload).slice(1), changed];
}

function restored(argv: readonly string[], env: Environment, preload: Preload): Environment {
  return { ...env, ...unwatched(() => changesFor(argv.map(String), env, preload)) };
}

/**
 * Whether a child runs as another user. It gets no preload, since Node.js does not start if it cannot read the file.
 */
function isOtherUser(options: unknown): boolean {
  const uid = field(options, 'uid');
  return typeof uid === 'number' && uid !== process.geteuid?.();
}

function splitPair(pair: string): [string, string] {
  const at = pair.indexOf('=', 1);
  return [pair.slice(0, at), pair.slice(at + 1)];
}
