/**
 * Finds the test file that this thread is running under Vitest, Jest, Mocha, AVA or `node:test`, so that reported
 * operations can be attributed to it.
 */

import { isMainThread, workerData } from 'node:worker_threads';
import type { Origin } from '../protocol.ts';
import { builtin, whenLoaded } from './builtins.ts';
import { ask } from './gate.ts';
import { MOCHA, onMochaRunner } from './mocha.ts';
import { pruneMochaSuite } from './shard.ts';
import { after, field, isObject } from './wrap.ts';

const JEST = /\/node_modules\/(?:\.bin\/jest$|jest(?:-cli|-worker)?\/)/;
const VITEST = /\/node_modules\/(?:\.bin\/vitest|vitest\/vitest\.mjs)$/;
const VITEST_STATE = '__vitest_worker__';
const JEST_STATE = Symbol.for('$$jest-matchers-object');

const [, script = ''] = process.argv;
const isVitestCommand = isMainThread && VITEST.test(script);
let isJestCommand = false;
/** Set if this thread runs a single file. */
let ownTest: Origin['test'];
let mocha: object | undefined;
/** The newest `vm` context, and the last context in which a runner has put its state. */
let newest: WeakRef<object> | undefined;
let sandbox: WeakRef<object> | undefined;

export function watchTests(): void {
  isJestCommand = JEST.test(script);
  // The children of a test inherit the variable, but do not load the module.
  const isNodeTest = process.env.NODE_TEST_CONTEXT !== undefined && script.startsWith('/');
  if (isMainThread)
    whenLoaded('test', () => {
      if (isNodeTest) ownTest = { runner: 'node', name: script };
      reportRunningTests();
    });
  const options = field(workerData, 'options');
  const ofAva = field(options, 'projectDir') && field(options, 'file');
  if (typeof ofAva === 'string') ownTest = { runner: 'ava', name: ofAva };
  if (MOCHA.test(script))
    onMochaRunner((runner) => {
      mocha = runner;
      pruneMochaSuite(field(runner, 'suite'));
    });
  if (isJestCommand || process.env.JEST_WORKER_ID !== undefined || process.env.VITEST !== undefined)
    whenLoaded('vm', (vm) =>
      after(vm, 'createContext', (context) => {
        findSandbox();
        if (isObject(context)) newest = new WeakRef(context);
      }),
    );
}

export function runningTest(): Origin['test'] {
  const ofVitest = field(vitestState(), 'filepath');
  if (typeof ofVitest === 'string') return { runner: 'vitest', name: ofVitest };
  const ofJest = field(field(field(findSandbox(), JEST_STATE), 'state'), 'testPath');
  if (typeof ofJest === 'string') return { runner: 'jest', name: ofJest };
  const ofMocha = field(field(mocha, 'currentRunnable'), 'file');
  return typeof ofMocha === 'string' ? { runner: 'mocha', name: ofMocha } : ownTest;
}

/**
 * Reports whether tests are running. `node:test` prints nothing when its last test ends, so dsdebug could not
 * otherwise tell a leak from a slow test.
 */
function reportRunningTests(): void {
  const { subscribe } = builtin('node:diagnostics_channel');
  let running = 0;
  subscribe('tracing:node.test:start', () => {
    if (++running === 1) ask({ type: 'tests', areRunning: true });
  });
  subscribe('tracing:node.test:end', () => {
    if (running > 0 && --running === 0) ask({ type: 'tests', areRunning: false });
  });
}

/** Whether this thread is a runner's and has no test, so that its libraries work for the runner. */
export function onlyCoordinatesTests(): boolean {
  return isVitestCommand || (isJestCommand && newest === undefined);
}

export function vitestState(): unknown {
  return field(globalThis, VITEST_STATE) ?? field(findSandbox(), VITEST_STATE);
}

function findSandbox(): object | undefined {
  const context = newest?.deref();
  if (field(context, JEST_STATE) ?? field(context, VITEST_STATE)) sandbox = newest;
  return sandbox?.deref();
}
