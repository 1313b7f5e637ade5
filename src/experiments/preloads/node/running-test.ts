/** Names the test file that this thread is running. */

import { isMainThread } from 'node:worker_threads';
import type { Origin } from '../protocol.ts';
import { whenLoaded } from './builtins.ts';
import { after, field, isObject } from './wrap.ts';

const JEST = /\/node_modules\/(?:\.bin\/jest$|jest(?:-cli|-worker)?\/)/;
const VITEST = /\/node_modules\/(?:\.bin\/vitest|vitest\/vitest\.mjs)$/;
const VITEST_STATE = '__vitest_worker__';
const JEST_STATE = Symbol.for('$$jest-matchers-object');

const [, script = ''] = process.argv;
const isVitestCommand = isMainThread && VITEST.test(script);
let isJestCommand = false;
let nodeTest: Origin['test'];
/** The context that was made last, and the last one in which a runner has put its state. */
let newest: WeakRef<object> | undefined;
let sandbox: WeakRef<object> | undefined;

export function watchTests(): void {
  isJestCommand = JEST.test(script);
  // The children of a test inherit the variable, but do not load the module.
  if (isMainThread && process.env.NODE_TEST_CONTEXT !== undefined && script.startsWith('/'))
    whenLoaded('test', () => {
      nodeTest = { runner: 'node', name: script };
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
  return typeof ofJest === 'string' ? { runner: 'jest', name: ofJest } : nodeTest;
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
