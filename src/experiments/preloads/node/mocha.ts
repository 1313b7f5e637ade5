/** Finds Mocha's runner, which knows the running test, but which no global variable leads to. */

import { EventEmitter } from 'node:events';
import { field, isObject } from './wrap.ts';

/**
 * Matches the scripts of Mocha: its command, the process that it starts for Node.js options, and the workers of
 * `--parallel`.
 */
export const MOCHA = /\/node_modules\/(?:\.bin\/_?mocha$|mocha\/)/;

/** Calls `use` as each runner is constructed: after its files are loaded, and before any test runs. */
export function onMochaRunner(use: (runner: object) => void): void {
  // The runner's constructor assigns this property, so a setter on its prototype sees the runner without wrapping any
  // call.
  const name = '_defaultGrep';
  Object.defineProperty(EventEmitter.prototype, name, {
    configurable: true,
    set(this: object, value: unknown) {
      Object.defineProperty(this, name, { value, writable: true, enumerable: true, configurable: true });
      if (isObject(field(this, 'suite'))) use(this);
    },
  });
}
