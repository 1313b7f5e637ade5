/**
 * Reports the start and end of each program that is run with `node:child_process`. A fault can hold (delay) either,
 * or cut it, which makes it fail with an I/O error. This file is part of the preload, which dsdebug loads into a
 * Node.js program to report and delay its operations.
 */

import { getSystemErrorName } from 'node:util';
import { ANSWERS, type Answer, type ReportOf } from '../protocol.ts';
import { findCaller, originOf } from './callers.ts';
import { type Call, watchCalls } from './calls.ts';
import { ask, askOrWait, nextNumber } from './gate.ts';
import { codeOf, errnoOf, systemError } from './outcomes.ts';
import { isWatching } from './unwatched.ts';
import {
  apply,
  callThrough,
  field,
  type Interceptor,
  isObject,
  PRELOAD_FILE,
  rethrow,
  wrap,
} from './wrap.ts';

const NO_PROGRAM = `${PRELOAD_FILE}.missing`;

/** @param exports those of `node:child_process` */
export function watchPrograms(exports: unknown): void {
  // `spawn`, `fork`, `exec` and `execFile` all end here.
  wrap(field(field(exports, 'ChildProcess'), 'prototype'), 'spawn', spawn);
  for (const name of ['spawnSync', 'execFileSync', 'execSync'])
    watchCalls(exports, name, 'sync', (args) => describeSync(name, args));
}

function reportOf(argv: readonly unknown[]): ReportOf<'run'> | undefined {
  const caller = findCaller();
  return (
    caller && {
      type: 'run',
      call: nextNumber(),
      argv: withoutInherited(argv.map(String)),
      ...originOf(caller),
    }
  );
}

/** `fork` passes on the options of this process, which under `node --test` fill several lines. */
function withoutInherited(argv: readonly string[]): readonly string[] {
  const { execPath, execArgv } = process;
  const isForked = argv[0] === execPath && execArgv.every((option, at) => argv[at + 1] === option);
  return isForked ? argv.toSpliced(1, execArgv.length) : argv;
}

/** The caller needs the id of the process at once, so a held start blocks the thread. A held end does not. */
const spawn: Interceptor = (real, child, args) => {
  const [options] = args;
  const [file, words] = ['file', 'args'].map((name) => field(options, name));
  const handle = field(child, '_handle');
  if (
    !isWatching() ||
    typeof file !== 'string' ||
    !isObject(options) ||
    !isObject(child) ||
    !isObject(handle)
  )
    return callThrough(real, child, args);
  const report = reportOf([file, ...(Array.isArray(words) ? words.slice(1) : [])]);
  if (report === undefined) return callThrough(real, child, args);
  const { call } = report;
  const isCut = ask(report) === ANSWERS.cut;
  let result: unknown;
  try {
    // A start that really fails leaves the streams and events as the program expects them after a failure.
    result = apply(real, child, isCut ? [{ ...options, file: NO_PROGRAM }] : args);
  } catch (error) {
    ask({ type: 'done', call, outcome: codeOf(error) });
    rethrow(error);
  }
  if (isCut) Reflect.set(child, 'spawnfile', file);
  const pid = field(child, 'pid');
  if (typeof pid === 'number') ask({ type: 'started', call, pid });
  wrap(handle, 'onexit', (onexit, self, given) => {
    const failure = [errnoOf('EIO')];
    const [status, signal] = isCut ? failure : given;
    const outcome =
      Number(status) < 0 ? getSystemErrorName(Number(status)) : String(signal || `exit ${status}`);
    const deliver = (answer: Answer): unknown =>
      apply(onexit, self, isCut || answer === ANSWERS.cut ? failure : given);
    const answer = askOrWait({ type: 'done', call, outcome }, deliver);
    if (answer !== ANSWERS.wait) return deliver(answer);
    // While the exit is held, `kill` does nothing, since the child's id may be another process's by now.
    return wrap(handle, 'kill', () => 0);
  });
  return result;
};

function describeSync(name: string, args: unknown[]): Call | undefined {
  const [file, second] = args;
  if (typeof file !== 'string') return undefined;
  const words: unknown[] = Array.isArray(second) ? second : [];
  const shell = field(
    args.findLast((arg) => isObject(arg) && !Array.isArray(arg)),
    'shell',
  );
  const hasShell = Boolean(shell) || name === 'execSync';
  const report = reportOf(
    hasShell
      ? [typeof shell === 'string' ? shell : '/bin/sh', '-c', [file, ...words].join(' ')]
      : [file, ...words],
  );
  if (report === undefined) return undefined;
  return {
    report,
    succeeded: (result) => (name === 'spawnSync' ? endOf(result, field(result, 'error')) : 'exit 0'),
    failed: (error) => endOf(error, field(error, 'code') && error),
    cut() {
      const [path, ...spawnargs] = report.argv;
      const error = systemError('EIO', `spawnSync ${path}`, `spawnSync ${path} EIO`, { path, spawnargs });
      const result = { error, status: null, signal: null, output: null, pid: 0, stdout: null, stderr: null };
      if (name === 'spawnSync') return result;
      throw Object.assign(error, result);
    },
  };
}

function endOf(result: unknown, error: unknown): string {
  return error ? codeOf(error) : String(field(result, 'signal') ?? `exit ${field(result, 'status')}`);
}
